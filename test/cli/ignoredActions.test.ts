// Tests the warnings about ignored actions and untested requirements.
import { describe, expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { runSeeds } from "../../src/cli/runSeeds.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const head = { format: "replicascope-scenario", version: 1, seed: 1 };

function ignoredIn(parts: object): readonly string[] {
  return runScenario(compileTestScenario({ ...head, ...parts }, seconds(4))).actionWarnings;
}

describe("an action that does not apply", () => {
  it("is reported with its time and reason", () => {
    const actions = [
      { at: "1s", do: "restart", replica: "r2" },
      { at: "2s", do: "crash", replica: "r2" },
    ];
    expect(ignoredIn({ actions })).toEqual(["restart of r2 at 1 s was ignored: r2 is already running."]);
  });

  it("is reported once, by machine, in a sharded cluster", () => {
    const actions = [
      { at: "1s", do: "crash", machine: "m4" },
      { at: "2s", do: "removeMachine", machine: "m4" },
      { at: "2500ms", do: "crash", machine: "m4" },
      { at: "3s", do: "restart", machine: "same", label: 3 },
      { at: "3s", do: "promote", shard: "B", replica: "r3" },
    ];
    expect(ignoredIn({ shards: {}, actions })).toEqual([
      "removeMachine of m4 at 2 s was ignored: m4 is down. Restart or wipe it first, so that its replicas can move.",
      "crash of m4 at 2.5 s was ignored: m4 is already down.",
      "restart of same at 3 s was ignored: The earlier action with this label found no machine.",
      "shard B: promote of r3 at 3 s was ignored: r3 is already down.",
    ]);
  });
});

describe("a verdict on reads", () => {
  it("counts the reads that it checked, and fails as a requirement if there were none", async () => {
    const required = { require: ["FreshReads"], workload: { writesPerSecond: 5, searchesPerSecond: 2 } };
    const idle = await runSeeds(
      compileTestScenario({ ...head, ...required }, seconds(3)),
      { seedCount: undefined, host: "inline" },
      [],
    );
    expect(idle.reports[0]?.verdicts).toMatchObject({
      FreshReads: { holds: true, reads: 0 },
      Linearizability: { holds: true, reads: 0 },
    });
    expect(idle.reports[0]?.verdicts.ElectionSafety).not.toHaveProperty("reads");
    expect(idle.exitCode).toBe(3);
    expect(idle.reasons).toEqual([
      expect.stringMatching(/^FreshReads is required but could not be checked, because no item was read/),
    ]);
    const workload = { writesPerSecond: 5, readsPerSecond: 10 };
    const { report } = runScenario(compileTestScenario({ ...head, shards: {}, workload }, seconds(3)));
    expect(report.verdicts.FreshReads?.reads).toBeGreaterThan(20);
  });
});
