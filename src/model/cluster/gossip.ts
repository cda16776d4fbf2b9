/**
 * The failure detector of a leaderless cluster with `declareDownAfter`. Its gossip is computed from the faults, without
 * messages, so it works in an idle cluster too. A slow or lossy link does not disturb it.
 */

import { deepEqual } from "../../base/equality.ts";
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import { addTime, type Micros, micros, ZERO } from "../../base/units.ts";
import { isDisconnected } from "../network/network.ts";
import { hasLeader } from "../protocol/config/clusterTraits.ts";
import { countsAsDown } from "../protocol/replication/step.ts";
import { setConditions } from "./faults.ts";
import type { ClusterState } from "./state.ts";
import type { ReplicaRecord } from "./world.ts";

/** A replica that is about to start for the first time has not fallen silent. */
function isGossiping({ alive, conditions, incarnation }: ReplicaRecord): boolean {
  return alive ? !conditions.paused : incarnation === 0;
}

/** The replicas whose gossip reaches `listener`, directly or through other replicas. */
function listHeardReplicas({ replicas, network }: ClusterState, listener: ReplicaId): readonly ReplicaId[] {
  const heardIds = [listener];
  for (const relay of heardIds) {
    for (const { id } of replicas.filter(isGossiping))
      if (!heardIds.includes(id) && !isDisconnected(network, id, relay)) heardIds.push(id);
  }
  return heardIds;
}

/**
 * True if `peer` has crashed, and a running replica has declared it down. A paused or isolated peer does not count,
 * because a real driver keeps using it as a coordinator.
 */
export function isKnownDead(replicas: readonly ReplicaRecord[], peer: ReplicaId, at: Micros): boolean {
  return (
    replicas[slotOf(peer)]?.alive === false &&
    replicas.some((replica) => isGossiping(replica) && countsAsDown(replica.conditions, peer, at))
  );
}

/**
 * Tells each replica when its silent peers will count as down. Call this whenever a process or a link has changed.
 * `announcedId` is a replica that has just announced its shutdown, and therefore counts as down at once.
 */
export function reviewGossip(state: ClusterState, announcedId?: ReplicaId): void {
  const { cluster } = state.config;
  const timeout = hasLeader(cluster) ? ZERO : (cluster.leaderless?.declareDownAfter ?? ZERO);
  for (const replica of state.replicas) {
    const { silentPeers: previousPeers, ...faults } = replica.conditions;
    if (timeout === ZERO && previousPeers === undefined) continue;
    const heardIds = listHeardReplicas(state, replica.id);
    const silentPeers = state.replicas
      .filter(({ id }) => timeout > ZERO && !heardIds.includes(id))
      .map(({ id }) => {
        const silentSince = previousPeers?.find((peer) => peer.id === id)?.since ?? state.now;
        const since = id === announcedId ? micros(state.now - timeout) : silentSince;
        return { id, since, downAt: addTime(since, timeout) };
      });
    if (!deepEqual(silentPeers, previousPeers ?? []))
      setConditions(state, replica, silentPeers.length === 0 ? faults : { ...faults, silentPeers });
  }
}
