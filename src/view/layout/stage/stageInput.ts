/** Extracts from a frame everything that the stage layout depends on, and builds cache keys from it. */

import { type Address, type ClientId, type ReplicaId, replicaIds } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { Region } from "../../../model/protocol/config/config.ts";
import { hasIndexOrRefresh } from "../../../model/protocol/config/effectiveConfig.ts";
import type { Countdown } from "../../../model/protocol/controller/controller.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { votersOf } from "../../../model/protocol/membership/membership.ts";
import type { RegionRoundTrip } from "../../../model/protocol/network/roundTrips.ts";
import type { ClientFrame } from "../../../model/protocol/requests/clientFrame.ts";
import { partitionGroupIndex } from "../faults/partitionGroups.ts";
import type { Box, Point } from "../geometry.ts";
import type { DisplayVariant, StageScope, StageSize } from "./stageSizes.ts";

/** A client and the replica it is drawn next to when there is no partition. */
export interface ClientHome {
  readonly clientId: ClientId;
  readonly homeReplica: ReplicaId;
  /** The replica that the client has turned to because its home is down, paused, slowed or cut off. */
  readonly fallback?: ReplicaId | undefined;
}

/** A replica whose messages take longer than the other replicas' messages. */
export interface DistantReplica {
  readonly replicaId: ReplicaId;
  /** Latency added to the configured latency of its links. */
  readonly extraLatency: Micros;
  /** How many distance steps outside the ring the replica is drawn. */
  readonly latencyStep: number;
}

/** The controller's box, at the top of the stage. Its countdowns can use the space on both sides. */
export interface ControllerBox extends Box {
  /** How many lines of text fit, including the name. */
  readonly rowCount: number;
  readonly isLarge: boolean;
  /** The height of the strip that replicas, cards and their clients leave free. */
  readonly reservedHeight: number;
}

/** Together with the stage size, this alone determines the voters' positions. */
export interface StageMembers {
  /** The voters in ascending order, drawn on the ring or the region map. */
  readonly ring: readonly ReplicaId[];
  readonly clients: readonly ClientHome[];
  /** Regions, whose replicas are drawn together; undefined when there are none. */
  readonly regions?: readonly Region[];
  /** Round trips between all pairs of regions; undefined when they are hardly longer than those within a region. */
  readonly regionRoundTrips?: readonly RegionRoundTrip[];
  readonly distantReplicas?: readonly DistantReplica[];
  readonly controller?: ControllerBox;
  /** Level of detail. Defaults to "all". */
  readonly scope?: StageScope;
  /** Replaces the scope's display variants while an item is followed. */
  readonly variants?: readonly DisplayVariant[] | undefined;
  /** True if the cards need space for the index indicator. */
  readonly showsIndex?: boolean;
}

/** A learner or removed replica, drawn outside the ring. */
export interface NonVoter {
  readonly replicaId: ReplicaId;
  readonly isRemoved?: boolean;
  /** True if the replica is both removed and down. It is drawn small, and omitted if it does not fit. */
  readonly isRetired: boolean;
  /** The voter to place it near, such as one in the same region. */
  readonly nearVoter?: ReplicaId | undefined;
}

/** The replicas of a lesson in which the membership changes. */
export interface ReservedPlaces {
  /** How many replicas the run starts with, and how many it will have created by its end. */
  readonly initialCount: number;
  readonly total: number;
  /** Replicas that the lesson has mentioned but that do not exist yet. */
  readonly announcedReplicas: readonly ReplicaId[];
  /** The replica on whose side of a partition the announced replicas will start. */
  readonly sameSideAs?: ReplicaId | undefined;
}

/** The members, plus the temporary state that affects the layout around them. */
export interface StageInput extends StageMembers {
  readonly groups: readonly (readonly Address[])[];
  /** The groups of a healed or planned partition, whose line is drawn faintly. */
  readonly faintGroups?: readonly (readonly Address[])[] | undefined;
  /** True while the narration refers to the logs, whose cells then show their terms. */
  readonly showsLogTerms?: boolean;
  /** Replicas that need a badge for a machine fault. */
  readonly faultyIds?: readonly ReplicaId[];
  /** The replica whose card reports lost writes that only it had stored. */
  readonly lossReplicaId?: ReplicaId | undefined;
  readonly inSync?: readonly ReplicaId[];
  readonly countdowns?: readonly Pick<Countdown, "kind" | "replicaId">[];
  readonly reservedPlaces?: ReservedPlaces | undefined;
  readonly nonVoters?: readonly NonVoter[];
  /** The replica, normally the leader, that is drawn linked to each active non-voter. */
  readonly catchUpSource?: ReplicaId | undefined;
  /** The replica being dragged, the pointer's position, and its signed offset from the nearest distance step. */
  readonly dragged?: { readonly replicaId: ReplicaId; readonly point: Point; readonly stepOffset: number } | undefined;
}

