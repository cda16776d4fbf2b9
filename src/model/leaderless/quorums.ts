/** Read and write quorums of a leaderless cluster, based on the membership that the operator has announced. */

import type { ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import { allMembersOf, initialMembers, type Members } from "../protocol/membership/membership.ts";
import { leaderlessThreshold, leaderlessWriteQuorum, meetsQuorum } from "../protocol/replication/quorumRules.ts";
import type { FaultConditions } from "../protocol/replication/step.ts";

/** A replica as the coordinator of an operation. */
interface Coordinator {
  readonly id: ReplicaId;
  readonly config: ClusterConfig;
  readonly conditions: Pick<FaultConditions, "excluded">;
}

export function announcedMembers({ peers, replicaCount }: ClusterConfig): Members {
  return peers?.configuration.members ?? initialMembers(replicaCount);
}

/** All replicas that get writes. */
export function listWriteReplicas({ peers, replicaCount }: ClusterConfig): readonly ReplicaId[] {
  return peers === undefined ? initialMembers(replicaCount).voters : allMembersOf(peers.configuration.members);
}

/** The replicas that serve reads. A leaving replica serves reads until its removal completes. */
export function listReadReplicas(config: ClusterConfig): readonly ReplicaId[] {
  const { voters, outgoing } = announcedMembers(config);
  return outgoing ?? voters;
}

/** The replicas `ids`, by default all that get writes, without this one. */
export function otherReplicas({ id, config }: Coordinator, ids = listWriteReplicas(config)): readonly ReplicaId[] {
  return ids.filter((otherReplica) => otherReplica !== id);
}

/** The replicas among `ids` that count towards a quorum of `voters`. */
export function filterQuorumVoters(
  { id, config, conditions }: Coordinator,
  voters: readonly ReplicaId[],
  ids: readonly ReplicaId[],
): readonly ReplicaId[] {
  const { electorate } = leaderlessThreshold(config, id, voters, "readQuorum", conditions.excluded);
  return ids.filter((replica) => electorate.includes(replica));
}

/** True if `ids` includes at least R of the replicas in `readSet`. */
export function hasReadQuorum(
  { id, config, conditions }: Coordinator,
  readSet: readonly ReplicaId[],
  ids: readonly ReplicaId[],
): boolean {
  return meetsQuorum([leaderlessThreshold(config, id, readSet, "readQuorum", conditions.excluded)], ids);
}

export function hasWriteQuorum(
  { id, config, conditions }: Coordinator,
  ids: readonly ReplicaId[],
  excludedIds = conditions.excluded,
): boolean {
  return meetsQuorum(leaderlessWriteQuorum(config, announcedMembers(config), id, excludedIds), ids);
}
