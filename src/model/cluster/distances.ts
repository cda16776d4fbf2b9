/** The time that a message takes longer because a replica is far away. The clients beside a replica are there with it. */
import { type Address, clientSlotOf, isClient, type ReplicaId, slotOf } from "../../base/ids.ts";
import { after, type Micros, ZERO } from "../../base/units.ts";
import { standsBeside } from "./group.ts";
import type { ClusterState } from "./state.ts";

/** The replica at whose place a replica or client is. */
function placeOf(state: ClusterState, member: Address): ReplicaId | undefined {
  if (!isClient(member)) return member;
  const client = state.clients[clientSlotOf(member)];
  return client && standsBeside(state, client.home);
}

function distanceOf({ members }: ClusterState, place: ReplicaId | undefined): Micros {
  return (place && members[slotOf(place)]?.conditions.distance) ?? ZERO;
}

/** The time that is added to the latency of the link between two members: the distances of both, unless they are at one place. */
export function extraBetween(state: ClusterState, from: Address, to: Address): Micros {
  if (state.network.hasDistances !== true) return ZERO;
  const [here, there] = [placeOf(state, from), placeOf(state, to)];
  return here === there ? ZERO : after(distanceOf(state, here), distanceOf(state, there));
}
