/**
 * Reads of one item in a leaderless cluster. The newest version in the first R answers wins. Replicas with an older
 * version may be repaired, before the client gets its answer or after it.
 */
import type { Address, ReplicaId } from "../../base/ids.ts";
import { after } from "../../base/units.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import { compareVersions, type Version } from "../protocol/item.ts";
import { COORDINATION_TIMEOUT, type StoredVersion } from "../protocol/leaderless/leaderless.ts";
import type { StoreAnswer } from "../protocol/network/messages.ts";
import type { RequestId } from "../protocol/replication/log.ts";
import { mergeVersion } from "./conflictResolution.ts";
import { nextOperationNumber } from "./hintedHandoff.ts";
import { countedAmong, hasReadQuorum, hasWriteQuorum, otherReplicas, readReplicas } from "./quorums.ts";
import type { OpenRead } from "./state.ts";
import { reply, type StepContext, send, storeVersions } from "./stepContext.ts";
import { getVersions, visibleItems } from "./versionStore.ts";

/** Handles a client's read of one item: asks all replicas for their versions of the item. */
export function coordinateRead(context: StepContext, client: Address, requestId: RequestId, id: string): void {
  const { state, at } = context;
  const operation = nextOperationNumber(state);
  const deadline = after(at, COORDINATION_TIMEOUT);
  const openRead: OpenRead = {
    ...{ kind: "read", operation, client, requestId, deadline, id },
    asked: readReplicas(state.config),
    answers: [],
    repairing: undefined,
    isAnswered: false,
  };
  state.open.set(operation, openRead);
  const localVersions = getVersions(state, id);
  // All versions are asked for, not only newer ones: another replica may have one that conflicts with the newest.
  const knownVersions = [[id, undefined]] as const;
  for (const replica of otherReplicas(state, openRead.asked))
    send(context, replica, { kind: "askVersions", operation, known: knownVersions });
  handleReadReply(context, openRead, state.id, localVersions);
}

/** The versions that a replica would have if it received the versions of all `answers`. */
function mergeReplies(context: StepContext, answers: OpenRead["answers"]): readonly StoredVersion[] {
  const { conflictRule } = leaderlessConfigOf(context.state.config);
  let newest: readonly StoredVersion[] = [];
  for (const { held } of answers) for (const version of held) newest = mergeVersion(newest, version, conflictRule);
  return newest;
}

/** True if `versions` includes all of the versions `newest`. */
function hasAll(versions: readonly StoredVersion[], newest: readonly StoredVersion[]): boolean {
  return newest.every(({ version }) => versions.some((candidate) => compareVersions(candidate.version, version) === 0));
}

/** Handles an answer to a read: the replica `from` has `versions`. */
export function handleReadReply(
  context: StepContext,
  openRead: OpenRead,
  from: ReplicaId,
  versions: readonly StoredVersion[],
): void {
  const { state } = context;
  if (openRead.answers.some((answer) => answer.from === from)) return;
  openRead.answers.push({ from, held: versions });
  const { readRepair } = leaderlessConfigOf(state.config);
  const isFirst = !openRead.isAnswered && openRead.repairing === undefined;
  const responders = openRead.answers.map((answer) => answer.from);
  if (isFirst && hasReadQuorum(state, openRead.asked, responders)) {
    const countedReplicas = countedAmong(state, openRead.asked, responders);
    answerOrRepair(
      context,
      openRead,
      openRead.answers.filter((answer) => countedReplicas.includes(answer.from)),
    );
  }
  const isLast = openRead.asked.every((id) => responders.includes(id));
  if (openRead.isAnswered && readRepair !== "off") repairStaleReplicas(context, openRead);
  if (openRead.isAnswered && isLast) state.open.delete(openRead.operation);
}

/** Answers the client of a read after R answers, or first repairs replicas until W of them have the newest version. */
function answerOrRepair(context: StepContext, openRead: OpenRead, countedAnswers: OpenRead["answers"]): void {
  const { state } = context;
  const newest = mergeReplies(context, countedAnswers);
  const holders = countedAnswers.filter(({ held }) => hasAll(held, newest)).map(({ from }) => from);
  const isBlocking = leaderlessConfigOf(state.config).readRepair === "blocking";
  // An item that was never written needs no repair.
  if (!isBlocking || newest.length === 0 || hasWriteQuorum(state, holders)) {
    answer(context, openRead, newest);
    return;
  }
  openRead.repairing = { copies: holders, newest };
  for (const replica of otherReplicas(state)) {
    if (holders.includes(replica)) continue;
    send(context, replica, { kind: "store", operation: openRead.operation, reason: "repair", versions: newest });
  }
  if (holders.includes(state.id) || state.conditions.refusesWrites) return;
  storeVersions(context, newest);
  handleRepairAck(context, openRead, state.id);
}

/** Handles the confirmation that the replica `from` has stored the newest version, which a read had sent it. */
export function handleRepairAck(context: StepContext, openRead: OpenRead, from: ReplicaId): void {
  const { repairing } = openRead;
  if (repairing === undefined || repairing.copies.includes(from)) return;
  repairing.copies.push(from);
  if (openRead.isAnswered || !hasWriteQuorum(context.state, repairing.copies)) return;
  answer(context, openRead, repairing.newest);
  context.state.open.delete(openRead.operation);
}

function answer(context: StepContext, openRead: OpenRead, newest: readonly StoredVersion[]): void {
  openRead.isAnswered = true;
  const [item, ...siblings] = visibleItems(newest, leaderlessConfigOf(context.state.config).conflictRule);
  const itemFields = siblings.length === 0 ? { item } : { item, siblings };
  reply(
    context,
    openRead,
    createReadAnswer(context, { kind: "item", ...itemFields }, newest[newest.length - 1]?.version),
  );
}

/** An answer for a client. Without a log, `appliedTo` is the newest version of the item, even if that is a delete. */
export function createReadAnswer({ state }: StepContext, answer: StoreAnswer, newest?: Version) {
  const { currentTerm: term, lastApplied: logIndex, id: answeredBy } = state;
  return { kind: "answered", answer, appliedTo: newest ?? { term, logIndex }, answeredBy } as const;
}

/** Sends the newest versions to replicas that answered a read with older ones. The client does not wait for that. */
function repairStaleReplicas(context: StepContext, openRead: OpenRead): void {
  const { state } = context;
  const newest = mergeReplies(context, openRead.answers);
  for (const answer of openRead.answers) {
    if (hasAll(answer.held, newest)) continue;
    if (answer.from === state.id) storeVersions(context, newest);
    else
      send(context, answer.from, { kind: "store", operation: openRead.operation, reason: "repair", versions: newest });
    answer.held = newest;
  }
}
