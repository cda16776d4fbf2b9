/** Types for measuring the load that a cluster with a given number of shards and machines can sustain. */
import { millis } from "../../../base/units.ts";
import type { RunConfig } from "../config/config.ts";
import type { AbortSignalLike } from "../lessons/lessonScenes.ts";

/** Processing costs to use if the cluster's own costs are 0, which would make its capacity unlimited. */
export const WORK_COSTS = { message: millis(1), scan: millis(120) } as const;

export interface ShardedClusterSize {
  readonly shards: number;
  /** The number of machines; at least the number of replicas per shard. */
  readonly machines: number;
}

export interface ClusterCapacity extends ShardedClusterSize {
  /** Acknowledged writes per second under a saturating load. */
  readonly writesPerSecond: number;
  /** The median search latency under light load, in milliseconds. */
  readonly searchTime: number;
}

/** Measures `config` at each size in sequence. Rejects when `signal` is aborted. */
export type MeasureCapacities = (
  config: RunConfig,
  sizes: readonly ShardedClusterSize[],
  onCapacity: (capacity: ClusterCapacity) => void,
  signal?: AbortSignalLike,
) => Promise<void>;
