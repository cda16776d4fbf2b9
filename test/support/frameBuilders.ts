/**
 * Builders for frames and their parts, so that the view can be tested without a simulation. Each takes overrides and
 * defaults to a healthy cluster. Ready-made frames are in `frames.ts`.
 */
import {
  type Address,
  type ClientId,
  clientId,
  type LogIndex,
  logIndex,
  type ReplicaId,
  replicaId,
  term,
} from "../../src/base/ids.ts";
import { type Micros, micros, millis, NEVER, seconds, ZERO } from "../../src/base/units.ts";
import type { RunConfig } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../src/model/protocol/config/defaults.ts";
import type { Counters, DisconnectedLink, Frame, Leadership, MessageFrame } from "../../src/model/protocol/frame.ts";
import type { LogCell, ReplicaFrame } from "../../src/model/protocol/replication/replicaFrame.ts";
import { type FollowerStatus, HEALTHY, type ReplicaStatus } from "../../src/model/protocol/replication/step.ts";
import type { ClientFrame, OperationFrame } from "../../src/model/protocol/requests/clientFrame.ts";
import type { RequestStatus, RequestsFrame } from "../../src/model/protocol/requests/requests.ts";

/** The number of log entries shown for each replica. */
export const STRIP_LENGTH = 10;

/** Names that read well in tests. */
export const [r1, r2, r3, r4, r5, r6, r7, r8, r9] = [1, 2, 3, 4, 5, 6, 7, 8, 9].map(replicaId) as [
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
];
export const [c1, c2, c3] = [1, 2, 3].map(clientId) as [ClientId, ClientId, ClientId];

/**
 * A log strip, written as one term digit per entry and `.` for no entry. The last `doomed` entries are marked as
 * doomed.
 */
export function aStrip(terms: string, doomed = 0): readonly LogCell[] {
  const padded = terms.padEnd(STRIP_LENGTH, ".");
  const end = terms.replaceAll(".", "").length;
  return [...padded].map((digit, at) => ({
    term: term(digit === "." ? 0 : Number(digit)),
    isDoomed: at < end && at >= end - doomed,
  }));
}

/** The indices of a whole strip. */
export function indicesFrom(start: number): readonly LogIndex[] {
  return Array.from({ length: STRIP_LENGTH }, (_, at) => logIndex(start + at));
}

/** Overrides for `aReplica`. */
export type ReplicaParts = Partial<Omit<ReplicaFrame, "status">> & { readonly status?: Partial<ReplicaStatus> };

/** A live follower of r1 in term 1 that holds and has applied everything. */
export function aReplica(id: ReplicaId, parts: ReplicaParts = {}): ReplicaFrame {
  const { status, ...rest } = parts;
  return {
    replicaId: id,
    alive: true,
    lastLogIndex: logIndex(42),
    lastLogTerm: term(1),
    logCells: aStrip("1111111"),
    termRanges: [{ term: term(1), from: logIndex(1), to: logIndex(42) }],
    deletedRanges: [],
    lag: ZERO,
    lagEntries: 0,
    queueDepth: 0,
    doomedCount: 0,
    disk: { isLying: false, isDamaged: false },
    ...rest,
    status: {
      role: "follower",
      currentTerm: term(1),
      votedFor: r1,
      leaderId: r1,
      commitIndex: logIndex(42),
      lastApplied: logIndex(42),
      appliedTo: { term: term(1), logIndex: logIndex(42) },
      electionTimerSetAt: millis(4_990),
      electionDeadline: millis(5_210),
      votes: [],
      progress: [],
      vectorCount: 240,
      digest: { low: 0, high: 0 },
      waitingReads: 0,
      inboxDepth: 0,
      conditions: HEALTHY,
      isQuarantined: false,
      nextTimerAt: millis(5_210),
      freshUntil: NEVER,
      ...status,
    },
  };
}

/** A leader's status: no election timer, and progress for each follower. */
export function leading(peers: readonly ReplicaId[], parts: Partial<ReplicaStatus> = {}): Partial<ReplicaStatus> {
  return {
    role: "leader",
    electionTimerSetAt: NEVER,
    electionDeadline: NEVER,
    progress: peers.map((peer) => aProgress(peer)),
    ...parts,
  };
}

/** A leader's progress record for an up-to-date follower. */
export function aProgress(peer: ReplicaId, parts: Partial<FollowerStatus> = {}): FollowerStatus {
  return {
    replicaId: peer,
    matchIndex: logIndex(42),
    nextIndex: logIndex(43),
    state: "replicate",
    snapshotSent: 0,
    snapshotTotal: 0,
    ...parts,
  };
}

/** A client beside `homeReplica`, whose last write was acknowledged. */
export function aClient(id: ClientId, homeReplica: ReplicaId, parts: Partial<ClientFrame> = {}): ClientFrame {
  const lastWrite = { term: term(1), logIndex: logIndex(42) };
  return {
    clientId: id,
    homeReplica,
    believedLeader: r1,
    readReplica: homeReplica,
    writesTo: [r1],
    lastWrite,
    openRequestCount: 0,
    last: anOperation(homeReplica),
    openWrite: undefined,
    missedWrite: undefined,
    ...parts,
  };
}

