/**
 * A client's search for the leader. The client knows only what answers told it: when a request to its leader is refused
 * or overdue, it asks all replicas at once who leads. Each names another leader than the one that was tried as soon as
 * it knows one, and a leader names itself. Requests that were refused wait for that name; a write that was sent stays
 * where it is.
 */
import type { ReplicaId, Term } from "../../base/ids.ts";
import { after, micros, NEVER, ZERO } from "../../base/units.ts";
import { knownVoters } from "./silence.ts";
import type { Ask, ClientOperation, ClientState } from "./state.ts";
import { type ClientTurn, sendTo, writingIn } from "./turn.ts";

/** Waits for an overdue answer after which a client repeats its question, since a replica may have lost it. */
const WAITS_UNTIL_REPEATED = 8;
/** A client asks who leads instead of following every fourth redirect, since two replicas may name each other. */
const REDIRECT_LIMIT = 4;

/** True if the client finds the leader by asking; false if it tries one replica after the other, as in older runs. */
export function findsLeader(turn: ClientTurn): boolean {
  return turn.config.workload.findLeaderAfter !== undefined && writingIn(turn).followsLeader;
}

/** True for a write, or a read that only the leader answers, if the client finds the leader by asking. */
export function isForFoundLeader(turn: ClientTurn, ask: Ask): boolean {
  if (!findsLeader(turn)) return false;
  const { readPolicy } = turn.config.cluster;
  return ask.kind === "write" || readPolicy === "leader" || readPolicy === "linearizable";
}

/**
 * Sends a request to the leader. While the client knows of none, it asks the replica that refused before: that one is
 * sure to answer, and a write that a silent replica had would end as unknown.
 */
export function askLeader(turn: ClientTurn, operation: ClientOperation, first?: ReplicaId): void {
  const { search, believedLeader } = turn.state;
  sendToLeader(turn, operation, first ?? (search?.refused === true ? search.tried : believedLeader));
}

function sendToLeader(turn: ClientTurn, operation: ClientOperation, leader: ReplicaId): void {
  sendTo(turn, operation, leader);
  operation.againAt = after(turn.at, turn.config.workload.findLeaderAfter ?? NEVER);
}

function waitForName({ state, at }: ClientTurn, operation: ClientOperation): void {
  operation.awaiting = false;
  operation.retryAt = NEVER;
  operation.againAt = state.search?.repeatAt ?? at;
}

/**
 * Asks all replicas who leads. `refused` is true if `tried` certainly does not: new requests then wait for a name, and
 * go on to `tried` otherwise.
 */
function search(turn: ClientTurn, tried: ReplicaId, refused: boolean): void {
  const { state, at, config } = turn;
  const before = state.search;
  if (before !== undefined && before.tried === tried && at < before.repeatAt) {
    before.refused ||= refused;
    return;
  }
  const wait = config.workload.findLeaderAfter ?? ZERO;
  const repeatAt = after(at, micros(WAITS_UNTIL_REPEATED * wait));
  state.search = { tried, repeatAt, refused: refused || before?.refused === true };
  for (const to of knownVoters(state.known)) {
    turn.effects.push({ kind: "send", to, message: { kind: "leaderQuestion", tried } });
  }
}

/** Handles an answer that is overdue, and a request that still waits for the name of a leader. */
export function seekLeader(turn: ClientTurn, operation: ClientOperation): void {
  const { state } = turn;
  if (operation.awaiting && operation.target !== state.believedLeader) {
    operation.againAt = NEVER;
    return;
  }
  if (operation.awaiting) search(turn, operation.target, false);
  else search(turn, state.search?.tried ?? operation.target, true);
  operation.againAt = state.search?.repeatAt ?? NEVER;
}

/** The leader that the client has been told of since it last looked for one. */
function toldLeader({ search, believedLeader }: ClientState): ReplicaId | undefined {
  return search?.refused === true ? undefined : believedLeader;
}

/** Handles a refusal by the replica `by`, which may name a leader. Without a name, the request waits for one. */
export function goElsewhere(
  turn: ClientTurn,
  operation: ClientOperation,
  by: ReplicaId,
  named: ReplicaId | undefined,
): void {
  const { state } = turn;
  const leader = named ?? toldLeader(state);
  const isTried = state.search?.refused === true && state.search.tried === leader;
  if (leader !== undefined && leader !== by && !isTried && operation.redirects % REDIRECT_LIMIT !== 0) {
    state.believedLeader = leader;
    sendToLeader(turn, operation, leader);
    return;
  }
  const tried = state.search?.refused === true ? state.search.tried : by;
  search(turn, named ?? tried, true);
  waitForName(turn, operation);
}

/** Learns that `leader` led in `term`, and sends it all requests that wait, and reads that went elsewhere. */
export function leaderFound(turn: ClientTurn, leader: ReplicaId, term: Term): void {
  const { state } = turn;
  if (term < state.leaderTerm) return;
  state.leaderTerm = term;
  state.believedLeader = leader;
  if (state.search === undefined) return;
  // The other replicas keep the question about a leader that still leads, and will name the next one.
  if (state.search.tried === leader) state.search.refused = false;
  else state.search = undefined;
  for (const operation of state.open) {
    if (!isForFoundLeader(turn, operation.ask) || operation.retryAt !== NEVER) continue;
    const isLate = operation.ask.kind === "read" && operation.target !== leader;
    if (!operation.awaiting || isLate) sendToLeader(turn, operation, leader);
  }
}

/** Number of operations that count against the client's limit: not those that an earlier leader has never answered. */
export function openCount(turn: ClientTurn): number {
  const { open, believedLeader } = turn.state;
  if (!findsLeader(turn)) return open.length;
  return open.filter(({ ask, awaiting, target }) => ask.kind === "read" || !awaiting || target === believedLeader)
    .length;
}
