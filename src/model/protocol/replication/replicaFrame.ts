/** The part of a frame that describes one replica: its log, its lag and its disk. */

import type { LogIndex, ReplicaId, Term } from "../../../base/ids.ts";
import { type Micros, seconds } from "../../../base/units.ts";
import type { Membership } from "../membership/membership.ts";
import type { ReplicaStatus } from "./step.ts";

/** The shortest lag that a customer could notice. From this lag on, the lag and the stale items are amber. */
export const LONG_LAG: Micros = seconds(1);

/** One square in the picture of a replica's log. It stands for one log index. */
export interface LogCell {
  /** The term of the replica's entry at this log index; 0 without an entry. */
  readonly term: Term;
  /** True for an acknowledged write that the leader with the highest term does not have. */
  readonly isDoomed: boolean;
  /** Number of voters that the entry names, if it is a configuration. */
  readonly voterCount?: number;
}

/** Consecutive log entries with the same term. Both ends are included. */
export interface TermRange {
  readonly term: Term;
  readonly from: LogIndex;
  readonly to: LogIndex;
}

export interface ReplicaFrame {
  /** True if the entry that added this replica was rolled back, so that it left without anybody removing it. */
  readonly wasJoinUndone?: boolean;
  readonly replicaId: ReplicaId;
  readonly alive: boolean;
  /** True while the replica is down and its machine refuses requests, so that clients go elsewhere at once. */
  readonly refusesConnections?: boolean;
  /** The replica's membership status; undefined before the first operator request, when all replicas are voters. */
  readonly membership?: Membership;
  /** The replica's status; for a stopped replica, the last status that it had. */
  readonly status: ReplicaStatus;
  /** Index of the last entry on disk. */
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /** The squares in the picture of the replica's log, one for each index in {@link Frame.stripIndices}. */
  readonly logCells: readonly LogCell[];
  /** The newest terms in the log, oldest first. Entries in the snapshot are left out. */
  readonly termRanges: readonly TermRange[];
  /** The entries that the replica's last truncation deleted, until its snapshot passes them. */
  readonly deletedRanges: readonly TermRange[];
  /** Age of the oldest entry in the leader's log that this replica has not applied; 0 if it has applied all. */
  readonly lag: Micros;
  /** Number of entries in the leader's log that this replica has not applied. */
  readonly lagEntries: number;
  /** Number of applied writes that wait for the next refresh; only with a refresh interval. */
  readonly unsearchableWrites?: number;
  /**
   * Number of entries that the leader appended and this replica has not acknowledged; after a crash of the leader, the
   * last known number. In a leaderless cluster: number of items of which the replica lacks the newest version.
   */
  readonly queueDepth: number;
  /** Number of acknowledged writes in this replica's log that the leader with the highest term does not have. */
  readonly doomedCount: number;
  /** Faults of the replica's disk, whether the replica knows of them or not. */
  readonly disk: DiskFrame;
  /** Data that exists only in a leaderless cluster; undefined in other clusters. */
  readonly leaderless?: LeaderlessFrame | undefined;
}

/** The status of a recently written item on one replica. A conflict takes precedence over the other states. */
export type ItemStatus =
  | "everywhere" // The replica has the newest version, and so have all others.
  | "newest" // The replica has the newest version, and another replica lacks it.
  | "conflict" // The replica has two or more concurrent versions of the item.
  | "outdated"
  | "missing";

/** Data about a replica that exists only in a leaderless cluster. */
export interface LeaderlessFrame {
  /** Number of items of which another disk has a newer version. */
  readonly staleItemCount: number;
  /** True for each range of item hashes in which the replica lacks no item's newest version. */
  readonly ranges: readonly boolean[];
  /** The number of hints on this replica, by recipient. */
  readonly hints: readonly { readonly to: ReplicaId; readonly count: number }[];
  /** State of each item in {@link Frame.recentWrites} on this replica. */
  readonly itemStatuses: readonly ItemStatus[];
}

/** Faults of a disk that have no effect until a crash or a restart. */
export interface DiskFrame {
  /** True while the disk reports "synced" before the data is safe. */
  readonly isLying: boolean;
  /** True if a record is damaged and no restart has found that yet. */
  readonly isDamaged: boolean;
}
