/** Builds a frame from the state of a run. */

import { present } from "../../base/assert.ts";
import { hashText } from "../../base/hash.ts";
import { type LogIndex, term } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ClientState } from "../client/state.ts";
import { openWrite, readTarget, writeTargets } from "../client/state.ts";
import { membershipOf, membersNow, remainingIn, standsBeside } from "../cluster/group.ts";
import type { Seen } from "../cluster/observer.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { Flight, Group, LostFlight, Member } from "../cluster/world.ts";
import type {
  ClientFrame,
  CutLink,
  Failure,
  FlightFrame,
  Frame,
  GameDayFrame,
  GroupFrame,
  Indexing,
  Opening,
  ReplicaFrame,
  StripCell,
  Travelled,
} from "../protocol/frame.ts";
import { entryCountOf, shapeOf, termOf, writerOf } from "../protocol/messages.ts";
import { entryAt, lastLogIndex, lastLogTerm, termAt } from "../replica/log.ts";
import type { AcknowledgedWrite } from "./acknowledgedWrite.ts";
import { askedSearches } from "./askedSearches.ts";
import type { CustomersState } from "./customers.ts";
import type { Acknowledged } from "./itemTruth.ts";
import { doomedAt, doomedByReplica, lossesOf } from "./losses.ts";
import { distanceOf, leadingMember } from "./metrics.ts";
import { monitorOf, type RunMonitor } from "./monitor.ts";
import { peerFrame, writtenItems } from "./peers.ts";
import { receiptFrame } from "./receipts.ts";
import { stripIndices } from "./strip.ts";

/** Fields of a frame that come from the session that plays the run, not from the run. */
interface Playback {
  readonly runId: number;
  readonly playing: boolean;
  readonly playbackRate: number;
  readonly reachedRate: number;
  readonly failure: Failure | undefined;
  readonly opening?: Opening | undefined;
  readonly indexing?: Indexing | undefined;
  readonly travelled: Travelled;
}

/** Seconds of real time for which a lost message stays in the frame, so that its loss can be shown. */
const LOST_LINGER_SECONDS = 0.4;
/** Largest number of messages in a frame, the newest ones: more than anybody can tell apart. */
const FLIGHTS_SHOWN = 2_000;
const RECEIPTS_SHOWN = 20;

function stripOf(
  truth: Acknowledged,
  leader: Member | undefined,
  member: Member,
  indices: readonly LogIndex[],
): readonly StripCell[] {
  return indices.map((index) => {
    const cell = {
      term: termAt(member.disk, index) ?? term(0),
      doomed: doomedAt(truth, leader, member, index) !== undefined,
    };
    const operation = entryAt(member.disk, index)?.operation;
    return operation?.kind === "members" ? { ...cell, voters: operation.members.voters.length } : cell;
  });
}

function isDamaged({ damaged, peerDisk }: Member["disk"]): boolean {
  return damaged !== undefined || peerDisk?.damaged !== undefined;
}

function replicaFrame(
  seen: Seen,
  { truth, peers }: Pick<RunMonitor, "truth" | "peers">,
  leader: Member | undefined,
  member: Member,
  indices: readonly LogIndex[],
  doomed: readonly AcknowledgedWrite[],
): ReplicaFrame {
  const { lag, entries, queued } = distanceOf(peers, leader, member, seen);
  return {
    replicaId: member.id,
    alive: member.alive,
    refuses: !member.alive && member.refuses,
    ...(seen.group === undefined ? {} : { membership: membershipOf(seen, member.id) }),
    // Faults of a machine are known for a stopped replica too.
    status: { ...member.status, conditions: member.conditions },
    lastLogIndex: lastLogIndex(member.disk),
    lastLogTerm: lastLogTerm(member.disk),
    strip: stripOf(truth, leader, member, indices),
    lag,
    lagEntries: entries,
    queueDepth: queued,
    doomedCount: doomed.length,
    disk: { lies: member.lying !== undefined, damaged: isDamaged(member.disk) },
    ...(peers === undefined ? {} : { peer: peerFrame(peers, member) }),
  };
}

function flightFrame(flight: Flight, lostAt: Micros | undefined): FlightFrame {
  const { id, from, to, message, sentAt, deliverAt } = flight;
  return {
    id,
    from,
    to,
    shape: shapeOf(message),
    term: termOf(message) ?? term(0),
    writer: writerOf(message, to),
    entries: entryCountOf(message),
    sentAt,
    deliverAt,
    lostAt,
  };
}

