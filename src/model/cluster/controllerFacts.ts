/** What is true of the controller's situation, as opposed to what the controller believes. */
import { CONTROLLER, type ReplicaId } from "../../base/ids.ts";
import { isDisconnected } from "../network/network.ts";
import type { ControllerFacts } from "../protocol/controller/controller.ts";
import { BLANK_SNAPSHOT_INDEX } from "../protocol/replication/log.ts";
import { lastLogIndex } from "../replica/log.ts";
import { type ControllerState, holdsLease, mayAppointUncleanly } from "./controller.ts";
import { remainingReplicas } from "./membership.ts";
import type { ClusterView } from "./observer.ts";
import type { ReplicaRecord } from "./world.ts";

export function hasData({ disk }: ReplicaRecord): boolean {
  return disk.snapshot.lastIncludedIndex !== BLANK_SNAPSHOT_INDEX;
}

/** True for a member of the in-sync set, unless its disk was replaced and the controller has yet to hear of that. */
export function isReallyInSync({ assignment, contacts }: ControllerState, replica: ReplicaRecord): boolean {
  const { restoredAt } = replica.disk;
  const isDiskKnown = restoredAt === undefined || restoredAt === contacts.get(replica.id)?.ping?.restoredAt;
  return assignment.inSync.includes(replica.id) && hasData(replica) && isDiskKnown;
}

/** The rules are often told only who stores writes, so a member beside a replica that rejects them counts as given. */
function readMajority(
  replicas: readonly ReplicaRecord[],
  majority: ControllerFacts["majority"],
): ControllerFacts["majority"] {
  if (majority === undefined) return undefined;
  const rejectingReplicas = replicas.filter(
    ({ alive, conditions }) => alive && !conditions.paused && conditions.refusesWrites,
  );
  const voterReplicas = majority.electorate.filter((id) => !rejectingReplicas.some((replica) => replica.id === id));
  return {
    electorate: voterReplicas,
    needed: Math.max(0, majority.needed - (majority.electorate.length - voterReplicas.length)),
  };
}

/** The input for the quorum rules; undefined in a cluster without a controller. */
export function readControllerFacts(cluster: ClusterView): ControllerFacts | undefined {
  const { controller, network, config } = cluster;
  if (controller === undefined) return undefined;
  const { placement } = controller;
  const replicas = remainingReplicas(cluster);
  const isConnected = ({ id }: ReplicaRecord): boolean =>
    controller.status === "up" && !isDisconnected(network, id, CONTROLLER) && !isDisconnected(network, CONTROLLER, id);
  const isEligible = (replica: ReplicaRecord): boolean =>
    isReallyInSync(controller, replica) ||
    (hasData(replica) && mayAppointUncleanly(controller, config.cluster, replica.id, lastLogIndex(replica.disk)));
  return {
    assignment: controller.assignment,
    connected: replicas.filter(isConnected).map(({ id }) => id),
    eligible: replicas.filter(isEligible).map(({ id }) => id),
    ...(placement && {
      majority: readMajority(replicas, placement.majority),
      connectedAfterElection: placement.connectedAfterElection,
    }),
  };
}

/** True if the cluster has a controller, and this replica cannot get an answer from it. */
export function lacksController(cluster: ClusterView, id: ReplicaId): boolean {
  return readControllerFacts(cluster)?.connected.includes(id) === false;
}

/** True if the replica's process has ended, and its closed connection is enough for the controller to declare it down. */
export function isDisconnectNoticed({ controller, config, replicas }: ClusterView, id: ReplicaId): boolean {
  const options = config.cluster.controller;
  if (controller === undefined || options?.detectsDisconnect !== true || holdsLease(controller, options, id))
    return false;
  return replicas.some((replica) => replica.id === id && !replica.alive && replica.refusesConnections);
}
