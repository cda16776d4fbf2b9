/** Lays out the stage, the main diagram of replicas, clients and links. The result does not depend on time. */

import { type Address, CONTROLLER, isClient } from "../../../base/ids.ts";
import type { ControllerBox } from "../controller/controllerPlacement.ts";
import type { computePartitionBoundary, PartitionBoundary } from "../faults/partitionBoundary.ts";
import { partitionGroupIndex } from "../faults/partitionGroups.ts";
import {
  type Box,
  boundsOf,
  boxCentredAt,
  cornersOf,
  inflateBox,
  linesBetween,
  type Point,
  type Segment,
  segmentsOf,
} from "../geometry.ts";
import { type LinkLayout, labelLinks } from "../network/linkLabels.ts";
import {
  type DrawnLink,
  flattenPath,
  type LinkPath,
  reversePath,
  routeLink,
  withPartitionCrossing,
} from "../network/linkPaths.ts";
import { type Arrangement, arrangeBoxes, type StageFigures } from "./arrangeBoxes.ts";
import type { ReplicaLayout } from "./clientSlots.ts";
import { addObstacles, type Obstacles } from "./freeSpace.ts";
import { listReachableReplicas, moveClientsToTheirSides, moveDraggedReplica } from "./movedFigures.ts";
import type { StageInput } from "./stageInput.ts";
import type { StageSize } from "./stageSizes.ts";

/** The position of every element, in stage units. */
export interface StageLayout
  extends Pick<Arrangement, "size" | "sizes" | "replicas" | "clients" | "clientPlaces" | "regions"> {
  /** Replicas that a lesson mentions before they join. */
  readonly announcedReplicas: readonly ReplicaLayout[];
  readonly controller: ControllerBox | undefined;
  /** True if the clients are in side columns, where their links are only drawn on demand. */
  readonly hasClientColumns: boolean;
  readonly links: readonly LinkLayout[];
  readonly partitionBoundary: PartitionBoundary | undefined;
  /** The line of a partition that the user is about to create. */
  readonly plannedBoundary: PartitionBoundary | undefined;
  /** Everything that a message's label must not cover. */
  readonly obstacles: Obstacles;
  /** The path of messages between two replicas or clients; undefined when one of them is not on the stage. */
  readonly pathBetween: (from: Address, to: Address) => LinkPath | undefined;
}

/** A leader's outline and a client's status icon stick out from their boxes by this much. */
const OUTLINE_WIDTH = 3;
/** The links of a larger cluster are straight, and pass under the boxes in their way. */
const MAX_REPLICAS_WITH_CURVES = 9;
/** The space between a box and a link that curves around it, in which a partition line can pass. */
const CURVE_CLEARANCE = 10;

const PARTITION_CLEARANCE = { width: 12, height: 12 };

/** Without `tracePartition`, which is loaded lazily, the layout has no partition lines. */
export function computeStageLayout(
  size: StageSize,
  input: StageInput,
  tracePartition?: typeof computePartitionBoundary,
): StageLayout {
  const { controller, groups, plannedGroups = [], absentIds = [], announcedIds = [] } = input;
  const slots = moveDraggedReplica(moveClientsToTheirSides(arrangeBoxes(size, input), input), input);
  const announcedReplicas = slots.replicas.filter(({ replicaId }) => announcedIds.includes(replicaId));
  const replicas = slots.replicas.filter(({ replicaId }) => !absentIds.includes(replicaId));
  const figures = { ...slots, replicas: [...replicas, ...announcedReplicas], controller };
  const figureBoxes = [...figures.replicas, ...slots.clients].map(({ box }) => inflateBox(box, OUTLINE_WIDTH));
  const fixedObstacles = addObstacles({ size, boxes: figureBoxes }, [
    ...slots.reservedBoxes,
    ...slots.regions.map(({ label }) => label),
  ]);
  const trace = (sides: StageInput["groups"], passesOwnSide = false) => {
    const links = listLinks(figures, input, createPathLookup(figures, [], sides, passesOwnSide));
    return tracePartition?.(sides, figures, links, fixedObstacles);
  };
  // In a flat ring, the two sides' curves can cross, which leaves no way for a line. Straighter links leave one.
  const curvedBoundary = groups.length > 0 ? trace(groups) : undefined;
  const straightBoundary = curvedBoundary?.lines.length === 0 ? trace(groups, true) : undefined;
  const passesOwnSide = Boolean(straightBoundary?.lines.length);
  const partitionBoundary = passesOwnSide ? straightBoundary : curvedBoundary;
  const pathBetween = createPathLookup(
    figures,
    partitionBoundary?.lines.flatMap(segmentsOf) ?? [],
    groups,
    passesOwnSide,
  );
  const avoidedBoxes = [
    ...(partitionBoundary?.lines.flat() ?? []).map((point) => boxCentredAt(point, PARTITION_CLEARANCE)),
    ...slots.regions.flatMap(({ box }) => segmentsOf([...cornersOf(box), box]).map(({ a, b }) => boundsOf([a, b]))),
  ].map((box) => inflateBox(box, 1));
  const drawnLinks = listLinks(figures, input, pathBetween, true);
  return {
    ...labelLinks(drawnLinks, input, addObstacles(fixedObstacles, [partitionBoundary?.label]), avoidedBoxes),
    size,
    sizes: slots.sizes,
    replicas,
    announcedReplicas,
    clients: slots.clients,
    clientPlaces: slots.clientPlaces,
    regions: slots.regions,
    controller,
    hasClientColumns: slots.clientPlaces === "columns",
    partitionBoundary,
    plannedBoundary: plannedGroups.length > 0 ? trace(plannedGroups) : undefined,
    pathBetween,
  };
}

