/** Generates vectors that form clusters, as real embeddings do, for tests of the approximate index. */
import { assertDefined } from "../../src/base/assert.ts";
import { nextFraction, type RngState, randomIntBelow, rngStream } from "../../src/base/rng.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";
import type { Embedding, Item } from "../../src/model/protocol/item.ts";
import { createEmbedding, unitVector } from "../../src/model/vector/embedding.ts";
import { itemWith } from "./vectors.ts";

const CLUSTERS = 100;

/** The sum of four uniform samples, centred on zero. */
function nextRoughlyNormal(rng: RngState): number {
  return nextFraction(rng) + nextFraction(rng) + nextFraction(rng) + nextFraction(rng) - 2;
}

/** Generates `count` unit vectors around 100 seeded centres, after discarding the first `skip`. */
export function clusteredEmbeddings(
  seed: number,
  dimension: number,
  count: number,
  skip = 0,
  spread = 0.3,
): readonly Embedding[] {
  const rng = rngStream(seed, 2);
  const centres = Array.from({ length: CLUSTERS }, () =>
    Float32Array.from({ length: dimension }, () => nextRoughlyNormal(rng)),
  );
  const all = Array.from({ length: skip + count }, () => {
    const centre = assertDefined(centres[randomIntBelow(rng, CLUSTERS)], "a centre");
    return unitVector(centre.map((value) => value + spread * nextRoughlyNormal(rng)));
  });
  return all.slice(skip).map(createEmbedding);
}

export function itemsFromEmbeddings(all: readonly Embedding[]): readonly Item[] {
  return all.map((embedding, at) => itemWith(`i${at}`, embedding));
}

export function clusteredItems(seed: number, dimension: number, count: number, skip = 0): readonly Item[] {
  return itemsFromEmbeddings(clusteredEmbeddings(seed, dimension, count, skip));
}

/** A data set of clustered items, all but 50 of which are preloaded. */
export function clusteredData(seed: number, dimension: number, count: number): DatasetContent {
  return {
    name: "products",
    label: "Clusters",
    similarity: "none",
    dimension,
    initialCount: count - 50,
    items: clusteredItems(seed, dimension, count).map(({ id, payload, embedding }) => ({
      id,
      drafts: [{ text: id, payload, embedding: embedding.values }],
    })),
  };
}
