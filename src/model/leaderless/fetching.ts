/**
 * Fetching before a change of members: a replica asks each other one for all that it lacks, one range of the hash tree
 * after the other. Unlike anti-entropy it knows when it is done, which the operator waits for.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { after, earlier, type Micros, micros, NEVER } from "../../base/units.ts";
import { type AskVersions, COORDINATION_TIMEOUT, type HeldVersions } from "../protocol/leaderless.ts";
import { takesTime } from "../replica/running.ts";
import { idsUnder } from "./comparing.ts";
import { nextNumber } from "./handoff.ts";
import { heldOf } from "./holding.ts";
import { othersOf, readersOf } from "./members.ts";
import type { Fetch, PeerState } from "./state.ts";
import { RANGES } from "./tree.ts";
import { send, storeVersions, type Turn } from "./turn.ts";

/** Largest number of times that the wait for an answer doubles. */
const DOUBLINGS = 3;

/** Begins or ends the fetching that the members ask for. */
export function planFetches(state: PeerState, at: Micros): void {
  const { peers } = state.config;
  const change = peers?.fetching.includes(state.id) === true ? peers.configuration.logIndex : undefined;
  if (change === state.fetchesFor) return;
  state.fetchesFor = change;
  const others = change === undefined ? [] : othersOf(state, readersOf(state.config));
  state.fetches = others.map((from) => ({
    from,
    range: 0,
    operation: nextNumber(state),
    askAt: at,
    tries: 0,
    isStored: false,
  }));
}

/** Instant at which the replica next asks for a range. */
export function nextFetchAt({ fetches }: Pick<PeerState, "fetches">): Micros {
  let next = NEVER;
  for (const { askAt } of fetches) next = earlier(next, askAt);
  return next;
}

/** Asks for the ranges that are due, for the first time or again. */
export function askForRanges(turn: Turn): void {
  const { state, at } = turn;
  for (const one of state.fetches) {
    if (one.askAt > at) continue;
    const { from, range, operation, tries } = one;
    const leaves = state.leaves.slice(range * RANGES, (range + 1) * RANGES);
    send(turn, from, { kind: "askVersions", operation, known: [], under: { range, leaves } });
    one.askAt = after(at, micros(COORDINATION_TIMEOUT * (1 << Math.min(tries, DOUBLINGS))));
    one.tries += 1;
  }
}

/** Answers with all versions under those leaves of a range that differ from the other replica's. */
export function tellRange(
  turn: Turn,
  to: ReplicaId,
  operation: number,
  { range, leaves }: NonNullable<AskVersions["under"]>,
): void {
  const { state } = turn;
  const differing = leaves.flatMap((leaf, at) =>
    leaf === state.leaves[range * RANGES + at] ? [] : [range * RANGES + at],
  );
  const ids = differing.length === 0 ? [] : [...idsUnder(turn, differing).values()].flat();
  send(turn, to, { kind: "heldVersions", operation, held: [], newer: ids.flatMap((id) => heldOf(state, id)) });
}

function fetchOf({ fetches }: PeerState, number: number): Fetch | undefined {
  return fetches.find(({ operation }) => operation === number);
}

/** Stores a range that was asked for, and asks for the next. Other answers are ignored. */
export function hearRange(turn: Turn, { operation, newer }: HeldVersions): void {
  const { state, at } = turn;
  const one = fetchOf(state, operation);
  if (one === undefined || state.conditions.refusesWrites) return;
  storeVersions(turn, newer);
  const range = one.range + 1;
  Object.assign(one, { range, operation: nextNumber(state), askAt: range < RANGES ? at : NEVER, tries: 0 });
  if (range < RANGES) askForRanges(turn);
  else if (takesTime(state)) state.written.push(one.operation);
  else one.isStored = true;
}

/** Notes the end of a sync of the disk, which may have been the last of a fetch. */
export function noteFetchStored(state: PeerState, operation: number): void {
  const one = fetchOf(state, operation);
  if (one !== undefined) one.isStored = true;
}
