/**
 * The program of a replica in a cluster without a leader, as in Dynamo (DeCandia and others 2007) and Cassandra. It
 * uses no clock and no I/O, and draws random numbers only from the stream in its state.
 */
import { type Address, isReplica, type ReplicaId } from "../../base/ids.ts";
import { earlier, type Micros, NEVER, ZERO } from "../../base/units.ts";
import type { ClusterConfig } from "../protocol/config.ts";
import { leaderlessOf } from "../protocol/inForce.ts";
import { type HeldVersions, LEADERLESS_KINDS, type LeaderlessMessage } from "../protocol/leaderless.ts";
import type { Message } from "../protocol/messages.ts";
import type { Effect, ReplicaInput, ReplicaStatus } from "../protocol/step.ts";
import { AskedEffects } from "../replica/asked.ts";
import { lastSyncEnd, nextSyncEnd, type Program, type Written } from "../replica/running.ts";
import { adoptIndex } from "../replica/searchIndex.ts";
import { machineTimer, nextTimerBefore, TIMER_INPUTS } from "../replica/timers.ts";
import { storeSent, tellNearest, tellVersions } from "./answering.ts";
import { compareNext, sendAsked, settleDifferences, tellDifferences } from "./comparing.ts";
import { askForRanges, hearRange, nextFetchAt, noteFetchStored, planFetches, tellRange } from "./fetching.ts";
import { handOver, hearHandedOver } from "./handoff.ts";
import { setVersions } from "./holding.ts";
import { writersOf } from "./members.ts";
import { hearHeld, hearRepaired, takeRead } from "./reads.ts";
import { hearConfirmed, hearNearest, takeSearch } from "./searches.ts";
import { createPeer, firstComparison, type PeerState } from "./state.ts";
import { RANGES } from "./tree.ts";
import { type Turn, upkeepAt } from "./turn.ts";
import { giveUpWrite, hearCopy, hearKnown, keepUnconfirmed, rewriteFor, takeWrite } from "./writes.ts";

/** Collects the effects of the present step, for all replicas of a thread. Each step first removes old effects. */
const asked = new AskedEffects();

function effectsOf(state: PeerState, input: ReplicaInput, at: Micros): readonly Effect[] {
  asked.take();
  const turn: Turn = { state, at, effects: asked };
  if (input.kind === "message") hear(turn, input.from, input.message);
  else if (input.kind === "configure") configure(turn, input.config);
  else if (input.kind === "timer" && input.timer === "upkeep") lookAfter(turn);
  else if (input.kind === "timer" && input.timer === "release") {
    for (const operation of state.synced.splice(0)) {
      hearCopy(turn, operation, state.id);
      noteFetchStored(state, operation);
    }
  }
  return asked.take();
}

function hear(turn: Turn, from: Address, message: Message): void {
  switch (message.kind) {
    case "writeRequest":
      takeWrite(turn, from, message);
      break;
    case "readRequest":
      if (message.question.kind === "get") takeRead(turn, from, message.requestId, message.question.id);
      else takeSearch(turn, from, message.requestId, message.question);
      break;
    default:
      // Messages with a term belong to clusters with a leader and are ignored.
      if (isReplica(from) && isOfPeers(message)) hearPeer(turn, from, message);
  }
}

function isOfPeers(message: Message): message is LeaderlessMessage {
  return message.kind in LEADERLESS_KINDS;
}

function hearPeer(turn: Turn, from: ReplicaId, message: LeaderlessMessage): void {
  // The confirmation of kept writes does not lead to sending them again.
  if (message.kind !== "stored" || message.reason !== "letter") handOver(turn, from);
  switch (message.kind) {
    case "store":
      storeSent(turn, from, message);
      break;
    case "stored":
      if (message.reason === "letter") hearHandedOver(turn, from, message.operation);
      else hearStored(turn, from, message.operation);
      break;
    case "askVersions":
      if (message.under === undefined) tellVersions(turn, from, message);
      else tellRange(turn, from, message.operation, message.under);
      break;
    case "heldVersions":
      hearVersions(turn, from, message);
      break;
    case "askNearest":
      tellNearest(turn, from, message);
      break;
    case "heldNearest": {
      const open = turn.state.open.get(message.operation);
      if (open?.kind === "search") hearNearest(turn, open, from, message.neighbours);
      break;
    }
    case "compareTrees":
      tellDifferences(turn, from, message);
      break;
    case "treesDiffer":
      settleDifferences(turn, from, message);
      break;
    case "sendVersions":
      sendAsked(turn, from, message);
  }
}

function hearStored(turn: Turn, from: ReplicaId, operation: number): void {
  const open = turn.state.open.get(operation);
  if (open?.kind === "write") hearCopy(turn, operation, from);
  else if (open?.kind === "read") hearRepaired(turn, open, from);
}

function hearVersions(turn: Turn, from: ReplicaId, message: HeldVersions): void {
  const open = turn.state.open.get(message.operation);
  switch (open?.kind) {
    case "asking":
      hearKnown(turn, open, from, message.newer);
      break;
    case "read":
      hearHeld(turn, open, from, message.newer);
      break;
    case "search":
      hearConfirmed(turn, open, from, message.newer);
      break;
    default:
      hearRange(turn, message);
  }
}