/** A finished put. */
export function anOperation(target: ReplicaId, parts: Partial<OperationFrame> = {}): OperationFrame {
  return {
    requestId: 318,
    operation: "put",
    target,
    id: "p-318",
    startedAt: millis(4_900),
    outcome: "acknowledged",
    endedAt: millis(4_926),
    ...parts,
  };
}

let nextFlight = 1;

/** A message that has covered the fraction `along` of its 12 ms journey at `now`. */
export function aFlight(
  from: Address,
  to: Address,
  along: number,
  parts: Partial<MessageFrame> = {},
  now = seconds(5),
): MessageFrame {
  const duration = 12_000;
  nextFlight += 1;
  return {
    id: nextFlight,
    from,
    to,
    shape: "heartbeat",
    term: term(1),
    entryCount: 0,
    sentAt: micros(now - along * duration),
    deliverAt: micros(now + (1 - along) * duration),
    lostAt: undefined,
    ...parts,
  };
}

/** A message that has just been dropped halfway. */
export function aLostFlight(from: Address, to: Address, now: Micros, parts: Partial<MessageFrame> = {}): MessageFrame {
  return { ...aFlight(from, to, 0.525, {}, now), lostAt: micros(now - 300), ...parts };
}

/** Counters of a run in which nothing went wrong. */
export const calmCounters: Counters = {
  writesAcknowledged: 25,
  acknowledgedWritesLost: 0,
  searchesEmpty: 0,
  redirects: 0,
  leaderChanges: 1,
  entriesRolledBack: 0,
  messagesSent: 620,
  messagesDelivered: 617,
  messagesDropped: 0,
  eventsProcessed: 2_140,
};

/** The status of one kind of request. The totals follow from the given outcomes. */
export function aRequestStatus(parts: Partial<RequestStatus> = {}): RequestStatus {
  const { succeeded = 0, succeededLate = 0, failed = 0, skipped = 0, open = 0 } = parts;
  const attempts = succeeded + succeededLate + failed + open;
  const counts = { requests: attempts + skipped, attempts, succeeded, succeededLate, failed, skipped, open };
  const times = { lastSucceededAt: undefined, lastFailedAt: undefined };
  const failuresByClient =
    failed + succeededLate + skipped === 0 ? {} : { c1: { failed, unknown: 0, succeededLate, skipped } };
  return { ...counts, ...times, failingClients: [], failuresByClient, ...parts };
}

/** The requests that belong to {@link calmCounters}. */
export const calmRequests: RequestsFrame = {
  writes: aRequestStatus({ succeeded: 25, open: 1 }),
  reads: aRequestStatus(),
  searches: aRequestStatus({ succeeded: 10 }),
  writeOutages: [],
  omittedOutages: 0,
  lostAfterTimeout: 0,
};

/** A configuration of `replicaCount` replicas; the rest is the default. */
export function aConfig(replicaCount: number, cluster: Partial<RunConfig["cluster"]> = {}): RunConfig {
  return {
    seed: 7,
    cluster: { ...DEFAULT_CLUSTER, replicaCount, writeQuorum: Math.floor(replicaCount / 2) + 1, ...cluster },
    network: DEFAULT_NETWORK,
    workload: DEFAULT_WORKLOAD,
  };
}

/** Defaults to three idle replicas at 5 s of virtual time. */
export function aFrame(parts: Partial<Frame> = {}): Frame {
  const replicas = parts.replicas ?? [aReplica(r1, { status: leading([r2, r3]) }), aReplica(r2), aReplica(r3)];
  return {
    runId: 1,
    virtualNow: seconds(5),
    runHash: "7f3ac21e00d1b52a",
    config: aConfig(replicas.length),
    replicas,
    clients: [],
    stripIndices: indicesFrom(36),
    flights: [],
    groups: [],
    partitionedAt: undefined,
    disconnectedLinks: [],
    randomFaults: undefined,
    counters: calmCounters,
    requests: calmRequests,
    modes: [],
    reportedAtRisk: [],
    pendingLosses: parts.doomedWrites ?? Math.max(...replicas.map(({ doomedCount }) => doomedCount)),
    doomedWrites: Math.max(...replicas.map(({ doomedCount }) => doomedCount)),
    receipts: [],
    searches: [],
    verdicts: [],
    leaderships: [aLeadership(r1, 1, millis(180))],
    events: [],
    eventsOmitted: 0,
    lanes: [],
    recalls: [],
    searchQuality: undefined,
    writes: [],
    isPlaying: false,
    playbackRate: 0.05,
    actualRate: 0.05,
    extent: { end: parts.virtualNow ?? seconds(5), lastSequence: 1_000_000, branch: 0 },
    runError: undefined,
    ...parts,
  };
}

export function aLeadership(leader: ReplicaId, inTerm: number, from: Micros, to?: Micros): Leadership {
  return { replicaId: leader, term: term(inTerm), from, to };
}

/** Every directed link between different groups. */
export function cutsBetween(groups: readonly (readonly Address[])[]): readonly DisconnectedLink[] {
  return groups.flatMap((group, at) =>
    groups.flatMap((other, where) =>
      where === at ? [] : group.flatMap((from) => other.map((to): DisconnectedLink => ({ from, to }))),
    ),
  );
}
