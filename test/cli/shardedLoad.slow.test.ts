// Tests sharded clusters on a fast network, where processing dominates latency and one of six machines crashes.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { timeBetween, toMillis } from "../../src/base/units.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { summarizeLatencies } from "../../src/model/observers/quantiles.ts";
import { ShardedRun } from "../../src/model/shards/shardedRun.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { compileTestScenario } from "./scenarioHelpers.ts";

const SEEDS = [1, 2, 3].slice(0, caseCount(3, 1));

const lan = {
  format: "replicascope-scenario",
  version: 1,
  cluster: {
    electionTimeout: ["1s", "2s"],
    heartbeatInterval: "200ms",
    fsyncTime: "1ms",
    processingCost: "50us",
    scanTime: "60ms",
  },
  shards: { count: 6, machines: 6 },
  network: { latency: { uniform: ["200us", "500us"] } },
  workload: { clients: 6, arrivals: "poisson", writesPerSecond: 5, searchesPerSecond: 20, k: 10, maxOpen: 200 },
  actions: [{ at: "2s", do: "crash", machine: "m4" }],
  until: "17s",
};

describe("a sharded cluster with 10 ms of work per search and machine", () => {
  it.each(SEEDS)("answers every search completely with one machine down, seed %i", (seed) => {
    const { answers, reads, latencyMs } = runScenario(compileTestScenario({ ...lan, seed })).report;
    expect(reads.askAgainAfterMs).toBe(63);
    expect(answers).toMatchObject({ partial: 0, none: 0, skipped: 0 });
    expect(latencyMs.client.search.p99).toBeLessThan(100);
  });

  it("wastes its hedged reads and returns partial answers if the hedge delay ignores processing time", () => {
    const workload = { ...lan.workload, askAgainAfter: "2ms" };
    const shards = { ...lan.shards, routing: "next" };
    const { answers } = runScenario(compileTestScenario({ ...lan, seed: 1, workload, shards })).report;
    expect(answers?.partial).toBeGreaterThan(30);
  });
});

/** Returns the median search latency in milliseconds after a crash, at 60 searches per second. */
function medianAtPeak(seed: number, routing: string): number {
  const waits: number[] = [];
  const workload = { ...lan.workload, searchesPerSecond: 60, k: 5, maxOpen: 400 };
  const peak = compileTestScenario({ ...lan, seed, workload, shards: { ...lan.shards, routing } });
  const run = new ShardedRun(
    { ...peak.config, shards: assertDefined(peak.config.shards, "shards") },
    datasetByName("products"),
  );
  for (const { at, command } of peak.commands) {
    run.runUntil(at);
    run.command(command);
  }
  run.sharded.onAnswer = ({ startedAt, endedAt }) => waits.push(toMillis(timeBetween(startedAt, endedAt)));
  run.runUntil(peak.until);
  run.hash();
  return summarizeLatencies(waits).p50 ?? 0;
}

describe("a sharded cluster that loses a machine at peak load", () => {
  it.runIf(isLongSuite).each(SEEDS)("spreads the load over the surviving machines, seed %i", (seed) => {
    const [nearest, random, leastBusy, next] = ["nearest", "random", "leastBusy", "next"].map((routing) =>
      medianAtPeak(seed, routing),
    );
    expect(nearest).toBeLessThan(70);
    expect(leastBusy).toBeLessThan(65);
    expect(random).toBeLessThan(90);
    expect(next).toBeGreaterThan(1.2 * assertDefined(nearest, "a median"));
  });
});

describe("a sharded cluster with HNSW indexes", () => {
  /** Returns the median search latency in milliseconds without faults. */
  function median(ef: number, cluster: object = {}): number {
    const searchIndex = { kind: "hnsw", ef };
    const file = { ...lan, cluster: { ...lan.cluster, searchIndex, ...cluster }, actions: [], until: "5s" };
    return runScenario(compileTestScenario(file)).report.latencyMs.client.search.p50 ?? Number.NaN;
  }

  it("searches more slowly with a larger ef, even if only scanTime is set", () => {
    const [narrow, wide] = [median(10), median(100)];
    expect(narrow).toBeGreaterThan(1);
    expect(wide).toBeGreaterThan(2 * narrow);
    expect(median(100, { visitTime: "10us" })).toBeLessThan(wide);
    expect(median(100, { visitTime: "0s" })).toBeLessThan(narrow);
  });
});
