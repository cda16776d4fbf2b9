/** Slow facts about a run, updated about ten times a second; all else is drawn from frames. Every list has a limit. */
import type { HashText } from "../../base/hash.ts";
import type { Address, ClientId, ReplicaId, Term } from "../../base/ids.ts";
import { type Micros, ZERO } from "../../base/units.ts";
import type { ClusterConfig, RunConfig } from "../../model/protocol/config.ts";
import type { CutConflict } from "../../model/protocol/conflict.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import type {
  Counters,
  Customers,
  CutLink,
  DiskFrame,
  EmbeddingFrame,
  Failure,
  GameDayFrame,
  GroupFrame,
  Indexing,
  LaneSample,
  Leadership,
  MissedWrite,
  Opening,
  PeerFrame,
  RecallSample,
  StoreFrame,
  Travelled,
  WriteSample,
} from "../../model/protocol/frame.ts";
import type { Members, Membership } from "../../model/protocol/members.ts";
import type { AskedSearch, Receipt } from "../../model/protocol/receipt.ts";
import type { MachineId } from "../../model/protocol/shards.ts";
import type { Conditions, Role } from "../../model/protocol/step.ts";
import type { Verdict } from "../../model/protocol/verdict.ts";

/** Facts about a replica for panels, sentences and controls. */
export interface ReplicaSummary {
  readonly replicaId: ReplicaId;
  readonly alive: boolean;
  /** The replica's place in its group, and the members that it goes by; undefined before the first order. */
  readonly membership?: Membership | undefined;
  readonly goesBy?: Members | undefined;
  readonly role: Role;
  /** The term that the replica itself is in. It determines the colour. */
  readonly term: Term;
  /** Age of the oldest entry of the leader's log that this replica has not applied; 0 when it has all. */
  readonly lag: Micros;
  readonly lagEntries: number;
  readonly queueDepth: number;
  readonly vectorCount: number;
  /** Number of acknowledged writes in the log of this replica that the leader with the highest term does not have. */
  readonly doomedCount: number;
  /** Faults of the machine on which the replica runs. */
  readonly conditions: Conditions;
  /** True when the log of this replica is damaged. It then neither answers nor votes. */
  readonly quarantined: boolean;
  /** The replica to which this leader is transferring its leadership. */
  readonly handsOverTo?: ReplicaId | undefined;
  /** Faults of the replica's disk, whether the replica has noticed them or not. */
  readonly disk: DiskFrame;
  /** Number of writes kept for each replica that did not confirm them; only in a cluster without a leader. */
  readonly keeps: PeerFrame["hints"];
}

export interface ClientSummary {
  readonly clientId: ClientId;
  /** The replica beside which the client is drawn, and which it asks first. */
  readonly home: ReplicaId;
  /** The replica to which the client sends its writes, if it is down or unreachable; undefined when writes arrive. */
  readonly strandedAt: ReplicaId | undefined;
  /** A write by this client that its last answer did not contain; undefined when nothing was missing. */
  readonly missed: MissedWrite | undefined;
}

export type MarkKind =
  | "election"
  | "leader"
  | "crash"
  | "restart"
  | "partition"
  | "heal"
  | "pause"
  | "resume"
  | "mode"
  | "members"
  | "settings"
  | "rolledBack"
  /** From here on, writes get no answer. */
  | "stalled"
  | "broken"
  | "lost"
  /** One of the two texts that the sides of a cut wrote for the same item. */
  | "text";

export interface LaneMark {
  readonly at: Micros;
  readonly kind: MarkKind;
  readonly event: ClusterEvent;
  /** The description of a mark that its event does not describe. */
  readonly words?: string;
  /** Present in a mark of a whole store: its shard, if it has one, and whether the story aimed it at a machine. */
  readonly ofStore?: { readonly shard: number | undefined; readonly isAimed: boolean };
  /** The label beside the mark. Absent: the usual label for its kind. */
  readonly label?: string;
}

/** Facts about a whole store that do not belong to a single shard. */
export interface AllShards {
  /** Names of the shards to which the displayed verdicts belong. */
  readonly worst: readonly string[];
  /** The leaders of each shard over time, with the machine on which each of them was. */
  readonly leaders: readonly (readonly (Leadership & { readonly machine: MachineId })[])[];
  readonly marks: readonly LaneMark[];
}

/**
 * The history that the time panel draws, made by `timeSeries.ts`. A list never changes in place, and without new values
 * it stays the same object. At its limit, the older part is thinned out, and peaks are kept.
 */
export interface LaneSeries {
  readonly samples: readonly LaneSample[];
  /** Recall of each replica (the share of the right neighbours that it finds), sampled once per virtual second. */
  readonly recalls: readonly RecallSample[];
  readonly writes: readonly WriteSample[];
  readonly leaderships: readonly Leadership[];
  readonly marks: readonly LaneMark[];
}

