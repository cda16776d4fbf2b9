/**
 * Searches in a leaderless cluster. All replicas are asked for their nearest items, and the first R lists are merged,
 * with the newest version of each item. Then the same R replicas report their versions of the found items, so that no
 * deleted or changed item gets into the answer. If a nearer item may follow the end of a list, lists twice as long are
 * requested.
 */
import { type Address, logIndex, type ReplicaId, term } from "../../base/ids.ts";
import { addTime } from "../../base/units.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import { compareVersions, type Neighbour } from "../protocol/item.ts";
import { COORDINATION_TIMEOUT, type ConflictRule, type StoredVersion } from "../protocol/leaderless/leaderless.ts";
import type { ReadQuery } from "../protocol/network/messages.ts";
import type { RequestId, Snapshot } from "../protocol/replication/log.ts";
import { createItemStore } from "../replica/itemStore.ts";
import { findNearest } from "../vector/exactSearch.ts";
import { mergeVersion } from "./conflictResolution.ts";
import { chooseForwardTarget, expectReply, isConvicted } from "./forwarding.ts";
import { nextOperationNumber } from "./hintedHandoff.ts";
import { filterQuorumVoters, hasReadQuorum, listReadReplicas, otherReplicas } from "./quorums.ts";
import { createReadAnswer } from "./reads.ts";
import { searchLocally } from "./replicaHandlers.ts";
import type { OpenSearch } from "./state.ts";
import { reply, type StepContext, send } from "./stepContext.ts";
import { getVersions, itemIdOf, updateVisibleItems } from "./versionStore.ts";

/** Handles a client's search: asks all replicas for their nearest items, or forwards the search to one. */
export function coordinateSearch(
  context: StepContext,
  client: Address,
  requestId: RequestId,
  { query, k }: Extract<ReadQuery, { kind: "search" }>,
): void {
  const { state, at } = context;
  const forwardedTo = chooseForwardTarget(context);
  const search: OpenSearch = {
    ...{
      kind: "search",
      operation: nextOperationNumber(state),
      client,
      requestId,
      deadline: addTime(at, COORDINATION_TIMEOUT),
    },
    ...{ query, k },
    readSet: listReadReplicas(state.config),
    forwardedTo,
    depth: k,
    lists: [],
    confirmation: undefined,
  };
  startSearchRound(context, search);
}

/** Asks the replicas for their nearest items. Each round has its own number, so that late answers do not count. */
function startSearchRound(context: StepContext, search: OpenSearch): void {
  const { state } = context;
  const { query, depth: k, operation, forwardedTo } = search;
  state.openOperations.set(operation, search);
  for (const replica of otherReplicas(state, search.readSet)) {
    // A peer that counts as down gets the search too. Its answer shows only that it is back.
    if (forwardedTo !== undefined && replica !== forwardedTo && !isConvicted(context, replica)) continue;
    send(context, replica, { kind: "askNearest", operation, query, k });
    expectReply(context, replica);
  }
  handleNearestReply(context, search, state.id, searchLocally(context, query, k));
}

/** Sorts found items: the nearest first, equal scores by id, and of one item the newest version first. */
function sortByScore(neighbours: Iterable<Neighbour>): Neighbour[] {
  return [...neighbours].sort((a, b) => {
    if (a.score !== b.score || a.id === b.id) return b.score - a.score || compareVersions(b.version, a.version);
    return a.id < b.id ? -1 : 1;
  });
}

/** Merges the replicas' lists of nearest items: the newest version of each item, or all if the rule shows several. */
function mergeLists(lists: OpenSearch["lists"], rule: ConflictRule): Neighbour[] {
  const byId = new Map<string, readonly Neighbour[]>();
  for (const neighbour of lists.flatMap(({ neighbours }) => neighbours)) {
    const previous = byId.get(neighbour.id) ?? [];
    const isNew = ({ version }: Neighbour) => compareVersions(neighbour.version, version) !== 0;
    const isNewer = ({ version }: Neighbour) => compareVersions(neighbour.version, version) > 0;
    if (rule === "siblings" && previous.every(isNew)) byId.set(neighbour.id, [...previous, neighbour]);
    else if (rule !== "siblings" && previous.every(isNewer)) byId.set(neighbour.id, [neighbour]);
  }
  return sortByScore([...byId.values()].flat());
}

