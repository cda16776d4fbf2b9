/** Lays out the stage, the main diagram of replicas, clients and links. The result does not depend on time. */

import { type Address, type ClientId, CONTROLLER, isClient, type ReplicaId } from "../../../base/ids.ts";
import type { CountdownBox, InSyncOutline } from "../controller/controllerOverlays.ts";
import type { placeFaultBadge } from "../faults/faultBadgePlacement.ts";
import type { computePartitionBoundary, PartitionBoundary } from "../faults/partitionBoundary.ts";
import type { findAskedReplica } from "../faults/partitionedClients.ts";
import { partitionGroupIndex } from "../faults/partitionGroups.ts";
import type { PartitionLabel, placePartitionLabel } from "../faults/tagPlacement.ts";
import {
  type Box,
  type Circle,
  centreOf,
  clampBetween,
  distance,
  distanceToBox,
  gapBetween,
  inflateBox,
  type Segment,
  segmentsOf,
} from "../geometry.ts";
import type { placeRegionDistances, withDistantLinks } from "../network/distantLinks.ts";
import { type DistanceLabels, type LinkLayout, withLabels } from "../network/linkLabels.ts";
import {
  type DrawnLink,
  flattenPath,
  type LinkPath,
  reversePath,
  routeLink,
  withPartitionCrossing,
} from "../network/linkPaths.ts";
import type { placeRegions } from "../network/regionBoxes.ts";
import { findBestFit, type RegionBox, type StageFit } from "./fitToViewport.ts";
import { addObstacles, type Obstacles } from "./freeSpace.ts";
import {
  type AnchoredBox,
  type CardPlacement,
  type ClientPlacement,
  clientBoxes,
  type ReplicaPosition,
  replicaDisc,
} from "./labelPlacement.ts";
import type { StageInput } from "./stageInput.ts";
import type { StageSize } from "./stageSizes.ts";

export interface ReplicaLayout extends ReplicaPosition {
  readonly card: CardPlacement;
  /** Box for the badge that lists the machine's faults. Undefined if there are none. */
  readonly faultBadge: AnchoredBox | undefined;
  /** Box for the note on lost writes that only this replica had. Without one, the card's title reports them. */
  readonly lossNote?: Box | undefined;
  readonly touchRadius: number;
}

export interface ClientLayout {
  readonly clientId: ClientId;
  /** The replica beside which the client stands: its home, or one on its own side of a partition. */
  readonly anchorReplica: ReplicaId;
  readonly clientBox: Box;
  /** Box for the text about the client's last request. Undefined if that text only appears on demand. */
  readonly label: Box | undefined;
  /** The edge of the client's box at which the label starts, so that it extends towards the replica. */
  readonly align: "start" | "end";
  /** Width of the margin that also reacts to touch. */
  readonly touchMargin: number;
}

/** The position of every element, in stage units. */
export interface StageLayout extends Pick<StageFit, "area" | "sizes" | "mapScale" | "controller"> {
  readonly size: StageSize;
  readonly replicas: readonly ReplicaLayout[];
  /** Replicas that a lesson mentions before they join. */
  readonly announcedReplicas?: readonly ReplicaLayout[];
  readonly clients: readonly ClientLayout[];
  /** Free space for a short caption, for clients without a `label`. */
  readonly spareLabels?: ReadonlyMap<ClientId, Box>;
  /** True if the clients are in side columns, where their links are only drawn on demand. */
  readonly hasClientColumns: boolean;
  readonly links: readonly LinkLayout[];
  readonly partitionBoundary: PartitionBoundary | undefined;
  /** Box for the partition's label. Undefined if it would cover something. */
  readonly partitionLabel: PartitionLabel | undefined;
  /** The line of a partition that has healed or is only planned. */
  readonly faintBoundary: PartitionBoundary | undefined;
  readonly regions: readonly RegionBox[];
  readonly inSync?: InSyncOutline;
  readonly countdowns?: readonly CountdownBox[];
  /** Everything that is always drawn, for overlays that need to find free space. */
  readonly obstacles: Obstacles;
  /** The path of messages between two replicas or clients; undefined when one of them is not on the stage. */
  readonly pathBetween: (from: Address, to: Address) => LinkPath | undefined;
}

/** The layout steps that are loaded lazily through `fullLayout.ts`. */
export interface LazyLayoutSteps {
  readonly withDistantLinks: typeof withDistantLinks;
  readonly computePartitionBoundary: typeof computePartitionBoundary;
  readonly findAskedReplica: typeof findAskedReplica;
  readonly placePartitionLabel: typeof placePartitionLabel;
  readonly placeRegions: typeof placeRegions;
  readonly placeRegionDistances: typeof placeRegionDistances;
  readonly placeFaultBadge: typeof placeFaultBadge;
}

/** How far a client's status icon sticks out from its corner. */
export const STATUS_ICON_OVERHANG = 10;

