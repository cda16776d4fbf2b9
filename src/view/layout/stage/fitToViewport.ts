/**
 * Chooses the cluster layout for a viewport. For each candidate layout, binary-search the largest scale at which
 * nothing overlaps. Multiply that scale by a penalty for any detail the layout hides, and pick the highest score.
 */
import { assertDefined } from "../../../base/assert.ts";
import type { Region } from "../../../model/protocol/config/config.ts";
import { type Box, boundsOf, centreOf, distance, distanceToSegment, linesBetween, type Point } from "../geometry.ts";
import type { layoutRegionMaps } from "../network/regionMap.ts";
import { CLIENT_COLUMN_WIDTH } from "./clientColumns.ts";
import {
  type CardPlacement,
  type ClientPlacement,
  clientLinkLength,
  findReplicaPosition,
  placeCard,
  placeClient,
  type ReplicaPosition,
  type StageArrangement,
} from "./labelPlacement.ts";
import {
  type ClientArrangement,
  type LayoutCandidate,
  listLayoutCandidates,
  SMALL_CLUSTER_SIZE,
  type StageShape,
} from "./layoutCandidates.ts";
import { placeOnRing, placePairInRow } from "./ring.ts";
import type { ControllerBox, StageMembers } from "./stageInput.ts";
import {
  CARD_LINE_HEIGHT,
  LARGE_TEXT_SIZE,
  STAGE_SCOPES,
  type StageSize,
  type StageSizes,
  stageSizes,
} from "./stageSizes.ts";

export interface RegionBox extends Region {
  readonly box: Box;
  /** The title, inside `box`. */
  readonly label: Box;
}

/** The position of every element when there is no partition. Clients in columns are placed later. */
export interface StageFit extends StageArrangement, Pick<LayoutCandidate, "shape" | "clientArrangement"> {
  readonly controller?: ControllerBox | undefined;
  /** Units for each microsecond of round trip on a map of regions; undefined without a map. */
  readonly mapScale: number | undefined;
  readonly regionBoxes?: readonly RegionBox[] | undefined;
}

/** Factor from one scale to the next smaller one. */
const SCALE_STEP = 0.96;

/** Minimum link length at scale 1, for small clusters, narrow cards and large clusters. */
const MIN_LINK_LENGTH = { few: 135, narrow: 105, many: 44 };

/** Returns the centres of the replicas on a ring in a box. */
export type RingPlacer = (area: Box) => readonly Point[];

export interface RegionFramer extends Pick<StageArrangement, "isAllowed"> {
  /** Adds the regions' boxes. Returns undefined if they do not fit. */
  readonly finish: (fit: StageFit) => StageFit | undefined;
}

/** Lazily loaded alternatives to the evenly spaced ring. */
interface Placers {
  readonly placeRing?: RingPlacer | undefined;
  readonly layOutMaps?: typeof layoutRegionMaps;
  readonly framer?: RegionFramer | undefined;
}

/** Returns the highest-scoring layout for this stage size. The replicas go round the ring in the order given. */
export function findBestFit(size: StageSize, members: StageMembers, placers: Placers = {}): StageFit {
  const { ring, scope = "all" } = members;
  const largest = STAGE_SCOPES[scope].maxScale * Math.sqrt(3 / Math.max(3, ring.length));
  let best: { readonly fit: StageFit; readonly score: number } | undefined;
  for (const candidate of listLayoutCandidates(members)) {
    // Binary search over steps down from the largest scale. The first probe usually settles it: the best plan fits at
    // full scale, and other plans do not fit even at the smallest scale that could win.
    const minScale = Math.max(candidate.variant.minScale, (1.001 * (best?.score ?? 0)) / candidate.score);
    let tooLargeStep = -1;
    let fittingStep = Math.floor(Math.log(minScale / largest) / Math.log(SCALE_STEP)) + 1;
    const first = best === undefined ? 0 : fittingStep - 1;
    for (
      let step = first;
      tooLargeStep < step && step < fittingStep;
      step = Math.floor((tooLargeStep + fittingStep) / 2)
    ) {
      const scale = largest * SCALE_STEP ** step;
      const fit = tryCandidate(
        size,
        members,
        candidate,
        stageSizes(scope, candidate.variant, scale, members.showsIndex),
        placers,
      );
      if (fit === undefined) tooLargeStep = step;
      else [fittingStep, best] = [step, { fit, score: scale * candidate.score }];
    }
  }
  if (best === undefined && placers.framer) return findBestFit(size, members, { ...placers, framer: undefined });
  // If nothing fits, for example during a resize, show part of a larger layout.
  return best?.fit ?? findBestFit({ width: 1.2 * size.width + 20, height: 1.2 * size.height + 20 }, members, placers);
}

