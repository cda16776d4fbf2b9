/** Hinted handoff: a coordinator keeps a write for a silent replica until it hears from it. A kept write is no copy. */
import type { ReplicaId } from "../../base/ids.ts";
import { after, earlier, micros } from "../../base/units.ts";
import { leaderlessOf } from "../protocol/inForce.ts";
import { COORDINATION_TIMEOUT, HINT_WINDOW, type Hint, type StoredVersion } from "../protocol/leaderless.ts";
import { writersOf } from "./members.ts";
import type { PeerState } from "./state.ts";
import { changeHints, report, send, type Turn } from "./turn.ts";

/** Largest number of writes that a replica keeps for other replicas; the oldest are dropped first. */
const MOST_HINTS = 1_000;

/**
 * The next number for an operation or a kept write. Numbers begin with the instant of the replica's start, so that they
 * also rise across restarts.
 */
export function nextNumber(state: Pick<PeerState, "nextOperation">): number {
  state.nextOperation += 1;
  return state.nextOperation;
}

/** Keeps a write for each of the replicas `absent`, which have not confirmed it. */
export function keepHints(turn: Turn, absent: readonly ReplicaId[], stored: StoredVersion): void {
  if (absent.length === 0) return;
  const { state, at } = turn;
  const fresh = absent.map((to): Hint => ({ to, keptAt: at, number: nextNumber(state), stored }));
  for (const to of absent) {
    if (!state.hints.some((hint) => hint.to === to)) report(turn, { kind: "letterKept", for: to });
  }
  const tooMany = Math.max(0, state.hints.length + fresh.length - MOST_HINTS);
  changeHints(turn, fresh, state.hints.slice(0, tooMany));
}

/** Sends the writes kept for a replica that was just heard from, unless they are already on their way. */
export function handOver(turn: Turn, from: ReplicaId): void {
  const { state, at } = turn;
  if (state.hints.length === 0) return;
  const under = state.handing.get(from);
  if (under !== undefined && under.until > at) return;
  const hints = state.hints.filter(({ to }) => to === from);
  if (hints.length === 0) return;
  const operation = nextNumber(state);
  state.handing.set(from, { operation, until: after(at, COORDINATION_TIMEOUT) });
  send(turn, from, { kind: "store", operation, reason: "letter", versions: hints.map(({ stored }) => stored) });
}

/** Handles the confirmation that replica `from` has stored the writes that were kept for it. */
export function hearHandedOver(turn: Turn, from: ReplicaId, operation: number): void {
  const { state } = turn;
  if ((state.handing.get(from)?.operation ?? operation) <= operation) state.handing.delete(from);
  // A confirmation of an earlier attempt counts too, since the writes in that attempt are stored.
  const gone = state.hints.filter(({ to, number }) => to === from && number <= operation);
  if (gone.length === 0) return;
  changeHints(turn, [], gone);
  report(turn, { kind: "lettersHandedOver", to: from, letters: gone.length });
}

/** Drops writes that were kept for other replicas for too long. */
export function dropOldHints(turn: Turn): void {
  const { state, at } = turn;
  // Writes are kept for less time than deletes are remembered; otherwise a kept write could bring back a deleted item.
  const lasts = earlier(HINT_WINDOW, micros(leaderlessOf(state.config).tombstoneGrace / 2));
  // The successor of a replica that has left has fetched all that was kept for that one.
  const members = writersOf(state.config);
  const old = state.hints.filter(({ keptAt, to }) => after(keptAt, lasts) <= at || !members.includes(to));
  changeHints(turn, [], old);
}
