/** Decides whether a cluster's settings allow a failure to lose acknowledged writes, even if a run lost none. */

import { noWithdrawals, recordRules, whyNotGuaranteed } from "../../model/checkers/guarantees.ts";
import type { ComparedSettings } from "../../model/protocol/comparison.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../model/protocol/config/config.ts";
import { DEFAULT_NETWORK } from "../../model/protocol/config/defaults.ts";
import { forcesHandover, replicasToAcknowledge } from "../../model/protocol/config/effectiveConfig.ts";
import { mayDropAllFollowers } from "../../model/protocol/replication/quorumRules.ts";

/**
 * An event that endangers acknowledged writes. In a "failover" the leader stops and is replaced, in an "isolation" it is
 * replaced while it runs on alone, and in a "handover" it resigns.
 */
export type Hazard = (typeof HAZARDS)[number];
export const HAZARDS = ["failover", "isolation", "handover", "restart", "diskLoss"] as const;

/** This guarantee does not depend on the network. */
function guaranteesWrites(cluster: ClusterConfig): boolean {
  const withdrawals = noWithdrawals();
  recordRules(withdrawals, cluster);
  return whyNotGuaranteed("AcknowledgedWritesKept", cluster, DEFAULT_NETWORK, withdrawals) === "";
}

/** A leader that has stopped drops no follower. */
function withoutDropping({ controller, ...cluster }: ClusterConfig): ClusterConfig {
  return { ...cluster, ...(controller && { controller: { ...controller, dropFollowerAfter: undefined } }) };
}

/** `disks` is the number of disks that a "diskLoss" destroys. */
export function mayLoseWrites(cluster: ClusterConfig, hazard: Hazard, disks = 1): boolean {
  switch (hazard) {
    case "failover":
      // A single replica has no successor that could lack a write.
      return hasLeader(cluster) && cluster.replicaCount > 1 && !guaranteesWrites(withoutDropping(cluster));
    case "isolation":
      return mayLoseWrites(cluster, "failover") || mayDropAllFollowers(cluster);
    case "handover":
      return cluster.replicaCount > 1 && forcesHandover(cluster);
    case "restart":
      return !cluster.rules.persistLog;
    case "diskLoss":
      return replicasToAcknowledge(cluster) <= disks;
  }
}

/** The failure that could still destroy acknowledged writes in a run that lost none: of a leader, or of a disk. */
export type DataLossRisk = "leader" | "disk" | undefined;

/** The disk of a single replica is left out, because no compared setting could protect it. */
export function dataLossRisk(settings: ComparedSettings, base: ClusterConfig): DataLossRisk {
  const cluster = { ...base, ...settings };
  if (mayLoseWrites(cluster, "isolation")) return "leader";
  return cluster.replicaCount > 1 && mayLoseWrites(cluster, "diskLoss") ? "disk" : undefined;
}