/** How many replicas stay on the stage after they are removed and down. */
const MAX_RETIRED_REPLICAS = 2;

function listNonVoters({ replicas, config }: Frame, ring: readonly ReplicaId[]): readonly NonVoter[] {
  const nonVoters = replicas.flatMap(({ replicaId, membership, alive }): readonly NonVoter[] => {
    if (ring.includes(replicaId)) return [];
    const region = config.cluster.regions.find((candidate) => candidate.replicas.includes(replicaId));
    // A removed replica stays near its former place, which the next voter has now.
    const next = membership === "removed" ? (ring.find((id) => id > replicaId) ?? ring.at(-1)) : undefined;
    const nearVoter = region?.replicas.find((id) => ring.includes(id)) ?? next;
    return [
      { replicaId, isRemoved: membership === "removed", isRetired: membership === "removed" && !alive, nearVoter },
    ];
  });
  const hiddenReplicas = nonVoters.filter(({ isRetired }) => isRetired).slice(0, -MAX_RETIRED_REPLICAS);
  return nonVoters.filter((nonVoter) => !hiddenReplicas.includes(nonVoter));
}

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
  const ring = frame.membership === undefined ? replicaIds(frame.replicas.length) : votersOf(frame.membership.members);
  const regions = cluster.regions
    .map((region) => ({ ...region, replicas: region.replicas.filter((id) => ring.includes(id)) }))
    .filter(({ replicas }) => replicas.length > 0);
  return {
    ring,
    nonVoters: listNonVoters(frame, ring),
    clients: frame.clients.map((client) => {
      // A removed replica's client moves straight to the position it will have after that replica has left.
      const next = ring.find((id) => id >= client.homeReplica) ?? ring[0] ?? client.homeReplica;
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
    showsIndex: hasIndexOrRefresh(cluster),
  };
}

/** A key that changes exactly when the replicas have to be placed again. */
export function membersKey({ width, height }: StageSize, members: StageMembers): string {
  const clients = members.clients.map(({ clientId, homeReplica }) => `${clientId}@${homeReplica}`);
  const regions = members.regions?.map(({ name, replicas }) => `${name}:${replicas}`).join(";");
  const gaps = members.regionRoundTrips?.map(({ roundTrip }) => roundTrip);
  const distanceKeys = members.distantReplicas?.map(
    ({ replicaId, extraLatency, latencyStep }) => `${replicaId}:${extraLatency}:${latencyStep}`,
  );
  return `${width}x${height} ${members.scope} ${members.showsIndex} ${members.ring} ${clients} ${regions} ${gaps} ${distanceKeys} ${JSON.stringify([members.controller, members.variants])}`;
}

/** A key that changes exactly when the non-voters must be placed again. */
export function nonVotersKey({ nonVoters = [] }: StageInput): string {
  return nonVoters
    .map(({ replicaId, isRetired, isRemoved }) => `${replicaId}${isRetired ? "-" : isRemoved ? "~" : "+"}`)
    .join("");
}

/** A key that changes exactly when the layout has to be computed again. */
export function layoutKey(size: StageSize, input: StageInput): string {
  const { groups, faintGroups, showsLogTerms, lossReplicaId, faultyIds, catchUpSource, dragged } = input;
  const figuresKey = `${membersKey(size, input)} ${nonVotersKey(input)} ${input.clients.map(({ fallback }) => fallback)} ${catchUpSource} ${dragged?.point.x} ${dragged?.point.y}`;
  return `${figuresKey} ${groups.join("|")} ${faintGroups?.join("|")} ${showsLogTerms} ${lossReplicaId} ${faultyIds} ${JSON.stringify([input.reservedPlaces, input.inSync, input.countdowns])}`;
}
