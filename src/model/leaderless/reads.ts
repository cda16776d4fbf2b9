/**
 * Reads of one item in a cluster without a leader. The newest version in the first R answers wins. Replicas with an
 * older version may be repaired, before the client gets its answer or after it.
 */
import type { Address, ReplicaId } from "../../base/ids.ts";
import { after } from "../../base/units.ts";
import { leaderlessOf } from "../protocol/inForce.ts";
import { compareVersions, type Version } from "../protocol/item.ts";
import { COORDINATION_TIMEOUT, type StoredVersion } from "../protocol/leaderless.ts";
import type { RequestId } from "../protocol/log.ts";
import type { StoreAnswer } from "../protocol/messages.ts";
import { nextNumber } from "./handoff.ts";
import { heldOf, shownItems } from "./holding.ts";
import { countedAmong, hasReadQuorum, hasWriteQuorum, othersOf, readersOf } from "./members.ts";
import type { OpenRead } from "./state.ts";
import { reply, send, storeVersions, type Turn } from "./turn.ts";
import { mergedVersions } from "./versions.ts";

/** Handles a client's read of one item: asks all replicas for their versions of the item. */
export function takeRead(turn: Turn, client: Address, requestId: RequestId, id: string): void {
  const { state, at } = turn;
  const operation = nextNumber(state);
  const deadline = after(at, COORDINATION_TIMEOUT);
  const read: OpenRead = {
    ...{ kind: "read", operation, client, requestId, deadline, id },
    asked: readersOf(state.config),
    answers: [],
    repairing: undefined,
    isAnswered: false,
  };
  state.open.set(operation, read);
  const own = heldOf(state, id);
  // All versions are asked for, not only newer ones: another replica may have one that conflicts with the newest.
  const known = [[id, undefined]] as const;
  for (const other of othersOf(state, read.asked)) send(turn, other, { kind: "askVersions", operation, known });
  hearHeld(turn, read, state.id, own);
}

/** The versions that a replica would have if it received the versions of all `answers`. */
function newestIn(turn: Turn, answers: OpenRead["answers"]): readonly StoredVersion[] {
  const { conflictRule } = leaderlessOf(turn.state.config);
  let newest: readonly StoredVersion[] = [];
  for (const { held } of answers) for (const version of held) newest = mergedVersions(newest, version, conflictRule);
  return newest;
}

/** True if `held` includes all of the versions `newest`. */
function hasAll(held: readonly StoredVersion[], newest: readonly StoredVersion[]): boolean {
  return newest.every(({ version }) => held.some((one) => compareVersions(one.version, version) === 0));
}

/** Handles an answer to a read: the replica `from` has the versions `held`. */
export function hearHeld(turn: Turn, read: OpenRead, from: ReplicaId, held: readonly StoredVersion[]): void {
  const { state } = turn;
  if (read.answers.some((answer) => answer.from === from)) return;
  read.answers.push({ from, held });
  const { readRepair } = leaderlessOf(state.config);
  const isFirst = !read.isAnswered && read.repairing === undefined;
  const heard = read.answers.map((answer) => answer.from);
  if (isFirst && hasReadQuorum(state, read.asked, heard)) {
    const counted = countedAmong(state, read.asked, heard);
    decide(
      turn,
      read,
      read.answers.filter((answer) => counted.includes(answer.from)),
    );
  }
  const isLast = read.asked.every((id) => heard.includes(id));
  if (read.isAnswered && readRepair !== "off") repairOlder(turn, read);
  if (read.isAnswered && isLast) state.open.delete(read.operation);
}

/** Answers the client of a read after R answers, or first repairs replicas until W of them have the newest version. */
function decide(turn: Turn, read: OpenRead, counted: OpenRead["answers"]): void {
  const { state } = turn;
  const newest = newestIn(turn, counted);
  const copies = counted.filter(({ held }) => hasAll(held, newest)).map(({ from }) => from);
  const isBlocking = leaderlessOf(state.config).readRepair === "blocking";
  // An item that was never written needs no copies.
  if (!isBlocking || newest.length === 0 || hasWriteQuorum(state, copies)) {
    answer(turn, read, newest);
    return;
  }
  read.repairing = { copies, newest };
  for (const other of othersOf(state)) {
    if (copies.includes(other)) continue;
    send(turn, other, { kind: "store", operation: read.operation, reason: "repair", versions: newest });
  }
  if (copies.includes(state.id) || state.conditions.refusesWrites) return;
  storeVersions(turn, newest);
  hearRepaired(turn, read, state.id);
}

/** Handles the confirmation that the replica `from` has stored the newest version, which a read had sent it. */
export function hearRepaired(turn: Turn, read: OpenRead, from: ReplicaId): void {
  const { repairing } = read;
  if (repairing === undefined || repairing.copies.includes(from)) return;
  repairing.copies.push(from);
  if (read.isAnswered || !hasWriteQuorum(turn.state, repairing.copies)) return;
  answer(turn, read, repairing.newest);
  turn.state.open.delete(read.operation);
}

function answer(turn: Turn, read: OpenRead, newest: readonly StoredVersion[]): void {
  read.isAnswered = true;
  const [item, ...siblings] = shownItems(newest, leaderlessOf(turn.state.config).conflictRule);
  const found = siblings.length === 0 ? { item } : { item, siblings };
  reply(turn, read, answered(turn, { kind: "item", ...found }, newest[newest.length - 1]?.version));
}

/** An answer for a client. Without a log, `appliedTo` is the newest version of the item, even if that is a delete. */
export function answered({ state }: Turn, answer: StoreAnswer, newest?: Version) {
  const { currentTerm: term, lastApplied: logIndex, id: answeredBy } = state;
  return { kind: "answered", answer, appliedTo: newest ?? { term, logIndex }, answeredBy } as const;
}

/** Sends the newest versions to replicas that answered a read with older ones. The client does not wait for that. */
function repairOlder(turn: Turn, read: OpenRead): void {
  const { state } = turn;
  const newest = newestIn(turn, read.answers);
  for (const answer of read.answers) {
    if (hasAll(answer.held, newest)) continue;
    if (answer.from === state.id) storeVersions(turn, newest);
    else send(turn, answer.from, { kind: "store", operation: read.operation, reason: "repair", versions: newest });
    answer.held = newest;
  }
}
