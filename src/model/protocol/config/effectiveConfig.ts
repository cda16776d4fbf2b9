/** The effective settings of a cluster. The cluster type overrides some configured values. */

import { majorityOf, type ReplicaId, replicaId, term } from "../../../base/ids.ts";
import { addTime, type Micros, maxTime, micros, minTime, NEVER, seconds, ZERO } from "../../../base/units.ts";
import type { ControllerConfig, RoleAssignment } from "../controller/controller.ts";
import { DEFAULT_LEADERLESS, type LeaderlessConfig } from "../leaderless/leaderless.ts";
import type { MetadataConfig } from "../leaderless/metadata.ts";
import { initialMembers } from "../membership/membership.ts";
import { electsLeader, hasController, hasLeader, type ProtocolSettings } from "./clusterTraits.ts";
import {
  type ClusterConfig,
  type ClusterKind,
  kindOfCluster,
  type ReadPolicy,
  type Region,
  type RunConfig,
  type SearchIndexConfig,
} from "./config.ts";
import { supports } from "./features.ts";

interface SettingsOfKind {
  readonly readPolicy: (cluster: Pick<ClusterConfig, "readPolicy">) => ReadPolicy;
  readonly quorumOf: (cluster: ClusterConfig) => LeaderlessConfig["quorumOf"];
  readonly deleteMemory: (cluster: ClusterConfig) => Micros;
}

const SETTINGS: Readonly<Record<ClusterKind, SettingsOfKind>> = {
  led: {
    readPolicy: ({ readPolicy }) => readPolicy,
    quorumOf: () => "all",
    deleteMemory: () => NEVER,
  },
  leaderless: {
    readPolicy: () => "quorum",
    quorumOf: (cluster) => leaderlessConfigOf(cluster).quorumOf,
    deleteMemory: (cluster) => leaderlessConfigOf(cluster).tombstoneGrace,
  },
};

/** The read policy that applies. In a leaderless cluster R replicas answer every read, whatever is set. */
export function effectiveReadPolicy(cluster: Pick<ClusterConfig, "mode" | "readPolicy">): ReadPolicy {
  return SETTINGS[kindOfCluster(cluster)].readPolicy(cluster);
}

/** True if clients send every read and search to the leader, because no other replica may answer. */
export function onlyLeaderAnswers(policy: ReadPolicy): boolean {
  return policy === "leader" || policy === "linearizable";
}

/** True if any single replica may answer a read. In a leaderless cluster, a read needs R replicas instead. */
export function canAnyReplicaAnswer(cluster: ClusterConfig): boolean {
  const policy = effectiveReadPolicy(cluster);
  return policy === "any" || policy === "session" || policy === "monotonic" || policy === "bounded";
}

/** True if a write waits for W replicas. In the other modes W has no effect. */
export function usesWriteQuorum({ mode }: Pick<ClusterConfig, "mode">): boolean {
  return mode === "quorum" || !hasLeader({ mode });
}

/** True if a read waits for R answers. Under the other read policies R has no effect. */
export function usesReadQuorum(cluster: Pick<ClusterConfig, "mode" | "readPolicy">): boolean {
  return effectiveReadPolicy(cluster) === "quorum";
}

/** Time for which a delete is remembered: without a leader until its tombstone is removed, else forever. */
export function tombstoneLifetime(cluster: ClusterConfig): Micros {
  return SETTINGS[kindOfCluster(cluster)].deleteMemory(cluster);
}

/** The election timeout; undefined in a cluster without elections. */
export function electionTimeoutOf(cluster: ClusterConfig): ClusterConfig["electionTimeout"] | undefined {
  return electsLeader(cluster) ? cluster.electionTimeout : undefined;
}

/** True if quorums count only the coordinator's region. Always false in a cluster without regions. */
export function usesRegionalQuorums(cluster: ClusterConfig): boolean {
  return SETTINGS[kindOfCluster(cluster)].quorumOf(cluster) === "region" && cluster.regions.length > 0;
}

/** The first region that is too small for W or R, if quorums count only one region; undefined if there is none. */
export function tooSmallRegion(cluster: ClusterConfig): Region | undefined {
  if (!usesRegionalQuorums(cluster)) return undefined;
  const largestQuorum = Math.max(cluster.writeQuorum, cluster.readQuorum);
  return cluster.regions.find(({ replicas }) => replicas.length < largestQuorum);
}