/** Places every element at these sizes. Returns undefined if one does not fit. */
function tryCandidate(
  size: StageSize,
  members: StageMembers,
  { shape, clientArrangement, spacing }: LayoutCandidate,
  sizes: StageSizes,
  { placeRing, layOutMaps, framer }: Placers,
): StageFit | undefined {
  const { controller } = members;
  const area = usableArea(size, sizes, clientArrangement, controller?.reservedHeight);
  const regions = members.regionRoundTrips?.length ? (members.regions ?? []).map(({ replicas }) => replicas) : [];
  const mayShiftSideways =
    clientArrangement === "beside" &&
    !placeRing &&
    members.ring.length === SMALL_CLUSTER_SIZE &&
    sizes.textSize === LARGE_TEXT_SIZE;
  const innerAreas = innerFields(area, sizes, shape, clientArrangement, mayShiftSideways);
  const placements: Pick<StageFit, "positions" | "mapScale">[] =
    shape === "map"
      ? [...(layOutMaps?.(size, members.regions ?? [], members.regionRoundTrips ?? [], sizes, innerAreas) ?? [])]
      : innerAreas.flatMap((innerArea) => placeRingOrRow(innerArea, area, shape, sizes, members, placeRing));
  // In a compact layout, prefer a larger region map to wider margins.
  if (sizes.isTerse) placements.sort((a, b) => (b.mapScale ?? 0) - (a.mapScale ?? 0));
  for (const { positions, mapScale } of placements) {
    const links = linesBetween(positions);
    // On a region map, there are too few places for cards to avoid the controller's links as well.
    const controllerLinks =
      controller && shape === "ring" ? positions.map((b) => ({ a: centreOf(controller), b })) : [];
    const replicasOnly = {
      controller,
      controllerLinks,
      area,
      axisX: mayShiftSideways ? centreOf(boundsOf(positions)).x : undefined,
      sizes,
      positions,
      links,
      cards: [],
      clientPlacements: [],
      spacing,
      regions,
      shape,
      clientArrangement,
      mapScale,
      isAllowed: framer?.isAllowed,
    };
    const fitWithCards = withCards({ ...replicasOnly, isOffCentre: placeRing !== undefined });
    if (fitWithCards === undefined) continue;
    // On a region map, cards may block the only position left for a client. If so, place the clients first.
    const placeClientsFirst = () => {
      const fitWithClients = shape === "map" ? withClients(replicasOnly, members) : undefined;
      return fitWithClients && withCards(fitWithClients);
    };
    const completeFit =
      clientArrangement === "columns" || clientArrangement === "none"
        ? fitWithCards
        : (withClients(fitWithCards, members) ?? placeClientsFirst());
    const framedFit = completeFit && framer ? framer.finish(completeFit) : completeFit;
    if (framedFit !== undefined) return framedFit;
  }
  return undefined;
}

/** The stage minus its margin, a strip at the top and the client columns. */
function usableArea(
  { width, height }: StageSize,
  { scale }: StageSizes,
  clientArrangement: ClientArrangement,
  top = 0,
): Box {
  const margin = Math.max(3, 10 * scale ** 2);
  const sideMargin = clientArrangement === "columns" ? CLIENT_COLUMN_WIDTH + margin : margin;
  return { x: sideMargin, y: top + margin, width: width - 2 * sideMargin, height: height - top - 2 * margin };
}