/** The messages under way, and those lost within the last {@link LOST_LINGER_SECONDS} of real time. */
export function flightsOf(state: Seen, monitor: RunMonitor, playbackRate: number): readonly FlightFrame[] {
  const linger = LOST_LINGER_SECONDS * playbackRate * 1_000_000;
  monitor.lostFlights = monitor.lostFlights.filter((flight: LostFlight) => flight.lostAt + linger > state.now);
  const flying = state.queue
    .unordered()
    .flatMap((queued) => (queued.kind === "message" ? [flightFrame(queued, undefined)] : []));
  flying.sort((a, b) => a.id - b.id);
  return flying.slice(-FLIGHTS_SHOWN).concat(monitor.lostFlights.map((flight) => flightFrame(flight, flight.lostAt)));
}

function clientFrame(seen: Seen, client: ClientState, customers: CustomersState | undefined): ClientFrame {
  const { id, home, believedLeader, session, open, last } = client;
  const at = seen.now;
  return {
    clientId: id,
    home: standsBeside(seen, home),
    believedLeader,
    readsAt: readTarget(client, at),
    writesTo: writeTargets(client, at),
    lastWrite: session,
    open: open.length,
    last,
    openWrite: openWrite(client),
    missed: customers?.own.get(id)?.missed,
  };
}

function cutsOf(state: Seen): readonly CutLink[] {
  const cuts: CutLink[] = [];
  for (const { from, to, cut } of state.network.links.values()) if (cut) cuts.push({ from, to });
  return cuts;
}

function groupFrame(seen: Seen, { orders }: Group): GroupFrame {
  return { members: membersNow(seen), orders, elders: seen.members.map(({ elders }) => elders) };
}

function gameDayFrame({ gameDay: { plan, nextAt, struck } }: Seen): GameDayFrame | undefined {
  return plan === undefined ? undefined : { plan, nextAt, struck };
}

function embeddingPart({ workload: { secondModel, reembedding } }: Seen): Pick<Frame, "embedding"> {
  if (secondModel.length === 0) return {};
  return { embedding: { second: secondModel, left: reembedding?.left.length ?? 0 } };
}

/** Log indexes that the frame shows of each replica, by the log of the leader, or of the replica that could win. */
function indicesOf(seen: Seen, leader: Member | undefined): readonly LogIndex[] {
  const logs = remainingIn(seen).map(({ disk }) => disk);
  const newest = logs.toSorted((a, b) => lastLogTerm(b) - lastLogTerm(a) || lastLogIndex(b) - lastLogIndex(a))[0];
  return stripIndices(logs, leader?.disk ?? present(newest, "a replica"));
}

/** Builds the frame of the present instant. It takes all facts and samples that wait for a view out of the monitor. */
export function buildFrame(state: ClusterState, playback: Playback): Frame {
  const monitor = monitorOf(state);
  const { truth, peers, customers, outbox, lostWrites, conflict } = monitor;
  const leader = leadingMember(state, monitor.lastLeader);
  const indices = indicesOf(state, leader);
  const doomed = doomedByReplica(state, monitor);
  const losses = lossesOf(state, monitor, doomed);
  const { events, eventsOmitted, lanes, recalls, writes } = outbox;
  Object.assign(outbox, { events: [], lanes: [], recalls: [], writes: [], eventsOmitted: 0 });
  return {
    ...playback,
    virtualNow: state.now,
    runHash: hashText(state.hash),
    config: state.config,
    replicas: state.members.map((member, slot) =>
      replicaFrame(state, monitor, leader, member, indices, doomed[slot] ?? []),
    ),
    ...(state.group === undefined ? {} : { group: groupFrame(state, state.group) }),
    clients: state.clients.map((client) => clientFrame(state, client, customers)),
    stripIndices: indices,
    flights: flightsOf(state, monitor, playback.playbackRate),
    groups: state.network.groups,
    partitionedAt: state.network.partitionedAt,
    cuts: cutsOf(state),
    ...(peers === undefined ? {} : { written: writtenItems(peers, state, truth) }),
    gameDay: gameDayFrame(state),
    ...embeddingPart(state),
    ...(conflict === undefined ? {} : { conflict }),
    counters: { ...state.counters, acknowledgedWritesLost: lostWrites },
    doomedWrites: losses.doomed.size,
    customers: customers === undefined ? undefined : { ...customers.counts },
    receipts: monitor.receipts
      .slice(-RECEIPTS_SHOWN)
      .reverse()
      .map((receipt) => receiptFrame(state.members, monitor.truth.lineage, receipt)),
    searches: askedSearches(monitor.searches),
    verdicts: monitor.judged(state, losses),
    leaderships: monitor.leaderships.slice(),
    events,
    eventsOmitted,
    lanes,
    recalls,
    writes,
  };
}
