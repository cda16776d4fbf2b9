/**
 * Sloppy quorums (DeCandia and others 2007, section 4.6). A stand-in is a node outside the N replicas that stores only
 * hints. Its answer counts towards W or R in place of one silent replica.
 */
import { type ReplicaId, replicaIds } from "../../../base/ids.ts";
import type { ClusterConfig } from "../config/config.ts";

type ClusterSize = Pick<ClusterConfig, "replicaCount" | "standIns">;

/** A coordinator asks the next stand-in every 500 ms, so a third would be asked after the request has timed out. */
export const MAX_STAND_INS = 2;

/** The number of replicas and stand-ins at time 0. */
export function countNodes({ replicaCount, standIns = 0 }: ClusterSize): number {
  return replicaCount + standIns;
}

export function isStandIn({ replicaCount, standIns }: ClusterSize, id: ReplicaId): boolean {
  return standIns !== undefined && id > replicaCount;
}

/** The stand-ins, in the order in which a coordinator asks them. */
export function listStandIns(cluster: ClusterSize): readonly ReplicaId[] {
  return replicaIds(countNodes(cluster)).slice(cluster.replicaCount);
}

/** How many stand-ins may count towards W and R. */
export function countUsableStandIns({ leaderless, standIns = 0 }: ClusterConfig): number {
  return leaderless?.sloppyQuorum ? standIns : 0;
}

/** True if stand-ins answer reads by id. Blocking read repair has to reach replicas, so it keeps those reads strict. */
export function hasSloppyReads(cluster: ClusterConfig): boolean {
  return countUsableStandIns(cluster) > 0 && cluster.leaderless?.readRepair !== "blocking";
}
