/** Tracks the user's searches: which replicas took part, and how good the answer was. This data is not hashed. */

import { type ClientId, isReplica, type ReplicaId } from "../../../base/ids.ts";
import { type Micros, timeBetween } from "../../../base/units.ts";
import type { ClientEffect } from "../../client/stepContext.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { ClientRecord, InFlightMessage } from "../../cluster/world.ts";
import { visibleItems } from "../../leaderless/versionStore.ts";
import { kindOfCluster } from "../../protocol/config/config.ts";
import { effectiveReadPolicy } from "../../protocol/config/effectiveConfig.ts";
import { compareVersions, type Embedding, type Item, type Neighbour } from "../../protocol/item.ts";
import type { ClientAnswer, Message, ReadQuery } from "../../protocol/network/messages.ts";
import type { Disk, RequestId } from "../../protocol/replication/log.ts";
import type { Effect } from "../../protocol/replication/step.ts";
import type { UserSearch, UserSearchHit } from "../../protocol/requests/receipt.ts";
import { itemOf } from "../../replica/itemStore.ts";
import { entryAt, lastLogVersion } from "../../replica/log.ts";
import { findTrueNearestItems, findTrueNeighbours, type GroundTruth, isNewerThanTruth } from "../groundTruth.ts";
import { createLossLookup } from "../writes/lossLookup.ts";
import {
  type AnswererState,
  checkSearch,
  type JudgedAnswer,
  latestAcknowledged,
  type TruthAtRequest,
} from "./staleAnswers.ts";

/** Number of latest searches that are kept. */
const MAX_SEARCHES = 4;

type Writable<Fields> = { -readonly [Name in keyof Fields]: Fields[Name] };
type Part = UserSearch["parts"][number];

export interface UserSearchState extends Writable<UserSearch> {
  readonly query: Embedding;
  /** The nearest acknowledged items when the search was asked, best first. */
  readonly trueNearest: readonly Neighbour[];
  /** The newest acknowledged versions, when the search was asked, of items that have changed since, by item id. */
  readonly truthsAtRequest: Map<string, TruthAtRequest | undefined>;
  /**
   * The contents of the versions in the replies and in `trueNearest`, because a reply carries only ids, scores and
   * versions.
   */
  readonly items: Item[];
  readonly sentTo: ReplicaId[];
  /** The request id of the attempt that the client is waiting for; undefined between a timeout and its retry. */
  attemptId: RequestId | undefined;
  /** The coordinator's id of the quorum read that answers the search. */
  readId: number;
  readonly parts: Part[];
}

/** The user's searches, and the acknowledged writes by which their answers are judged. */
export interface UserSearchTracking extends AnswererState {
  readonly searches: UserSearchState[];
}

/** Adds a search that a client is about to send as `requestId`. */
export function trackUserSearch(
  { searches, truth }: UserSearchTracking,
  cluster: ClusterView,
  { requestId, clientId, query, k }: Pick<UserSearchState, "requestId" | "clientId" | "query" | "k">,
): void {
  const settings = cluster.config.cluster;
  searches.push({
    requestId,
    clientId,
    query,
    k,
    policy: settings.readPolicy,
    kind: kindOfCluster(settings),
    quorumSize: effectiveReadPolicy(settings) === "quorum" ? settings.readQuorum : 1,
    startedAt: cluster.now,
    trueNearest: findTrueNeighbours(truth, query, k),
    items: findTrueNearestItems(truth, query, k).map(({ item }) => item),
    truthsAtRequest: new Map(),
    outcome: "pending",
    sentTo: [],
    attemptId: requestId,
    coordinator: undefined,
    readId: 0,
    parts: [],
    waitedFor: undefined,
    answeredBy: undefined,
    appliedTo: undefined,
    latency: undefined,
    neighbours: [],
    missing: [],
    recall: undefined,
  });
  if (searches.length > MAX_SEARCHES) searches.shift();
}

function addPart(search: UserSearchState, part: Part): void {
  const isKnown = search.parts.some(({ replicaId }) => replicaId === part.replicaId);
  if (!isKnown && search.parts.length < search.quorumSize) search.parts.push(part);
}

/** True if a query between replicas belongs to this search. Such messages carry no client request id. */
function matchesQuery({ query, k }: UserSearchState, question: ReadQuery): boolean {
  if (question.kind !== "search" || question.k !== k) return false;
  return question.query.digestLow === query.digestLow && question.query.digestHigh === query.digestHigh;
}

