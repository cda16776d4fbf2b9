/** How many replicas a configuration needs or guarantees. To test a particular set of replicas, use `quorumRules.ts`. */

import { majorityOf } from "../../../base/ids.ts";
import { electsLeader, hasController } from "../config/clusterTraits.ts";
import type { ClusterConfig } from "../config/config.ts";
import {
  allowsUncleanElection,
  asksBeforeWriting,
  metadataOf,
  minFollowersOf,
  minimumInSync,
  replicasToAcknowledge,
  resizeQuorum,
  scaleQuorum,
  usesRegionalQuorums,
} from "../config/effectiveConfig.ts";
import { countUsableStandIns } from "../leaderless/standIns.ts";
import { mayDegrade, mayDropFollowers } from "./quorumRules.ts";

/** The default for W and R: the smallest size at which any two quorums overlap. */
export function defaultQuorumSize(voters: number): number {
  return majorityOf(voters);
}

/** How many of `voters` elect a leader or commit a membership change. To test a set of replicas, use the rules. */
export function countVotesToElect(voters: number): number {
  return majorityOf(voters);
}

/**
 * The fewest replicas in a quorum of W or R. Stand-ins can replace all but one. With `excludeAfter`, a majority of the
 * machines that vote on the metadata remains, but a shard or region may have few of them.
 */
export function findSmallestQuorum(config: ClusterConfig, size: number, voters = config.replicaCount): number {
  const metadata = metadataOf(config);
  if (metadata?.excludeAfter === undefined) return Math.max(Math.min(size, 1), size - countUsableStandIns(config));
  const electorate = Math.min(voters, metadata.voters ?? voters);
  const remaining = config.shard !== undefined || usesRegionalQuorums(config) ? 1 : majorityOf(electorate);
  return resizeQuorum(config, size, voters, remaining);
}

/** The fewest replicas that an acknowledged write may be stored on. */
export function countGuaranteedCopies(config: ClusterConfig, voters = config.replicaCount): number {
  if (hasController(config)) return minimumInSync(config, voters);
  return mayDegrade(config) ? 1 : findSmallestQuorum(config, replicasToAcknowledge(config, voters), voters);
}

/** True if every acknowledged write is on every possible new leader: on a majority, or on the whole in-sync set. */
export function keepsWritesOnFailover(config: ClusterConfig): boolean {
  if (hasController(config)) return !allowsUncleanElection(config) && !mayDropFollowers(config);
  return countGuaranteedCopies(config) >= majorityOf(config.replicaCount);
}

/**
 * How many connected voters keep writes going, even if the leader is not among them. With regional quorums, they must
 * be in one region.
 */
export function countRequiredReplicas(config: ClusterConfig, voters = config.replicaCount): number {
  const writeSize = countGuaranteedCopies(config, voters);
  if (electsLeader(config)) return Math.max(writeSize, majorityOf(voters));
  if (hasController(config)) return Math.max(writeSize, minFollowersOf(config) + 1);
  const readSize = asksBeforeWriting(config) ? scaleQuorum(config, config.readQuorum, voters) : 0;
  // Any replica may be the next to fail, so those without a vote for the metadata add no tolerance.
  const voterCount = Math.min(voters, config.metadata?.voters ?? voters);
  const votes = metadataOf(config) && config.shard === undefined ? voters - voterCount + majorityOf(voterCount) : 0;
  return Math.max(writeSize, findSmallestQuorum(config, readSize, voters), votes);
}
