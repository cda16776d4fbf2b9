/** One-line descriptions and dot diagrams for the four replication modes. */

import { hasLeader } from "../../model/protocol/clusterTraits.ts";
import type { ClusterConfig, ReplicationMode } from "../../model/protocol/config.ts";
import { replicasToAcknowledge } from "../../model/protocol/effectiveConfig.ts";
import { countVotesToElect } from "../../model/protocol/quorumRules.ts";
import { spellQuantity } from "./storyPhrases.ts";

export const MODE_DISPLAY_ORDER: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous", "leaderless"];

/** Says how many replicas have a write when it is acknowledged, and the mode's trade-off. */
export function describeReplicationMode(
  kind: ReplicationMode,
  { replicaCount: total, writeQuorum }: ClusterConfig,
): string {
  switch (kind) {
    case "asynchronous":
      return "Waits for the leader only. Fast, but can lose acknowledged writes.";
    case "quorum":
      return describeQuorum(total, writeQuorum);
    case "synchronous":
      return `Waits for all ${total === 1 ? "" : `${total} `}replicas. One failure stops all writes.`;
    case "leaderless":
      return "Any replica accepts writes, so they can conflict.";
  }
}

function describeQuorum(total: number, copies: number): string {
  const where = `Waits for ${copies} of ${total}.`;
  if (copies < countVotesToElect(total)) return `${where} Without a majority, it can lose acknowledged writes.`;
  const spare = total - copies;
  if (spare === 0) return `${where} One failure stops all writes.`;
  return `${where} Tolerates ${spellQuantity(spare, "failure")}.`;
}

/**
 * A replica in the diagram: the leader, one that has the write before it is acknowledged (`copy`), or one that gets it
 * later.
 */
type ModeDot = "leader" | "copy" | "later";

/** Returns at most five dots that illustrate the mode. */
export function getModeDots(cluster: ClusterConfig): readonly ModeDot[] {
  const total = Math.min(5, cluster.replicaCount);
  const copies = Math.min(
    total,
    Math.max(1, Math.round((replicasToAcknowledge(cluster) * total) / cluster.replicaCount)),
  );
  return Array.from({ length: total }, (_, at) => {
    if (at === 0 && hasLeader(cluster)) return "leader";
    return at < copies ? "copy" : "later";
  });
}
