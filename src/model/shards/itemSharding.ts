/** Decides which shard each item belongs to, and divides the dataset among the shards. */
import { assertDefined } from "../../base/assert.ts";
import { createHash, feedText } from "../../base/hash.ts";
import { catalogueOf } from "../cluster/state.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import { fillShard } from "./evenLoad.ts";
import { computeCentroids, type ShardCentroids, shardsByDistance } from "./kMeansSharding.ts";
import type { ShardedConfig } from "./lazyFactory.ts";
import { getOrCompute, type ShardingCache } from "./shardingCache.ts";

/** Everything that determines an item's shard. It never changes during a run. */
export interface ShardingScheme {
  readonly count: number;
  /** The shards' k-means centroids; undefined when sharding by hash. */
  readonly regions?: ShardCentroids;
  /** True if shards with few items get copies. */
  readonly evenLoad?: boolean;
}

/** The shards of items that neither a centre nor a hash places, by id: copies, and new items if nearness decides. */
type PinnedShards = ReadonlyMap<string, number>;

/** Decides how a run's items are divided among its shards: by the hash of their ids, or by nearness. */
export function createShardingScheme(
  { seed, shards, workload }: ShardedConfig,
  dataset: DatasetContent,
): ShardingScheme {
  const { count, by, evenLoad = false } = shards;
  if (count === 1) return { count };
  if (by === "hash") return { count, evenLoad };
  return { count, evenLoad, regions: computeCentroids(catalogueOf(dataset, workload.embedding), count, seed) };
}

/** The shard of an item by the hash of its id: the remainder of a division by the number of shards. */
export function shardByHash(id: string, count: number): number {
  const hash = createHash();
  feedText(hash, id);
  return ((hash.low ^ hash.high) >>> 0) % count;
}

/** The shard of an item, even of a deleted one. For an item that was never written, the hash of its id decides. */
export function shardOfItem({ count, regions }: ShardingScheme, id: string, pinnedShards: PinnedShards): number {
  return regions?.shardOf.get(id) ?? pinnedShards.get(id) ?? shardByHash(id, count);
}

/** The shard nearest to a new item's first vector; undefined if the item has a shard, or the hash of its id decides. */
export function shardByFirstVector(
  { regions }: ShardingScheme,
  id: string,
  vector: Float32Array,
  pinnedShards: PinnedShards,
): number | undefined {
  if (regions === undefined || regions.shardOf.has(id) || pinnedShards.has(id)) return undefined;
  return shardsByDistance(regions.centres, vector)[0];
}

/** The parts of each dataset, one for each shard. A dataset never changes, so later runs share its parts. */
const splitCache: ShardingCache<DatasetContent, ShardCentroids | number, readonly DatasetContent[]> = new WeakMap();

function computeSplit(dataset: DatasetContent, scheme: ShardingScheme): readonly DatasetContent[] {
  const { name, label, similarity, dimension, items, initialCount } = dataset;
  const parts = Array.from({ length: scheme.count }, () => ({ items: [...items.slice(0, 0)], initialCount: 0 }));
  const noPinnedItems: PinnedShards = new Map();
  for (const [index, item] of items.entries()) {
    const part = assertDefined(parts[shardOfItem(scheme, item.id, noPinnedItems)], "the shard of an item");
    part.items.push(item);
    if (index < initialCount) part.initialCount += 1;
  }
  return parts.map((part, shard) => ({
    ...{ name, label, similarity, dimension },
    ...part,
    // Semantic embeddings are computed lazily, as in the whole data set.
    get byMeaning() {
      return dataset.byMeaning && splitOnce(dataset.byMeaning, scheme)[shard];
    },
  }));
}

function splitOnce(dataset: DatasetContent, scheme: ShardingScheme): readonly DatasetContent[] {
  return getOrCompute(splitCache, dataset, scheme.regions ?? scheme.count, () => computeSplit(dataset, scheme));
}

/** The part of `dataset` that each shard has. A single shard has all of it. */
export function splitDataset(dataset: DatasetContent, scheme: ShardingScheme): readonly DatasetContent[] {
  if (scheme.count === 1) return [dataset];
  const parts = splitOnce(dataset, scheme);
  return scheme.evenLoad ? parts.map((part, shard) => fillShard(part, dataset, shard)) : parts;
}
