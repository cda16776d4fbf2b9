/** The members of a cluster without a leader, which the operator tells all replicas at one instant, and its quorums. */
import type { ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../protocol/config.ts";
import { leaderlessOf, quorumAmong } from "../protocol/inForce.ts";
import { electoratesOf, everyoneOf, firstMembers, type Members } from "../protocol/members.ts";

/** A replica as the coordinator of an operation. */
interface Coordinator {
  readonly id: ReplicaId;
  readonly config: ClusterConfig;
}

function membersTold({ peers, replicaCount }: ClusterConfig): Members {
  return peers?.configuration.members ?? firstMembers(replicaCount);
}

/** All replicas that get writes. */
export function writersOf({ peers, replicaCount }: ClusterConfig): readonly ReplicaId[] {
  return peers === undefined ? firstMembers(replicaCount).voters : everyoneOf(peers.configuration.members);
}

/** The replicas that answer reads. One that leaves does so until it has ended. */
export function readersOf(config: ClusterConfig): readonly ReplicaId[] {
  const { voters, outgoing } = membersTold(config);
  return outgoing ?? voters;
}

/** The replicas `ids`, by default all that get writes, without this one. */
export function othersOf({ id, config }: Coordinator, ids = writersOf(config)): readonly ReplicaId[] {
  return ids.filter((other) => other !== id);
}

/** True if a copy or an answer of the replica `other` counts towards W or R here: that may require the same region. */
function counts({ id, config }: Coordinator, other: ReplicaId): boolean {
  if (leaderlessOf(config).quorumOf === "all") return true;
  const own = config.regions.find(({ replicas }) => replicas.includes(id));
  return own === undefined || own.replicas.includes(other);
}

/** The replicas among `ids` that count towards a quorum of `voters`. */
export function countedAmong(
  coordinator: Coordinator,
  voters: readonly ReplicaId[],
  ids: readonly ReplicaId[],
): readonly ReplicaId[] {
  return ids.filter((id) => voters.includes(id) && counts(coordinator, id));
}

/** True if the answers of `ids` are R of the replicas that were `asked`. */
export function hasReadQuorum(
  coordinator: Coordinator,
  asked: readonly ReplicaId[],
  ids: readonly ReplicaId[],
): boolean {
  const { config } = coordinator;
  return countedAmong(coordinator, asked, ids).length >= quorumAmong(config, config.readQuorum, asked.length);
}

/**
 * True if the copies on `ids` are enough for a write. A newcomer's copy is needed besides W, or the next newcomer could
 * miss the write. While a replica leaves, W are needed with it and without it.
 */
export function hasWriteQuorum(coordinator: Coordinator, ids: readonly ReplicaId[]): boolean {
  const { config } = coordinator;
  const members = membersTold(config);
  const isEnough = (voters: readonly ReplicaId[]) =>
    countedAmong(coordinator, voters, ids).length >= quorumAmong(config, config.writeQuorum, voters.length);
  return electoratesOf(members).every(isEnough) && members.learners.every((id) => ids.includes(id));
}
