/** The contract of a replica: the inputs and effects of a step, as plain data. */

import type { HashState } from "../../../base/hash.ts";
import type { Address, LogIndex, ReplicaId, Term } from "../../../base/ids.ts";
import { type Micros, ZERO } from "../../../base/units.ts";
import type { ClusterConfig, ReplicationMode } from "../config/config.ts";
import type { Countdown } from "../controller/controller.ts";
import type { ReplicaEvent } from "../events/events.ts";
import type { Version } from "../item.ts";
import type { Members, MembershipRequest } from "../membership/membership.ts";
import type { Message } from "../network/messages.ts";
import type { DiskChange } from "./log.ts";

/** The timers of a replica, in the order in which they fire at one instant. Raft has no `upkeep`. */
export type TimerKind = "index" | "release" | "work" | "election" | "heartbeat" | "upkeep" | "refresh" | "apply";

/** The faults that affect a replica. They reach it without a message. */
export interface FaultConditions {
  /** True during a pause, as for garbage collection: the replica does nothing, inputs wait, its clock continues. */
  readonly paused: boolean;
  /** Factor by which the replica's work takes longer; 1 is healthy. */
  readonly slowFactor: number;
  /** Time by which the replica applies other replicas' writes late; absent while it does not lag. */
  readonly applyDelay?: Micros;
  /** True for a wrong configuration that goes unnoticed: the replica refuses entries, but still votes. */
  readonly refusesWrites: boolean;
  /** Time by which the replica's clock is ahead of true time, at time `clockSince`. */
  readonly clockOffset: Micros;
  /** Time that the clock gains per true second: 0.01 is one per cent fast. */
  readonly clockDrift: number;
  /** Time from which the drift adds up; undefined: virtual time 0. */
  readonly clockSince?: Micros | undefined;
  /** Time that is added to the cluster's `diskSync` on this replica. */
  readonly extraDiskSync: Micros;
  /** Time that messages to and from the replica take longer, because it is far away; absent while it is not. */
  readonly extraLatency?: Micros;
  /** With `metadata`: set while the replica cannot reach its leader. */
  readonly lacksMetadata?: boolean;
  /** With `neededToStart`: set while the replica has not reached that leader since its process began. */
  readonly isStarting?: boolean;
  /** With `excludeAfter`: the peers that the replica leaves out of its quorums, if there are any. */
  readonly excluded?: readonly ReplicaId[];
  /** With `declareDownAfter`: the peers whose gossip does not arrive, if there are any, and when each counts as down. */
  readonly silentPeers?: readonly { readonly id: ReplicaId; readonly since: Micros; readonly downAt: Micros }[];
}

export const HEALTHY: FaultConditions = {
  paused: false,
  slowFactor: 1,
  refusesWrites: false,
  clockOffset: ZERO,
  clockDrift: 0,
  extraDiskSync: ZERO,
};

interface ConditionTraits {
  /** It can keep writes from committing in any type of cluster, so the checkers expect no progress. */
  readonly impairsWrites: boolean;
  /** It stays with a shard's replica that moves. The replica gets the other conditions from its new machine. */
  readonly staysWithReplica: boolean;
}

const CONDITION_TRAITS: Readonly<Record<keyof FaultConditions, ConditionTraits>> = {
  paused: { impairsWrites: true, staysWithReplica: false },
  slowFactor: { impairsWrites: true, staysWithReplica: false },
  applyDelay: { impairsWrites: true, staysWithReplica: true },
  refusesWrites: { impairsWrites: true, staysWithReplica: true },
  clockOffset: { impairsWrites: false, staysWithReplica: false },
  clockDrift: { impairsWrites: false, staysWithReplica: false },
  clockSince: { impairsWrites: false, staysWithReplica: false },
  extraDiskSync: { impairsWrites: false, staysWithReplica: false },
  extraLatency: { impairsWrites: true, staysWithReplica: false },
  lacksMetadata: { impairsWrites: false, staysWithReplica: false },
  isStarting: { impairsWrites: false, staysWithReplica: false },
  excluded: { impairsWrites: false, staysWithReplica: false },
  silentPeers: { impairsWrites: false, staysWithReplica: true },
};

