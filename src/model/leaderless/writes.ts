/**
 * Writes in a cluster without a leader. The coordinator stamps a write, sends it to all replicas, and acknowledges it
 * once W of them have it on disk. If W copies are not reached in time, the existing copies stay, and the client hears
 * that the outcome is unknown.
 */
import type { Address, ReplicaId } from "../../base/ids.ts";
import { after, later, type Micros, micros, ZERO } from "../../base/units.ts";
import { asksBeforeWriting, leaderlessOf } from "../protocol/inForce.ts";
import type { Item, Version, WriteOperation } from "../protocol/item.ts";
import { COORDINATION_TIMEOUT, HINT_AFTER, type StoredVersion } from "../protocol/leaderless.ts";
import type { WriteRequest } from "../protocol/messages.ts";
import { takesTime } from "../replica/running.ts";
import { ownClock } from "../replica/state.ts";
import { keepHints, nextNumber } from "./handoff.ts";
import { heldOf } from "./holding.ts";
import { countedAmong, hasReadQuorum, hasWriteQuorum, othersOf, readersOf, writersOf } from "./members.ts";
import type { AskingWrite, OpenWrite, PeerState } from "./state.ts";
import { reply, send, storeVersions, type Turn } from "./turn.ts";
import { mergedVersions, seenIn } from "./versions.ts";

/**
 * True for a request that may have been written already, and so must not be written again. A client's connection ends
 * with the process that it is connected to: a copy made by the network is dropped there, and a request from before a
 * restart never arrives. A request also has its client's deadline, as with gRPC, so that its id need not be remembered
 * for longer.
 */
function mayHaveBeenWritten({ state: { heard, life }, at }: Turn, { requestId, waits }: WriteRequest): boolean {
  for (const [earlier, until] of heard) {
    if (until > at) break;
    heard.delete(earlier);
  }
  if (waits === undefined) return false;
  const { since, until } = waits;
  // A client that repeats a request gives it a later deadline: that counts as another write.
  if (since < life || until <= at || (heard.get(requestId) ?? ZERO) >= until) return true;
  heard.set(requestId, until);
  return false;
}

/** Handles a client's write: stores it, or first asks the other replicas for their versions of the item. */
export function takeWrite(turn: Turn, client: Address, request: WriteRequest): void {
  const { state, at } = turn;
  // A request that is written a second time would replace newer writes of others.
  if (mayHaveBeenWritten(turn, request)) return;
  const { requestId, operation: write } = request;
  const operation = nextNumber(state);
  const own = heldOf(state, write.id);
  const deadline = after(at, COORDINATION_TIMEOUT);
  const asking: AskingWrite = {
    ...{ kind: "asking", operation, client, requestId, deadline, write },
    asked: readersOf(state.config),
    answered: [],
    known: own,
  };
  if (!asksBeforeWriting(state.config)) {
    store(turn, asking);
    return;
  }
  state.open.set(operation, asking);
  const known = [[write.id, own.at(-1)?.version]] as const;
  for (const other of othersOf(state, asking.asked)) send(turn, other, { kind: "askVersions", operation, known });
  hearKnown(turn, asking, state.id, []);
}

/** Handles the answer of the replica `from` to the question before a write: its newer versions of the item. */
export function hearKnown(turn: Turn, asking: AskingWrite, from: ReplicaId, newer: readonly StoredVersion[]): void {
  const { state } = turn;
  const { conflictRule } = leaderlessOf(state.config);
  for (const version of newer) asking.known = mergedVersions(asking.known, version, conflictRule);
  if (!asking.answered.includes(from)) asking.answered.push(from);
  if (!hasReadQuorum(state, asking.asked, asking.answered)) return;
  store(turn, asking, asking.known.at(-1)?.version.stamp?.at);
}

/** A version for a new write. Its stamp is by this replica's clock, but later than `above` and all earlier stamps. */
function nextVersion({ state, at }: Turn, above: Micros): Version {
  const stamp = later(ownClock(state, at), micros(later(state.lastStamp, above) + 1));
  state.lastStamp = stamp;
  state.writes += 1;
  const { currentTerm: term, lastApplied: logIndex, id: coordinator, life, writes: count } = state;
  return { term, logIndex, stamp: { at: stamp, coordinator, life, count } };
}

