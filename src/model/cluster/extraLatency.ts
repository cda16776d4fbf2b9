/** The extra latency of a replica that lags behind, or that was moved further away with its local clients. */

import { type Address, clientSlotOf, isClient, isReplica, type ReplicaId, slotOf } from "../../base/ids.ts";
import { addTime, type Micros, ZERO } from "../../base/units.ts";
import type { Message } from "../protocol/network/messages.ts";
import { currentHomeReplica } from "./membership.ts";
import type { ClusterState } from "./state.ts";

/** The replica whose location this replica or client shares. */
function locationOf(state: ClusterState, member: Address): ReplicaId | undefined {
  if (!isClient(member)) return isReplica(member) ? member : undefined;
  const client = state.clients[clientSlotOf(member)];
  return client && currentHomeReplica(state, client.homeReplica);
}

function extraLatencyOf({ replicas }: ClusterState, location: ReplicaId | undefined): Micros {
  return (location && replicas[slotOf(location)]?.conditions.extraLatency) ?? ZERO;
}

/** The extra latency between two members: the sum of their distances, or zero if they share a location. */
export function extraLatencyBetween(state: ClusterState, from: Address, to: Address): Micros {
  if (state.network.hasExtraLatency !== true) return ZERO;
  const [fromLocation, toLocation] = [locationOf(state, from), locationOf(state, to)];
  return fromLocation === toLocation
    ? ZERO
    : addTime(extraLatencyOf(state, fromLocation), extraLatencyOf(state, toLocation));
}

/**
 * Without a log, a replica applies a write by storing it, so a lagging replica takes in other replicas' writes late.
 * Their messages stay in flight meanwhile, where every checker sees them, and hold up no other message on the link.
 */
export function findStoreDelay({ replicas }: ClusterState, to: Address, { kind }: Message): Micros {
  return (kind === "store" && isReplica(to) ? replicas[slotOf(to)]?.conditions.applyDelay : undefined) ?? ZERO;
}
