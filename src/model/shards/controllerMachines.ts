/** Runs the controller's members or the metadata's voters on the machines. Every shard follows the same leader. */
import { CONTROLLER, type ReplicaId, slotOf } from "../../base/ids.ts";
import { minTime, NEVER } from "../../base/units.ts";
import { type Machines, reviewGroup } from "../cluster/controllerGroup.ts";
import { borrowAllLinks, followGroup, reachesController } from "../cluster/controllerLinks.ts";
import { isDisconnected, type Network, type PartitionGroups } from "../network/network.ts";
import { hasController } from "../protocol/config/clusterTraits.ts";
import type { ControllerStatus } from "../protocol/controller/controller.ts";
import { placeControllerBeside } from "../protocol/controller/controllerMembers.ts";
import { machinesOfShard } from "../protocol/shards/placementTable.ts";
import { isPaused, machineOf } from "./machines.ts";
import type { ShardedState, ShardedWorld } from "./state.ts";

function readMachines(state: ShardedState): Machines {
  const { config, now, network, machines } = state;
  const statusOf = (id: ReplicaId): ControllerStatus => {
    const machine = machineOf(state, id);
    return machine?.isUp ? (isPaused(machine, now) ? "paused" : "up") : "down";
  };
  const pauseEnds = machines.filter((machine) => isPaused(machine, now)).map(({ pausedUntil }) => pausedUntil);
  const ids = machines.map(({ id }) => id);
  return { config, now, network, ids, statusOf, changesAt: pauseEnds.reduce(minTime, NEVER) };
}

/** Call this after every change to the machines, their network or the placement of replicas. */
export function reviewSharedGroup({ state, clusters }: ShardedWorld): void {
  const { controllerGroup: group } = state;
  if (group === undefined) return;
  const machines = readMachines(state);
  const review = reviewGroup(group, machines, state.controllerView);
  state.controllerView = review.view;
  for (const [shard, cluster] of clusters.entries())
    followGroup(cluster, machines, review, (id) => machinesOfShard(state.table, shard)[slotOf(id)]);
}

/** The machines' network, in which the controller has the links of its leading member. */
export function withControllerLinks(state: ShardedState): Network {
  const { network, controllerView: view, machines } = state;
  if (view === undefined || !hasController(state.config.cluster)) return network;
  const ids = machines.map(({ id }) => id);
  return { ...network, controllerLinks: borrowAllLinks(readMachines(state), view.leader, ids, (id) => id) };
}

export function isDisconnectedFromController(state: ShardedState, id: ReplicaId): boolean {
  const { config, network, controllerView: view } = state;
  if (!hasController(config.cluster)) return false;
  if (view !== undefined) return !reachesController(readMachines(state), view.leader, id);
  return isDisconnected(network, id, CONTROLLER) || isDisconnected(network, CONTROLLER, id);
}

/** The sides of the partition for the page, with the controller where its leading member is or will be. */
export function listMachineGroups(state: ShardedState): PartitionGroups {
  const { network, controllerView: view } = state;
  if (view === undefined || !hasController(state.config.cluster)) return network.groups;
  const machines = readMachines(state);
  const member = view.leader ?? view.election?.successor;
  return placeControllerBeside(
    network.groups,
    machines.ids.find((id) => reachesController(machines, member, id)),
  );
}
