/** Converts a line that the user draws across the stage into a network partition. */

import { type Address, CONTROLLER, isClient } from "../../../base/ids.ts";
import { displayName } from "../../names/shownNames.ts";
import { centreOf, crossProduct, type Point } from "../geometry.ts";
import type { ClientHome } from "../stage/stageInput.ts";
import { type StageLayout, undirectedLinkKey } from "../stage/stageLayout.ts";

export interface DrawnPartition {
  /** The two groups. The one with the lowest replica is first, and replicas come before clients. */
  readonly groups: readonly [readonly Address[], readonly Address[]];
  readonly crossedLinkKeys: ReadonlySet<string>;
  /** The two groups as text: "r1 r2 c1 | r3 r4 r5". */
  readonly groupsText: string;
}

/** Splits the cluster along the line through `a` and `b`. Returns undefined if it separates only clients, or nothing. */
export function partitionAlongLine(layout: StageLayout, a: Point, b: Point): DrawnPartition | undefined {
  const positions: readonly (readonly [Address, Point])[] = [
    ...layout.replicas.map((replica): [Address, Point] => [replica.replicaId, replica]),
    ...(layout.controller ? [[CONTROLLER, centreOf(layout.controller)] as const] : []),
    ...layout.clients.map((client): [Address, Point] => [client.clientId, centreOf(client.box)]),
  ];
  const isFirst = (point: Point) => crossProduct(a, b, point) > 0;
  const firstReplica = layout.replicas[0];
  if (firstReplica === undefined) return undefined;
  const firstReplicaSide = isFirst(firstReplica);
  const nearGroup = positions.flatMap(([address, point]) => (isFirst(point) === firstReplicaSide ? [address] : []));
  const farGroup = positions.flatMap(([address, point]) => (isFirst(point) === firstReplicaSide ? [] : [address]));
  if (farGroup.every(isClient)) return undefined;
  const crossedLinks = layout.links.filter(({ from, to }) => nearGroup.includes(from) !== nearGroup.includes(to));
  return {
    groups: [nearGroup, farGroup],
    crossedLinkKeys: new Set(crossedLinks.map(({ from, to }) => undirectedLinkKey(from, to))),
    groupsText: [nearGroup, farGroup].map((group) => group.map(displayName).join(" ")).join("  |  "),
  };
}

/** A client that is not on the stage stays with its replica. In no group, it would be cut off from both sides. */
export function withUndrawnClients(
  groups: DrawnPartition["groups"],
  clients: readonly ClientHome[],
): readonly (readonly Address[])[] {
  const undrawn = clients.filter(({ clientId }) => !groups.flat().includes(clientId));
  return groups.map((group) => [
    ...group,
    ...undrawn.flatMap(({ clientId, homeReplica }) => (group.includes(homeReplica) ? clientId : [])),
  ]);
}