/** Adds links and labels to the figures in `fit`. Partition lines, regions, distances and badges need `lazySteps`. */
export function computeStageLayout(
  size: StageSize,
  input: StageInput,
  fit: StageFit = findBestFit(size, input),
  lazySteps?: LazyLayoutSteps,
): StageLayout {
  const { area, sizes, mapScale, positions, cards, clientPlacements, controller } = fit;
  const hasClientColumns = fit.clientArrangement === "columns";
  const unroutedLinks = buildLinks(fit, input, createPathLookup(size, fit, [], []));
  const fixedObstacles: Obstacles = {
    size,
    discs: positions.map((position) => replicaDisc(position, sizes)),
    boxes: [...cards, ...clientPlacements.flatMap(clientBoxes), ...(controller ? [controller] : [])],
    partitionLines: [],
    links: unroutedLinks.flatMap(({ from, path }) => (hasClientColumns && isClient(from) ? [] : flattenPath(path))),
  };
  const partitionBoundary = lazySteps?.computePartitionBoundary(input.groups, fit, unroutedLinks, fixedObstacles);
  const faintBoundary = lazySteps?.computePartitionBoundary(
    input.faintGroups ?? [],
    fit,
    unroutedLinks,
    fixedObstacles,
  );
  const statusIconBoxes = clientPlacements.map(({ clientBox }) => ({
    ...inflateBox(clientBox, STATUS_ICON_OVERHANG),
    height: 2 * STATUS_ICON_OVERHANG,
  }));
  const lines = partitionBoundary?.lines.flatMap(segmentsOf) ?? [];
  const partitionLines = [...lines, ...(partitionBoundary?.marks.flatMap(segmentsOf) ?? [])];
  const regions = lazySteps?.placeRegions(input.regions ?? [], fit, { ...fixedObstacles, partitionLines }) ?? [];
  const titles = regions.map(({ label }) => label);
  const partitionLabel =
    partitionBoundary &&
    lazySteps?.placePartitionLabel(
      partitionBoundary.lines,
      addObstacles(fixedObstacles, [...statusIconBoxes, ...titles]),
      sizes,
    );
  const obstaclesWithBoundary = addObstacles({ ...fixedObstacles, partitionLines }, [partitionLabel, ...titles]);
  const pathBetween = createPathLookup(size, fit, lines, input.groups);
  const drawnLinks = buildLinks(fit, input, pathBetween, ({ clientId, homeReplica }) => {
    const client = input.clients.find((candidate) => candidate.clientId === clientId);
    // A client that found no space on its own side has a disconnected link to its home instead.
    const isOnOwnSide =
      partitionGroupIndex(input.groups, clientId) === partitionGroupIndex(input.groups, homeReplica.replicaId);
    const askedReplica = client && isOnOwnSide ? lazySteps?.findAskedReplica(client, fit, input.groups) : undefined;
    // A link across a bend of the partition line would look blocked, so it stays with the replica beside the client.
    return askedReplica !== undefined && pathBetween(clientId, askedReplica)?.partitionFraction === undefined
      ? askedReplica
      : undefined;
  });
  const gaps: DistanceLabels = lazySteps?.placeRegionDistances(drawnLinks, input, obstaclesWithBoundary, regions) ?? {
    overridesByLink: new Map(),
    obstacles: obstaclesWithBoundary,
  };
  const distances = lazySteps?.withDistantLinks(drawnLinks, input, gaps) ?? gaps;
  const replicas = replicasOf(fit, input, distances.obstacles, lazySteps);
  const obstacles = addObstacles(
    distances.obstacles,
    replicas.map(({ faultBadge }) => faultBadge),
  );
  const links = withLabels(drawnLinks, { ...distances, obstacles });
  const clients = clientsOf(fit, replicas);
  return {
    size,
    area,
    sizes,
    mapScale,
    controller,
    replicas,
    clients,
    hasClientColumns,
    links,
    partitionBoundary,
    partitionLabel,
    faintBoundary,
    regions,
    obstacles,
    pathBetween,
  };
}

function buildLinks(
  { links, clientPlacements }: StageFit,
  { ring, nonVoters = [] }: StageInput,
  pathBetween: StageLayout["pathBetween"],
  findTargetReplica?: (client: ClientPlacement) => ReplicaId | undefined,
): readonly DrawnLink[] {
  const members = [...ring, ...nonVoters.flatMap(({ replicaId, isRemoved }) => (isRemoved ? [] : replicaId))];
  const endpointPairs = [
    ...links.map(({ a, b }) => [a.replicaId, b.replicaId] as const),
    // These have no path in a cluster without a controller.
    ...members.map((id) => [id, CONTROLLER] as const),
    ...clientPlacements.map(
      (client) => [client.clientId, findTargetReplica?.(client) ?? client.homeReplica.replicaId] as const,
    ),
  ];
  return endpointPairs.flatMap(([from, to]) => {
    const path = pathBetween(from, to);
    return path === undefined ? [] : [{ from, to, path }];
  });
}

/** Approximates a wide box, plus a margin of `padding`, by a row of circles. */
function approximateWithDiscs({ x, y, width, height }: Box, padding: number): readonly Circle[] {
  const gaps = Math.ceil(width / Math.max(1, height));
  return Array.from({ length: gaps + 1 }, (_, index) => ({
    x: x + height / 2 + ((width - height) * index) / gaps,
    y: y + height / 2,
    radius: height / 2 + padding,
  }));
}