/** Candidate bounding boxes for the replica centres, with the most generous margins first. */
function innerFields(
  area: Box,
  sizes: StageSizes,
  shape: StageShape,
  clientArrangement: ClientArrangement,
  mayShiftSideways: boolean,
): readonly Box[] {
  const { outerRadius, card, cardGap, clientSize, detail, isTerse, clientLabel } = sizes;
  const clientMargin =
    outerRadius + Math.max(clientLinkLength(sizes) + clientSize.width, clientLabel ? clientLabel.width + cardGap : 0);
  const sideCardMargin = outerRadius + cardGap + card.width;
  const stackedCardMargin = outerRadius + cardGap + card.height;
  const wideMargins = [Math.max(clientMargin, sideCardMargin), clientMargin];
  // A phone's stage has no margin of its own.
  const edge = isTerse && sizes.backlogLines === 2 ? 8 : 0;
  // A slimmer ring keeps its links clear of the narrow cards below its outermost replicas.
  const slimMargins = sizes.isNarrow ? [(outerRadius + card.width) / 2] : [];
  const narrow = [
    sideCardMargin,
    outerRadius + card.width / 2,
    ...slimMargins,
    Math.max(outerRadius, card.width / 2),
    outerRadius,
  ].map((margin) => Math.max(margin, outerRadius + edge));
  const sides = new Set(
    clientArrangement === "beside" ? wideMargins : shape === "ring" ? narrow : [...wideMargins, ...narrow],
  );
  // Reserve space below a plain card for a note on lost writes.
  const extraHeights = detail === "plain" && !isTerse && shape !== "row" ? [2 * CARD_LINE_HEIGHT] : [];
  const cardBelowMargins = [...extraHeights, 0].map(
    (extraHeight) => [outerRadius, stackedCardMargin + extraHeight] as const,
  );
  // A full card is tall, so it fits better beside its glyph.
  const usualMargins =
    detail === "full"
      ? [[outerRadius, outerRadius] as const, ...cardBelowMargins]
      : [...cardBelowMargins, [outerRadius, outerRadius] as const];
  const verticalMargins = [
    ...usualMargins,
    [stackedCardMargin, stackedCardMargin] as const,
    [outerRadius + clientLinkLength(sizes) + clientSize.height, stackedCardMargin] as const,
  ];
  const inset = (left: number, right: number, top: number, bottom: number): Box => ({
    x: area.x + left + 1,
    y: area.y + top + 1,
    width: area.width - (left + right) - 2,
    height: area.height - top - bottom - 2,
  });
  // If cards do not fit on both sides, the ring shifts to fit them on the right, where the clients need space too.
  const shiftedAreas = mayShiftSideways
    ? [inset(card.width + cardGap, sideCardMargin, outerRadius, outerRadius + clientSize.height)]
    : [];
  return [...sides]
    .flatMap((margin) => [
      ...verticalMargins.map(([top, bottom]) => inset(margin, margin, top, bottom)),
      ...(margin === sideCardMargin ? shiftedAreas : []),
    ])
    .filter(({ width, height }) => width >= 0 && height >= 0);
}

/** Places the replicas on a ring or in a row, sorted by id. Returns an empty list if their links do not fit. */
function placeRingOrRow(
  innerArea: Box,
  area: Box,
  shape: StageShape,
  sizes: StageSizes,
  { ring }: StageMembers,
  placeRing: RingPlacer | undefined,
) {
  // On a short stage, flattening the ring makes the links longer.
  const widest = Math.max(1.35, (0.8 * area.width) / area.height);
  const isRing = shape === "ring";
  const points = isRing
    ? (placeRing?.(innerArea) ?? placeOnRing(innerArea, ring.length, widest))
    : placePairInRow(innerArea, 400 * sizes.scale);
  if (!hasRoomForLinks(points, sizes, isRing)) return [];
  const positions = ring.map(
    (replicaId, index): ReplicaPosition => ({ replicaId, ...assertDefined(points[index], "a place on the ring") }),
  );
  return [{ positions: positions.sort((a, b) => a.replicaId - b.replicaId), mapScale: undefined }];
}

/** Whether links are long enough to follow a message, and a partition line fits between the glyphs and links. */
function hasRoomForLinks(
  points: readonly Point[],
  { outerRadius, scale, minGap, isTerse, isNarrow }: StageSizes,
  isRing: boolean,
): boolean {
  const smallClusterLength = isNarrow ? MIN_LINK_LENGTH.narrow : MIN_LINK_LENGTH.few;
  const shortest =
    2 * outerRadius +
    Math.max(2 * minGap, scale * (points.length <= SMALL_CLUSTER_SIZE ? smallClusterLength : MIN_LINK_LENGTH.many));
  // In a compact layout, the link between a replica's two neighbours may curve around it.
  const clearance = isTerse && points.length > SMALL_CLUSTER_SIZE ? 0.7 * outerRadius : outerRadius + minGap;
  return points.every((point, index) => {
    const [a = point, b = point] = [points.at(index - 1), points[(index + 1) % points.length]];
    if (a === point) return true;
    return distance(a, point) >= shortest && (!isRing || distanceToSegment(point, { a, b }) >= clearance);
  });
}

/** Places the cards without moving replicas or clients. Returns undefined if a card does not fit. */
export function withCards(from: StageFit): StageFit | undefined {
  const cards: CardPlacement[] = [];
  const arrangement = { ...from, cards };
  for (const position of from.positions) {
    const card = placeCard(position, from.sizes.card, arrangement);
    if (card === undefined) return undefined;
    cards.push(card);
  }
  return arrangement;
}

function withClients(from: StageFit, { clients }: StageMembers): StageFit | undefined {
  const clientPlacements: ClientPlacement[] = [];
  const arrangement = { ...from, clientPlacements };
  for (const { clientId, homeReplica } of clients) {
    const placement = placeClient(clientId, findReplicaPosition(homeReplica, from), arrangement);
    if (placement === undefined) return undefined;
    clientPlacements.push(placement);
  }
  return arrangement;
}
