/** Finds the settings that can lose acknowledged writes, even though a run with them lost none. */
import type { ComparedSettings } from "../model/protocol/comparison.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../model/protocol/config.ts";
import { keepsWritesOnFailover } from "../model/protocol/quorumRules.ts";

/** The failure that could still destroy acknowledged writes in a run that lost none: of a leader, or of a disk. */
export type DataLossRisk = "leader" | "disk" | undefined;

/**
 * Returns the single failure that can lose acknowledged writes, if any. Losing the leader is enough when the write
 * quorum is below a majority. A leaderless cluster never rolls back, but with W = 1 a write is lost with its disk.
 */
export function dataLossRisk(settings: ComparedSettings, cluster: ClusterConfig): DataLossRisk {
  return RISKS[kindOfCluster(settings)](settings, cluster);
}

const RISKS: Readonly<Record<ClusterKind, typeof dataLossRisk>> = {
  led: (settings, cluster) => (keepsWritesOnFailover({ ...cluster, ...settings }) ? undefined : "leader"),
  leaderless: ({ writeQuorum }, { replicaCount }) => (writeQuorum === 1 && replicaCount > 1 ? "disk" : undefined),
};
