/** Receipts: the outcomes of the writes and searches that the user asked for. */

import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ClusterKind, ReadPolicy } from "../config/config.ts";
import type { Item, ItemPayload, Version, WriteOperation } from "../item.ts";
import type { RequestId } from "../replication/log.ts";
import type { WriteLoss, WriteOutcome } from "./outcomes.ts";

export interface Receipt {
  readonly requestId: RequestId;
  readonly clientId: ClientId;
  readonly operation: WriteOperation;
  readonly startedAt: Micros;
  readonly outcome: WriteOutcome | WriteLoss | "discarded";
  /** Number of replicas that refused the write and named another replica. */
  readonly redirects: number;
  /** The version that the write gave the item, once a replica has the write on disk. */
  readonly version: Version | undefined;
  /** Replicas that have the write on disk now. */
  readonly storedOn: readonly ReplicaId[];
  /** Replicas that had the write and removed it from their log. */
  readonly rolledBack: readonly ReplicaId[];
  readonly latency: Micros | undefined;
  /** True if the write failed because a replica could not reach a leader of the metadata. */
  readonly lacksMetadata?: true;
  /** True if the cluster has been restored since the write was sent, so that the write cannot be retried. */
  readonly predatesRestore?: true;
}

/**
 * With a controller, the replicas that lack an unacknowledged write and that its leader waits for. `running` lists the
 * running replicas, of which only leaders have `awaited`.
 */
export function listAwaitedReplicas(
  { outcome, storedOn }: Receipt,
  running: readonly { readonly replicaId: ReplicaId; readonly awaited?: readonly ReplicaId[] | undefined }[],
): readonly ReplicaId[] {
  if (outcome !== "pending" && outcome !== "unknown") return [];
  const awaitedIds = running.flatMap(({ replicaId, awaited = [] }) => (storedOn.includes(replicaId) ? awaited : []));
  return [...new Set(awaitedIds)].filter((id) => !storedOn.includes(id));
}

/** One item in the answer to a client's search, with its fault if it has one. */
export interface UserSearchHit {
  readonly id: string;
  readonly name: string;
  /** The similarity that the replica reported; for a missing item, the true similarity. */
  readonly score: number;
  /** The version that the replica returned, or the true one of a missing item. Undefined if no disk still had it. */
  readonly item?: Item | undefined;
  /** The newest acknowledged content of an outdated item, when the answer arrived. */
  readonly latestPayload?: ItemPayload | undefined;
  readonly fault: "missing" | "skipped" | "outdated" | "ghost" | "unconfirmed" | undefined;
  /** Set if the answer should have included a write that was lost or at risk when the answer arrived. */
  readonly loss?: WriteLoss;
  /** True if the replica had applied the write that corrects the fault, but had not refreshed since. */
  readonly isUnsearchable?: true;
}

/** One search that the user asked for, with its outcome so far and the read policy at that time. */
export interface UserSearch {
  readonly requestId: RequestId;
  readonly clientId: ClientId;
  readonly k: number;
  readonly policy: ReadPolicy;
  /** The kind of the cluster. Without a leader, `quorumSize` answers are merged whatever the read policy is. */
  readonly kind: ClusterKind;
  readonly startedAt: Micros;
  readonly outcome: "pending" | "answered" | "empty" | "unanswered" | "skipped";
  /** Replicas that the client asked, in the order of asking. */
  readonly sentTo: readonly ReplicaId[];
  /** The coordinator of a quorum search. `parts` has the replicas that took part, in the order of their answers. */
  readonly coordinator: ReplicaId | undefined;
  readonly parts: readonly {
    readonly replicaId: ReplicaId;
    readonly lastLogVersion: Version;
    /** The last version that the replica had applied when it took part; undefined for the coordinator. */
    readonly applied: Version | undefined;
  }[];
  /** Number of replicas that have to take part in the search. */
  readonly quorumSize: number;
  /** The write that a quorum search waited for, since no replica had applied it yet; undefined without a wait. */
  readonly waitedFor: Version | undefined;
  readonly answeredBy: ReplicaId | undefined;
  readonly appliedTo: Version | undefined;
  readonly latency: Micros | undefined;
  /** Share of the true nearest items that were found, from 0 to 1, by the writes acknowledged when the client asked. */
  readonly recall: number | undefined;
  readonly neighbours: readonly UserSearchHit[];
  /** Items that the answer should have included: the replica lacked them, or its approximate index missed them. */
  readonly missing: readonly UserSearchHit[];
}
