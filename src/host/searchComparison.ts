/** Runs one search on every replica and compares the results with the ground truth, without affecting the run. */

import { embedUserVector, validateUserVector } from "../model/client/userVectors.ts";
import { modelInUse } from "../model/client/workload.ts";
import { remainingReplicas } from "../model/cluster/membership.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import type { ReplicaRecord } from "../model/cluster/world.ts";
import {
  findTrueNearestItems,
  type GroundTruth,
  isNewerThanTruth,
  listAcknowledgedItems,
} from "../model/observers/groundTruth.ts";
import { monitorOf } from "../model/observers/monitor.ts";
import { findSearchableMirror } from "../model/observers/replication/replicaMirror.ts";
import { leadingMember, measureLagAndQueue } from "../model/observers/replication/replicationLag.ts";
import { listUnsearchableIds } from "../model/observers/search/unsearchableItems.ts";
import { createLossLookup } from "../model/observers/writes/lossLookup.ts";
import { displacedByNewerWrites, versionPresenceNow } from "../model/observers/writes/unacknowledgedWrites.ts";
import { LIMITS } from "../model/protocol/config/limits.ts";
import { compareVersions, type Item, type Neighbour } from "../model/protocol/item.ts";
import type {
  JudgedNeighbour,
  ReplicaAnswer,
  ReplicaLag,
  SearchComparison,
} from "../model/protocol/search/searchComparison.ts";
import { createEmbedding } from "../model/vector/embedding.ts";
import { embedWithModel } from "../model/vector/embeddingModels.ts";
import type { HostedRun } from "./hostedRun.ts";
import { QueryError } from "./queryError.ts";
import { type ReplicaSearchResult, toNeighbour } from "./replicaHost.ts";

/** All items in their newest acknowledged versions, sorted by id. */
export function listGroundTruthItems(state: ClusterState): readonly Item[] {
  return [...listAcknowledgedItems(monitorOf(state).truth)].sort((a, b) => (a.id < b.id ? -1 : 1));
}

export type SearchableRun = Pick<HostedRun, "query" | "isExact">;

function searchGroundTruth(state: ClusterState, query: Float32Array, k: number): readonly JudgedNeighbour[] {
  const model = modelInUse(state.workload, state.config.workload.clients);
  const queryEmbedding = model === 1 ? createEmbedding(query) : { ...createEmbedding(query), model };
  return findTrueNearestItems(monitorOf(state).truth, queryEmbedding, k).map(toNeighbour);
}

/**
 * Explains why expected items are missing from a result. `unanswered`: the replica has the latest version but did not
 * return it. `older`: it has a stale version. `unconfirmed`: an unacknowledged write replaced the item.
 */
function classifyMissingItems(
  replica: ReplicaRecord,
  { acknowledged, truth, k }: SearchContext,
  { neighbours }: ReplicaSearchResult,
): Pick<ReplicaAnswer, "unanswered" | "unconfirmed" | "older"> {
  const answeredIds = new Set(neighbours.map(({ id }) => id));
  const absent = truth.filter(({ id }) => !answeredIds.has(id));
  const mirror = absent.length === 0 ? undefined : findSearchableMirror(replica);
  if (mirror === undefined) return {};
  const presenceOf = (item: Neighbour) => versionPresenceNow(acknowledged, mirror, replica.disk, item);
  const isUnconfirmed = (neighbour: Neighbour) => isNewerThanTruth(acknowledged, neighbour);
  const unanswered = absent.filter((item) => presenceOf(item) === "held").map(({ id }) => id);
  const older = absent
    .filter((item) => presenceOf(item) === "lacking" && mirror.items.has(item.id))
    .map(({ id }) => id);
  const unconfirmed = displacedByNewerWrites({ trueNearest: truth, k, neighbours, isUnconfirmed, presenceOf }).map(
    ({ id }) => id,
  );
  return {
    ...(unanswered.length === 0 ? {} : { unanswered }),
    ...(unconfirmed.length === 0 ? {} : { unconfirmed }),
    ...(older.length === 0 ? {} : { older }),
  };
}

interface SearchContext {
  readonly acknowledged: GroundTruth;
  readonly query: Float32Array;
  readonly k: number;
  readonly truth: readonly JudgedNeighbour[];
}

