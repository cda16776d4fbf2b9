/** What is true of the controller's situation, as opposed to what the controller believes. */
import { CONTROLLER, type ReplicaId } from "../../base/ids.ts";
import { isDisconnected } from "../network/network.ts";
import type { ControllerFacts } from "../protocol/controller/controller.ts";
import { BLANK_SNAPSHOT_INDEX } from "../protocol/replication/log.ts";
import { lastLogIndex } from "../replica/log.ts";
import { type ControllerState, holdsLease, mayAppointUncleanly } from "./controller.ts";
import { remainingReplicas } from "./membership.ts";
import type { ClusterView } from "./observer.ts";
import type { Member } from "./world.ts";

export function hasData({ disk }: Member): boolean {
  return disk.snapshot.lastIncludedIndex !== BLANK_SNAPSHOT_INDEX;
}

/** True for a member of the in-sync set, unless its disk was replaced and the controller has yet to hear of that. */
export function isReallyInSync({ assignment, contacts }: ControllerState, member: Member): boolean {
  const { restoredAt } = member.disk;
  const isDiskKnown = restoredAt === undefined || restoredAt === contacts.get(member.id)?.ping?.restoredAt;
  return assignment.inSync.includes(member.id) && hasData(member) && isDiskKnown;
}

/** The rules are often told only who stores writes, so a member beside a replica that rejects them counts as given. */
function readMajority(members: readonly Member[], majority: ControllerFacts["majority"]): ControllerFacts["majority"] {
  if (majority === undefined) return undefined;
  const rejectingMembers = members.filter(
    ({ alive, conditions }) => alive && !conditions.paused && conditions.refusesWrites,
  );
  const voterReplicas = majority.electorate.filter((id) => !rejectingMembers.some((member) => member.id === id));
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
  const members = remainingReplicas(cluster);
  const isConnected = ({ id }: Member): boolean =>
    controller.status === "up" && !isDisconnected(network, id, CONTROLLER) && !isDisconnected(network, CONTROLLER, id);
  const isEligible = (member: Member): boolean =>
    isReallyInSync(controller, member) ||
    (hasData(member) && mayAppointUncleanly(controller, config.cluster, member.id, lastLogIndex(member.disk)));
  return {
    assignment: controller.assignment,
    connected: members.filter(isConnected).map(({ id }) => id),
    eligible: members.filter(isEligible).map(({ id }) => id),
    ...(placement && {
      majority: readMajority(members, placement.majority),
      connectedAfterElection: placement.connectedAfterElection,
    }),
  };
}

/** True if the cluster has a controller, and this replica cannot get an answer from it. */
export function lacksController(cluster: ClusterView, id: ReplicaId): boolean {
  return readControllerFacts(cluster)?.connected.includes(id) === false;
}

/** True if the replica's process has ended, and its closed connection is enough for the controller to declare it down. */
export function isDisconnectNoticed({ controller, config, members }: ClusterView, id: ReplicaId): boolean {
  const options = config.cluster.controller;
  if (controller === undefined || options?.detectsDisconnect !== true || holdsLease(controller, options, id))
    return false;
  return members.some((member) => member.id === id && !member.alive && member.refusesConnections);
}