/** The settings of a leaderless cluster, or the defaults if none were chosen. */
export function leaderlessConfigOf({ leaderless }: ClusterConfig): LeaderlessConfig {
  return leaderless ?? DEFAULT_LEADERLESS;
}

/** With shards, a client stands for the coordinator, and the routing of the shards applies instead. */
export function rotatesAllRequests(cluster: ClusterConfig): boolean {
  return cluster.leaderless?.rotatingClients === true && cluster.shard === undefined && !hasLeader(cluster);
}

/** True if a leaderless coordinator passes each search to a single replica. */
export function forwardsSearches(cluster: ClusterConfig): boolean {
  return !hasLeader(cluster) && Boolean(cluster.leaderless?.forwardSearchesFor) && cluster.readQuorum === 1;
}

/** True if a leaderless read repairs only the R replicas that it has read, and waits for no others. */
export function repairsOnlyReadQuorum({ leaderless }: ClusterConfig): boolean {
  return leaderless?.readRepair === "blocking" && leaderless.repairQuorum === "read";
}

/** Undefined unless writes need the leader of the metadata. */
export function metadataOf(cluster: ClusterConfig): MetadataConfig | undefined {
  return hasLeader(cluster) ? undefined : cluster.metadata;
}

/** True if a coordinator asks R replicas for their versions of an item before it writes the item. */
export function asksBeforeWriting(cluster: ClusterConfig): boolean {
  const { askBeforeWriting, conflictRule } = leaderlessConfigOf(cluster);
  return askBeforeWriting || conflictRule !== "lastWrite";
}

/** The settings of the search index on replica `id`; undefined if the replica has no index. */
export function indexSettingsOf(
  { searchIndex }: Pick<ClusterConfig, "searchIndex">,
  id: ReplicaId,
): SearchIndexConfig | undefined {
  if (searchIndex === undefined) return undefined;
  const { replicas } = searchIndex;
  return replicas === "all" || replicas.includes(id) ? searchIndex : undefined;
}

/** True if searches can differ from an exact search of the items that a replica has applied. */
export function hasIndexOrRefresh({ searchIndex, refreshInterval }: ClusterConfig): boolean {
  return searchIndex !== undefined || Boolean(refreshInterval);
}

/** The settings of the index that replica `id` searches now; undefined if it has no index or is rebuilding it. */
export function usableIndexOf(
  cluster: Pick<ClusterConfig, "searchIndex">,
  id: ReplicaId,
  isRebuilding: boolean,
): SearchIndexConfig | undefined {
  return isRebuilding ? undefined : indexSettingsOf(cluster, id);
}

/** Scales W or R to a new number of voters, capped at N. A majority stays a majority, unless a controller makes that moot. */
export function resizeQuorum(cluster: ProtocolSettings, quorum: number, previousCount: number, now: number): number {
  return quorum === majorityOf(previousCount) && !hasController(cluster) ? majorityOf(now) : Math.min(quorum, now);
}

/** The configured W or R, as it applies among this many voters. */
export function scaleQuorum(cluster: ClusterConfig, quorum: number, voters: number): number {
  const previousCount = cluster.quorumsAmong ?? cluster.replicaCount;
  return voters === previousCount ? quorum : resizeQuorum(cluster, quorum, previousCount, voters);
}

/** The configuration for a cluster that starts with this many voters, with W and R scaled to match. */
export function clusterOfSize(cluster: ClusterConfig, voters: number): ClusterConfig {
  const { quorumsAmong, ...rest } = cluster;
  if (voters === cluster.replicaCount && quorumsAmong === undefined) return cluster;
  const writeQuorum = scaleQuorum(cluster, cluster.writeQuorum, voters);
  return { ...rest, replicaCount: voters, writeQuorum, readQuorum: scaleQuorum(cluster, cluster.readQuorum, voters) };
}