/** With `followsClients`, a client's link leads to the replica that it asks, unless the partition line would cross it. */
function listLinks(
  { replicas, clients }: StageFigures,
  input: StageInput,
  pathBetween: StageLayout["pathBetween"],
  followsClients = false,
): readonly DrawnLink[] {
  const { unlinkedIds = [], absentIds = [], groups } = input;
  const members = replicas.filter(({ replicaId: id }) => !unlinkedIds.includes(id) && !absentIds.includes(id));
  const clientEnds = clients.map(({ clientId, anchorReplica }, index): readonly [Address, Address] => {
    const home = input.clients[index];
    const isOnOwnSide = partitionGroupIndex(groups, clientId) === partitionGroupIndex(groups, anchorReplica);
    const reachableIds = followsClients && home && isOnOwnSide ? listReachableReplicas(home, input) : [];
    const asked = reachableIds.find((id) => id === home?.fallback) ?? reachableIds[0] ?? anchorReplica;
    return [clientId, pathBetween(clientId, asked)?.partitionFraction === undefined ? asked : anchorReplica];
  });
  return [
    ...linesBetween(members).map(({ a, b }) => [a.replicaId, b.replicaId] as const),
    // These have no path in a cluster without a controller.
    ...members.map(({ replicaId }) => [replicaId, CONTROLLER] as const),
    ...clientEnds,
  ].flatMap(([from, to]) => {
    const path = pathBetween(from, to);
    return path === undefined ? [] : [{ from, to, path }];
  });
}

/**
 * Returns a function for the path between two figures. It computes each path once, when it is needed. With
 * `passesOwnSide`, a link within a side of a partition may pass under the other boxes of that side.
 */
function createPathLookup(
  { size, replicas, clients, clientPlaces, controller }: StageFigures,
  partitionLines: readonly Segment[],
  groups: StageInput["groups"],
  passesOwnSide: boolean,
): StageLayout["pathBetween"] {
  const boxByAddress = new Map<Address, Box>([
    ...replicas.map(({ replicaId, box }) => [replicaId, box] as const),
    ...clients.map(({ clientId, box }) => [clientId, box] as const),
    ...(controller ? [[CONTROLLER, controller] as const] : []),
  ]);
  const avoidedReplicas = replicas.length > MAX_REPLICAS_WITH_CURVES ? [] : replicas;
  const pathCache = new Map<string, LinkPath>();
  return (from, to) => {
    const name = `${from}-${to}`;
    if (pathCache.has(name)) return pathCache.get(name);
    const [first, second] = orderEndpoints(from, to);
    const [a, b] = [boxByAddress.get(first), boxByAddress.get(second)];
    if (a === undefined || b === undefined || a === b) return undefined;
    const isOnOwnSide = (address: Address) =>
      partitionGroupIndex(groups, from) === partitionGroupIndex(groups, address);
    const areOnSameSide = isOnOwnSide(to);
    const isStraighter = passesOwnSide && areOnSameSide;
    const otherBoxes = avoidedReplicas
      .filter(({ replicaId, box }) => box !== a && box !== b && !(isStraighter && isOnOwnSide(replicaId)))
      .map(({ box }) => inflateBox(box, isStraighter ? 1.5 * CURVE_CLEARANCE : CURVE_CLEARANCE));
    // A curve must stay on the stage, and a link within one group must not cross the partition line.
    const isAllowed = (bentPath: LinkPath) =>
      flattenPath(bentPath).every(({ b: { x, y } }) => Math.min(x, y, size.width - x, size.height - y) >= 0) &&
      !(areOnSameSide && withPartitionCrossing(bentPath, partitionLines).partitionFraction !== undefined);
    // The partition line ignores the links of clients at the edges, so it may cross one without blocking its messages.
    const mayPassBehind = clientPlaces !== "beside" && isClient(first) && areOnSameSide;
    const route = routeLink(a, b, otherBoxes, OUTLINE_WIDTH, isAllowed);
    const path = withPartitionCrossing(route, mayPassBehind ? [] : partitionLines);
    return pathCache.set(`${first}-${second}`, path).set(`${second}-${first}`, reversePath(path)).get(name);
  };
}

/** The centre of a tag such as "your guess": above a replica's rows or, if a followed item may be there, on its top edge. */
export function findTagPoint({ replicas, sizes }: StageLayout, id: number | undefined): Point | undefined {
  const replica = replicas.find(({ replicaId }) => replicaId === id);
  const { body, freeHeight, isFollowing } = sizes;
  return replica && { x: replica.x, y: replica.box.y + (isFollowing ? 1 : body.y + freeHeight / 2) };
}

/** The key of the link between two replicas or clients, which is the same for both directions. */
export function undirectedLinkKey(a: Address, b: Address): string {
  const [first, second] = orderEndpoints(a, b);
  return `${first}-${second}`;
}

/** Two replicas or clients in the order in which their link is drawn: clients first, and else by id. */
function orderEndpoints(a: Address, b: Address): readonly [Address, Address] {
  const isFirst = isClient(a) === isClient(b) ? a < b : isClient(a);
  return isFirst ? [a, b] : [b, a];
}
