/** The part of a frame that describes one client and its latest operations. */

import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { Version } from "../item.ts";
import type { RequestId } from "../replication/log.ts";

/** The operation that a client has open, or the last operation that it has finished. */
export interface OperationFrame {
  readonly requestId: RequestId;
  readonly operation: "put" | "delete" | "get" | "search";
  readonly target: ReplicaId;
  readonly id: string;
  readonly startedAt: Micros;
  readonly outcome: "open" | "acknowledged" | "succeededLate" | "answered" | "empty" | "unknown" | "failed";
  readonly endedAt: Micros | undefined;
}

/** A read-your-writes anomaly: the client's acknowledged write is missing from the answer to its later read. */
export interface MissedWrite {
  readonly id: string;
  /** True if the missing write deleted the item. */
  readonly deleted: boolean;
  /** Time from the acknowledgement of the write to this answer. */
  readonly age: Micros;
  readonly answeredBy: ReplicaId;
  /** True if the answering replica had not applied the write, or had not made it searchable. */
  readonly wasReplicaBehind: boolean;
  /** True if the replica had applied the write, but had not refreshed since. */
  readonly isUnsearchable?: true;
  /** True if the answer showed an older write instead: because of a wrong clock, that write had the later stamp. */
  readonly wasOutstamped: boolean;
}

export interface ClientFrame {
  readonly clientId: ClientId;
  /** The replica that the client is near; the page draws it there. */
  readonly homeReplica: ReplicaId;
  /**
   * The name of the client's region. The client stays there, even if its replica leaves and `homeReplica` lies
   * elsewhere.
   */
  readonly region?: string;
  readonly believedLeader: ReplicaId;
  /** The replica that gets the client's next read, unless the read policy requires the leader. */
  readonly readReplica: ReplicaId;
  /** The replicas from which the client's open writes wait for an answer, and the replica that gets the next write. */
  readonly writesTo: readonly ReplicaId[];
  /** The client's last acknowledged write, which answers under the session read policy have to include. */
  readonly lastWrite: Version;
  /** The newest log position that the client has read. Present only under the monotonic read policy. */
  readonly newestRead?: Version;
  readonly openRequestCount: number;
  readonly last: OperationFrame | undefined;
  /** The client's newest write that is still open. A read may have been answered since. */
  readonly openWrite: OperationFrame | undefined;
  readonly missedWrite: MissedWrite | undefined;
}
