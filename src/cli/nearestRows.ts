/** Finds the rows of one file that are nearest to the rows of another, with the same search that replicas use. */
import { logIndex, term } from "../base/ids.ts";
import type { VectorTable } from "../data/readers/vectorTable.ts";
import type { Item } from "../model/protocol/item.ts";
import { createEmbedding } from "../model/vector/embedding.ts";
import { findNearest } from "../model/vector/exactSearch.ts";

/** The answer to one query: the rows found, the nearest first. */
export interface NearestRows {
  readonly ids: readonly string[];
  /** Cosine of each row's vector with the query, from -1 to 1. */
  readonly scores: readonly number[];
}

type Rows = Pick<VectorTable, "ids" | "texts" | "vectors">;

function rowOf({ ids, vectors }: Rows, row: number): Float32Array {
  const dimension = vectors.length / ids.length;
  return vectors.subarray(row * dimension, (row + 1) * dimension);
}

function toItems(table: Rows): Item[] {
  const version = { term: term(0), logIndex: logIndex(0) };
  return table.ids.map((id, row) => {
    const name = table.texts[row] ?? "";
    const payload = { kind: "product", name, description: "", category: "", priceCents: 0 } as const;
    return { id, embedding: createEmbedding(rowOf(table, row)), payload, version };
  });
}

/** Rounding can push a score slightly outside -1 to 1. */
function clampCosine(score: number): number {
  return Math.max(-1, Math.min(1, score));
}

/** The `k` rows of `data` that are nearest to each row of `queries`, in the order of the queries. */
export function findNearestRows(data: Rows, queries: Rows, k: number): readonly NearestRows[] {
  const items = toItems(data);
  return queries.ids.map((_, row) => {
    const nearest = findNearest(items, () => items, createEmbedding(rowOf(queries, row)), k);
    return { ids: nearest.map(({ item }) => item.id), scores: nearest.map(({ score }) => clampCosine(score)) };
  });
}
