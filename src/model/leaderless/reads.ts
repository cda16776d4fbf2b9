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
  const read: OpenRead = {
    ...{ kind: "read", operation, client, requestId, deadline, id },
    asked: readReplicas(state.config),
    answers: [],
    repairing: undefined,
    isAnswered: false,
  };
  state.open.set(operation, read);
  const own = getVersions(state, id);
  // All versions are asked for, not only newer ones: another replica may have one that conflicts with the newest.
  const known = [[id, undefined]] as const;
  for (const other of otherReplicas(state, read.asked)) send(context, other, { kind: "askVersions", operation, known });
  handleReadReply(context, read, state.id, own);
}

/** The versions that a replica would have if it received the versions of all `answers`. */
function mergeReplies(context: StepContext, answers: OpenRead["answers"]): readonly StoredVersion[] {
  const { conflictRule } = leaderlessConfigOf(context.state.config);
  let newest: readonly StoredVersion[] = [];
  for (const { held } of answers) for (const version of held) newest = mergeVersion(newest, version, conflictRule);
  return newest;
}

/** True if `held` includes all of the versions `newest`. */
function hasAll(held: readonly StoredVersion[], newest: readonly StoredVersion[]): boolean {
  return newest.every(({ version }) => held.some((one) => compareVersions(one.version, version) === 0));
}

/** Handles an answer to a read: the replica `from` has the versions `held`. */
export function handleReadReply(
  context: StepContext,
  read: OpenRead,
  from: ReplicaId,
  held: readonly StoredVersion[],
): void {
  const { state } = context;
  if (read.answers.some((answer) => answer.from === from)) return;
  read.answers.push({ from, held });
  const { readRepair } = leaderlessConfigOf(state.config);
  const isFirst = !read.isAnswered && read.repairing === undefined;
  const heard = read.answers.map((answer) => answer.from);
  if (isFirst && hasReadQuorum(state, read.asked, heard)) {
    const counted = countedAmong(state, read.asked, heard);
    answerOrRepair(
      context,
      read,
      read.answers.filter((answer) => counted.includes(answer.from)),
    );
  }
  const isLast = read.asked.every((id) => heard.includes(id));
  if (read.isAnswered && readRepair !== "off") repairStaleReplicas(context, read);
  if (read.isAnswered && isLast) state.open.delete(read.operation);
}

/** Answers the client of a read after R answers, or first repairs replicas until W of them have the newest version. */
function answerOrRepair(context: StepContext, read: OpenRead, counted: OpenRead["answers"]): void {
  const { state } = context;
  const newest = mergeReplies(context, counted);
  const copies = counted.filter(({ held }) => hasAll(held, newest)).map(({ from }) => from);
  const isBlocking = leaderlessConfigOf(state.config).readRepair === "blocking";
  // An item that was never written needs no repair.
  if (!isBlocking || newest.length === 0 || hasWriteQuorum(state, copies)) {
    answer(context, read, newest);
    return;
  }
  read.repairing = { copies, newest };
  for (const other of otherReplicas(state)) {
    if (copies.includes(other)) continue;
    send(context, other, { kind: "store", operation: read.operation, reason: "repair", versions: newest });
  }
  if (copies.includes(state.id) || state.conditions.refusesWrites) return;
  storeVersions(context, newest);
  handleRepairAck(context, read, state.id);
}

/** Handles the confirmation that the replica `from` has stored the newest version, which a read had sent it. */
export function handleRepairAck(context: StepContext, read: OpenRead, from: ReplicaId): void {
  const { repairing } = read;
  if (repairing === undefined || repairing.copies.includes(from)) return;
  repairing.copies.push(from);
  if (read.isAnswered || !hasWriteQuorum(context.state, repairing.copies)) return;
  answer(context, read, repairing.newest);
  context.state.open.delete(read.operation);
}

function answer(context: StepContext, read: OpenRead, newest: readonly StoredVersion[]): void {
  read.isAnswered = true;
  const [item, ...siblings] = visibleItems(newest, leaderlessConfigOf(context.state.config).conflictRule);
  const found = siblings.length === 0 ? { item } : { item, siblings };
  reply(context, read, createReadAnswer(context, { kind: "item", ...found }, newest[newest.length - 1]?.version));
}

/** An answer for a client. Without a log, `appliedTo` is the newest version of the item, even if that is a delete. */
export function createReadAnswer({ state }: StepContext, answer: StoreAnswer, newest?: Version) {
  const { currentTerm: term, lastApplied: logIndex, id: answeredBy } = state;
  return { kind: "answered", answer, appliedTo: newest ?? { term, logIndex }, answeredBy } as const;
}

/** Sends the newest versions to replicas that answered a read with older ones. The client does not wait for that. */
function repairStaleReplicas(context: StepContext, read: OpenRead): void {
  const { state } = context;
  const newest = mergeReplies(context, read.answers);
  for (const answer of read.answers) {
    if (hasAll(answer.held, newest)) continue;
    if (answer.from === state.id) storeVersions(context, newest);
    else send(context, answer.from, { kind: "store", operation: read.operation, reason: "repair", versions: newest });
    answer.held = newest;
  }
}
