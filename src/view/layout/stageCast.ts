/** The replicas and clients that the stage shows, and everything else on which their places depend. */
import type { Address, ClientId, ReplicaId } from "../../base/ids.ts";
import type { Region } from "../../model/protocol/config.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import type { RegionGap } from "../../model/protocol/roundTrips.ts";
import { distantGaps } from "./regionMap.ts";
import type { StageScope, StageSize } from "./stageSizes.ts";

/** A client, and the replica beside which it stands while the network is whole. */
export interface ClientHome {
  readonly clientId: ClientId;
  readonly home: ReplicaId;
}

/** The members of a run. Only they and the size of the stage decide where the replicas stand. */
export interface StageMembers {
  readonly replicaCount: number;
  readonly clients: readonly ClientHome[];
  /** Regions, whose replicas are drawn together; undefined when there are none. */
  readonly regions?: readonly Region[];
  /** Round trips between all pairs of regions; undefined when they are hardly longer than those within a region. */
  readonly gaps?: readonly RegionGap[];
  /** Amount of detail. Absent: the whole picture. */
  readonly scope?: StageScope;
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
}

/** The replicas and clients that the stage shows for a frame. `shop` is the client whose window is open. */
export function shownMembers(frame: Frame, scope: StageScope = "all", shop?: ClientId): StageCast {
  const { cluster, network } = frame.config;
  return {
    replicaCount: frame.replicas.length,
    // The client whose window is open is not drawn, because the window replaces it.
    clients: shop === undefined ? frame.clients : frame.clients.filter(({ clientId }) => clientId !== shop),
    groups: frame.groups,
    regions: cluster.regions,
    gaps: distantGaps(network, cluster.regions),
    scope,
  };
}

/** A key that changes exactly when the replicas have to be placed again. */
export function membersKey({ width, height }: StageSize, members: StageMembers): string {
  const clients = members.clients.map(({ clientId, home }) => `${clientId}@${home}`);
  const regions = members.regions?.map(({ name, replicas }) => `${name}:${replicas}`).join(";");
  const gaps = members.gaps?.map(({ roundTrip }) => roundTrip);
  return `${width}x${height} ${members.scope} ${members.replicaCount} ${clients} ${regions} ${gaps}`;
}

/** A key that changes exactly when the layout has to be computed again. */
export function layoutKey(size: StageSize, cast: StageCast): string {
  const { groups, healed, readsLogs, loser, faulty } = cast;
  return `${membersKey(size, cast)} ${groups.join("|")} ${healed?.join("|")} ${readsLogs} ${loser} ${faulty}`;
}
