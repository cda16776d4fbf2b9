/**
 * Streams data for a membership change: a replica fetches what it is missing from every other replica, one Merkle tree
 * range at a time. Unlike anti-entropy, streaming has a definite end, for which the operator waits.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { addTime, type Micros, micros, minTime, NEVER } from "../../base/units.ts";
import { type AskVersions, COORDINATION_TIMEOUT, type HeldVersions } from "../protocol/leaderless/leaderless.ts";
import { hasSlowSync } from "../replica/machineState.ts";
import { itemIdsInLeaves } from "./antiEntropy.ts";
import { nextOperationNumber } from "./hintedHandoff.ts";
import { RANGES } from "./merkleTree.ts";
import { listReadReplicas, otherReplicas } from "./quorums.ts";
import type { Fetch, LeaderlessState } from "./state.ts";
import { type StepContext, send, storeVersions } from "./stepContext.ts";
import { getVersions } from "./versionStore.ts";

/** Maximum number of times that the wait for an answer doubles. */
const MAX_TIMEOUT_DOUBLINGS = 3;

/** Starts or stops streaming, as the announced membership requires. */
export function planFetches(state: LeaderlessState, at: Micros): void {
  const { peers } = state.config;
  const change = peers?.fetching.includes(state.id) === true ? peers.configuration.logIndex : undefined;
  if (change === state.fetchesFor) return;
  state.fetchesFor = change;
  if (change !== undefined) fetchFromOthers(state, at);
  else if (!state.isBootstrapping) state.fetches = [];
}

export function fetchFromOthers(state: LeaderlessState, at: Micros): void {
  state.fetches = otherReplicas(state, listReadReplicas(state.config)).map((from) => ({
    from,
    range: 0,
    operation: nextOperationNumber(state),
    askAt: at,
    attempts: 0,
    isStored: false,
  }));
}

/** Time at which the replica next asks for a range. */
export function nextFetchAt({ fetches }: Pick<LeaderlessState, "fetches">): Micros {
  let next = NEVER;
  for (const { askAt } of fetches) next = minTime(next, askAt);
  return next;
}

/** Asks for the ranges that are due, for the first time or again. */
export function requestRanges(context: StepContext): void {
  const { state, at } = context;
  for (const rangeFetch of state.fetches) {
    if (rangeFetch.askAt > at) continue;
    const { from, range, operation, attempts } = rangeFetch;
    const leaves = state.leaves.slice(range * RANGES, (range + 1) * RANGES);
    send(context, from, { kind: "askVersions", operation, known: [], under: { range, leaves } });
    rangeFetch.askAt = addTime(at, micros(COORDINATION_TIMEOUT * (1 << Math.min(attempts, MAX_TIMEOUT_DOUBLINGS))));
    rangeFetch.attempts += 1;
  }
}

/** Answers with all versions under those leaves of a range that differ from the other replica's. */
export function handleRangeRequest(
  context: StepContext,
  to: ReplicaId,
  operation: number,
  { range, leaves }: NonNullable<AskVersions["under"]>,
): void {
  const { state } = context;
  const differingIndexes = leaves.flatMap((leaf, index) =>
    leaf === state.leaves[range * RANGES + index] ? [] : [range * RANGES + index],
  );
  const ids = differingIndexes.length === 0 ? [] : [...itemIdsInLeaves(context, differingIndexes).values()].flat();
  send(context, to, { kind: "heldVersions", operation, held: [], newer: ids.flatMap((id) => getVersions(state, id)) });
}

function fetchOf({ fetches }: LeaderlessState, number: number): Fetch | undefined {
  return fetches.find(({ operation }) => operation === number);
}

/** Stores a range that was asked for, and asks for the next. Other answers are ignored. */
export function handleRangeReply(context: StepContext, { operation, newer }: HeldVersions): void {
  const { state, at } = context;
  const rangeFetch = fetchOf(state, operation);
  if (rangeFetch === undefined || state.conditions.refusesWrites) return;
  storeVersions(context, newer);
  const range = rangeFetch.range + 1;
  Object.assign(rangeFetch, {
    range,
    operation: nextOperationNumber(state),
    askAt: range < RANGES ? at : NEVER,
    attempts: 0,
  });
  if (range < RANGES) requestRanges(context);
  else if (hasSlowSync(state)) state.unsyncedWrites.push(rangeFetch.operation);
  else rangeFetch.isStored = true;
}

/** Marks a stream as complete if this disk sync stored its last range. */
export function recordFetchStored(state: LeaderlessState, operation: number): void {
  const rangeFetch = fetchOf(state, operation);
  if (rangeFetch !== undefined) rangeFetch.isStored = true;
}
