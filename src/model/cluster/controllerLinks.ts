/** Gives a cluster or shard the links of the member that runs its controller. */

import { assertDefined } from "../../base/assert.ts";
import { deepEqual } from "../../base/equality.ts";
import { type Address, CONTROLLER, isReplica, type ReplicaId } from "../../base/ids.ts";
import { NEVER } from "../../base/units.ts";
import {
  type BorrowedLink,
  type Disconnections,
  linkKey,
  qualityOf,
  replaceDisconnections,
} from "../network/network.ts";
import { linkQualityOverride } from "../protocol/config/config.ts";
import type { ControllerStatus } from "../protocol/controller/controller.ts";
import { dropPartitionedMessages, sendMessage } from "./applyEffects.ts";
import {
  findLocalMajority,
  type GroupReview,
  listNeighbours,
  type MachineOf,
  type Machines,
  reachesMember,
  reviewGroup,
} from "./controllerGroup.ts";
import { committedMembers } from "./membership.ts";
import { followMetadata } from "./metadataLinks.ts";
import { reportWorldEvent } from "./reportEvents.ts";
import type { ClusterState } from "./state.ts";
import type { LifecycleRequest } from "./world.ts";

/** True if a fault that names the controller itself cuts this link, wherever the members are. */
function isDisconnectedByName({ partitions, linkFaults }: Disconnections, from: Address, to: Address): boolean {
  const isIsolated = partitions.some(({ groups }) =>
    groups.some((group) => group.includes(CONTROLLER) && !group.some(isReplica)),
  );
  return isIsolated || linkFaults.some(({ key }) => key === linkKey(from, to));
}

/** The links from `machine` to the controller and back, if `member` runs the controller. */
function borrowLinks(
  machines: Machines,
  member: Address | undefined,
  machine: ReplicaId | undefined,
): readonly [BorrowedLink, BorrowedLink] {
  const { config, network } = machines;
  const deadLink = { isDisconnected: true, quality: config.network.quality };
  if (member === undefined || machine === undefined) return [deadLink, deadLink];
  const [neighbour = member] = listNeighbours(machines, member);
  const borrow = (endpointsOf: (controller: Address) => readonly [Address, Address]): BorrowedLink => ({
    isDisconnected:
      isDisconnectedByName(network, ...endpointsOf(CONTROLLER)) || !reachesMember(machines, ...endpointsOf(member)),
    quality:
      linkQualityOverride(config.network, ...endpointsOf(CONTROLLER)) ??
      qualityOf(config.network, ...endpointsOf(neighbour)),
  });
  return [borrow((controller) => [machine, controller]), borrow((controller) => [controller, machine])];
}

/** The links between the controller and `ids`, by their keys, if `member` runs the controller. */
export function borrowAllLinks(
  machines: Machines,
  member: Address | undefined,
  ids: readonly ReplicaId[],
  machineOf: MachineOf,
): ReadonlyMap<number, BorrowedLink> {
  const links = new Map<number, BorrowedLink>();
  for (const id of ids) {
    const [outbound, inbound] = borrowLinks(machines, member, machineOf(id));
    links.set(linkKey(id, CONTROLLER), outbound).set(linkKey(CONTROLLER, id), inbound);
  }
  return links;
}

/** True if `machine` and the controller exchange messages while `member` runs it. */
export function reachesController(
  machines: Machines,
  member: Address | undefined,
  machine: ReplicaId | undefined,
): boolean {
  return borrowLinks(machines, member, machine).every(({ isDisconnected }) => !isDisconnected);
}

/** The leading member finds the connections of killed replicas closed. A new one may also restart every silence timer. */
function resumeWork(state: ClusterState, isElected: boolean): void {
  const { now, replicas, config } = state;
  const controller = assertDefined(state.controller, "a controller");
  if (isElected) controller.electedAt = now;
  if (isElected && !config.cluster.controller?.keepsTimers) controller.timersSince = now;
  if (config.cluster.controller?.detectsDisconnect !== true) return;
  for (const { id, alive, refusesConnections } of replicas)
    if (!alive && refusesConnections)
      sendMessage(state, id, CONTROLLER, { kind: "connectionClosed", closedAt: now }, now);
}

function followController(
  state: ClusterState,
  machines: Machines,
  { view, event }: GroupReview,
  machineOf: MachineOf,
): void {
  const controller = assertDefined(state.controller, "a controller");
  const { network } = state;
  const ids = state.replicas.map(({ id }) => id);
  const { successor } = view.election ?? {};
  // Like a command, the event is reported before it takes effect, so that observers can settle the time up to now.
  if (event !== undefined) reportWorldEvent(state, state.now, event);
  if (state.config.cluster.controller?.survivorDecides) controller.decidesAlone = view.members.length === 2;
  controller.placement = {
    group: view,
    majority: findLocalMajority(view, ids, machineOf),
    connectedAfterElection: successor && ids.filter((id) => reachesController(machines, successor, machineOf(id))),
  };
  const links = borrowAllLinks(machines, view.leader, ids, machineOf);
  if (!deepEqual([...links], [...(network.controllerLinks ?? [])])) {
    network.controllerLinks = links;
    replaceDisconnections(network, network);
    dropPartitionedMessages(state);
    state.monitor?.onLinkChange(state);
  }
  if (event?.kind === "controllerResumed") resumeWork(state, event.isElected);
}

/** Applies the group's latest review to one cluster or shard. */
export function followGroup(state: ClusterState, machines: Machines, review: GroupReview, machineOf: MachineOf): void {
  const applyView = state.controller === undefined ? followMetadata : followController;
  applyView(state, machines, review, machineOf);
}

/** Reviews the group of an unsharded cluster. The replicas in `lifecycleRequests` count as started or stopped. */
export function reviewOwnGroup(state: ClusterState, lifecycleRequests: readonly LifecycleRequest[] = []): void {
  const { controllerGroup: group, config, now, network, replicas } = state;
  if (group === undefined) return;
  const statusOf = (id: ReplicaId): ControllerStatus => {
    const replica = replicas.find((candidate) => candidate.id === id);
    const isRunning =
      replica?.alive === true || lifecycleRequests.some((request) => request.id === id && request.kind === "start");
    return isRunning ? (replica?.conditions.paused ? "paused" : "up") : "down";
  };
  const machines = { config, now, network, ids: committedMembers(state).voters, statusOf, changesAt: NEVER };
  const previousView = (state.controller?.placement ?? state.metadata)?.group;
  followGroup(state, machines, reviewGroup(group, machines, previousView), (id) => id);
}