const CONDITION_NAMES = Object.keys(CONDITION_TRAITS).filter(
  (name): name is keyof FaultConditions => name in CONDITION_TRAITS,
);
const IMPAIRING_CONDITIONS = CONDITION_NAMES.filter((name) => CONDITION_TRAITS[name].impairsWrites);

export function isImpaired(conditions: FaultConditions): boolean {
  return IMPAIRING_CONDITIONS.some((name) => conditions[name] !== HEALTHY[name]);
}

/** True if the gossip of a replica with these conditions has declared `peer` down by `at`. */
export function countsAsDown({ silentPeers }: FaultConditions, peer: ReplicaId, at: Micros): boolean {
  return silentPeers?.some(({ id, downAt }) => id === peer && downAt <= at) === true;
}

/** An absent condition stays absent, because even an undefined field can change the run hash. */
export function pickOwnConditions(conditions: FaultConditions): Partial<FaultConditions> {
  const portableNames = CONDITION_NAMES.filter((name) => CONDITION_TRAITS[name].staysWithReplica && name in conditions);
  return Object.fromEntries(portableNames.map((name) => [name, conditions[name]]));
}

export type ReplicaInput =
  | { readonly kind: "message"; readonly from: Address; readonly message: Message }
  | { readonly kind: "timer"; readonly timer: TimerKind }
  | { readonly kind: "configure"; readonly config: ClusterConfig }
  | { readonly kind: "conditions"; readonly conditions: FaultConditions }
  /** The run begins with this replica as leader of term 1; term and vote are on every disk. */
  | { readonly kind: "lead" }
  /** An operator's command: the replica leads the next term without an election. */
  | { readonly kind: "promote" }
  /** An operator's command: the replica, which leads, hands over to the follower `to`. */
  | { readonly kind: "transfer"; readonly to: ReplicaId }
  /** The user's command: the election timer fires early. A busy replica first finishes its queued work. */
  | { readonly kind: "timeOut" }
  /** Replaces the leader's list of membership requests. */
  | { readonly kind: "orders"; readonly orders: readonly MembershipRequest[] }
  /** An operator's command: the replica becomes the only member, and leads in `term` or a later term. */
  | { readonly kind: "force"; readonly term: Term };

/** An action that a replica requests. A message that confirms data is sent only once the data is on disk. */
export type Effect =
  /** `acknowledgedIn` is the mode in which a leader acknowledges a write. Only observers read it, and it is not hashed. */
  | {
      readonly kind: "send";
      readonly to: Address;
      readonly message: Message;
      readonly acknowledgedIn?: ReplicationMode;
    }
  | { readonly kind: "persist"; readonly change: DiskChange }
  | { readonly kind: "report"; readonly event: ReplicaEvent };

/** A replica's view of its role. A pre-candidate asks whether it could win; a peer is in a leaderless cluster. */
export type Role = "follower" | "preCandidate" | "candidate" | "leader" | "peer";

/** A leader's view of one follower (etcd's `tracker/progress.go` names the states). */
export interface FollowerStatus {
  readonly replicaId: ReplicaId;
  readonly matchIndex: LogIndex;
  readonly nextIndex: LogIndex;
  readonly state: "probe" | "replicate" | "snapshot";
  /** During a snapshot transfer: items that the follower has confirmed, and their total number. */
  readonly snapshotSent: number;
  readonly snapshotTotal: number;
  /** Time of the follower's last answer; undefined if it has not answered this leader. */
  readonly heardAt?: Micros | undefined;
}

