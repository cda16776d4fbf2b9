/** Answers the page's queries about a search across shards, without affecting the run. */
import { assertDefined } from "../base/assert.ts";
import type { ClientId } from "../base/ids.ts";
import { buildReadFacts } from "../model/observers/buildFrame.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import type { MergedItems, ShardComparison, ShardedComparison } from "../model/protocol/shards/shardSearch.ts";
import { listOmittedShards } from "../model/shards/omittedShards.ts";
import { listReplicaNames } from "../model/shards/shardedFrame.ts";
import { searchedShards } from "../model/shards/shardSelection.ts";
import type { ShardedWorld } from "../model/shards/state.ts";
import { createEmbedding } from "../model/vector/embedding.ts";
import { compareSearch, type SearchableRun } from "./searchComparison.ts";
import { predictTargets } from "./searchTargets.ts";

/** Searches every replica of every shard, and finds out which of them `client` would ask. */
export async function compareShards(
  sharded: ShardedWorld,
  runs: readonly SearchableRun[],
  values: Float32Array,
  k: number,
  client: ClientId,
): Promise<ShardedComparison> {
  const { state, clusters } = sharded;
  const comparisons = await Promise.all(
    clusters.map((cluster, shard) => compareSearch(cluster, assertDefined(runs[shard], "a shard"), values, k)),
  );
  const askedShards = searchedShards(sharded, values);
  const omittedShards = listOmittedShards(state, client, state.now, askedShards);
  const targets = predictTargets(sharded, client, { kind: "search", query: createEmbedding(values), k }, askedShards);
  const shards = comparisons.map(
    (comparison, shard): ShardComparison => ({
      shard,
      exclusion: omittedShards.includes(shard) ? "omitted" : askedShards.includes(shard) ? undefined : "notAsked",
      targets: targets[shard] ?? [],
      names: listReplicaNames(state, shard),
      facts: buildReadFacts(assertDefined(clusters[shard], "a shard")),
      comparison,
    }),
  );
  return { at: state.now, client, k, partialAnswers: state.config.shards.partialAnswers, shards };
}

/** The items of the search with this number; undefined unless it is the last one that a command sent. */
export function findMergedItems({ state, clusters }: ShardedWorld, searchNumber: number): MergedItems | undefined {
  const { commandedTruth, lastUserSearch } = state;
  if (commandedTruth?.number !== searchNumber || lastUserSearch?.searchNumber !== searchNumber) return undefined;
  const ids = new Set(lastUserSearch.neighbours.map(({ id }) => id));
  const hits = clusters.flatMap((cluster) => monitorOf(cluster).searches.at(-1)?.neighbours ?? []);
  return {
    returned: hits.flatMap(({ id, item }) => (item && ids.has(id) ? item : [])),
    trueNearest: commandedTruth.trueNearest,
  };
}
