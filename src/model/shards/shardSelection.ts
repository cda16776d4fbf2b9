/** Decides which shards receive a read, a search or a write. */
import type { ClientRequest } from "../client/state.ts";
import type { ClusterState } from "../cluster/state.ts";
import { findTrueNeighbours, listAcknowledgedItems } from "../observers/groundTruth.ts";
import { RunMonitor } from "../observers/monitor.ts";
import type { WriteDraft } from "../protocol/commands.ts";
import type { Embedding } from "../protocol/item.ts";
import { type ShardingScheme, shardByFirstVector, shardOfItem } from "./itemSharding.ts";
import { shardsByDistance } from "./kMeansSharding.ts";
import type { ShardedConfig } from "./lazyFactory.ts";
import type { ShardSurvey } from "./scatterGather.ts";

export interface ShardSelectionState {
  readonly state: { readonly config: ShardedConfig; readonly pinnedShards: Map<string, number> };
  readonly scheme: ShardingScheme;
}

/** The shards that a search asks, by their numbers: those nearest to `query`, or all. */
export function searchedShards({ state, scheme }: ShardSelectionState, query: Float32Array): readonly number[] {
  const { nprobe } = state.config.shards;
  if (scheme.regions === undefined || nprobe === undefined) {
    return Array.from({ length: scheme.count }, (_, shard) => shard);
  }
  return shardsByDistance(scheme.regions.centres, query)
    .slice(0, nprobe)
    .sort((a, b) => a - b);
}

/** The shard that gets a write of the item `id`. `values` is the written vector; undefined for a delete. */
export function shardOfWrite(
  { state: { pinnedShards }, scheme }: ShardSelectionState,
  id: string,
  values?: Float32Array,
): number {
  return (values && shardByFirstVector(scheme, id, values, pinnedShards)) ?? shardOfItem(scheme, id, pinnedShards);
}

/** Records the shard of a new item for the rest of the run. Its first vector determines it. */
export function pinItemToShard(
  store: ShardSelectionState,
  draft: Pick<WriteDraft, "id"> & { readonly values?: Float32Array },
): void {
  const homeShard = draft.values && shardByFirstVector(store.scheme, draft.id, draft.values, store.state.pinnedShards);
  if (homeShard !== undefined) store.state.pinnedShards.set(draft.id, homeShard);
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
  { clusters, scheme: { regions } }: { readonly clusters: readonly ClusterState[]; readonly scheme: ShardingScheme },
  queriedShards: readonly number[],
  query: Embedding,
  k: number,
): ShardSurvey | undefined {
  if (regions === undefined) return undefined;
  const truths = clusters.flatMap(({ monitor }) => (monitor instanceof RunMonitor ? [monitor.truth] : []));
  if (truths.length < clusters.length) return undefined;
  const unqueriedShards = truths.flatMap((truth, shard) =>
    queriedShards.includes(shard) ? [] : [{ shard, trueNearest: findTrueNeighbours(truth, query, k) }],
  );
  // Count acknowledged items, because a replica's reported count depends on when its host refreshes the status.
  const items = truths.map((truth) => [...listAcknowledgedItems(truth)].length);
  return { shardOrder: shardsByDistance(regions.centres, query.values), items, unqueried: unqueriedShards };
}
