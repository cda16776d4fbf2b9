/**
 * Counts the correct and incorrect answers that clients receive. The counts are copied with the run, so they stay right
 * after a seek.
 */
import type { ClientId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ClientRecord } from "../../cluster/world.ts";
import type { ClusterConfig, RunConfig } from "../../protocol/config/config.ts";
import type { SearchQualityCounts } from "../../protocol/frame.ts";
import type { Neighbour, WriteOperation } from "../../protocol/item.ts";
import type { ClientReply, ReadQuery } from "../../protocol/network/messages.ts";
import type { RequestId } from "../../protocol/replication/log.ts";
import { findTrueNeighbours, type GroundTruth } from "../groundTruth.ts";
import {
  type OwnReadsState,
  recordOwnAnswer,
  recordOwnWrite,
  recordQuestion,
  recordUnanswered,
  type ShownItem,
  versionsShownByRead,
} from "./missedOwnWrites.ts";
import {
  type AnswererState,
  checkSearch,
  isStale,
  isStaleRead,
  type JudgedAnswer,
  latestAcknowledged,
  type TruthAtRequest,
} from "./staleAnswers.ts";

interface OpenSearch {
  readonly trueNearest: readonly Neighbour[];
  readonly k: number;
  /** Number of acknowledged writes before the search was asked. */
  readonly changes: number;
}

/** An item's newest acknowledged version when a read began, or before a write. */
interface PastItemState {
  readonly id: string;
  readonly truthAtRequest: TruthAtRequest | undefined;
}

/** Open reads, open searches and the counts, as plain data. */
export interface AnswerCountState {
  readonly openSearches: Map<RequestId, OpenSearch>;
  readonly openReads: Map<RequestId, PastItemState>;
  /**
   * The previous item state for each write acknowledged since the oldest open search began. `droppedCount` counts
   * earlier writes.
   */
  pastStates: PastItemState[];
  droppedCount: number;
  readonly counts: { -readonly [Name in keyof SearchQualityCounts]: SearchQualityCounts[Name] };
  readonly ownReads: OwnReadsState;
}

export function createAnswerCounts(): AnswerCountState {
  const faults = { outdated: 0, missing: 0, ghost: 0, skipped: 0 };
  const zeroCounts = { right: 0, wrong: 0, ...faults, empty: 0, stale: 0 };
  return {
    openSearches: new Map(),
    openReads: new Map(),
    pastStates: [],
    droppedCount: 0,
    counts: { ...zeroCounts, lastCorrectAt: undefined },
    ownReads: new Map(),
  };
}

/** Processes one client event: a request, an acknowledgement or an answer. */
export function countClientAnswers(
  answerer: AnswererState,
  answerCounts: AnswerCountState,
  { cluster }: RunConfig,
  client: ClientId,
  { at, input, effects }: ClientRecord,
): void {
  const { ownReads } = answerCounts;
  for (const effect of effects) {
    if (effect.kind === "send") {
      if (input.kind !== "ask") continue;
      const { message } = effect;
      if (message.kind !== "readRequest") continue;
      recordQuestion(ownReads, client, message, at);
      recordQuery(answerer.truth, answerCounts, message.requestId, message.question);
      continue;
    }
    const { event } = effect;
    if (event.kind === "writeAcknowledged") recordOwnWrite(answerer.truth, ownReads, client, event, at);
    else if (event.kind === "unanswered") {
      recordUnanswered(ownReads, client, event.requestId);
      recordTimeout(answerCounts, event.requestId);
    } else if (event.kind === "answered" && input.kind === "message" && input.message.kind === "clientReply") {
      const { requestId, by, appliedTo, unsearchableTo } = event;
      const shownItems = checkAnswer(answerer, answerCounts, cluster, client, input.message, at);
      recordOwnAnswer(answerer.truth, ownReads, client, {
        requestId,
        at,
        answeredBy: by,
        appliedTo,
        unsearchableTo,
        shown: shownItems,
      });
    }
  }
}

function recordQuery(
  truth: GroundTruth,
  answerCounts: AnswerCountState,
  requestId: RequestId,
  question: ReadQuery,
): void {
  if (question.kind === "get") {
    answerCounts.openReads.set(requestId, { id: question.id, truthAtRequest: latestAcknowledged(truth, question.id) });
    return;
  }
  const { query, k } = question;
  const changeCount = answerCounts.droppedCount + answerCounts.pastStates.length;
  answerCounts.openSearches.set(requestId, {
    trueNearest: findTrueNeighbours(truth, query, k),
    k,
    changes: changeCount,
  });
}

