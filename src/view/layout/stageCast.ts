/** The replicas and clients that the stage shows, and everything else on which their places depend. */

import { type Address, type ClientId, type ReplicaId, replicaIds } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { Region } from "../../model/protocol/config.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import { votersOf } from "../../model/protocol/members.ts";
import type { RegionGap } from "../../model/protocol/roundTrips.ts";
import type { Point } from "./geometry.ts";
import { distantGaps } from "./regionMap.ts";
import type { StageScope, StageSize } from "./stageSizes.ts";

/** A client, and the replica beside which it stands while the network is whole. */
export interface ClientHome {
  readonly clientId: ClientId;
  readonly home: ReplicaId;
}

/** A replica whose messages take longer than those of the others. */
export interface FarReplica {
  readonly replicaId: ReplicaId;
  /** The time that they take longer than the settings of its links say. */
  readonly distance: Micros;
  /** Number of steps by which it stands outside the ring. */
  readonly step: number;
}

/** The members of a run. Only they and the size of the stage decide where the replicas stand. */
export interface StageMembers {
  /** The voters in rising order. They stand on the ring, or on the map of their regions. */
  readonly ring: readonly ReplicaId[];
  readonly clients: readonly ClientHome[];
  /** Regions, whose replicas are drawn together; undefined when there are none. */
  readonly regions?: readonly Region[];
  /** Round trips between all pairs of regions; undefined when they are hardly longer than those within a region. */
  readonly gaps?: readonly RegionGap[];
  readonly far?: readonly FarReplica[];
  /** Amount of detail. Absent: the whole picture. */
  readonly scope?: StageScope;
}

/** A replica without a vote, which stands outside the ring. */
export interface Outsider {
  readonly replicaId: ReplicaId;
  /** True for a replica that is removed and down. It is small, and is left out where it has no room. */
  readonly isSpent: boolean;
  /** The voter near which it should stand, such as one of its region. */
  readonly near?: ReplicaId | undefined;
}

/** The members, and the events that change the picture around them. */
export interface StageCast extends StageMembers {
  readonly groups: readonly (readonly Address[])[];
  /** The sides of a cut that has ended, if its wall is still drawn. */
  readonly healed?: readonly (readonly Address[])[] | undefined;
  /** True when the logs show what the story says. The plain picture then draws them larger. */
  readonly readsLogs?: boolean;
  /** The replicas whose machines have faults, which a plate names. */
  readonly faulty?: readonly ReplicaId[];
  /** The replica that shows lost changes which only it had. */
  readonly loser?: ReplicaId | undefined;
  readonly outside?: readonly Outsider[];
  /** The replica from which a line leads to each outsider that is not spent. */
  readonly feeder?: ReplicaId | undefined;
  /** The replica that a person holds at a point, and by how many steps that is beyond its distance, or short of it. */
  readonly held?: { readonly replicaId: ReplicaId; readonly at: Point; readonly beyond: number } | undefined;
}

/** Number of replicas that stay on the stage although they are removed and down. */
const MOST_SPENT = 2;

function outsidersOf({ replicas, config }: Frame, ring: readonly ReplicaId[]): readonly Outsider[] {
  const all = replicas.flatMap(({ replicaId, membership, alive }): readonly Outsider[] => {
    if (ring.includes(replicaId)) return [];
    const region = config.cluster.regions.find((one) => one.replicas.includes(replicaId));
    // A removed replica stays near its former place, which the next voter has now.
    const next = membership === "removed" ? (ring.find((id) => id > replicaId) ?? ring.at(-1)) : undefined;
    const near = region?.replicas.find((id) => ring.includes(id)) ?? next;
    return [{ replicaId, isSpent: membership === "removed" && !alive, near }];
  });
  const hidden = all.filter(({ isSpent }) => isSpent).slice(0, -MOST_SPENT);
  return all.filter((outsider) => !hidden.includes(outsider));
}

/** The replicas and clients that the stage shows for a frame without those that have left. `shop` is the client whose window is open. */
export function shownMembers(frame: Frame, scope: StageScope = "all", shop?: ClientId): StageCast {
  const { cluster, network } = frame.config;
  const ring = frame.group === undefined ? replicaIds(frame.replicas.length) : votersOf(frame.group.members);
  const regions = cluster.regions
    .map((region) => ({ ...region, replicas: region.replicas.filter((id) => ring.includes(id)) }))
    .filter(({ replicas }) => replicas.length > 0);
  // The client whose window is open is not drawn, because the window replaces it.
  const clients = frame.clients.filter(({ clientId }) => clientId !== shop);
  return {
    ring,
    outside: outsidersOf(frame, ring),
    // The client of a removed replica moves with the ring, to the place that it has once that replica has left.
    clients: clients.map(({ clientId, home }) => ({
      clientId,
      home: ring.find((id) => id >= home) ?? ring[0] ?? home,
    })),
    groups: frame.groups,
    regions,
    gaps: distantGaps(network, regions),
    scope,
  };
}

/** A key that changes exactly when the replicas have to be placed again. */
export function membersKey({ width, height }: StageSize, members: StageMembers): string {
  const clients = members.clients.map(({ clientId, home }) => `${clientId}@${home}`);
  const regions = members.regions?.map(({ name, replicas }) => `${name}:${replicas}`).join(";");
  const gaps = members.gaps?.map(({ roundTrip }) => roundTrip);
  const far = members.far?.map(({ replicaId, distance, step }) => `${replicaId}:${distance}:${step}`);
  return `${width}x${height} ${members.scope} ${members.ring} ${clients} ${regions} ${gaps} ${far}`;
}

/** A key that changes exactly when the outsiders have to be placed again, while the members stay. */
export function outsideKey({ outside = [] }: StageCast): string {
  return outside.map(({ replicaId, isSpent }) => `${replicaId}${isSpent ? "-" : "+"}`).join("");
}

/** A key that changes exactly when the layout has to be computed again. */
export function layoutKey(size: StageSize, cast: StageCast): string {
  const { groups, healed, readsLogs, loser, faulty, feeder, held } = cast;
  const figures = `${membersKey(size, cast)} ${outsideKey(cast)} ${feeder} ${held?.at.x} ${held?.at.y}`;
  return `${figures} ${groups.join("|")} ${healed?.join("|")} ${readsLogs} ${loser} ${faulty}`;
}
