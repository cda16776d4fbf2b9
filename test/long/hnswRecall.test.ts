// Checks HNSW recall with typical parameters on clustered and uniformly random data.
import { expect, it } from "vitest";
import { rngStream } from "../../src/base/rng.ts";
import { compileSimdKernel } from "../../src/host/kernel.ts";
import type { Item } from "../../src/model/protocol/item.ts";
import { scalarKernel } from "../../src/model/vector/dotProductKernel.ts";
import { HnswGraph } from "../../src/model/vector/hnsw.ts";
import { createInsertionLog } from "../../src/model/vector/hnswInsertionLog.ts";
import { ItemMatrix } from "../../src/model/vector/matrix.ts";
import { clusteredItems, itemsFromEmbeddings } from "../support/clusteredVectors.ts";
import { embeddings } from "../support/vectors.ts";

const ROWS = 10_000;
const DIMENSION = 128;
const QUERIES = 200;
const K = 10;

function recall(all: readonly Item[], seed: number): number {
  const [queries, items] = [all.slice(0, QUERIES), all.slice(QUERIES)];
  const kernels = compileSimdKernel() ?? scalarKernel;
  const graph = new HnswGraph(kernels(), DIMENSION, { m: 16, efConstruction: 128 });
  graph.syncWith(createInsertionLog(items, rngStream(seed, 1)).insertions, Number.POSITIVE_INFINITY);
  const matrix = new ItemMatrix(kernels(), items);
  let hits = 0;
  for (const { embedding } of queries) {
    const truth = new Set(matrix.nearest(embedding, K).map(({ item }) => item.id));
    const { nodes } = graph.search(embedding, 64, () => true);
    hits += nodes.slice(0, K).filter(({ node }) => truth.has(graph.insertion(node).item.id)).length;
  }
  return hits / (K * QUERIES);
}

it.each([1, 2, 3])("reaches 0.99 recall on 10,000 x 128 vectors in 100 clusters at ef 64, seed %i", (seed) => {
  expect(recall(clusteredItems(seed, DIMENSION, ROWS + QUERIES), seed)).toBeGreaterThanOrEqual(0.99);
});

it("reaches about 0.6 recall on uniformly random vectors", () => {
  const share = recall(itemsFromEmbeddings(embeddings(1, DIMENSION, ROWS + QUERIES)), 1);
  expect(share).toBeGreaterThan(0.55);
  expect(share).toBeLessThan(0.7);
});
