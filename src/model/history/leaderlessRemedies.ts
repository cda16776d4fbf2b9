/**
 * Suggests settings that would have prevented a lost write or a stale read in a leaderless cluster, where the other
 * settings allow them. Regional quorums cap W and R at the smallest region's size, and do not see other regions'
 * writes.
 */

import { type ReplicaId, replicaIds } from "../../base/ids.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import { asksBeforeWriting, leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { Remedy } from "../protocol/leaderless/leaderlessChronicle.ts";
import { findQuorumRegion } from "../protocol/replication/quorumRules.ts";
import { findSmallestQuorum } from "../protocol/replication/quorumSizes.ts";
import type { ExplanationStep } from "./explainSilence.ts";

/** The replicas that count towards the quorums of `coordinator`. */
export function quorumReplicasFor(cluster: ClusterConfig, coordinator: ReplicaId | undefined): readonly ReplicaId[] {
  const allReplicas = replicaIds(cluster.replicaCount);
  return (coordinator === undefined ? undefined : findQuorumRegion(cluster, coordinator))?.replicas ?? allReplicas;
}

/** The largest possible W and R of a cluster. */
function maxQuorum(cluster: ClusterConfig): number {
  const regions = leaderlessConfigOf(cluster).quorumOf === "all" ? [] : cluster.regions;
  return Math.min(cluster.replicaCount, ...regions.map(({ replicas }) => replicas.length));
}

/** The remedy of W + R above `replicas`: every read then asks a replica with the write. Empty if it is impossible. */
function overlapRemedy(cluster: ClusterConfig, replicas: number): readonly Remedy[] {
  // Quorums that shrink need not overlap, even if W + R is above the number of replicas.
  if (cluster.metadata?.excludeAfter !== undefined) return [];
  return 2 * maxQuorum(cluster) > replicas ? [{ kind: "overlap", replicas }] : [];
}

/** A write that an answer does not show. */
interface UnseenWrite {
  /** The replica that coordinated the write, or from which the client had read it before. */
  readonly sourceReplica: ReplicaId | undefined;
  /** True if the client had read the write, but nobody had heard that it is acknowledged. */
  readonly wasRead: boolean;
  /** W at the time of the write. */
  readonly writeQuorum: number;
}

/** Settings with which the coordinator `reader` would have shown the write that its answer did not show. */
export function readRemedies(
  cluster: ClusterConfig,
  reader: ReplicaId | undefined,
  unseen: UnseenWrite,
): readonly Remedy[] {
  const { sourceReplica, wasRead, writeQuorum } = unseen;
  const quorumReplicas = quorumReplicasFor(cluster, reader);
  // Writes of another region arrive a while later, whatever the settings are.
  if (sourceReplica !== undefined && !quorumReplicas.includes(sourceReplica)) return [];
  const doQuorumsOverlap =
    findSmallestQuorum(cluster, writeQuorum) + findSmallestQuorum(cluster, cluster.readQuorum) > quorumReplicas.length;
  const wide = doQuorumsOverlap ? [] : overlapRemedy(cluster, quorumReplicas.length);
  const isRepaired = leaderlessConfigOf(cluster).readRepair === "blocking";
  if (!wasRead || isRepaired) return wide;
  // Blocking read repair leaves the write on W replicas. The second read only has to ask one of those.
  if (doQuorumsOverlap) return [{ kind: "blockingRepair", replicas: undefined }];
  return wide.length === 0 ? [] : [{ kind: "blockingRepair", replicas: quorumReplicas.length }];
}

/** Settings that would have given the newer of two writes the later stamp. `writeQuorum` was W for the older write. */
export function stampRemedies(
  cluster: ClusterConfig,
  coordinator: ReplicaId | undefined,
  writeQuorum: number,
  isClockWrong: boolean,
): readonly Remedy[] {
  const doQuorumsOverlap =
    findSmallestQuorum(cluster, writeQuorum) + findSmallestQuorum(cluster, cluster.readQuorum) > cluster.replicaCount;
  // A coordinator that asks only its own region does not hear of writes that another region accepted.
  const canHear = quorumReplicasFor(cluster, coordinator).length === cluster.replicaCount;
  const isAsked = asksBeforeWriting(cluster) && doQuorumsOverlap;
  const canAsk = canHear && !isAsked && (doQuorumsOverlap || overlapRemedy(cluster, cluster.replicaCount).length > 0);
  return [
    ...(isClockWrong ? [{ kind: "rightClocks" } as const] : []),
    ...(canAsk ? [{ kind: "askBeforeWriting", quorumsOverlap: !doQuorumsOverlap } as const] : []),
  ];
}

/** Suggests a W that is one higher than the number of replicas in `formerHolders`, whose disks lost the write. */
export function copyRemedies(
  cluster: ClusterConfig,
  coordinator: ReplicaId,
  formerHolders: readonly ReplicaId[],
): readonly Remedy[] {
  const quorumReplicas = quorumReplicasFor(cluster, coordinator);
  const writeQuorum = quorumReplicas.filter((id) => formerHolders.includes(id)).length + 1;
  const canBe = writeQuorum > 1 && writeQuorum <= Math.min(quorumReplicas.length, maxQuorum(cluster));
  return canBe && findSmallestQuorum(cluster, writeQuorum) === writeQuorum ? [{ kind: "moreCopies", writeQuorum }] : [];
}

/** The last step of an explanation, which names the settings that would have helped; empty without any. */
export function remedyStep(remedies: readonly Remedy[]): readonly ExplanationStep[] {
  return remedies.length === 0 ? [] : [{ claim: { kind: "remedies", remedies }, because: [] }];
}
