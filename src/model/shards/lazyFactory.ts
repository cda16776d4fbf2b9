/**
 * Gives access to the sharding code without importing it, so that the page can load it lazily. Import `shardedRun.ts`
 * before opening a sharded cluster.
 */
import { assertDefined } from "../../base/assert.ts";
import type { Run, RunSnapshot } from "../cluster/run.ts";
import type { Gauge } from "../observers/lessons/gauge.ts";
import type { GaugeRequest } from "../observers/lessons/lessonGauges.ts";
import type { RunConfig } from "../protocol/config/config.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { ShardsConfig } from "../protocol/shards/shards.ts";

export type ShardedConfig = RunConfig & { readonly shards: ShardsConfig };

/** True if a run has a sharded cluster instead of a single cluster. */
export function hasShards(config: RunConfig): config is ShardedConfig {
  return config.shards !== undefined;
}

interface ShardedRunFactory {
  /** Makes a run before its first event. */
  begin(config: ShardedConfig, dataset: DatasetContent): Run;
  /** Makes a run that continues from a checkpoint. */
  resume(snapshot: RunSnapshot, dataset: DatasetContent): Run;
  /** Starts a measurement for each element of `requests` in a sharded cluster. */
  gauges(run: Run, requests: readonly GaugeRequest[]): readonly Gauge[];
}

let installedFactory: ShardedRunFactory | undefined;

/** Registers the factory for sharded clusters; `shardedRun.ts` calls this. */
export function registerShardedFactory(factory: ShardedRunFactory): void {
  installedFactory = factory;
}

/** The factory for sharded clusters. Throws if `shardedRun.ts` was not imported. */
export function getShardedFactory(): ShardedRunFactory {
  return assertDefined(installedFactory, "the code for sharded clusters");
}
