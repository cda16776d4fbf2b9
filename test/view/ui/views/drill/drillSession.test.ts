// The drill's session without its components: the selected cell, stored results and the sharing of workers.
import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import type { LinkedCluster } from "../../../../../src/drill/drillLink.ts";
import { TrialStorage } from "../../../../../src/view/storage/trialStorage.ts";
import { DrillSession } from "../../../../../src/view/ui/views/drill/drillSession.ts";
import { createWorkers } from "../../../../support/drillWorkers.ts";

const ASYNC: LinkedCluster = { name: "Async", setup: { cluster: { mode: "async" } } };
const FIVE: LinkedCluster = { name: "Five", setup: { cluster: { replicas: 5 } } };
const SEVEN: LinkedCluster = { name: "Seven", setup: { cluster: { replicas: 7 } } };
const SINGLE: LinkedCluster = { name: "Single", setup: { cluster: { replicas: 1 } } };
const SEARCHED: LinkedCluster = { ...ASYNC, search: { includesDiskLoss: false } };

function openSession(clusters: readonly LinkedCluster[], allowed?: number) {
  const { workers, open } = createWorkers(allowed);
  const drill = new DrillSession({ openTrialPool: open });
  onTestFinished(() => drill.suspend());
  drill.openLinked(clusters);
  const listStatuses = () => {
    const { table, searches } = drill.store.getState();
    return [table, ...searches.values()].map((work) => work?.status);
  };
  const complete = () => expect.poll(() => new Set(listStatuses())).toEqual(new Set(["complete"]));
  const findRemedy = () =>
    expect.poll(() => [...drill.store.getState().suggestions.values()]).toMatchObject([{ status: "complete" }]);
  return { drill, workers, listStatuses, complete, findRemedy };
}

describe("the selected cell", () => {
  it.each<[string, readonly LinkedCluster[], number | undefined]>([
    ["stays when a column is added", [ASYNC, FIVE, SEVEN, SINGLE], 1],
    ["follows its column", [FIVE, SEVEN], 0],
    ["stays when its cluster is renamed", [ASYNC, { ...FIVE, name: "Ours" }, SEVEN], 1],
    ["stays when its cluster is edited", [ASYNC, { name: "Three", setup: {} }, SEVEN], 1],
    ["is cleared when its column is removed", [ASYNC, SEVEN], undefined],
    ["is cleared when the failure no longer applies", [ASYNC, SINGLE, SEVEN], undefined],
  ])("%s", (_, clusters, column) => {
    const { drill } = openSession([ASYNC, { ...FIVE, selected: "follower-pause" }, SEVEN], 0);
    const seen = new Set<number | undefined>();
    drill.store.subscribe(({ selected }) => seen.add(selected?.column));
    drill.setClusters(clusters);
    expect([...seen]).toEqual([column]);
  });

  it("is never a cell that is missing or does not apply, and is replaced by a link's", () => {
    const { drill } = openSession([{ ...ASYNC, selected: "zone-outage" }], 0);
    expect(drill.store.getState().selected).toBeUndefined();
    drill.select({ column: 1, failure: "none" });
    expect(drill.store.getState().selected).toBeUndefined();
    drill.select({ column: 0, failure: "none" });
    expect(drill.store.getState().selected).toEqual({ column: 0, failure: "none" });
    drill.openLinked([ASYNC]);
    expect(drill.store.getState().selected).toBeUndefined();
  });
});

describe("the workers", () => {
  it("finish a search that starts behind a long table first", async () => {
    const { drill, workers, listStatuses } = openSession([ASYNC, FIVE, SEVEN], 10);
    drill.search(assertDefined(drill.store.getState().table?.value.columns[0], "a column"), false);
    await expect.poll(() => workers.finished).toHaveLength(10);
    workers.allowed = 40;
    await expect.poll(listStatuses).toEqual(["running", "complete"]);
  });

  it("keep running when the columns change", async () => {
    const { drill, workers, complete } = openSession([ASYNC], 2);
    await expect.poll(() => workers.finished).toHaveLength(2);
    drill.setClusters([ASYNC, FIVE]);
    workers.allowed = Number.POSITIVE_INFINITY;
    await complete();
    expect([workers.started, workers.openPools]).toEqual([1, 0]);
  });
});

describe("a reload", () => {
  beforeEach(() => {
    vi.stubGlobal("indexedDB", new IDBFactory());
    vi.stubEnv("REPLICASCOPE_BUILD_ID", "one");
  });
  afterEach(() => {
    vi.unstubAllGlobals();
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });

  async function computeAndStore() {
    const save = vi.spyOn(TrialStorage.prototype, "save");
    const session = openSession([SEARCHED]);
    await session.complete();
    await session.findRemedy();
    await Promise.all(save.mock.results.map(({ value }) => value));
    return session;
  }

  it("shows the same table and search without starting a worker", async () => {
    const first = await computeAndStore();
    const second = openSession([SEARCHED]);
    await second.complete();
    await second.findRemedy();
    expect(second.drill.store.getState()).toEqual(first.drill.store.getState());
    expect(second.workers.started).toBe(0);
  });

  it("computes everything again in another build", async () => {
    const first = await computeAndStore();
    vi.stubEnv("REPLICASCOPE_BUILD_ID", "two");
    const second = await computeAndStore();
    expect(second.workers.finished.length).toBeGreaterThan(
      assertDefined(first.drill.store.getState().table, "a table").value.totalRuns,
    );
  });

  it("computes the table if storage is forbidden", async () => {
    vi.spyOn(console, "warn").mockImplementation(() => undefined);
    vi.stubGlobal("indexedDB", undefined);
    await openSession([SEARCHED]).complete();
  });
});
