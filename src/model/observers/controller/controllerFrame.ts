/** The controller's part of a frame. Timeouts run all the time, so this picks those that a fault lets run out. */
import { CONTROLLER, type ReplicaId } from "../../../base/ids.ts";
import { addTime } from "../../../base/units.ts";
import { findSilenceDeadline, holdsLease, listDown } from "../../cluster/controller.ts";
import { readControllerFacts } from "../../cluster/controllerFacts.ts";
import { canStoreWrites } from "../../cluster/disk.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import { filterReachable, listRunningReplicas } from "../../cluster/quorumHealth.ts";
import type { HostedController, ReplicaRecord } from "../../cluster/world.ts";
import { isDisconnected } from "../../network/network.ts";
import type {
  ControllerConfig,
  ControllerFacts,
  ControllerFrame,
  Countdown,
  HeldClient,
} from "../../protocol/controller/controller.ts";
import { allMembersOf } from "../../protocol/membership/membership.ts";

function isDisconnectInFlight({ queue }: ClusterView, id: ReplicaId): boolean {
  return queue
    .unordered()
    .some((input) => input.kind === "message" && input.from === id && input.message.kind === "connectionClosed");
}

function listSilences(
  cluster: ClusterView,
  controller: HostedController,
  config: ControllerConfig,
): readonly Countdown[] {
  const connectedReplicas = listRunningReplicas(cluster).filter(
    (id) => !isDisconnected(cluster.network, id, CONTROLLER),
  );
  // A controller that hears nobody decides nothing.
  if (controller.status !== "up" || connectedReplicas.length === 0) return [];
  return allMembersOf(controller.assignment.members).flatMap((replicaId): readonly Countdown[] => {
    const contact = controller.contacts.get(replicaId);
    if (contact === undefined || contact.isDown || connectedReplicas.includes(replicaId)) return [];
    if (!holdsLease(controller, config, replicaId) && isDisconnectInFlight(cluster, replicaId)) return [];
    const endsAt = findSilenceDeadline(controller, config, replicaId, contact.heardAt, cluster.now);
    return [{ kind: "silence", replicaId, since: contact.heardAt, endsAt }];
  });
}

function listLeaderCountdowns(
  cluster: ClusterView,
  controller: HostedController,
  facts: ControllerFacts,
  leader: ReplicaRecord,
): readonly Countdown[] {
  const isHeard = facts.connected.includes(leader.id) && !leader.conditions.paused;
  const isCurrentLeader = isHeard && leader.status.currentTerm === controller.assignment.term;
  const reachable = filterReachable(cluster, leader.id, listRunningReplicas(cluster));
  const isStoring = (id: ReplicaId): boolean =>
    reachable.includes(id) && cluster.replicas.some((replica) => replica.id === id && canStoreWrites(replica));
  const isStillTrusted = (id: ReplicaId): boolean =>
    !listDown(controller).includes(id) && !isDisconnectInFlight(cluster, id);
  // An idle leader notices that a timeout has ended at its next heartbeat.
  const { heartbeatInterval } = cluster.config.cluster;
  return (leader.status.timeouts ?? []).filter(({ kind, replicaId, endsAt }) => {
    if (addTime(endsAt, heartbeatInterval) < cluster.now) return false;
    if (kind === "lag") return isCurrentLeader && !isStoring(replicaId) && isStillTrusted(replicaId);
    return kind === "demotion" || !isCurrentLeader;
  });
}

/** A follower leaves the in-sync set at the first of its timeouts, so a later lag timeout never matters. */
function isPreempted({ kind, replicaId, endsAt }: Countdown, silences: readonly Countdown[]): boolean {
  return kind === "lag" && silences.some((silence) => silence.replicaId === replicaId && silence.endsAt <= endsAt);
}

/** With `failsafe`, a leader that every replica answers neither loses its lease nor is declared down. */
function isAverted(cluster: ClusterView, { assignment }: HostedController, { kind, replicaId }: Countdown): boolean {
  const { failsafe, lease } = cluster.config.cluster.controller ?? {};
  if (failsafe !== true || lease === undefined || replicaId !== assignment.leader || kind === "demotion") return false;
  const reachable = filterReachable(cluster, replicaId, listRunningReplicas(cluster));
  const isLeader = cluster.replicas.some(({ id, status }) => id === replicaId && status.role === "leader");
  return isLeader && allMembersOf(assignment.members).every((id) => reachable.includes(id));
}

/** The sticky clients that would not get to `leader`. */
export function listHeldClients(cluster: ClusterView, leader: ReplicaId | undefined): readonly HeldClient[] {
  const { clients, replicas, network, now } = cluster;
  const running = listRunningReplicas(cluster);
  return clients.flatMap(({ id: clientId, believedLeader, reconnect }): readonly HeldClient[] => {
    if (reconnect !== undefined && now < reconnect.at)
      return [{ clientId, replicaId: reconnect.lostReplica, isReconnecting: true }];
    const replica = replicas.find(({ id }) => id === believedLeader);
    const isUnreachable =
      isDisconnected(network, clientId, believedLeader) || isDisconnected(network, believedLeader, clientId);
    const isRefusing = running.includes(believedLeader)
      ? replica?.status.role !== "leader"
      : !replica?.alive && replica?.refusesConnections;
    return believedLeader === leader || (isRefusing && !isUnreachable)
      ? []
      : [{ clientId, replicaId: believedLeader, isReconnecting: false }];
  });
}

/** Empty in a cluster without a controller. */
export function buildControllerPart(cluster: ClusterView): { readonly controller?: ControllerFrame } {
  const { controller, replicas } = cluster;
  const [config, facts] = [cluster.config.cluster.controller, readControllerFacts(cluster)];
  if (controller === undefined || config === undefined || facts === undefined) return {};
  const silences = listSilences(cluster, controller, config);
  const countdowns = replicas
    .flatMap((replica) =>
      replica.alive && replica.status.role === "leader"
        ? listLeaderCountdowns(cluster, controller, facts, replica)
        : [],
    )
    .filter((countdown) => !isPreempted(countdown, silences))
    .concat(silences)
    .filter((countdown) => !isAverted(cluster, controller, countdown))
    .sort((a, b) => a.endsAt - b.endsAt);
  const { status, assignment, placement } = controller;
  const placementFields = placement && { group: placement.group };
  const stickyFields = config.client === "sticky" && { heldClients: listHeldClients(cluster, assignment.leader) };
  return {
    controller: {
      ...facts,
      ...placementFields,
      ...stickyFields,
      status,
      assignment,
      down: listDown(controller),
      countdowns,
    },
  };
}
