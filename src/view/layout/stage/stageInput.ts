/** Extracts from a frame everything that the stage layout depends on. */

import type { Address, ClientId, ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { Region } from "../../../model/protocol/config/config.ts";
import { hasIndexOrRefresh } from "../../../model/protocol/config/effectiveConfig.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { votersOf } from "../../../model/protocol/membership/membership.ts";
import type { RegionRoundTrip } from "../../../model/protocol/network/roundTrips.ts";
import type { ClientFrame } from "../../../model/protocol/requests/clientFrame.ts";
import type { ControllerBox } from "../controller/controllerPlacement.ts";
import { partitionGroupIndex } from "../faults/partitionGroups.ts";
import type { Point } from "../geometry.ts";
import { orderByRegion } from "../network/regionBoxes.ts";
import type { BoxNeeds, StageScope } from "./stageSizes.ts";

/** A client and the replica it is drawn next to when there is no partition. */
export interface ClientHome {
  readonly clientId: ClientId;
  readonly homeReplica: ReplicaId;
  /** The replica that the client has turned to because its home is down, paused, slowed or cut off. */
  readonly fallback?: ReplicaId | undefined;
  /** Replaces `homeReplica` as the client's neighbour, so that a membership change in a lesson does not move it. */
  readonly restsBy?: ReplicaId | undefined;
}

/** A replica whose messages take longer than the other replicas' messages. */
export interface DistantReplica {
  readonly replicaId: ReplicaId;
  /** Latency added to the configured latency of its links. */
  readonly extraLatency: Micros;
  /** How many distance steps outside the ring the replica is drawn. */
  readonly latencyStep: number;
}

/** Together with the stage size, this alone determines the slots. */
export interface StageMembers extends BoxNeeds {
  /** The replicas that have a slot, in their order around the ring. */
  readonly ring: readonly ReplicaId[];
  readonly clients: readonly ClientHome[];
  /** Regions, whose replicas are drawn together. */
  readonly regions?: readonly Region[];
  /** Round trips between all pairs of regions; empty when they are hardly longer than those within a region. */
  readonly regionRoundTrips?: readonly RegionRoundTrip[];
  readonly distantReplicas?: readonly DistantReplica[];
  readonly controller?: ControllerBox | undefined;
}

/** The members, plus the temporary state that affects what is drawn between them. */
export interface StageInput extends StageMembers {
  readonly groups: readonly (readonly Address[])[];
  /** The groups of a partition that the user is about to create, whose line is drawn faintly. */
  readonly plannedGroups?: readonly (readonly Address[])[] | undefined;
  /** Removed replicas, which have no links and no clients. */
  readonly unlinkedIds?: readonly ReplicaId[];
  /** Stand-ins have no clients. */
  readonly standInIds?: readonly ReplicaId[];
  /** Replicas whose slot is empty, and the ones among them that a lesson has announced. */
  readonly absentIds?: readonly ReplicaId[];
  readonly announcedIds?: readonly ReplicaId[];
  /** The replica being dragged, the pointer's position, and its signed offset from the nearest distance step. */
  readonly dragged?: { readonly replicaId: ReplicaId; readonly point: Point; readonly stepOffset: number } | undefined;
}

/** How many replicas stay on the stage after they are removed and down. */
const MAX_RETIRED_REPLICAS = 1;

/** A client that only has a faulty link keeps that link on the stage, so that the user can see and repair the fault. */
function findFallback(
  { replicas, groups }: Frame,
  { clientId, homeReplica: home, readReplica }: ClientFrame,
): ReplicaId | undefined {
  if (readReplica === home) return undefined;
  const homeReplica = replicas.find(({ replicaId }) => replicaId === home);
  const isHealthy =
    homeReplica?.alive && !homeReplica.status.conditions.paused && homeReplica.status.conditions.slowFactor === 1;
  return isHealthy && partitionGroupIndex(groups, home) === partitionGroupIndex(groups, clientId)
    ? undefined
    : readReplica;
}

/** `frame` must exclude replicas that have left. */
export function buildStageInput(frame: Frame, scope: StageScope = "all"): StageInput {
  const { cluster } = frame.config;
  const retired = frame.replicas.filter(({ membership, alive }) => membership === "removed" && !alive);
  const replicas = frame.replicas.filter((replica) => !retired.slice(0, -MAX_RETIRED_REPLICAS).includes(replica));
  const ids = replicas.map(({ replicaId }) => replicaId);
  const voters = frame.membership ? votersOf(frame.membership.members).filter((id) => ids.includes(id)) : ids;
  const regions = cluster.regions
    .map((region) => ({ ...region, replicas: region.replicas.filter((id) => ids.includes(id)) }))
    .filter((region) => region.replicas.length > 0);
  return {
    ring: orderByRegion(ids, regions),
    unlinkedIds: replicas.flatMap(({ replicaId, membership }) => (membership === "removed" ? replicaId : [])),
    standInIds: replicas.flatMap(({ replicaId, membership }) => (membership === "standIn" ? replicaId : [])),
    clients: frame.clients.map((client) => {
      // A removed replica's client moves straight to the position it will have after that replica has left.
      const next = voters.find((id) => id >= client.homeReplica) ?? voters[0] ?? client.homeReplica;
      // It stays in its region, even if the replica that it now uses is in another.
      const regionReplicas = regions.find(({ name }) => name === client.region)?.replicas ?? [];
      const homeReplica = regionReplicas.includes(next) ? next : (regionReplicas[0] ?? next);
      return {
        clientId: client.clientId,
        homeReplica,
        fallback: homeReplica === next ? findFallback(frame, client) : client.readReplica,
      };
    }),
    groups: frame.groups,
    regions,
    scope,
    hasLog: frame.recentWrites === undefined,
    isAboutLogs: cluster.initialLogs !== undefined || cluster.electionTimers === "manual",
    showsIndex: hasIndexOrRefresh(cluster),
  };
}