/** How many replicas must store a write before it is acknowledged: 1, W or N. */
export function replicasToAcknowledge(config: ClusterConfig, voters = config.replicaCount): number {
  switch (config.mode) {
    case "asynchronous":
      return 1;
    case "quorum":
    case "leaderless":
      return scaleQuorum(config, config.writeQuorum, voters);
    case "synchronous":
      return voters;
  }
}

/** How many replicas must store an entry before it is committed. Below a majority, committed entries can be lost. */
export function replicasToCommit(config: ClusterConfig, voters = config.replicaCount): number {
  return Math.min(replicasToAcknowledge(config, voters), majorityOf(voters));
}

/** The delay before a silent replica is replaced; undefined without healing. */
export function repairDelayOf(config: Pick<RunConfig, "cluster" | "shards">): Micros | undefined {
  return supports("healing", config) ? config.shards?.healAfter : undefined;
}

/** The size of the in-sync set below which nothing commits. It never exceeds the size that the mode asks for. */
export function minimumInSync(config: ClusterConfig, voters = config.replicaCount): number {
  return Math.min(config.controller?.minInSync ?? 1, replicasToAcknowledge(config, voters));
}

/** Writes wait while a joining follower catches up, so even a `maxLag` of minutes admits only this much lag. */
const JOIN_LAG_LIMIT = seconds(1);

/** The most lag with which a follower may join the in-sync set. A long `electionTimeout` allows for a slow network. */
export function maxLagToJoin({ electionTimeout }: ClusterConfig, { maxLag }: ControllerConfig): Micros {
  return minTime(micros(maxLag / 2), maxTime(JOIN_LAG_LIMIT, electionTimeout.max));
}

/** If only the leader is in sync, every failover is an unclean election, so the default allows one then. */
export function allowsUncleanElection(config: ClusterConfig): boolean {
  return config.controller?.uncleanElection ?? (config.mode !== "synchronous" && replicasToAcknowledge(config) === 1);
}

/** The controller's assignment at time 0. */
export function firstAssignmentOf(config: ClusterConfig): RoleAssignment {
  const leader = config.initialLeader ?? replicaId(1);
  const members = initialMembers(config.replicaCount);
  const followers = members.voters.filter((id) => id !== leader).slice(0, replicasToAcknowledge(config) - 1);
  const inSync = [leader, ...followers].sort((a, b) => a - b);
  return { version: 1, term: term(1), leader, leaderStartedAt: ZERO, inSync, members };
}

/** True if the read policy can make a search wait for a refresh, instead of answering from the last one. */
export function mayWaitForRefresh({ refreshInterval, readPolicy, rules, stalenessBound }: ClusterConfig): boolean {
  if (!refreshInterval || readPolicy === "any" || readPolicy === "leader") return false;
  if (readPolicy === "bounded") return refreshInterval >= stalenessBound;
  return readPolicy !== "quorum" || rules.quorumReadWaits;
}

export function restartTimeOf({ restartTime }: Pick<ClusterConfig, "restartTime">): Micros {
  return restartTime ?? seconds(1);
}

/** The time from a replica's last ping until the controller declares it down. */
export function silenceTimeoutOf({ failoverAfter, silenceFrom, pingInterval }: ControllerConfig): Micros {
  return silenceFrom === "missedPing" ? addTime(failoverAfter, pingInterval) : failoverAfter;
}

/** True if a transfer promotes the successor at once, so that it may lack the leader's last writes. */
export function forcesHandover(config: ClusterConfig): boolean {
  return config.controller?.handover === "forced" && allowsUncleanElection(config);
}

/** True if a newly elected leader may wait for its predecessor before it takes writes. */
export function waitsForPredecessor(config: ClusterConfig): boolean {
  return Boolean(config.predecessorTimeout || config.fetchGrace) && electsLeader(config);
}

/** The time from a silent leader's last message until its followers fetch from another one; 0 if no write waits for that. */
export function fetchTimeoutOf(config: ClusterConfig): Micros {
  const { fetchGrace, electionTimeout } = config;
  return fetchGrace && replicasToAcknowledge(config) > 1 ? micros(electionTimeout.min / 2 + fetchGrace) : ZERO;
}

/** How many followers must have answered the leader recently, if it is to accept a write. */
export function minFollowersOf({ controller }: ClusterConfig): number {
  return controller?.minFollowers ?? 0;
}
