/** Reduces a cluster to the small diagram that a phone draws during an exercise. */

import { type Address, CONTROLLER, nameOf } from "../../base/ids.ts";
import { remainingReplicas } from "../../model/cluster/membership.ts";
import type { ClusterState } from "../../model/cluster/state.ts";
import type { ReplicaRecord } from "../../model/cluster/world.ts";
import { conditionOf } from "../../model/protocol/controller/controllerMembers.ts";
import { getInSyncStatus } from "../../model/protocol/controller/inSyncStatus.ts";

/** The replicas, clients and controller on each side of a partition. A connected cluster has one side. */
export type ClusterSketch = readonly (readonly { readonly name: string; readonly role: string }[])[];

function describeRole(
  { id, alive, status: { role }, conditions }: ReplicaRecord,
  { controller, metadata, config }: ClusterState,
): string {
  if (!alive) return "down";
  if (metadata?.group.leader === id) return "metadata leader";
  if (conditions.lacksMetadata && !conditions.paused) return conditions.isStarting ? "starting" : "refuses writes";
  if (controller !== undefined && role === "follower")
    return getInSyncStatus(id, controller.assignment, config.cluster);
  return role === "peer" ? "replica" : role === "preCandidate" ? "candidate" : role;
}

/** A client or the controller appears on every side that it can reach. */
export function sketchCluster(state: ClusterState): ClusterSketch {
  const disconnectedLinks = [...state.network.links.values()].filter(({ isDisconnected }) => isDisconnected);
  const reaches = (address: Address, side: readonly ReplicaRecord[]): boolean =>
    side.some(({ id }) => !disconnectedLinks.some(({ from, to }) => from === address && to === id));
  let sides: readonly (readonly ReplicaRecord[])[] = [];
  for (const replica of remainingReplicas(state)) {
    const reachedSides = sides.filter((side) => reaches(replica.id, side));
    sides = [...sides.filter((side) => !reachedSides.includes(side)), [...reachedSides.flat(), replica]];
  }
  const condition =
    state.controller && conditionOf({ status: state.controller.status, group: state.controller.placement?.group });
  const controller =
    condition === undefined
      ? []
      : [{ name: nameOf(CONTROLLER), role: condition === "noMajority" ? "no majority" : condition }];
  // Members without a leading one reach nobody, but no partition isolates them.
  const isVacant = state.controller?.placement !== undefined && condition !== "up";
  const sketch = sides.map((side) => [
    ...side.map((replica) => ({ name: nameOf(replica.id), role: describeRole(replica, state) })),
    ...(isVacant || reaches(CONTROLLER, side) ? controller : []),
    ...state.clients.filter(({ id }) => reaches(id, side)).map(({ id }) => ({ name: nameOf(id), role: "client" })),
  ]);
  const isIsolated = controller.length > 0 && !isVacant && !sides.some((side) => reaches(CONTROLLER, side));
  return isIsolated ? [...sketch, controller] : sketch;
}