/** Returns a function for the path between two figures. It computes each path once, when it is needed. */
function createPathLookup(
  size: StageSize,
  { positions, cards, clientPlacements, sizes, clientArrangement, controller }: StageFit,
  partitionLines: readonly Segment[],
  groups: StageInput["groups"],
): StageLayout["pathBetween"] {
  const discs = new Map<Address, Circle>(
    positions.map((position) => [position.replicaId, replicaDisc(position, sizes)]),
  );
  const shapeByAddress = new Map<Address, Circle | Box>([
    ...discs,
    ...clientPlacements.map(({ clientId, clientBox }) => [clientId, clientBox] as const),
  ]);
  if (controller) shapeByAddress.set(CONTROLLER, controller);
  const pathCache = new Map<string, LinkPath>();
  return (from, to) => {
    const name = `${from}-${to}`;
    if (pathCache.has(name)) return pathCache.get(name);
    const [first, second] = orderEndpoints(from, to);
    const [a, b] = [shapeByAddress.get(first), shapeByAddress.get(second)];
    if (a === undefined || b === undefined || a === b) return undefined;
    // Leave space for a partition line between a glyph and a passing link.
    const otherDiscs = [...discs.values()].flatMap((disc) =>
      disc === a || disc === b ? [] : [{ ...disc, radius: disc.radius + sizes.minGap }],
    );
    // Non-voters are placed last, so their links must route around the existing cards and clients.
    if (
      !isClient(first) &&
      positions.some(({ replicaId, offRingSizes }) => offRingSizes && (replicaId === from || replicaId === to))
    )
      otherDiscs.push(
        ...[...cards, ...clientPlacements.map(({ clientBox }) => clientBox)].flatMap((box) =>
          approximateWithDiscs(box, sizes.minGap),
        ),
      );
    const areOnSameSide = partitionGroupIndex(groups, from) === partitionGroupIndex(groups, to);
    // A curve must stay on the stage, and a link within one group must not cross the partition line.
    const isAllowed = (bentPath: LinkPath) =>
      flattenPath(bentPath).every(({ b: { x, y } }) => Math.min(x, y, size.width - x, size.height - y) >= 0) &&
      !(areOnSameSide && withPartitionCrossing(bentPath, partitionLines).partitionFraction !== undefined);
    // The partition line ignores the links of clients in columns, so it may cross one without blocking its messages.
    const mayPassBehind = clientArrangement === "columns" && isClient(first) && areOnSameSide;
    const path = withPartitionCrossing(
      routeLink(a, b, otherDiscs, sizes.linkGap, isAllowed),
      mayPassBehind ? [] : partitionLines,
    );
    return pathCache.set(`${first}-${second}`, path).set(`${second}-${first}`, reversePath(path)).get(name);
  };
}

/** Touch target sizes where space allows: a replica's minimum radius and a client's maximum margin. */
const TOUCH_TARGET_PX = { replica: 22, client: 8 };

function replicasOf(
  fit: StageFit,
  { faultyIds = [] }: StageInput,
  initialObstacles: Obstacles,
  lazySteps?: LazyLayoutSteps,
): readonly ReplicaLayout[] {
  const { positions, cards, clientPlacements, sizes } = fit;
  let obstacles = initialObstacles;
  return cards.map((card) => {
    const { replica } = card;
    const faultBadge = faultyIds.includes(replica.replicaId)
      ? lazySteps?.placeFaultBadge(replica, fit, obstacles)
      : undefined;
    obstacles = addObstacles(obstacles, [faultBadge]);
    const touchRadius = Math.min(
      Math.max(TOUCH_TARGET_PX.replica, (replica.offRingSizes ?? sizes).outerRadius),
      ...positions.flatMap((position) => (position === replica ? [] : [distance(replica, position) / 2])),
      ...clientPlacements.map(({ clientBox }) => distanceToBox(replica, clientBox)),
    );
    return { ...replica, card, faultBadge, touchRadius };
  });
}

function clientsOf({ clientPlacements }: StageFit, replicas: readonly ReplicaLayout[]): readonly ClientLayout[] {
  return clientPlacements.map(({ clientId, homeReplica, clientBox, label }) => {
    const clearance = Math.min(
      ...clientPlacements.flatMap((placement) =>
        placement.clientBox === clientBox ? [] : [gapBetween(clientBox, placement.clientBox) / 2],
      ),
      // The margin has corners, which reach further than its sides.
      ...replicas.map((replica) => (distanceToBox(replica, clientBox) - replica.touchRadius) / Math.SQRT2),
    );
    const align = centreOf(clientBox).x < homeReplica.x ? "start" : "end";
    return {
      clientId,
      anchorReplica: homeReplica.replicaId,
      clientBox,
      label,
      align,
      touchMargin: clampBetween(0, Math.floor(clearance), TOUCH_TARGET_PX.client),
    };
  });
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
