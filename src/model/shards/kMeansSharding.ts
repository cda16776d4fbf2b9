/**
 * Divides items among shards by nearness, so that a search needs to ask only the nearest shards, as in an inverted-file
 * index (Jegou et al. 2011). K-means on unit vectors finds a centre for each shard (Lloyd 1982), starting far from each
 * other (Arthur and Vassilvitskii 2007). Only + - * / and square roots are used, so every engine finds the same
 * centres.
 */
import { assertDefined } from "../../base/assert.ts";
import { nextFraction, type RngState, randomIntBelow, rngStream, StreamKind } from "../../base/rng.ts";
import type { CatalogueItem } from "../client/workload.ts";
import { getOrCompute, type ShardingCache } from "./shardingCache.ts";

/** The centre of a shard's items, as a vector of unit length. */
type Centre = Float64Array;

/** The result of clustering a data set: one centroid per shard, and each item's shard. */
export interface ShardCentroids {
  readonly centres: readonly Centre[];
  /**
   * The shard of each item in the dataset, by the item's id: the one whose centre is nearest to the first version of
   * the item.
   */
  readonly shardOf: ReadonlyMap<string, number>;
}

const MAX_ITERATIONS = 20;

/** Maximum number of items from which the centres are computed. All others are then given to the nearest centre. */
const MAX_TRAINING_ROWS = 5_000;

/** Maximum number of components in all these items' vectors, so that long vectors take no longer than short ones. */
const MAX_TRAINING_COMPONENTS = 2_000_000;

type Vector = Float32Array | Centre;

/** The cosine between two vectors of unit length. */
function cosine(a: Vector, b: Vector): number {
  let sum = 0;
  for (let index = 0; index < a.length; index += 1) sum += (a[index] ?? 0) * (b[index] ?? 0);
  return sum;
}

/** The centre nearest to a vector, and its cosine with the vector; of several equally near, the first. */
function nearest(centres: readonly Centre[], vector: Vector): { readonly slot: number; readonly score: number } {
  let [slot, score] = [0, Number.NEGATIVE_INFINITY];
  for (const [index, centre] of centres.entries()) {
    const similarity = cosine(centre, vector);
    if (similarity > score) [slot, score] = [index, similarity];
  }
  return { slot, score };
}

/** The numbers of all shards, the one with the nearest centre first. `vector` need not have unit length. */
export function shardsByDistance(centres: readonly Centre[], vector: Vector): readonly number[] {
  const scores = centres.map((centre) => cosine(centre, vector));
  return scores.map((_, shard) => shard).sort((a, b) => (scores[b] ?? 0) - (scores[a] ?? 0) || a - b);
}

/** The centres with which k-means starts: random items, with preference for those far from earlier centres. */
function seedCentroids(rows: readonly Vector[], count: number, rng: RngState): readonly Centre[] {
  const centres = [Float64Array.from(assertDefined(rows[randomIntBelow(rng, rows.length)], "a row"))];
  const distances = rows.map(() => Number.POSITIVE_INFINITY);
  while (centres.length < count) {
    const last = assertDefined(centres.at(-1), "a centre");
    let sum = 0;
    for (const [index, row] of rows.entries()) {
      const distance = Math.max(0, 2 - 2 * cosine(last, row));
      distances[index] = Math.min(distances[index] ?? 0, distance);
      sum += distances[index] ?? 0;
    }
    let remainingWeight = nextFraction(rng) * sum;
    const chosenIndex = distances.findIndex((distance) => {
      remainingWeight -= distance;
      return remainingWeight < 0;
    });
    centres.push(Float64Array.from(assertDefined(rows[Math.max(chosenIndex, 0)], "a row")));
  }
  return centres;
}

/** The vector `sum` at unit length, or `fallback` if its length is 0. */
function normalizeOr(sum: Centre, fallback: Centre): Centre {
  const length = Math.sqrt(cosine(sum, sum));
  return length > 0 ? sum.map((value) => value / length) : fallback;
}

/** One round of k-means: each centre moves to the mean of its items. If it has none, it moves to a far-off item. */
function updateCentroids(rows: readonly Vector[], centres: readonly Centre[]): readonly Centre[] {
  const sums = centres.map((centre) => new Float64Array(centre.length));
  const counts = centres.map(() => 0);
  const assignments = rows.map((row, index) => {
    const { slot, score } = nearest(centres, row);
    const sum = assertDefined(sums[slot], "a sum");
    for (let dimension = 0; dimension < sum.length; dimension += 1)
      sum[dimension] = (sum[dimension] ?? 0) + (row[dimension] ?? 0);
    counts[slot] = (counts[slot] ?? 0) + 1;
    return { at: index, score };
  });
  if (counts.includes(0)) assignments.sort((a, b) => a.score - b.score || a.at - b.at);
  return centres.map((centre, slot) => {
    if (counts[slot] !== 0) return normalizeOr(assertDefined(sums[slot], "a sum"), centre);
    const row = assignments.shift();
    return row === undefined ? centre : Float64Array.from(assertDefined(rows[row.at], "a row"));
  });
}

/** A random selection of `rows`, or all if there are few. */
function sampleRows(rows: readonly Vector[], rng: RngState): readonly Vector[] {
  const maxRows = Math.min(MAX_TRAINING_ROWS, Math.ceil(MAX_TRAINING_COMPONENTS / (rows[0]?.length ?? 1)));
  if (rows.length <= maxRows) return rows;
  const shuffled = [...rows];
  for (let index = 0; index < maxRows; index += 1) {
    const swapIndex = index + randomIntBelow(rng, shuffled.length - index);
    [shuffled[index], shuffled[swapIndex]] = [
      assertDefined(shuffled[swapIndex], "a row"),
      assertDefined(shuffled[index], "a row"),
    ];
  }
  return shuffled.slice(0, maxRows);
}

function runKMeans(catalogue: readonly CatalogueItem[], count: number, seed: number): ShardCentroids {
  const firstVersions = catalogue.flatMap(({ id, drafts: [first] }) =>
    first === undefined ? [] : [{ id, values: first.embedding.values }],
  );
  const rng = rngStream(seed, StreamKind.nearness);
  const rows = sampleRows(
    firstVersions.map(({ values }) => values),
    rng,
  );
  let centres = rows.length === 0 ? [] : seedCentroids(rows, count, rng);
  for (let round = 0; round < MAX_ITERATIONS; round += 1) {
    const next = updateCentroids(rows, centres);
    const isDone = next.every((centre, slot) => centre.every((value, index) => value === centres[slot]?.[index]));
    centres = next;
    if (isDone) break;
  }
  return { centres, shardOf: new Map(firstVersions.map(({ id, values }) => [id, nearest(centres, values).slot])) };
}

/** Cached clusterings. Catalogues are immutable, so runs with the same seed and shard count share a result. */
const centroidCache: ShardingCache<readonly CatalogueItem[], string, ShardCentroids> = new WeakMap();

export function computeCentroids(catalogue: readonly CatalogueItem[], count: number, seed: number): ShardCentroids {
  return getOrCompute(centroidCache, catalogue, `${count} ${seed}`, () => runKMeans(catalogue, count, seed));
}