/** Keeps an item's newest acknowledged version for open searches. Call this before each write is acknowledged. */
export function keepReplacedTruth(truth: GroundTruth, answerCounts: AnswerCountState, { id }: WriteOperation): void {
  if (answerCounts.openSearches.size === 0) answerCounts.droppedCount += 1;
  else answerCounts.pastStates.push({ id, truthAtRequest: latestAcknowledged(truth, id) });
}

/** Removes an open search, and the item states that only it needed. */
function close(answerCounts: AnswerCountState, requestId: RequestId): void {
  if (!answerCounts.openSearches.delete(requestId)) return;
  // Searches are in the order in which they were asked.
  const oldest =
    answerCounts.openSearches.values().next().value?.changes ??
    answerCounts.droppedCount + answerCounts.pastStates.length;
  if (oldest > answerCounts.droppedCount) {
    answerCounts.pastStates = answerCounts.pastStates.slice(oldest - answerCounts.droppedCount);
    answerCounts.droppedCount = oldest;
  }
}

function recordTimeout(answerCounts: AnswerCountState, requestId: RequestId): void {
  answerCounts.openReads.delete(requestId);
  close(answerCounts, requestId);
}

/** An item's newest acknowledged version when a search began. `laterChanges` lists the changes since then. */
function truthAtSearchStart(
  acknowledged: GroundTruth,
  laterChanges: readonly PastItemState[],
  id: string,
): TruthAtRequest | undefined {
  const change = laterChanges.find((candidate) => candidate.id === id);
  return change === undefined ? latestAcknowledged(acknowledged, id) : change.truthAtRequest;
}

/** Judges an answer and counts it. Returns the items in which the answer may lack one of the client's own writes. */
function checkAnswer(
  answerer: AnswererState,
  answerCounts: AnswerCountState,
  cluster: ClusterConfig,
  client: ClientId,
  { requestId, answer }: ClientReply,
  at: Micros,
): readonly ShownItem[] {
  if (answer.kind !== "answered") return [];
  const { counts } = answerCounts;
  if (answer.answer.kind === "item") {
    const read = answerCounts.openReads.get(requestId);
    answerCounts.openReads.delete(requestId);
    if (read !== undefined && isStaleRead(answerer, read.id, read.truthAtRequest, answer.answer, answer))
      counts.stale += 1;
    return versionsShownByRead(answerCounts.ownReads, client, requestId, answer.answer);
  }
  const search = answerCounts.openSearches.get(requestId);
  if (search === undefined) return [];
  const { neighbours } = answer.answer;
  const laterChanges = answerCounts.pastStates.slice(search.changes - answerCounts.droppedCount);
  const { trueNearest, k } = search;
  const truthOf = (id: string) => truthAtSearchStart(answerer.truth, laterChanges, id);
  const judgement = checkSearch(answerer, cluster, { trueNearest, k, truthOf }, neighbours, answer);
  close(answerCounts, requestId);
  if (isStale(judgement)) counts.stale += 1;
  count(counts, judgement, neighbours.length === 0 && trueNearest.length > 0, at);
  const staleItems = [...judgement.outdated, ...judgement.ghosts].map(({ id, version }) => ({
    id,
    versions: [version],
  }));
  return [...staleItems, ...judgement.missing.map(({ id }) => ({ id, versions: [] }))];
}

function count(counts: AnswerCountState["counts"], judgement: JudgedAnswer, isEmpty: boolean, at: Micros): void {
  const isSkipped = judgement.skipped.length > 0;
  if (isEmpty) counts.empty += 1;
  else if (isStale(judgement) || isSkipped) {
    counts.wrong += 1;
    if (judgement.outdated.length > 0) counts.outdated += 1;
    if (judgement.missing.length > 0) counts.missing += 1;
    if (judgement.ghosts.length > 0) counts.ghost += 1;
    if (isSkipped) counts.skipped += 1;
  } else {
    counts.right += 1;
    counts.lastCorrectAt = at;
  }
}