/** Finds returned items that a later write has superseded even though their version looks newer. */
function findSupersededItems(
  acknowledged: GroundTruth,
  { neighbours }: ReplicaSearchResult,
): Pick<ReplicaAnswer, "replaced"> {
  const replacedItems = neighbours.filter((neighbour) => {
    const itemTruth = acknowledged.latestById.get(neighbour.id);
    const isLater = itemTruth !== undefined && compareVersions(neighbour.version, itemTruth.version) > 0;
    return isLater && !isNewerThanTruth(acknowledged, neighbour);
  });
  return replacedItems.length === 0 ? {} : { replaced: replacedItems.map(({ id }) => id) };
}

function findUnsearchableItems(
  replica: ReplicaRecord,
  { acknowledged, truth }: SearchContext,
  { neighbours }: ReplicaSearchResult,
): Pick<ReplicaAnswer, "unsearchable"> {
  const relevant = new Set([...truth, ...neighbours].map(({ id }) => id));
  const unsearchable = listUnsearchableIds(replica, acknowledged).filter((id) => relevant.has(id));
  return unsearchable.length === 0 ? {} : { unsearchable };
}

/** Number of log entries that a replica is behind, as the page shows it beside the replica. */
function countEntriesBehind(state: ClusterState, replica: ReplicaRecord): Pick<ReplicaAnswer, "lag"> {
  const { divergence, lastLeader } = monitorOf(state);
  const leader = leadingMember(state, lastLeader);
  const { entries, queued } = measureLagAndQueue(divergence, leader, replica, state);
  const lag: ReplicaLag = { entries, queued: Math.min(entries, queued) };
  return entries === 0 ? {} : { lag };
}

async function searchReplica(
  state: ClusterState,
  searchableRun: SearchableRun,
  replica: ReplicaRecord,
  context: SearchContext,
): Promise<ReplicaAnswer> {
  const { id: replicaId, alive } = replica;
  const lag = countEntriesBehind(state, replica);
  if (!alive) return { replicaId, alive, neighbours: [], vectorCount: 0, ...lag };
  const answer = await searchableRun.query(replicaId, "answer", context.query, context.k, searchableRun.isExact);
  return {
    replicaId,
    alive,
    ...answer,
    ...classifyMissingItems(replica, context, answer),
    ...findUnsearchableItems(replica, context, answer),
    ...findSupersededItems(context.acknowledged, answer),
    ...lag,
  };
}

/**
 * Normalises `values` and converts them to the embedding model that most clients use. Throws {@link QueryError} for
 * invalid input.
 */
export function normaliseQuery(state: ClusterState, values: Float32Array, k: number): Float32Array {
  const { workload, config } = state;
  const problem = validateUserVector(state, values);
  if (problem !== undefined) throw new QueryError(problem);
  const { min, max } = LIMITS.neighbours;
  if (!Number.isInteger(k) || k < min || k > max) {
    throw new QueryError(`A search must request ${min} to ${max} items, not ${k}.`);
  }
  return embedWithModel(embedUserVector(state, values), modelInUse(workload, config.workload.clients)).values;
}

/** Asks every replica for the `k` items nearest to `values`, and compares the answers with the right one. */
export async function compareSearch(
  state: ClusterState,
  searchableRun: SearchableRun,
  values: Float32Array,
  k: number,
): Promise<SearchComparison> {
  const query = normaliseQuery(state, values, k);
  const trueNearest = searchGroundTruth(state, query, k);
  const { truth: acknowledged } = monitorOf(state);
  const context = { acknowledged, query, k, truth: trueNearest };
  const answers = await Promise.all(
    remainingReplicas(state).map((replica) => searchReplica(state, searchableRun, replica, context)),
  );
  const ids = new Set([trueNearest, ...answers.map((answer) => answer.neighbours)].flat().map(({ id }) => id));
  const lossOf = createLossLookup(state, acknowledged);
  const itemStates = [...ids].flatMap((id) => {
    const itemTruth = acknowledged.latestById.get(id);
    if (itemTruth === undefined) return [];
    const { version, item, write } = itemTruth;
    const loss = lossOf(write);
    const itemState = { id, version, deleted: item === undefined, isLost: loss === "lost", atRisk: loss === "atRisk" };
    return [item === undefined ? itemState : { ...itemState, payload: item.payload }];
  });
  return { at: state.now, k, trueNearest, answers, latestItems: itemStates };
}
