// HNSW graphs are cached by the content of their insertion logs, and evicted with their data.
import { describe, expect, it } from "vitest";
import { rngStream } from "../../../src/base/rng.ts";
import type { Item } from "../../../src/model/protocol/item.ts";
import {
  dropOtherGraphs,
  extendGraph,
  graphsInMemory,
  missingInsertions,
} from "../../../src/model/vector/hnswCache.ts";
import { createInsertionLog, type InsertionLog } from "../../../src/model/vector/hnswInsertionLog.ts";
import { clusteredItems } from "../../support/clusteredVectors.ts";

const SHAPE = { m: 4, efConstruction: 16 };
const whole = Number.POSITIVE_INFINITY;

function held(items: readonly Item[]): ReadonlyMap<string, Item> {
  return new Map(items.map((item) => [item.id, item]));
}

function built(items: readonly Item[], seed: number): InsertionLog {
  const journal = createInsertionLog(items, rngStream(seed, 1));
  extendGraph(journal, SHAPE, whole);
  return journal;
}

describe("cached graphs", () => {
  const items = clusteredItems(31, 8, 40);
  const others = clusteredItems(32, 8, 40);

  it("are shared by equal insertion logs", () => {
    const journal = built(items, 1);
    expect(missingInsertions(structuredClone(journal), SHAPE)).toBe(0);
    expect(missingInsertions(createInsertionLog(items, rngStream(1, 1)), SHAPE)).toBe(0);
    expect(missingInsertions(createInsertionLog(items, rngStream(2, 1)), SHAPE)).toBe(40);
    expect(missingInsertions(journal, { ...SHAPE, m: 8 })).toBe(40);
  });

  it("stay with their data, index or none, and go when the data does", () => {
    const journal = built(items, 1);
    const other = built(others, 1);
    dropOtherGraphs([{ items: held(items) }, { items: held(others), insertionLog: other }]);
    expect([missingInsertions(journal, SHAPE), missingInsertions(other, SHAPE)]).toEqual([0, 0]);
    dropOtherGraphs([{ items: held(others) }]);
    expect([missingInsertions(journal, SHAPE), missingInsertions(other, SHAPE)]).toEqual([40, 0]);
    // The first item is gone, but the insertion log still identifies the graph.
    dropOtherGraphs([{ items: held(others.slice(1)), insertionLog: other }]);
    expect(missingInsertions(other, SHAPE)).toBe(0);
    dropOtherGraphs([{ items: held(others.slice(1)) }]);
    expect(missingInsertions(other, SHAPE)).toBe(40);
  });

  /** Builds `count` graphs with different level draws, as repeated index rebuilds would. */
  function rewritten(owner: number, count: number, data = items): readonly InsertionLog[] {
    return Array.from({ length: count }, (_, at) => {
      const journal = createInsertionLog(data, rngStream(100 * owner + at, 1));
      extendGraph(journal, SHAPE, whole, owner);
      return journal;
    });
  }

  const isKept = (journal: InsertionLog) => missingInsertions(journal, SHAPE) === 0;

  it("are limited to the newest few per replica", () => {
    dropOtherGraphs([]);
    const first = rewritten(1, 30);
    const { count, bytes } = graphsInMemory();
    expect(count).toBe(4);
    expect(first.map(isKept)).toEqual([...Array(26).fill(false), true, true, true, true]);
    rewritten(1, 60);
    expect(graphsInMemory().count).toBe(count);
    expect(graphsInMemory().bytes).toBeLessThan(1.5 * bytes);
    // One replica's rebuilds do not evict another's graph.
    const second = rewritten(2, 1);
    rewritten(1, 30);
    expect(second.map(isKept)).toEqual([true]);
    expect(graphsInMemory().count).toBe(5);
  });

  it("of different replicas never evict each other, even over the byte limit", () => {
    dropOtherGraphs([]);
    const data = clusteredItems(33, 2_000, 60);
    const journals = Array.from({ length: 20 }, (_, owner) => rewritten(owner + 1, 2, data));
    expect(graphsInMemory().bytes).toBeGreaterThan(16 * 1_024 * 1_024);
    expect(journals.flat().every(isKept)).toBe(true);
    const third = rewritten(1, 3, data);
    expect(third.map(isKept)).toEqual([false, true, true]);
    dropOtherGraphs([]);
    expect(graphsInMemory()).toEqual({ count: 0, bytes: 0 });
  });
});
