/** Decides which shards receive a read, a search or a write. */
import type { ClientRequest } from "../client/state.ts";
import type { ClusterState } from "../cluster/state.ts";
import { bestOfTruth, listAcknowledgedItems } from "../observers/groundTruth.ts";
import { RunMonitor } from "../observers/monitor.ts";
import type { WriteDraft } from "../protocol/commands.ts";
import type { Embedding } from "../protocol/item.ts";
import { type ShardingScheme, shardByFirstVector, shardOfItem } from "./itemSharding.ts";
import { shardsByDistance } from "./kMeansSharding.ts";
import type { ShardedConfig } from "./lazyFactory.ts";
import type { ShardSurvey } from "./scatterGather.ts";

/** The parts of a sharded cluster that determine which shards are asked. */
export interface ShardSelectionState {
  readonly state: { readonly config: ShardedConfig; readonly settled: Map<string, number> };
  readonly homes: ShardingScheme;
}

/** The shards that a search asks, by their numbers: those nearest to `query`, or all. */
export function searchedShards({ state, homes }: ShardSelectionState, query: Float32Array): readonly number[] {
  const { nprobe } = state.config.shards;
  if (homes.regions === undefined || nprobe === undefined) {
    return Array.from({ length: homes.count }, (_, shard) => shard);
  }
  return shardsByDistance(homes.regions.centres, query)
    .slice(0, nprobe)
    .sort((a, b) => a - b);
}

/** The shard that gets a write of the item `id`. `values` is the written vector; undefined for a delete. */
export function shardOfWrite(
  { state: { settled }, homes }: ShardSelectionState,
  id: string,
  values?: Float32Array,
): number {
  return (values && shardByFirstVector(homes, id, values, settled)) ?? shardOfItem(homes, id, settled);
}

/** Records the shard of a new item for the rest of the run. Its first vector determines it. */
export function pinItemToShard(
  store: ShardSelectionState,
  draft: Pick<WriteDraft, "id"> & { readonly values?: Float32Array },
): void {
  const homeShard = draft.values && shardByFirstVector(store.homes, draft.id, draft.values, store.state.settled);
  if (homeShard !== undefined) store.state.settled.set(draft.id, homeShard);
}

/** The numbers of the shards that a client's request goes to: one for a read or write of an item, more for a search. */
export function shardsForRequest(store: ShardSelectionState, request: ClientRequest): readonly number[] {
  if (request.kind === "read") {
    const { question } = request;
    if (question.kind === "search") return searchedShards(store, question.query.values);
    return [shardOfWrite(store, question.id)];
  }
  const { operation } = request;
  return [shardOfWrite(store, operation.id, operation.kind === "put" ? operation.embedding.values : undefined)];
}

/**
 * Records how near each shard is to a search and what it contains, so that the page can show the effect of asking
 * fewer shards. Undefined if items are divided by hash, or if no monitor follows the acknowledged writes.
 */
export function surveyShards(
  { clusters, homes: { regions } }: { readonly clusters: readonly ClusterState[]; readonly homes: ShardingScheme },
  queriedShards: readonly number[],
  query: Embedding,
  k: number,
): ShardSurvey | undefined {
  if (regions === undefined) return undefined;
  const truths = clusters.flatMap(({ monitor }) => (monitor instanceof RunMonitor ? [monitor.truth] : []));
  if (truths.length < clusters.length) return undefined;
  const unqueriedShards = truths.flatMap((truth, shard) =>
    queriedShards.includes(shard) ? [] : [{ shard, best: bestOfTruth(truth, query, k) }],
  );
  // Count acknowledged items, because a replica's reported count depends on when its host refreshes the status.
  const items = truths.map((truth) => [...listAcknowledgedItems(truth)].length);
  return { order: shardsByDistance(regions.centres, query.values), items, unasked: unqueriedShards };
}
