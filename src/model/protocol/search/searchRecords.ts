/** What the drill needs in order to judge searches. It is plain JSON, which a real cluster's clients can record too. */
import type { Micros } from "../../../base/units.ts";

/** The version of an item that nobody has written since the collection was loaded. */
export const INITIAL_VERSION = "initial";

export interface WriteRecord {
  readonly isDelete: boolean;
  readonly sentAt: Micros;
  /** Null if the client never learned that the write succeeded. */
  readonly acknowledgedAt: Micros | null;
  /** Identifies this write in an answer. It may be absent unless the write is an acknowledged insert or update. */
  readonly version?: string | undefined;
  readonly isLost: boolean;
}

export interface ItemRecord {
  readonly id: string;
  readonly isInitial: boolean;
  /** In the order of sending. */
  readonly writes: readonly WriteRecord[];
}

/** One replica's reaction to a search for everything. */
export interface ReplicaProbe {
  /** The replica within its shard, such as `r1`. */
  readonly replica: string;
  /** The replica again, or its machine in a sharded cluster. */
  readonly member: string;
  /** "notAnswering" is a running replica that takes no searches, such as a follower if clients ask the leader. */
  readonly state: "answered" | "down" | "frozen" | "notAnswering";
  /** The clients that cannot reach the replica. */
  readonly cutOffFrom: readonly string[];
  /** The version of each of the probe's `items`, or null if the answer lacks the item. Empty without an answer. */
  readonly versions: readonly (string | null)[];
}

export type Respondent = Pick<ReplicaProbe, "member" | "cutOffFrom">;

export interface ShardProbe<Replica = ReplicaProbe> {
  /** Positions among the shard's items. An item may be left out if all answers show its newest acknowledged write. */
  readonly items: readonly number[];
  readonly replicas: readonly Replica[];
  /** The machines that answer searches without this shard, and the clients that do not get those answers. */
  readonly omittedBy?: readonly Respondent[];
}

export interface Probe<Replica = ReplicaProbe> {
  readonly at: Micros;
  readonly shards: readonly ShardProbe<Replica>[];
}

/** One search of the workload. */
export interface SearchRecord {
  readonly client: string;
  readonly startedAt: Micros;
  readonly endedAt: Micros;
  /** False if the search failed, or if some shard did not answer. */
  readonly isComplete: boolean;
}

export interface SearchRecords<Replica = ReplicaProbe> {
  /** The items of each shard. An unsharded cluster has one shard. */
  readonly items: readonly (readonly ItemRecord[])[];
  /** In order. Each probe stands for the `probeInterval` around its time. */
  readonly probes: readonly Probe<Replica>[];
  readonly probeInterval: Micros;
  readonly searches: readonly SearchRecord[];
}
