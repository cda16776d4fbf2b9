/**
 * The parts of the event loop that differ between leader-based and leaderless clusters. See `replicaRuntime.ts` for the
 * replicas' side.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../protocol/config/config.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { Disk, Snapshot } from "../protocol/replication/log.ts";
import { createDisk } from "../replica/state.ts";
import { createLeaderlessDisk } from "./leaderlessDisk.ts";
import { liveLeader, type World } from "./world.ts";

interface ClusterTypeHooks {
  /** The disk of a replica at virtual time 0, with the dataset on it. */
  readonly firstDisk: (snapshot: Snapshot, cluster: ClusterConfig) => Disk;
  /** The replica that leads from virtual time 0 on; undefined if there is no such replica. */
  readonly firstLeader: (cluster: ClusterConfig) => ReplicaId | undefined;
  /**
   * The replica that a command for "the leader" targets now. `previousLeader` is its target when the user issued it.
   */
  readonly resolveLeaderTarget: (world: World, previousLeader: ReplicaId | undefined) => ReplicaId | undefined;
}

const HOOKS_BY_CLUSTER_TYPE: Readonly<Record<ClusterKind, ClusterTypeHooks>> = {
  led: {
    firstDisk: createDisk,
    firstLeader: ({ initialLeader }) => initialLeader,
    resolveLeaderTarget: (world) => liveLeader(world)?.id,
  },
  leaderless: {
    firstDisk: (snapshot, cluster) => ({
      ...createDisk(snapshot),
      leaderlessDisk: createLeaderlessDisk(leaderlessConfigOf(cluster).conflictRule),
    }),
    firstLeader: () => undefined,
    // If the command does not say which replica it hit, it hits the replica that took the last acknowledged write.
    resolveLeaderTarget: ({ items }, previousLeader) => previousLeader ?? items.last?.stamp?.coordinator,
  },
};

/** The functions that differ between clusters with and without a leader, for the kind of this cluster. */
export function getClusterTypeHooks(cluster: ClusterConfig): ClusterTypeHooks {
  return HOOKS_BY_CLUSTER_TYPE[kindOfCluster(cluster)];
}
