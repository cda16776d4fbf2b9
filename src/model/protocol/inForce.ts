/** The settings that apply in a cluster, some of which depend on its kind more than on the configuration. */
import { majorityOf, type ReplicaId } from "../../base/ids.ts";
import { type Micros, NEVER } from "../../base/units.ts";
import {
  type ClusterConfig,
  type ClusterKind,
  kindOfCluster,
  type ReadPolicy,
  type Region,
  type SearchIndexConfig,
} from "./config.ts";
import { DEFAULT_LEADERLESS, type LeaderlessConfig } from "./leaderless.ts";

interface SettingsOfKind {
  readonly readPolicy: (cluster: Pick<ClusterConfig, "readPolicy">) => ReadPolicy;
  readonly quorumOf: (cluster: ClusterConfig) => LeaderlessConfig["quorumOf"];
  readonly deleteMemory: (cluster: ClusterConfig) => Micros;
  readonly electionTimeout: (cluster: ClusterConfig) => ClusterConfig["electionTimeout"] | undefined;
}

const SETTINGS: Readonly<Record<ClusterKind, SettingsOfKind>> = {
  led: {
    readPolicy: ({ readPolicy }) => readPolicy,
    quorumOf: () => "all",
    deleteMemory: () => NEVER,
    electionTimeout: ({ electionTimeout }) => electionTimeout,
  },
  leaderless: {
    readPolicy: () => "quorum",
    quorumOf: (cluster) => leaderlessOf(cluster).quorumOf,
    deleteMemory: (cluster) => leaderlessOf(cluster).tombstoneGrace,
    electionTimeout: () => undefined,
  },
};

/** The read policy that applies. In a cluster without a leader R replicas answer every read, whatever is set. */
export function policyInForce(cluster: Pick<ClusterConfig, "mode" | "readPolicy">): ReadPolicy {
  return SETTINGS[kindOfCluster(cluster)].readPolicy(cluster);
}

/** True if a write waits for W copies. In the other modes W has no effect. */
export function waitsForW({ mode }: Pick<ClusterConfig, "mode">): boolean {
  return mode === "quorum" || mode === "leaderless";
}

/** True if a read waits for R answers. Under the other read policies R has no effect. */
export function waitsForR(cluster: Pick<ClusterConfig, "mode" | "readPolicy">): boolean {
  return policyInForce(cluster) === "quorum";
}

/** Time for which a delete is remembered: without a leader until its tombstone is removed, else for ever. */
export function deleteMemoryTime(cluster: ClusterConfig): Micros {
  return SETTINGS[kindOfCluster(cluster)].deleteMemory(cluster);
}

/** The election timeout; undefined in a cluster without a leader, which has no elections. */
export function electionTimeoutOf(cluster: ClusterConfig): ClusterConfig["electionTimeout"] | undefined {
  return SETTINGS[kindOfCluster(cluster)].electionTimeout(cluster);
}

/** True if a coordinator counts only copies and answers of its own region; never in a cluster without regions. */
export function countsOwnRegion(cluster: ClusterConfig): boolean {
  return SETTINGS[kindOfCluster(cluster)].quorumOf(cluster) === "region" && cluster.regions.length > 0;
}

/** The first region that is too small for W or R, if quorums count only one region; undefined if there is none. */
export function tooSmallRegion(cluster: ClusterConfig): Region | undefined {
  if (!countsOwnRegion(cluster)) return undefined;
  const wanted = Math.max(cluster.writeQuorum, cluster.readQuorum);
  return cluster.regions.find(({ replicas }) => replicas.length < wanted);
}

/** The settings of a cluster without a leader, or the defaults if none were chosen. */
export function leaderlessOf({ leaderless }: ClusterConfig): LeaderlessConfig {
  return leaderless ?? DEFAULT_LEADERLESS;
}

/** True if a coordinator asks R replicas for their versions of an item before it writes the item. */
export function asksBeforeWriting(cluster: ClusterConfig): boolean {
  const { askBeforeWriting, conflictRule } = leaderlessOf(cluster);
  return askBeforeWriting || conflictRule !== "lastWrite";
}

/** The settings of the search index on replica `id`; undefined if the replica searches exactly. */
export function indexSettingsOf(
  { searchIndex }: Pick<ClusterConfig, "searchIndex">,
  id: ReplicaId,
): SearchIndexConfig | undefined {
  if (searchIndex === undefined) return undefined;
  const { replicas } = searchIndex;
  return replicas === "all" || replicas.includes(id) ? searchIndex : undefined;
}

/** W or R among so many voters. One that was the majority stays the majority; any other stays, and is at most N. */
export function quorumAmong({ replicaCount, quorumsAmong }: ClusterConfig, quorum: number, voters: number): number {
  const then = quorumsAmong ?? replicaCount;
  if (voters === then) return quorum;
  return quorum === majorityOf(then) ? majorityOf(voters) : Math.min(quorum, voters);
}

/** The settings of a cluster that begins with so many voters, and has the W and R that this one has among them. */
export function clusterOfSize(cluster: ClusterConfig, voters: number): ClusterConfig {
  const { quorumsAmong, ...rest } = cluster;
  if (voters === cluster.replicaCount && quorumsAmong === undefined) return cluster;
  const writeQuorum = quorumAmong(cluster, cluster.writeQuorum, voters);
  return { ...rest, replicaCount: voters, writeQuorum, readQuorum: quorumAmong(cluster, cluster.readQuorum, voters) };
}

/** Number of copies at which a write is acknowledged: 1, W or N. */
export function requiredCopies(config: ClusterConfig, voters = config.replicaCount): number {
  switch (config.mode) {
    case "asynchronous":
      return 1;
    case "quorum":
    case "leaderless":
      return quorumAmong(config, config.writeQuorum, voters);
    case "synchronous":
      return voters;
  }
}

/** Number of copies at which an entry is committed. Below a majority, committed entries can be lost. */
export function commitCopies(config: ClusterConfig, voters = config.replicaCount): number {
  return Math.min(requiredCopies(config, voters), majorityOf(voters));
}
