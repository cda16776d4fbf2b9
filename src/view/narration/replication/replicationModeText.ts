/** One-line descriptions of the four replication modes. */

import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, ReplicationMode } from "../../../model/protocol/config/config.ts";
import {
  allowsUncleanElection,
  minimumInSync,
  replicasToAcknowledge,
} from "../../../model/protocol/config/effectiveConfig.ts";
import { mayDropFollowers } from "../../../model/protocol/replication/quorumRules.ts";
import { countVotesToElect, keepsWritesOnFailover } from "../../../model/protocol/replication/quorumSizes.ts";
import { spellQuantity } from "../storyPhrases.ts";

export const MODE_DISPLAY_ORDER: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous", "leaderless"];

/** Says how many replicas have a write when it is acknowledged, and the mode's trade-off. */
export function describeReplicationMode(kind: ReplicationMode, cluster: ClusterConfig): string {
  const { replicaCount: total, writeQuorum } = cluster;
  const configInMode = { ...cluster, mode: kind };
  if (hasController(configInMode)) return describeInSyncSet(configInMode);
  switch (kind) {
    case "asynchronous":
      return "Waits for the leader only. Fast, but can lose acknowledged writes.";
    case "quorum":
      return describeQuorum(total, writeQuorum);
    case "synchronous":
      return `Waits for all ${total === 1 ? "" : `${total} `}replicas. One failure stops all writes.`;
    case "leaderless":
      return cluster.metadata
        ? "Any replica that reaches the metadata's leader accepts writes."
        : "Any replica accepts writes, so they can conflict.";
  }
}

function describeQuorum(total: number, quorumSize: number): string {
  const waitText = `Waits for ${quorumSize} of ${total}.`;
  if (quorumSize < countVotesToElect(total)) return `${waitText} Without a majority, it can lose acknowledged writes.`;
  const tolerableFailures = total - quorumSize;
  if (tolerableFailures === 0) return `${waitText} One failure stops all writes.`;
  return `${waitText} Tolerates ${spellQuantity(tolerableFailures, "failure")}.`;
}

function describeInSyncSet(cluster: ClusterConfig): string {
  const [size, minimum] = [replicasToAcknowledge(cluster), minimumInSync(cluster)];
  const total = cluster.replicaCount;
  const isSafe = keepsWritesOnFailover(cluster);
  const members = cluster.mode === "synchronous" ? "every in-sync replica" : `an in-sync set of ${size} of ${total}`;
  const waitText = `Waits for ${size === 1 ? "the leader only" : members}.`;
  if (minimum === total) return `${waitText} One failure stops all writes.`;
  if (mayDropFollowers(cluster) && !allowsUncleanElection(cluster))
    return `${waitText} Isolating ${minimum === 1 ? "the leader" : `${minimum} together`} can lose writes.`;
  if (!isSafe) return `${waitText} A failover can lose acknowledged writes.`;
  if (size === 1) return `${waitText} No follower takes over automatically.`;
  return `${waitText} ${minimum === size ? "Failed members are replaced" : `The set can shrink to ${minimum}`}.`;
}