/** What the searches of a replica with a refresh interval see. */
export interface RefreshStatus {
  /** The last entry that searches reflect. */
  readonly searchableIndex: LogIndex;
  /** The digest of the searchable items. */
  readonly digest: HashState;
  /** Time of the next refresh; {@link NEVER} while every applied write is searchable. */
  readonly dueAt: Micros;
}

/** A rebuild of a replica's search index, during which the replica searches exactly. */
export interface IndexRebuild {
  /** The rebuild advances evenly from `startedAt` to `readyAt`. A pause postpones both times when it ends. */
  readonly startedAt: Micros;
  readonly readyAt: Micros;
  /** Number of items to insert, including those that are already inserted. */
  readonly itemCount: number;
  /** Time since which the rebuild has stood still because the replica is paused. */
  readonly pausedAt?: Micros;
}

/** A new leader refuses writes until it has been promoted, or has stopped waiting for its silent `predecessor`. */
export interface Takeover {
  readonly since: Micros;
  readonly until: Micros;
  readonly predecessor: ReplicaId | undefined;
}

/** The public state of a replica after a step. It is small, since it crosses threads in every window. */
export interface ReplicaStatus {
  readonly role: Role;
  readonly currentTerm: Term;
  readonly votedFor: ReplicaId | undefined;
  readonly leaderId: ReplicaId | undefined;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  readonly appliedTo: Version;
  /** Time at which the election timer was set, and time at which it fires; {@link NEVER} on a leader. */
  readonly electionTimerSetAt: Micros;
  readonly electionDeadline: Micros;
  /** The replicas that have voted for this candidate, including itself. */
  readonly votes: readonly ReplicaId[];
  /** The leader's record of every follower; empty if the replica does not lead. */
  readonly progress: readonly FollowerStatus[];
  /** Only on a leader with a controller: the replicas that must store a write, including the leader. */
  readonly awaited?: readonly ReplicaId[];
  /** The followers, if any, that this leader has stopped waiting for without the controller's consent. */
  readonly dropped?: readonly ReplicaId[];
  /** Only on a leader with a controller: the timeouts that end if the leader hears nothing more. */
  readonly timeouts?: readonly Countdown[];
  readonly vectorCount: number;
  /** Sum of the hashes of all applied items, whatever their order: equal stores have equal digests. */
  readonly digest: HashState;
  /** Only with a refresh interval. */
  readonly refresh?: RefreshStatus;
  /** Only while the replica rebuilds its search index. */
  readonly indexRebuild?: IndexRebuild;
  /** Number of reads that wait for an entry to be applied, for a refresh or for leadership to be confirmed. */
  readonly waitingReads: number;
  /** Number of inputs that wait because the replica is paused or busy. */
  readonly inboxDepth: number;
  readonly conditions: FaultConditions;
  /** True after damage was found at the start: the replica neither serves nor votes until its log is replaced. */
  readonly isQuarantined: boolean;
  /** True while a replica that started empty redirects reads to the leader. */
  readonly needsCatchUp?: boolean;
  /** The follower to which the leader is handing over; the leader takes no writes meanwhile. */
  readonly handsOverTo?: ReplicaId;
  readonly takeover?: Takeover;
  /** True if `minFollowers` made this leader refuse writes at its last heartbeat. */
  readonly lacksFollowers?: boolean;
  /** The membership in effect on this replica; undefined if its log has no membership change. */
  readonly members?: Members;
  /**
   * Leaderless only: streaming progress for the membership change `change`. `from` lists the sources that are fully
   * stored, and `fractionDone` is the progress of the most advanced stream.
   */
  readonly fetched?: { readonly change: LogIndex; readonly from: readonly ReplicaId[]; readonly fractionDone: number };
  /** Time at which the replica's next timer fires; {@link NEVER} if none is set. */
  readonly nextTimerAt: Micros;
  /** Time until which the replica answers bounded reads if it hears nothing more; -NEVER if it never could. */
  readonly freshUntil: Micros;
}
