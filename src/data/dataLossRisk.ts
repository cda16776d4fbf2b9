/** Finds the settings that can lose acknowledged writes, even though a run with them lost none. */

import { hasController } from "../model/protocol/clusterTraits.ts";
import type { ComparedSettings } from "../model/protocol/comparison.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../model/protocol/config.ts";
import { replicasToAcknowledge } from "../model/protocol/effectiveConfig.ts";
import { keepsWritesOnFailover } from "../model/protocol/quorumRules.ts";

/** The failure that could still destroy acknowledged writes in a run that lost none: of a leader, or of a disk. */
export type DataLossRisk = "leader" | "disk" | undefined;

/**
 * Returns the failure that can lose acknowledged writes, if any. Losing the leader is enough when the write
 * quorum is below a majority, or when a controller may hold an unclean election.
 * A leaderless cluster never rolls back, but with W = 1 a write is lost with its disk.
 */
export function dataLossRisk(settings: ComparedSettings, cluster: ClusterConfig): DataLossRisk {
  return RISKS[kindOfCluster(settings)](settings, cluster);
}

function findRiskWithLeader(cluster: ClusterConfig): DataLossRisk {
  if (!keepsWritesOnFailover(cluster)) return "leader";
  // The controller waits for a failed leader to return, which does not help if the only copy was on its disk.
  return hasController(cluster) && replicasToAcknowledge(cluster) === 1 && cluster.replicaCount > 1
    ? "disk"
    : undefined;
}

const RISKS: Readonly<Record<ClusterKind, typeof dataLossRisk>> = {
  led: (settings, cluster) => findRiskWithLeader({ ...cluster, ...settings }),
  leaderless: ({ writeQuorum }, { replicaCount }) => (writeQuorum === 1 && replicaCount > 1 ? "disk" : undefined),
};
