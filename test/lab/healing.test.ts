// Stores that heal, by the command line's means, and their figures in docs/validation.md.
import { describe, expect, it } from "vitest";
import { runScenario, runScenarioOverChannels } from "../../src/lab/headless.ts";
import { traceTo } from "../../src/lab/trace.ts";
import { everyCase } from "../support/cases.ts";
import { scenarioOf } from "./scenarioRun.ts";

const file = { format: "replicascope-scenario", version: 1, seed: 1 };

/** `npm test` tells the story in a fifth of the time. */
const pace = everyCase ? 1 : 0.2;
const time = (seconds: number) => `${seconds * pace * 1_000}ms`;

function twoDeaths(shards: object, secondAt: number) {
  const actions = [
    { at: time(5), do: "crash", machine: "m1" },
    { at: time(secondAt), do: "crash", machine: "m2" },
  ];
  const workload = { writesPerSecond: 20, searchesPerSecond: 0 };
  const { report } = runScenario(scenarioOf({ ...file, shards, workload, actions, until: time(60) }));
  const stopped = Object.entries(report.shards ?? {}).filter(([, { unavailableSeconds }]) => unavailableSeconds > 1);
  return { ...report, stopped: stopped.map(([name]) => name) };
}

describe("six shards on six machines: one dies, and another 35 s later", () => {
  it("stop in two shards if the store never heals", () => {
    const { stopped, exposure, healing } = twoDeaths({}, 40);
    expect([stopped, healing?.begun]).toEqual([["A", "F"], 0]);
    expect(exposure).toMatchObject({ oneDeathFromStopSeconds: 55 * pace, lastCopySeconds: 20 * pace });
  });

  it("stop in none if it heals after 10 s", () => {
    const { stopped, exposure, healing, writes } = twoDeaths({ healAfter: time(10) }, 40);
    expect([stopped, healing?.rebuilt, writes.lost, exposure?.lastCopySeconds]).toEqual([[], 7, 0, 0]);
    expect(exposure?.oneDeathFromStopSeconds).toBeGreaterThan(20 * pace);
    expect(exposure?.oneDeathFromStopSeconds).toBeLessThan(20 * pace + 1);
  });

  it.runIf(everyCase)("stop in two shards all the same if the second dies after 7 s", () => {
    expect(twoDeaths({ healAfter: time(10) }, 12).stopped).toEqual(["A", "F"]);
  });
});

describe("the time on the last copy", () => {
  it("does not count a new copy that is still empty", () => {
    const actions = [
      { at: "0s", do: "link", from: "m1", to: "m4", latency: { constant: "2s" } },
      { at: "100ms", do: "crash", machine: "m3" },
      { at: "1s", do: "crash", machine: "m2" },
    ];
    const parts = { shards: { count: 1, machines: 4, healAfter: "500ms" }, cluster: { leader: "r1" }, actions };
    const { healing, exposure } = runScenario(scenarioOf({ ...file, ...parts, until: "1500ms" })).report;
    expect([healing?.begun, healing?.rebuilt, exposure?.lastCopySeconds]).toEqual([1, 0, 0.5]);
  });
});

describe("a zone that goes dark and comes back", () => {
  it("has the same history behind channels, and its new copies in the trace", async () => {
    const scenario = scenarioOf({
      ...file,
      shards: { count: 2, machines: 4, healAfter: "500ms", zones: { a: ["m1"], b: ["m2"], c: ["m3", "m4"] } },
      cluster: { processingCost: "1ms" },
      actions: [{ at: "200ms", do: "isolate", zone: "a", for: "1200ms" }],
      until: "2s",
    });
    const lines: string[] = [];
    const { report } = runScenario(scenario, [traceTo((line) => lines.push(line))]);
    const hosted = (await runScenarioOverChannels(scenario)).report;
    expect([hosted.runHash, hosted.exposure]).toEqual([report.runHash, report.exposure]);
    expect([report.healing?.rebuilt, report.moves?.arrived]).toEqual([2, 2]);
    expect(lines.filter((line) => /"kind":"rebuilt".*"replica":"r4".*"from":"m1"/.test(line))).toHaveLength(4);
  });
});