function findVersion(items: readonly (Item | undefined)[], { id, version }: Neighbour): Item | undefined {
  return items.find((item) => item?.id === id && compareVersions(item.version, version) === 0);
}

function findOnDisk(disk: Disk, neighbour: Neighbour): Item | undefined {
  const { leaderlessDisk, snapshot } = disk;
  const entry = entryAt(disk, neighbour.version.logIndex);
  const writtenItems = leaderlessDisk
    ? visibleItems(leaderlessDisk.versions.get(neighbour.id) ?? [], leaderlessDisk.rule)
    : [entry && itemOf(entry)];
  return findVersion(writtenItems, neighbour) ?? findVersion(snapshot.items, neighbour);
}

/** Call this when the reply leaves: by its arrival, a write or a snapshot may have replaced these versions. */
function keepReturnedItems({ replicas }: ClusterView, { items }: UserSearchState, answer: ClientAnswer): void {
  if (answer.kind !== "answered" || answer.answer.kind !== "neighbours") return;
  const sources = [...replicas.filter(({ id }) => id === answer.answeredBy), ...replicas];
  for (const neighbour of answer.answer.neighbours) {
    let item: Item | undefined;
    for (const { disk } of sources) item ??= findOnDisk(disk, neighbour);
    if (item !== undefined) items.unshift(item);
  }
}

function followSent(cluster: ClusterView, search: UserSearchState, id: ReplicaId, message: Message): void {
  const isOpen = search.coordinator === undefined && search.sentTo.includes(id);
  if (message.kind === "readProbe" && isOpen && matchesQuery(search, message.question)) {
    search.coordinator = id;
    search.readId = message.readId;
    const localReplica = cluster.replicas.find((replica) => replica.id === id);
    if (localReplica !== undefined)
      addPart(search, { replicaId: id, lastLogVersion: lastLogVersion(localReplica.disk), applied: undefined });
  } else if (message.kind === "readWait" && search.coordinator === id && search.readId === message.readId) {
    search.waitedFor = message.target;
  } else if (message.kind === "clientReply" && message.requestId === search.attemptId) {
    keepReturnedItems(cluster, search, message.answer);
  }
}

/** Follows one event of a replica, which may coordinate the user's search by quorum or answer a part of it. */
export function trackSearchAtReplica(
  { searches }: UserSearchTracking,
  cluster: ClusterView,
  id: ReplicaId,
  effects: readonly Effect[],
  flight: InFlightMessage | undefined,
): void {
  for (const search of searches) {
    if (search.outcome !== "pending") continue;
    for (const effect of effects) if (effect.kind === "send") followSent(cluster, search, id, effect.message);
    if (flight === undefined || search.coordinator !== id || !isReplica(flight.from)) continue;
    const { message, from } = flight;
    if (message.kind !== "readProbeReply" || message.readId !== search.readId) continue;
    addPart(search, { replicaId: from, lastLogVersion: message.result.logEnd, applied: message.result.applied });
  }
}

function recordAnswer(
  answerer: AnswererState,
  cluster: ClusterView,
  search: UserSearchState,
  message: Message,
  at: Micros,
): void {
  if (message.kind !== "clientReply" || message.requestId !== search.attemptId) return;
  const { answer } = message;
  if (answer.kind !== "answered" || answer.answer.kind !== "neighbours") return;
  const { truth } = answerer;
  const { neighbours } = answer.answer;
  search.outcome = neighbours.length === 0 ? "empty" : "answered";
  search.answeredBy = answer.answeredBy;
  search.appliedTo = answer.appliedTo;
  search.latency = timeBetween(search.startedAt, at);
  const { trueNearest, k, truthsAtRequest } = search;
  const truthOf = (id: string) => (truthsAtRequest.has(id) ? truthsAtRequest.get(id) : latestAcknowledged(truth, id));
  const judgement = checkSearch(answerer, cluster.config.cluster, { trueNearest, k, truthOf }, neighbours, answer);
  const lossOf = createLossLookup(cluster, truth);
  const describeLoss = (id: string): Pick<UserSearchHit, "loss"> => {
    const write = truth.latestById.get(id)?.write;
    const loss = write !== undefined && write.acknowledgedAt <= search.startedAt ? lossOf(write) : undefined;
    return loss === undefined ? {} : { loss };
  };
  const toHit = (neighbour: Neighbour, fault: UserSearchHit["fault"]) => ({
    id: neighbour.id,
    name: nameIn(truth, cluster, neighbour.id),
    score: neighbour.score,
    item: findVersion(search.items, neighbour),
    latestPayload: fault === "outdated" ? truth.latestById.get(neighbour.id)?.item?.payload : undefined,
    fault,
    ...(isFault(fault) && describeLoss(neighbour.id)),
    ...(judgement.unsearchable.includes(neighbour) ? { isUnsearchable: true as const } : {}),
  });
  search.recall = judgement.recall;
  search.neighbours = neighbours.map((neighbour) => toHit(neighbour, faultOf(judgement, truth, neighbour)));
  search.missing = [
    ...judgement.missing.map((neighbour) => toHit(neighbour, "missing")),
    ...judgement.skipped.map((neighbour) => toHit(neighbour, "skipped")),
  ];
}