/** Handles everything that is due by now: unconfirmed writes, operations at their deadline, the next comparison. */
function lookAfter(turn: Turn): void {
  const { state, at } = turn;
  for (const [operation, hintAt] of state.unconfirmed) {
    if (hintAt > at) break;
    keepUnconfirmed(turn, operation);
  }
  for (const open of state.open.values()) {
    if (open.deadline > at) break;
    state.open.delete(open.operation);
    // Operations that are not writes have stored nothing, so their clients can ask again without harm.
    if (open.kind === "write") giveUpWrite(turn, open);
  }
  if (state.compareAt <= at) compareNext(turn);
  askForRanges(turn);
}

function configure(turn: Turn, config: ClusterConfig): void {
  const { state, at, effects } = turn;
  const before = state.config;
  state.config = config;
  if (config.peers?.configuration.logIndex !== before.peers?.configuration.logIndex) {
    const members = writersOf(config);
    state.partners = state.partners.filter((id) => members.includes(id));
    rewriteFor(
      turn,
      members.filter((id) => !writersOf(before).includes(id)),
    );
    planFetches(state, at);
  }
  adoptIndex(state);
  const onlyLast = leaderlessOf(config).conflictRule === "lastWrite";
  // With another conflict rule, items with several versions are shown differently.
  for (const [id, held] of [...state.versions]) {
    if (held.length < 2) continue;
    const left = onlyLast ? held.slice(-1) : held;
    setVersions(state, id, left);
    if (onlyLast) effects.push({ kind: "persist", change: { kind: "versions", id, held: left } });
  }
  state.compareAt = firstComparison(state, config, at);
}

/** True for a message about data that has to be on disk first, so that no crash makes the message false. */
function isPromise(effect: Effect): boolean {
  if (effect.kind !== "send") return false;
  const { message } = effect;
  if (message.kind === "clientReply") return message.answer.kind === "answered";
  return message.kind === "stored" || message.kind === "heldVersions" || message.kind === "heldNearest";
}

/** Begins a sync of the disk for a step's writes, if syncs take time. Messages about stored data wait until it ends. */
function beginSync(state: PeerState, effects: readonly Effect[], at: Micros, done: Micros): Written {
  const lastEnd = lastSyncEnd(state);
  const writes = effects.some(({ kind }) => kind === "persist") || state.written.length > 0;
  if (!writes && !(effects.some(isPromise) && lastEnd > at)) return { effects, sync: undefined };
  // A step that writes nothing waits for the present sync and begins none.
  const endsAt = writes ? nextSyncEnd(state, done) : lastEnd;
  state.syncs.push(state.written.splice(0));
  const prompt = effects
    .filter((effect) => !isPromise(effect))
    .map((effect): Effect => {
      if (effect.kind !== "persist") return effect;
      return { kind: "persist", change: { ...effect.change, sync: { beginsAt: at, endsAt } } };
    });
  return { effects: prompt, sync: { endsAt, effects: effects.filter(isPromise) } };
}

function endSync(state: PeerState): void {
  state.synced.push(...(state.syncs.shift() ?? []));
}

/** The program of a replica in a cluster without a leader, for the machine of `replica/machine.ts`. */
export const peer: Program<PeerState> = { effectsOf, noteAllStored: () => undefined, beginSync, endSync };

function dueAt(state: PeerState): Micros {
  return earlier(upkeepAt(state), nextFetchAt(state));
}

/** Starts a replica without a leader from its disk. */
export const startPeer: typeof createPeer = (id, config, disk, rng, at, conditions) => {
  const state = createPeer(id, config, disk, rng, at, conditions);
  planFetches(state, at);
  return state;
};

function fetchedOf({ fetchesFor: change, fetches }: PeerState): Pick<ReplicaStatus, "fetched"> {
  if (change === undefined) return {};
  const from = fetches.filter(({ isStored }) => isStored).map((one) => one.from);
  return { fetched: { change, from, share: Math.max(0, ...fetches.map(({ range }) => range)) / RANGES } };
}

/** Instant at which the next timer of a replica without a leader fires. */
export function nextPeerTimerAt(state: PeerState): Micros {
  return nextTimerBefore(state, dueAt(state));
}

/** The input that a replica in a cluster without a leader gets when its next timer fires. */
export function peerTimer(state: PeerState): ReplicaInput {
  return machineTimer(state, dueAt(state)) ?? TIMER_INPUTS.upkeep;
}

/** The public state of a replica in a cluster without a leader. */
export function peerStatus(state: PeerState): ReplicaStatus {
  const { store, role, currentTerm, commitIndex, lastApplied, inbox, conditions } = state;
  return {
    ...{ role, currentTerm, commitIndex, lastApplied, conditions },
    votedFor: undefined,
    leaderId: undefined,
    appliedTo: { term: currentTerm, logIndex: lastApplied },
    electionTimerSetAt: ZERO,
    electionDeadline: NEVER,
    votes: [],
    progress: [],
    vectorCount: store.items.size,
    digest: { low: store.digest.low, high: store.digest.high },
    waitingReads: 0,
    inboxDepth: inbox.length,
    quarantined: false,
    ...fetchedOf(state),
    nextTimerAt: nextPeerTimerAt(state),
    freshUntil: NEVER,
  };
}