/** Handles the list of its nearest items that the replica `from` has sent. After R lists, the search continues. */
export function handleNearestReply(
  context: StepContext,
  search: OpenSearch,
  from: ReplicaId,
  neighbours: readonly Neighbour[],
): void {
  const { state } = context;
  if (search.confirmation !== undefined || filterQuorumVoters(state, search.readSet, [from]).length === 0) return;
  if ((search.forwardedTo ?? from) !== from || search.lists.some((list) => list.from === from)) return;
  search.lists.push({ from, neighbours });
  if (
    !hasReadQuorum(
      state,
      search.readSet,
      search.lists.map((list) => list.from),
    )
  )
    return;
  const { confirmNeighbours, conflictRule } = leaderlessConfigOf(state.config);
  const mergedNeighbours = mergeLists(search.lists, conflictRule);
  if (!confirmNeighbours) {
    finish(context, search, mergedNeighbours);
    return;
  }
  const otherResponders = search.lists.map((list) => list.from).filter((id) => id !== state.id);
  search.confirmation = { awaited: otherResponders, neighbours: mergedNeighbours, newerVersions: [] };
  // If conflicting versions are kept, all of them are needed, not only the newer ones.
  const knownVersions = mergedNeighbours.map(
    ({ id, version }) => [id, conflictRule === "lastWrite" ? version : undefined] as const,
  );
  for (const replica of otherResponders)
    send(context, replica, { kind: "askVersions", operation: search.operation, known: knownVersions });
  confirm(
    context,
    search,
    search.lists.some((list) => list.from === state.id) ? localNewerVersions(context, mergedNeighbours) : [],
  );
}

/** This replica's versions of the found items: only newer ones, or all if the conflict rule keeps several. */
function localNewerVersions({ state }: StepContext, neighbours: readonly Neighbour[]): readonly StoredVersion[] {
  const keepsSiblings = leaderlessConfigOf(state.config).conflictRule !== "lastWrite";
  return neighbours.flatMap(({ id, version }) =>
    getVersions(state, id).filter((stored) => keepsSiblings || compareVersions(stored.version, version) > 0),
  );
}

/** Handles the versions of the found items that the replica `from` has and that are newer than the found ones. */
export function handleConfirmationReply(
  context: StepContext,
  search: OpenSearch,
  from: ReplicaId,
  newerVersions: readonly StoredVersion[],
): void {
  const { confirmation } = search;
  if (confirmation?.awaited.includes(from) !== true) return;
  confirmation.awaited = confirmation.awaited.filter((id) => id !== from);
  confirm(context, search, newerVersions);
}

/**
 * Adds newer versions of the found items to a search. Once all replicas have reported theirs, answers the client, or
 * starts a round with longer lists if a nearer item may follow the end of a list.
 */
function confirm(context: StepContext, search: OpenSearch, newerVersions: readonly StoredVersion[]): void {
  const { confirmation } = search;
  if (confirmation === undefined) return;
  confirmation.newerVersions.push(...newerVersions);
  if (confirmation.awaited.length > 0) return;
  const rescored = rescoreWithNewerVersions(context, search, confirmation.neighbours, confirmation.newerVersions);
  const last = rescored[search.k - 1];
  const isHidden = search.lists.some(({ neighbours }) => {
    const end = neighbours[search.depth - 1];
    return end !== undefined && (last === undefined || end.score > last.score);
  });
  context.state.openOperations.delete(search.operation);
  if (!isHidden) {
    finish(context, search, rescored);
    return;
  }
  const operation = nextOperationNumber(context.state);
  startSearchRound(context, { ...search, operation, depth: 2 * search.depth, lists: [], confirmation: undefined });
}

/** The found items in the newest versions that are known, with new scores and without deleted items. */
function rescoreWithNewerVersions(
  { state }: StepContext,
  { query }: OpenSearch,
  neighbours: readonly Neighbour[],
  newerVersions: readonly StoredVersion[],
): readonly Neighbour[] {
  if (newerVersions.length === 0) return neighbours;
  const { conflictRule } = leaderlessConfigOf(state.config);
  const versionsById = mergeVersionsByItem(newerVersions, conflictRule);
  const store = createItemStore(EMPTY_SNAPSHOT);
  for (const [id, versions] of versionsById) updateVisibleItems(store, id, [], versions, conflictRule);
  const { items } = store;
  const rescoredNeighbours = findNearest(store, () => items.values(), query, items.size).map(
    ({ item: { id, version }, score }) => {
      return { id: itemIdOf(id), score, version };
    },
  );
  return sortByScore([...neighbours.filter(({ id }) => !versionsById.has(id)), ...rescoredNeighbours]);
}

/** For each item, the versions that a replica would have after receiving all of `versions`. */
export function mergeVersionsByItem(
  versions: readonly StoredVersion[],
  rule: ConflictRule,
): ReadonlyMap<string, readonly StoredVersion[]> {
  const versionsById = new Map<string, readonly StoredVersion[]>();
  for (const version of versions)
    versionsById.set(version.id, mergeVersion(versionsById.get(version.id) ?? [], version, rule));
  return versionsById;
}

const EMPTY_SNAPSHOT: Snapshot = { lastIncludedIndex: logIndex(0), lastIncludedTerm: term(0), items: [], requests: [] };

function finish(context: StepContext, search: OpenSearch, neighbours: readonly Neighbour[]): void {
  context.state.openOperations.delete(search.operation);
  const answer = createReadAnswer(context, { kind: "neighbours", neighbours: neighbours.slice(0, search.k) });
  reply(context, search, { ...answer, answeredBy: search.forwardedTo ?? answer.answeredBy });
}