function itemOf(write: WriteOperation, version: Version): Item | undefined {
  if (write.kind === "delete") return undefined;
  const { id, embedding, payload } = write;
  return { id, embedding, payload, version };
}

/** Stamps a write and sends it to all replicas, including this one. */
function store(turn: Turn, asking: AskingWrite, above = ZERO): void {
  const { state, at } = turn;
  const { operation, client, requestId, deadline, write, known } = asking;
  const version = nextVersion(turn, above);
  const stored: StoredVersion = {
    id: write.id,
    version,
    item: itemOf(write, version),
    requestId,
    seen: seenIn(known),
  };
  const open: OpenWrite = {
    ...{ kind: "write", operation, client, requestId, deadline, stored },
    copies: [],
    isAnswered: false,
  };
  state.open.set(operation, open);
  state.unconfirmed.set(operation, after(at, HINT_AFTER));
  const { refusesWrites } = state.conditions;
  storeVersions(turn, [stored]);
  // Conflicting versions are sent along, so that a later author who has read one of them has read all.
  const versions = refusesWrites ? [stored] : heldWith(state, stored);
  for (const other of othersOf(state)) send(turn, other, { kind: "store", operation, reason: "write", versions });
  if (refusesWrites) return;
  // This replica's own copy counts once it is on disk.
  if (takesTime(state)) state.written.push(operation);
  else hearCopy(turn, operation, state.id);
}

/** All versions of an item on this replica, including `stored`, even if a newer version has replaced that one. */
function heldWith(state: PeerState, stored: StoredVersion): readonly StoredVersion[] {
  const held = heldOf(state, stored.id);
  return held.includes(stored) ? held : [...held, stored];
}

/** Counts the copy of a write on the replica `from`, and acknowledges the write to its client at W copies. */
export function hearCopy(turn: Turn, operation: number, from: ReplicaId): void {
  const { state } = turn;
  const write = state.open.get(operation);
  if (write?.kind !== "write" || write.copies.includes(from)) return;
  write.copies.push(from);
  countCopies(turn, write);
}

function countCopies(turn: Turn, write: OpenWrite): void {
  const { state } = turn;
  const { operation, copies } = write;
  if (!write.isAnswered && hasWriteQuorum(state, copies)) {
    write.isAnswered = true;
    reply(turn, write, { kind: "acknowledged", version: write.stored.version });
  }
  if (!writersOf(state.config).every((id) => copies.includes(id))) return;
  state.open.delete(operation);
  state.unconfirmed.delete(operation);
}

/** Goes on with the open writes after a change of members: `newcomers` get them, and the copies are counted again. */
export function rewriteFor(turn: Turn, newcomers: readonly ReplicaId[]): void {
  const { state } = turn;
  for (const open of [...state.open.values()]) {
    if (open.kind !== "write") continue;
    const { operation, stored } = open;
    for (const to of othersOf(state, newcomers))
      send(turn, to, { kind: "store", operation, reason: "write", versions: heldWith(state, stored) });
    countCopies(turn, open);
  }
}

/** Keeps a write for the replicas that have not confirmed it in time. */
export function keepUnconfirmed(turn: Turn, operation: number): void {
  const { state } = turn;
  state.unconfirmed.delete(operation);
  const write = state.open.get(operation);
  if (write?.kind !== "write" || !leaderlessOf(state.config).hintedHandoff) return;
  const silent = othersOf(state).filter((id) => !write.copies.includes(id));
  keepHints(turn, silent, write.stored);
}

/** Ends a write at its deadline: without W copies, the client hears that the outcome is unknown. */
export function giveUpWrite(turn: Turn, write: OpenWrite): void {
  if (turn.state.unconfirmed.has(write.operation)) keepUnconfirmed(turn, write.operation);
  const copies = countedAmong(turn.state, readersOf(turn.state.config), write.copies).length;
  if (!write.isAnswered) reply(turn, write, { kind: "undecided", copies });
}