/** Bad answers and the longest lag up to the latest instant of the open branch, also while an earlier one is shown. */
export interface Furthest {
  /** Number of answers in which something was missing or outdated that had been saved. */
  readonly stale: number;
  /** Number of searches that found nothing. */
  readonly empty: number;
  /** Longest lag of a replica, in microseconds. */
  readonly lag: number;
}

export interface RunFacts {
  /** Id of the run on this page; 0 before the first frame. */
  readonly runId: number;
  /** The store of shards, if the run is one. Replicas, feed and lanes are then those of the displayed shard. */
  readonly store: StoreFrame | undefined;
  /** Facts about all shards together, while all of them are displayed. */
  readonly allShards: AllShards | undefined;
  /** The settings, with the N, W and R of the present voters. */
  readonly config: RunConfig | undefined;
  /**
   * Members and orders; undefined before the first order. `atFirst` has the settings for the replicas of the beginning.
   * `asSet` has W and R as they were set, from which those of any other number of voters follow.
   */
  readonly group: (GroupFrame & { readonly atFirst: RunConfig; readonly asSet: ClusterConfig }) | undefined;
  readonly counters: Counters | undefined;
  /** Acknowledged writes that the live leader with the highest term does not have, but that are still on some disk. */
  readonly doomedWrites: number;
  /** Counts of good, outdated and missing answers to clients' searches; undefined when they are not counted. */
  readonly customers: Customers | undefined;
  readonly furthest: Furthest;
  /** The virtual instant of the playhead. */
  readonly virtualNow: Micros;
  /** The latest instant that the run has reached. Events between the playhead and this instant are already known. */
  readonly travelled: Travelled;
  readonly runHash: HashText;
  readonly playing: boolean;
  /** The chosen playback speed in virtual seconds per real second. `reachedRate` is the average of the last second. */
  readonly playbackRate: number;
  readonly reachedRate: number;
  /** The replicas that are present, with a vote or without. Their numbers may have gaps. */
  readonly replicas: readonly ReplicaSummary[];
  readonly clients: readonly ClientSummary[];
  /** Groups of the present partition; empty when there is none. */
  readonly groups: readonly (readonly Address[])[];
  readonly partitionedAt: Micros | undefined;
  readonly cuts: readonly CutLink[];
  readonly gameDay: GameDayFrame | undefined;
  /** The change to a second embedding model, as soon as some client uses it. */
  readonly embedding: EmbeddingFrame | undefined;
  /** An item for which both sides of the last cut wrote a text. */
  readonly conflict: CutConflict | undefined;
  readonly receipts: readonly Receipt[];
  readonly searches: readonly AskedSearch[];
  /** The newest {@link FEED_BOUND} events and important older ones, also after the playhead, the newest last. */
  readonly feed: readonly ClusterEvent[];
  /** Number of older events that were dropped from the feed. */
  readonly feedOmitted: number;
  /** True when elections may be among the dropped events. */
  readonly lacksElections: boolean;
  readonly failure: Failure | undefined;
  /** Another run that is being computed and will replace this one. */
  readonly opening: Opening | undefined;
  /** The key of the preview that all these facts are about; undefined while they are about the open run. */
  readonly preview: string | undefined;
  /** Search indexes that must be built before the run continues. */
  readonly indexing: Indexing | undefined;
  readonly verdicts: readonly Verdict[];
  readonly lanes: LaneSeries;
  readonly lanesVersion: number;
}

/** Largest numbers of events in the feed: the newest ones, older ones that are not routine, and older elections. */
export const FEED_BOUND = 500;
export const OLD_FEED_BOUND = 1_500;
export const OLD_ELECTIONS_BOUND = 1_000;

/** The facts before the first frame. */
export function noFacts(): RunFacts {
  return {
    runId: 0,
    store: undefined,
    allShards: undefined,
    config: undefined,
    group: undefined,
    counters: undefined,
    doomedWrites: 0,
    customers: undefined,
    furthest: { stale: 0, empty: 0, lag: 0 },
    virtualNow: ZERO,
    travelled: { end: ZERO, fact: 0, branch: 0 },
    runHash: "",
    playing: false,
    playbackRate: 1,
    reachedRate: 0,
    replicas: [],
    clients: [],
    groups: [],
    partitionedAt: undefined,
    cuts: [],
    gameDay: undefined,
    embedding: undefined,
    conflict: undefined,
    receipts: [],
    searches: [],
    feed: [],
    feedOmitted: 0,
    lacksElections: false,
    failure: undefined,
    opening: undefined,
    preview: undefined,
    indexing: undefined,
    verdicts: [],
    lanes: { samples: [], recalls: [], writes: [], leaderships: [], marks: [] },
    lanesVersion: 0,
  };
}
