// The exit code and output of the drill command when a limit on searches is exceeded.
import { describe, expect, it } from "vitest";
import { runCommand } from "../support/commandLine.ts";
import { failures } from "./drillSearchesHelpers.ts";

describe("a replica that returns empty and is never refilled", () => {
  it("makes the command exit with 3, after printing what the library returns", async () => {
    const args = "--preset weaviate --set asyncEnabled=false --seeds 1 --json";
    const limits = "--max-search-outage 0s --max-wrong-answers 10min --max-disagreement 10min --exempt leader-crash";
    const { code, out, err } = await runCommand("drill", `${args} ${limits}`.split(" "));
    expect(code).toBe(3);
    expect(failures).toStrictEqual(JSON.parse(out).clusters[0].failures);
    expect(err).toMatch(/disk-loss: searches failed for [\d.]+ s, but --max-search-outage is 0 s/);
    expect(err).toContain("disk-loss: answers stayed wrong, but --max-wrong-answers is 600 s");
    expect(err).toContain("disk-loss: the replicas never agreed again, but --max-disagreement is 600 s");
    expect(err).not.toMatch(/: (none|leader-crash|leader-restart): /);
  });
});
