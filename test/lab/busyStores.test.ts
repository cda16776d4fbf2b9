// Stores of shards on a fast network, where work takes longer than messages, and one of six machines dies.
import { describe, expect, it } from "vitest";
import { present } from "../../src/base/assert.ts";
import { between, toMillis } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { runScenario } from "../../src/lab/headless.ts";
import { StoreRun } from "../../src/model/shards/storeRun.ts";
import { quantilesOf } from "../../src/model/watch/quantiles.ts";
import { everyCase } from "../support/cases.ts";
import { scenarioOf } from "./scenarioRun.ts";

const SEEDS = [1, 2, 3];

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

describe("a store with 10 ms of work for each search and machine", () => {
  it.runIf(everyCase).each(SEEDS)("answers every search whole though a machine is dead, seed %i", (seed) => {
    const { answers, reads, latencyMs } = runScenario(scenarioOf({ ...lan, seed })).report;
    expect(reads.askAgainAfterMs).toBe(63);
    expect(answers).toMatchObject({ partial: 0, none: 0, skipped: 0 });
    expect(latencyMs.client.search.p99).toBeLessThan(100);
  });

  it.runIf(everyCase)(
    "asks healthy machines again where the work is left out of the wait, and then has no question left",
    () => {
      const workload = { ...lan.workload, askAgainAfter: "2ms" };
      const shards = { ...lan.shards, routing: "next" };
      const { answers } = runScenario(scenarioOf({ ...lan, seed: 1, workload, shards })).report;
      expect(answers?.partial).toBeGreaterThan(30);
    },
  );
});

/** The median search after the death of a machine, in milliseconds, at 60 searches a second. */
function medianAtPeak(seed: number, routing: string): number {
  const waits: number[] = [];
  const workload = { ...lan.workload, searchesPerSecond: 60, k: 5, maxOpen: 400 };
  const peak = scenarioOf({ ...lan, seed, workload, shards: { ...lan.shards, routing } });
  const run = new StoreRun(
    { ...peak.config, shards: present(peak.config.shards, "shards") },
    datasetByName("products"),
  );
  for (const { at, command } of peak.commands) {
    run.runUntil(at);
    run.command(command);
  }
  run.store.onAnswer = ({ askedAt, endedAt }) => waits.push(toMillis(between(askedAt, endedAt)));
  run.runUntil(peak.until);
  run.hash();
  return quantilesOf(waits).p50 ?? 0;
}

describe("a store at its peak, where a machine dies", () => {
  it.runIf(everyCase).each(SEEDS)("spreads the work over all that live, seed %i", (seed) => {
    const [nearest, random, leastBusy, next] = ["nearest", "random", "leastBusy", "next"].map((routing) =>
      medianAtPeak(seed, routing),
    );
    expect(nearest).toBeLessThan(70);
    expect(leastBusy).toBeLessThan(65);
    expect(random).toBeLessThan(90);
    expect(next).toBeGreaterThan(1.2 * present(nearest, "a median"));
  });
});

describe("a store with an index on every copy", () => {
  /** The median search of a healthy store, in milliseconds. */
  function median(ef: number, cluster: object = {}): number {
    const searchIndex = { kind: "hnsw", ef };
    const file = { ...lan, cluster: { ...lan.cluster, searchIndex, ...cluster }, actions: [], until: "5s" };
    return runScenario(scenarioOf(file)).report.latencyMs.client.search.p50 ?? Number.NaN;
  }

  it.runIf(everyCase)(
    "takes longer for a search the more candidates it visits, also where the file says only how long a scan takes",
    () => {
      const [narrow, wide] = [median(10), median(100)];
      expect(narrow).toBeGreaterThan(1);
      expect(wide).toBeGreaterThan(2 * narrow);
      expect(median(100, { visitTime: "10us" })).toBeLessThan(wide);
      expect(median(100, { visitTime: "0s" })).toBeLessThan(narrow);
    },
  );
});
