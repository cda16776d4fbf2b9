// Memory estimates include indexes and match their real size.
import { describe, expect, it } from "vitest";
import { rngStream } from "../../../src/base/rng.ts";
import {
  describeIndexMemory,
  describeMemoryUse,
  estimateIndexBytes,
  estimateMemoryBytes,
} from "../../../src/data/datasets/memoryEstimate.ts";
import type { ImportedDataset } from "../../../src/model/protocol/dataset.ts";
import { extendGraph } from "../../../src/model/vector/hnswCache.ts";
import { createInsertionLog } from "../../../src/model/vector/hnswInsertionLog.ts";
import { caseCount } from "../../support/cases.ts";
import { clusteredItems } from "../../support/clusteredVectors.ts";

function loaded(rows: number, dimension: number): ImportedDataset {
  return { file: "a.csv", bytes: 1, digest: "0000000000000000", rows, dimension } as const;
}

describe("the memory estimate", () => {
  it("is close to the real size of an index", () => {
    const weighed: [rows: number, dimension: number, m: number][] = [
      [600, 128, 16],
      [3_000, 16, 4],
      [1_500, 40, 16],
    ];
    for (const [rows, dimension, m] of weighed.slice(0, caseCount(3, 1))) {
      const journal = createInsertionLog(clusteredItems(rows, dimension, rows), rngStream(1, 1));
      const graph = extendGraph(journal, { m, efConstruction: 2 * m }, Number.POSITIVE_INFINITY);
      const share = (graph?.bytes ?? 0) / (estimateIndexBytes(rows, dimension, 1, { m, replicas: "all" }) / 2);
      expect(share, `${rows} of ${dimension}, M ${m}`).toBeGreaterThan(0.7);
      expect(share, `${rows} of ${dimension}, M ${m}`).toBeLessThan(1.4);
    }
  });

  it("includes the quantised copy of a large matrix", () => {
    // Everything else is linear in the number of rows.
    const [small, large] = [estimateMemoryBytes(7_000, 128, 3), estimateMemoryBytes(14_000, 128, 3)];
    expect(large - 2 * small).toBe(3 * 14_000 * 128);
    expect(estimateMemoryBytes(50_000, 384, 3)).toBeGreaterThan(850e6);
    expect(estimateMemoryBytes(50_000, 384, 3)).toBeLessThan(950e6);
  });

  it("includes an index for each replica that has one", () => {
    const all = { m: 16, replicas: "all" } as const;
    const more = estimateMemoryBytes(20_000, 128, 3, all) - estimateMemoryBytes(20_000, 128, 3);
    expect(more).toBe(estimateIndexBytes(20_000, 128, 3, all));
    expect(estimateIndexBytes(20_000, 128, 3, { m: 16, replicas: [] })).toBe(0);
    expect(estimateIndexBytes(20_000, 128, 3, undefined)).toBe(0);
    expect(estimateIndexBytes(20_000, 128, 9, all)).toBe(3 * more);
  });

  it("produces a warning for an index over many vectors", () => {
    const all = { m: 16, replicas: "all" } as const;
    expect(describeIndexMemory(loaded(200, 32), 3, all)).toBe("");
    expect(describeIndexMemory(loaded(100_000, 128), 3, all)).toMatch(/^Indexing this many vectors takes about \d/);
    expect(describeMemoryUse(loaded(100_000, 128), 3)).toBe("");
    expect(describeMemoryUse(loaded(100_000, 128), 3, all)).toMatch(/^ This many vectors will need about \d/);
  });
});
