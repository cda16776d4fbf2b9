/**
 * Chooses the cluster layout for a viewport. For each candidate layout, binary-search the largest scale at which
 * nothing overlaps. Multiply that scale by a penalty for any detail the layout hides, and pick the highest score.
 */
import { present } from "../../../base/assert.ts";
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
export interface StageFit extends StageArrangement, Pick<LayoutCandidate, "shape" | "seating"> {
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

export interface RegionFramer extends Pick<StageArrangement, "allows"> {
  /** Adds the regions' boxes. Returns undefined if they do not fit. */
  readonly finish: (fit: StageFit) => StageFit | undefined;
}

/** Lazily loaded alternatives to the evenly spaced ring. */
interface Placers {
  readonly ringIn?: RingPlacer | undefined;
  readonly mapsIn?: typeof layoutRegionMaps;
  readonly framer?: RegionFramer | undefined;
}

/** Returns the highest-scoring layout for this stage size. The replicas go round the ring in the order given. */
export function findBestFit(size: StageSize, members: StageMembers, placers: Placers = {}): StageFit {
  const { ring, scope = "all" } = members;
  const largest = STAGE_SCOPES[scope].largest * Math.sqrt(3 / Math.max(3, ring.length));
  let best: { readonly fit: StageFit; readonly worth: number } | undefined;
  for (const candidate of listLayoutCandidates(members)) {
    // Binary search over steps down from the largest scale. The first probe usually settles it: the best plan fits at
    // full scale, and other plans do not fit even at the smallest scale that could win.
    const minScale = Math.max(candidate.form.least, (1.001 * (best?.worth ?? 0)) / candidate.worth);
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
        stageSizes(scope, candidate.form, scale, members.showsIndex),
        placers,
      );
      if (fit === undefined) tooLargeStep = step;
      else [fittingStep, best] = [step, { fit, worth: scale * candidate.worth }];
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
  { shape, seating, spacing }: LayoutCandidate,
  sizes: StageSizes,
  { ringIn, mapsIn, framer }: Placers,
): StageFit | undefined {
  const { controller } = members;
  const area = usableArea(size, sizes, seating, controller?.reservedHeight);
  const regions = members.gaps?.length ? (members.regions ?? []).map(({ replicas }) => replicas) : [];
  const mayShiftSideways =
    seating === "beside" && !ringIn && members.ring.length === SMALL_CLUSTER_SIZE && sizes.textSize === LARGE_TEXT_SIZE;
  const innerAreas = innerFields(area, sizes, shape, seating, mayShiftSideways);
  const placements: Pick<StageFit, "stands" | "mapScale">[] =
    shape === "map"
      ? [...(mapsIn?.(size, members.regions ?? [], members.gaps ?? [], sizes, innerAreas) ?? [])]
      : innerAreas.flatMap((innerArea) => placeRingOrRow(innerArea, area, shape, sizes, members, ringIn));
  // In a compact layout, prefer a larger region map to wider margins.
  if (sizes.isTerse) placements.sort((a, b) => (b.mapScale ?? 0) - (a.mapScale ?? 0));
  for (const { stands, mapScale } of placements) {
    const links = linesBetween(stands);
    // On a region map, there are too few places for cards to avoid the controller's links as well.
    const controllerLinks = controller && shape === "ring" ? stands.map((b) => ({ a: centreOf(controller), b })) : [];
    const replicasOnly = {
      controller,
      controllerLinks,
      field: area,
      axisX: mayShiftSideways ? centreOf(boundsOf(stands)).x : undefined,
      sizes,
      stands,
      links,
      cards: [],
      shops: [],
      spacing,
      regions,
      shape,
      seating,
      mapScale,
      allows: framer?.allows,
    };
    const fitWithCards = withCards({ ...replicasOnly, isUneven: ringIn !== undefined });
    if (fitWithCards === undefined) continue;
    // On a region map, cards may block the only position left for a client. If so, place the clients first.
    const placeClientsFirst = () => {
      const fitWithClients = shape === "map" ? withClients(replicasOnly, members) : undefined;
      return fitWithClients && withCards(fitWithClients);
    };
    const completeFit =
      seating === "columns" || seating === "none"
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
  const { reach, card, cardGap, pill, detail, isTerse, clientLabel } = sizes;
  const clientMargin =
    reach + Math.max(clientLinkLength(sizes) + pill.width, clientLabel ? clientLabel.width + cardGap : 0);
  const sideCardMargin = reach + cardGap + card.width;
  const stackedCardMargin = reach + cardGap + card.height;
  const wideMargins = [Math.max(clientMargin, sideCardMargin), clientMargin];
  // A phone's stage has no margin of its own.
  const edge = isTerse && sizes.backlogLines === 2 ? 8 : 0;
  // A slimmer ring keeps its links clear of the narrow cards below its outermost replicas.
  const slimMargins = sizes.isNarrow ? [(reach + card.width) / 2] : [];
  const narrow = [sideCardMargin, reach + card.width / 2, ...slimMargins, Math.max(reach, card.width / 2), reach].map(
    (margin) => Math.max(margin, reach + edge),
  );
  const sides = new Set(
    clientArrangement === "beside" ? wideMargins : shape === "ring" ? narrow : [...wideMargins, ...narrow],
  );
  // Reserve space below a plain card for a note on lost writes.
  const extraHeights = detail === "plain" && !isTerse && shape !== "row" ? [2 * CARD_LINE_HEIGHT] : [];
  const cardBelowMargins = [...extraHeights, 0].map((extraHeight) => [reach, stackedCardMargin + extraHeight] as const);
  // A full card is tall, so it fits better beside its glyph.
  const usualMargins =
    detail === "full" ? [[reach, reach] as const, ...cardBelowMargins] : [...cardBelowMargins, [reach, reach] as const];
  const verticalMargins = [
    ...usualMargins,
    [stackedCardMargin, stackedCardMargin] as const,
    [reach + clientLinkLength(sizes) + pill.height, stackedCardMargin] as const,
  ];
  const inset = (left: number, right: number, top: number, bottom: number): Box => ({
    x: area.x + left + 1,
    y: area.y + top + 1,
    width: area.width - (left + right) - 2,
    height: area.height - top - bottom - 2,
  });
  // If cards do not fit on both sides, the ring shifts to fit them on the right, where the clients need space too.
  const shiftedAreas = mayShiftSideways
    ? [inset(card.width + cardGap, sideCardMargin, reach, reach + pill.height)]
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
    (replicaId, index): ReplicaPosition => ({ replicaId, ...present(points[index], "a place on the ring") }),
  );
  return [{ stands: positions.sort((a, b) => a.replicaId - b.replicaId), mapScale: undefined }];
}

/** Whether links are long enough to follow a message, and a partition line fits between the glyphs and links. */
function hasRoomForLinks(
  points: readonly Point[],
  { reach, scale, air, isTerse, isNarrow }: StageSizes,
  isRing: boolean,
): boolean {
  const smallClusterLength = isNarrow ? MIN_LINK_LENGTH.narrow : MIN_LINK_LENGTH.few;
  const shortest =
    2 * reach +
    Math.max(2 * air, scale * (points.length <= SMALL_CLUSTER_SIZE ? smallClusterLength : MIN_LINK_LENGTH.many));
  // In a compact layout, the link between a replica's two neighbours may curve around it.
  const clearance = isTerse && points.length > SMALL_CLUSTER_SIZE ? 0.7 * reach : reach + air;
  return points.every((point, index) => {
    const [a = point, b = point] = [points.at(index - 1), points[(index + 1) % points.length]];
    if (a === point) return true;
    return distance(a, point) >= shortest && (!isRing || distanceToSegment(point, { a, b }) >= clearance);
  });
}

/** Places the cards without moving replicas or clients. Returns undefined if a card does not fit. */
function withCards(from: StageFit): StageFit | undefined {
  const cards: CardPlacement[] = [];
  const arrangement = { ...from, cards };
  for (const position of from.stands) {
    const card = placeCard(position, from.sizes.card, arrangement);
    if (card === undefined) return undefined;
    cards.push(card);
  }
  return arrangement;
}

function withClients(from: StageFit, { clients }: StageMembers): StageFit | undefined {
  const clientPlacements: ClientPlacement[] = [];
  const arrangement = { ...from, shops: clientPlacements };
  for (const { clientId, home } of clients) {
    const placement = placeClient(clientId, findReplicaPosition(home, from), arrangement);
    if (placement === undefined) return undefined;
    clientPlacements.push(placement);
  }
  return arrangement;
}
