// The mechanisms that make a real failover slower or lossier than its timeout suggests, and the settings that help.
import { describe, expect, it } from "vitest";
import { runScenario } from "../../../src/cli/headless.ts";
import { compileRun } from "../../support/compileInputs.ts";

const seedsUpTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

describe("a new leader with a silent predecessor", () => {
  function measureOutages(fault: object, settings: object, seeds = 12): number[] {
    return seedsUpTo(seeds).map((seed) => {
      const cluster = { preset: "mongodb", settings };
      const workload = { dataset: "colours", writesPerSecond: 10 };
      const actions = [{ at: "5s", replica: "r1", ...fault }];
      return runScenario(compileRun({ seed, cluster, workload, actions, until: "50s" })).report.unavailableSeconds;
    });
  }

  it("waits until its followers give up fetching, which depends on the election timeout", () => {
    expect(Math.min(...measureOutages({ do: "pause" }, {}))).toBeCloseTo(17, 0);
    expect(Math.min(...measureOutages({ do: "pause" }, { electionTimeoutMillis: 4_000 }, 3))).toBeCloseTo(14, 0);
  });

  it("waits either briefly or a whole heartbeat timeout if writes need no follower", () => {
    const outages = measureOutages({ do: "pause" }, { w: 1 });
    expect(outages.filter((outage) => outage < 12.5).length).toBeGreaterThan(3);
    expect(outages.filter((outage) => outage > 19.5).length).toBeGreaterThan(0);
    expect(outages.filter((outage) => outage >= 12.5 && outage <= 19.5)).toEqual([]);
  });

  it("does not wait for a killed process, or for one that wakes up", () => {
    expect(Math.max(...measureOutages({ do: "crash" }, {}, 3))).toBeLessThan(12);
    expect(Math.max(...measureOutages({ do: "pause", for: "13s" }, {}, 3))).toBeLessThan(13.5);
  });
});