/** True for a fault that a replica with every acknowledged write would not show. */
function isFault(fault: UserSearchHit["fault"]): boolean {
  return fault === "missing" || fault === "outdated" || fault === "ghost";
}

/** Keeps an item's newest acknowledged version for open searches. Call this before a newer one is acknowledged. */
export function preserveTruthForUserSearches({ searches, truth }: UserSearchTracking, id: string): void {
  for (const { outcome, truthsAtRequest } of searches) {
    if (outcome === "pending" && !truthsAtRequest.has(id)) truthsAtRequest.set(id, latestAcknowledged(truth, id));
  }
}

/** Follows one event of a client: the searches that it sends, and how they end. */
export function trackSearchAtClient(
  tracking: UserSearchTracking,
  cluster: ClusterView,
  id: ClientId,
  { at, input, effects }: ClientRecord,
): void {
  for (const search of tracking.searches) {
    if (search.clientId !== id || search.outcome !== "pending") continue;
    if (input.kind === "message") recordAnswer(tracking, cluster, search, input.message, at);
    const isRetry =
      input.kind === "ask" &&
      input.request.kind === "read" &&
      input.request.firstAttempt?.requestId === search.requestId;
    for (const effect of effects) followClientEffect(search, effect, isRetry);
  }
}

/** `isRetry` is true if the effect belongs to the start of another attempt at this search. */
function followClientEffect(search: UserSearchState, effect: ClientEffect, isRetry: boolean): void {
  if (effect.kind === "send") {
    const { message, to } = effect;
    if (message.kind !== "readRequest") return;
    if (isRetry)
      Object.assign(search, { attemptId: message.requestId, coordinator: undefined, parts: [], waitedFor: undefined });
    if (message.requestId === search.attemptId) search.sentTo.push(to);
    return;
  }
  const { kind, requestId } = effect.event;
  if (!isRetry && requestId !== search.attemptId) return;
  if (effect.willRetry) search.attemptId = undefined;
  else if (kind === "unanswered" || kind === "skipped") search.outcome = isRetry ? "unanswered" : kind;
}

/** Name of an item, from its newest acknowledged version or else from the initial data. */
function nameIn({ latestById }: GroundTruth, { workload }: ClusterView, id: string): string {
  const latestItem = latestById.get(id)?.item;
  const payload = latestItem?.payload ?? workload.catalogue.find((item) => item.id === id)?.drafts[0]?.payload;
  return payload?.name ?? id;
}

function faultOf(judgement: JudgedAnswer, truth: GroundTruth, neighbour: Neighbour): UserSearchHit["fault"] {
  const matches = ({ id }: Neighbour) => id === neighbour.id;
  if (judgement.ghosts.some(matches)) return "ghost";
  if (judgement.outdated.some(matches)) return "outdated";
  return isNewerThanTruth(truth, neighbour) ? "unconfirmed" : undefined;
}

/** The searches as a frame shows them, newest first. */
export function listUserSearches(searches: readonly UserSearchState[]): readonly UserSearch[] {
  return searches
    .toReversed()
    .map(
      ({
        query: _query,
        trueNearest: _best,
        items: _items,
        truthsAtRequest: _stood,
        readId: _readId,
        attemptId: _id,
        ...search
      }) => {
        return { ...search, sentTo: search.sentTo.slice(), parts: search.parts.slice() };
      },
    );
}
