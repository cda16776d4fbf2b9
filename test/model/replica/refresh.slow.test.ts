// A refresh interval delays what searches see, and nothing else.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { millis, NEVER, seconds } from "../../../src/base/units.ts";
import { runScenario, runScenarioOverChannels } from "../../../src/cli/headless.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { copyRun } from "../../../src/model/history/copyRun.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { LOG_CAPACITY } from "../../../src/model/protocol/replication/log.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { caseCount } from "../../support/cases.ts";
import { randomControllerScenario } from "../../support/controllerFuzzer.ts";
import { isValid } from "../../support/everyAction.ts";
import { rebuildItemsFromLog } from "../../support/storeEqualsLog.ts";

const FILE = { format: "replicascope-scenario", version: 1, until: "4s" };
const HNSW = { kind: "hnsw", m: 4, efConstruction: 16, ef: 16 };
const LOAD = { embedding: "letters", writesPerSecond: 60, searchesPerSecond: 15 };

function report(cluster: object, rest: object = {}) {
  const file = { ...FILE, cluster: { refreshInterval: "700ms", mode: "sync", ...cluster }, workload: LOAD, ...rest };
  return runScenario(compileTestScenario(file)).report;
}

describe.each([
  ["Raft", {}, {}],
  ["a controller", { controller: {} }, {}],
  ["an approximate index", { searchIndex: HNSW }, {}],
  ["shards", {}, { shards: { count: 2, machines: 3 } }],
])("with %s", (_, cluster, rest) => {
  it("makes the leader's searches stale, and tells the lost recall apart from lag", () => {
    const delayed = report({ ...cluster, readPolicy: "leader" }, rest);
    const { reads, recallAtK } = report({ ...cluster, readPolicy: "leader", refreshInterval: "0s" }, rest);
    expect(reads.stale).toBe(0);
    expect(recallAtK).not.toHaveProperty("ifRefreshed");
    expect(delayed.reads.stale).toBeGreaterThan(0);
    expect(delayed.recallAtK.mean).toBeLessThan(recallAtK.mean ?? 0);
    expect(delayed.recallAtK.ifRefreshed).toEqual({ mean: recallAtK.mean, least: recallAtK.least });
  });

  it.each(["linearizable", "quorum"])("keeps %s searches fresh under continuous writes", (readPolicy) => {
    const { reads, clients } = report({ ...cluster, readPolicy }, rest);
    expect(clients.searches.succeeded).toBeGreaterThan(30);
    expect([reads.stale, clients.searches.failed]).toEqual([0, 0]);
  });
});

it("does not delay reads by id", () => {
  const { reads } = report(
    { readPolicy: "leader" },
    { workload: { ...LOAD, searchesPerSecond: 0, readsPerSecond: 100 } },
  );
  expect(reads.served).toBeGreaterThan(300);
  expect(reads.stale).toBe(0);
});

it("lets a bounded search omit only writes within the bound", () => {
  const oldest = (stalenessBound: string) => report({ readPolicy: "bounded", stalenessBound }).reads.oldestSeconds;
  expect(oldest("200ms")).toBeLessThanOrEqual(0.2);
  expect(oldest("2s")).toBeGreaterThan(0.2);
});

it("keeps the run hash with an interval of 0", () => {
  expect(report({ refreshInterval: "0s" }).runHash).toBe(report({ refreshInterval: undefined }).runHash);
});

it("rejects an interval beyond the limit", () => {
  expect(() => report({ refreshInterval: "601s" })).toThrow(/cluster.refreshInterval.*at most/);
});

/** Compares every replica's searchable items with its log, in copies of the run. Returns the last searchable index. */
function checkSearchableItems(file: object, stepMs: number, untilMs: number): number {
  const inputs = { ...compileTestScenario(file) };
  const dataset = datasetByName("products");
  let run = replay(inputs, dataset, millis(0));
  let highest = 0;
  for (let at = stepMs; at <= untilMs; at += stepMs) {
    run = replay(inputs, dataset, millis(at), copyRun(run, dataset));
    for (const replica of run.clusters.flatMap(({ replicas }) => [...replicas.values()])) {
      if (!("log" in replica) || replica.hasEnded) continue;
      const { store, searchableIndex, dueAt } = assertDefined(replica.refresh, "the refresh state");
      expect(Object.fromEntries(store.items)).toEqual(
        Object.fromEntries(rebuildItemsFromLog(replica.log, searchableIndex)),
      );
      expect(store.undo).toHaveLength(searchableIndex - replica.log.snapshot.lastIncludedIndex);
      expect(searchableIndex).toBeLessThanOrEqual(replica.lastApplied);
      expect(dueAt === NEVER).toBe(searchableIndex === replica.lastApplied);
      highest = Math.max(highest, searchableIndex);
    }
  }
  expect(run.hash()).toBe(replay(inputs, dataset, run.at).hash());
  return highest;
}

it("follows a rollback, a snapshot, a restart and a pause", () => {
  const cluster = { mode: "async", leader: "r1", refreshInterval: "200ms", searchIndex: HNSW };
  const actions = [
    { at: "300ms", do: "partition", groups: [["r1", "c1"]], for: "1s" },
    { at: "2s", do: "wipe", replica: "r2" },
    { at: "3s", do: "crash", replica: "r3", for: "200ms" },
    { at: "3500ms", do: "pause", replica: "r1", for: "400ms" },
  ];
  expect(report(cluster, { actions }).writes.lost).toBeGreaterThan(0);
  expect(checkSearchableItems({ ...FILE, cluster, workload: LOAD, actions }, 150, 4_500)).toBeGreaterThan(100);
});

it("makes entries searchable before compaction removes them", () => {
  const cluster = { replicas: 1, leader: "r1", refreshInterval: "60s" };
  const workload = { embedding: "letters", writesPerSecond: 1_000 };
  expect(checkSearchableItems({ ...FILE, cluster, workload }, 10_500, 10_500)).toBe(LOG_CAPACITY / 2);
});

it.each(Array.from({ length: caseCount(60, 1) }, (_, at) => at + 1))(
  "survives random faults, seed %i",
  async (seed) => {
    const random = randomControllerScenario(seed);
    const controller = seed % 3 === 0 ? undefined : random.cluster.controller;
    const base = { ...random, cluster: { ...random.cluster, controller, refreshInterval: "300ms" } };
    const file = { ...base, actions: base.actions.filter((action) => isValid({ ...base, actions: [action] })) };
    checkSearchableItems(file, 700, 7_000);
    const scenario = compileTestScenario(file, seconds(7));
    expect((await runScenarioOverChannels(scenario)).report.runHash).toBe(runScenario(scenario).report.runHash);
  },
);
