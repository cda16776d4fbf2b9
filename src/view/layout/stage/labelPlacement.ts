/**
 * Positions each replica's card and clients by taking the first candidate position that is clear of other replicas and
 * their links. The margin leaves space to draw a partition line between any two replicas.
 */

import { assertDefined } from "../../../base/assert.ts";
import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import {
  type Box,
  boxCentredAt,
  type Circle,
  centreOf,
  clampBetween,
  convexHull,
  distance,
  distanceToBox,
  distanceToSegment,
  encloses,
  gapBetween,
  inflateBox,
  isInPolygon,
  movePoint,
  type Point,
  type Segment,
  segmentIntersectsBox,
  segmentsCross,
} from "../geometry.ts";
import { LOG_CELLS, type StageSize, type StageSizes } from "./stageSizes.ts";

/** The centre of a replica's glyph. */
export interface ReplicaPosition extends Point {
  readonly replicaId: ReplicaId;
  /** Reduced sizes for a replica outside the ring. Undefined for a replica on the ring. */
  readonly offRingSizes?: StageSizes;
}

/** The circle that a replica's glyph covers. `sizes` applies unless the replica has its own. */
export function replicaDisc({ x, y, offRingSizes }: ReplicaPosition, sizes: StageSizes): Circle {
  return { x, y, radius: (offRingSizes ?? sizes).outerRadius };
}

/** Throws if the replica is not on the stage. */
export function findReplicaPosition(
  id: ReplicaId,
  { positions }: Pick<StageArrangement, "positions">,
): ReplicaPosition {
  return assertDefined(
    positions.find(({ replicaId }) => replicaId === id),
    "a replica on the stage",
  );
}

/** A box next to a glyph. `align` keeps short content close to the glyph. */
export interface AnchoredBox extends Box {
  readonly side: "below" | "beside" | "above";
  readonly align: "start" | "middle" | "end";
}

export interface CardPlacement extends AnchoredBox {
  readonly replica: ReplicaPosition;
  /** Where a compact card shows its details when expanded: below or above the card, always within the stage. */
  readonly expandedBox: Box;
}

/** The position of a client next to its replica (`homeReplica`). */
export interface ClientPlacement {
  readonly clientId: ClientId;
  readonly homeReplica: ReplicaPosition;
  readonly clientBox: Box;
  /** Box for the text about the client's last request. Undefined if that text only appears on demand. */
  readonly label: Box | undefined;
}

/** Everything placed on the stage so far: replicas (`positions`), links, cards and clients (`clientPlacements`). */
export interface StageArrangement {
  /** The usable area of the stage. */
  readonly area: Box;
  /** The horizontal centre of the ring. Defaults to the centre of `area`. */
  readonly axisX?: number | undefined;
  readonly sizes: StageSizes;
  readonly positions: readonly ReplicaPosition[];
  readonly links: readonly { readonly a: ReplicaPosition; readonly b: ReplicaPosition }[];
  /** The lines from the controller to the replicas, which cards and clients avoid like other links. */
  readonly controllerLinks: readonly Segment[];
  readonly cards: readonly CardPlacement[];
  readonly clientPlacements: readonly ClientPlacement[];
  /**
   * `tight` lets a replica's links run under its own card. `cramped` is for region maps, where links must stay visible:
   * it drops the margin around links and lets a client's link cross one, so some partitions need several short lines.
   */
  readonly spacing: "airy" | "tight" | "cramped";
  /** True if some replicas are distant, so that the ring is not centred on the stage. */
  readonly isOffCentre?: boolean;
  /** The replicas of each distant region. A client is nearer to its own region than to any other. */
  readonly regions: readonly (readonly ReplicaId[])[];
  /** A further condition on the place of a card or client. */
  readonly isAllowed?: ((owner: ReplicaPosition, box: Box, arrangement: StageArrangement) => boolean) | undefined;
}

/** Minimum gap between two elements that belong to the same replica. */
const SAME_REPLICA_GAP = 3;

/** Returns -1 for a point left of the centre, otherwise 1. */
function outwardDirection({ x }: Point, { area, axisX }: Pick<StageArrangement, "area" | "axisX">): 1 | -1 {
  return x < (axisX ?? centreOf(area).x) - 2 ? -1 : 1;
}

/**
 * Lists positions for a box around a glyph, best first: below, beside, above, and outwards before inwards. Below and
 * above, the first `anchorWidth` units of the box (the log, without its label) are centred on the glyph.
 */
export function candidateBoxesAround(
  centre: Point,
  { width, height }: StageSize,
  { area, axisX, sizes: { outerRadius, cardGap } }: Pick<StageArrangement, "area" | "axisX" | "sizes">,
  anchorWidth = width,
): readonly AnchoredBox[] {
  const offset = outerRadius + cardGap;
  const outwardSign = outwardDirection(centre, { area, axisX });
  const from = (variant: number, inset: number) =>
    variant > 0
      ? ({ x: centre.x + inset, align: "start" } as const)
      : ({ x: centre.x - inset - width, align: "end" } as const);
  const centred = { x: centre.x - anchorWidth / 2, align: anchorWidth < width ? "start" : "middle" } as const;
  const stackedBoxes = (
    side: AnchoredBox["side"],
    alignments: readonly Pick<AnchoredBox, "x" | "align">[],
    offsetY: number,
  ) =>
    alignments.map(({ x, align }): AnchoredBox => {
      const y = side === "below" ? centre.y + offsetY : centre.y - offsetY - height;
      const left = clampBetween(area.x, x, area.x + area.width - width);
      // The stage's edge can push a box so far left that content at its start would be far from the glyph.
      return { x: left, y, width, height, side, align: left < x && centre.x - left > 0.65 * width ? "end" : align };
    });
  const [straightAlignments, corner] = [
    [centred, from(outwardSign, -outerRadius / 2), from(outwardSign, 0)],
    [from(outwardSign, offset * Math.SQRT1_2)],
  ];
  // Offset a short card vertically, so that a client's link can run straight outwards.
  const levels =
    height < 1.2 * outerRadius
      ? [SAME_REPLICA_GAP + 2, -height / 2, -height - SAME_REPLICA_GAP - 2]
      : [-height / 2, -outerRadius, outerRadius - height];
  const besideBoxes = (direction: number) =>
    levels.map((level): AnchoredBox => {
      const y = clampBetween(area.y, centre.y + level, area.y + area.height - height);
      const { x, align } = from(direction, offset);
      return { x, y, width, height, side: "beside", align };
    });
  return [
    ...stackedBoxes("below", straightAlignments, offset),
    ...besideBoxes(outwardSign),
    ...stackedBoxes("below", corner, offset * Math.SQRT1_2),
    ...stackedBoxes("above", straightAlignments, offset),
    ...stackedBoxes("above", corner, offset * Math.SQRT1_2),
    ...besideBoxes(-outwardSign),
  ];
}

/** The line from the centre of a client to the centre of its replica. */
export function clientLinkSegment({ clientBox, homeReplica }: ClientPlacement): Segment {
  return { a: centreOf(clientBox), b: homeReplica };
}

export function clientBoxes({ clientBox, label }: Pick<ClientPlacement, "clientBox" | "label">): readonly Box[] {
  return label === undefined ? [clientBox] : [clientBox, label];
}

/** Whether `box` is free for an element of `owner`. With `isOnLinks`, the owner's own links may run under it. */
function isFreeFor(owner: ReplicaPosition, box: Box, arrangement: StageArrangement, isOnLinks: boolean): boolean {
  const { area, sizes, positions, links, cards, clientPlacements } = arrangement;
  const marginTo = (replica: ReplicaPosition) => (replica === owner ? SAME_REPLICA_GAP : sizes.minGap);
  const paddedBox = inflateBox(box, arrangement.spacing === "cramped" ? 1 : sizes.minGap);
  const isClear = (link: Segment) =>
    link.a === owner || link.b === owner
      ? isOnLinks || !segmentIntersectsBox(link, box)
      : !segmentIntersectsBox(link, paddedBox);
  return (
    encloses(area, box) &&
    positions.every(
      (position) => distanceToBox(position, box) >= (position.offRingSizes ?? sizes).outerRadius + marginTo(position),
    ) &&
    cards.every((card) => gapBetween(card, box) >= marginTo(card.replica)) &&
    clientPlacements.every(
      (client) =>
        clientBoxes(client).every((otherBox) => gapBetween(otherBox, box) >= sizes.minGap) &&
        !segmentIntersectsBox(clientLinkSegment(client), inflateBox(box, marginTo(client.homeReplica))),
    ) &&
    links.every(isClear) &&
    arrangement.controllerLinks.every(isClear) &&
    arrangement.isAllowed?.(owner, box, arrangement) !== false
  );
}

/** Size of the two extra text lines of an expanded card. */
const CARD_DETAILS_SIZE = { width: 206, height: 58 };

function toCardPlacement(candidate: AnchoredBox, replica: ReplicaPosition, area: Box): CardPlacement {
  const belowY = candidate.y + candidate.height + SAME_REPLICA_GAP;
  const y =
    belowY + CARD_DETAILS_SIZE.height <= area.y + area.height
      ? belowY
      : candidate.y - SAME_REPLICA_GAP - CARD_DETAILS_SIZE.height;
  return {
    ...candidate,
    replica,
    expandedBox: {
      ...CARD_DETAILS_SIZE,
      x: clampBetween(area.x, candidate.x, area.x + area.width - CARD_DETAILS_SIZE.width),
      y,
    },
  };
}

/** Returns the first free position for the card of `owner`, if any. */
export function placeCard(
  owner: ReplicaPosition,
  size: StageSize,
  arrangement: StageArrangement,
): CardPlacement | undefined {
  const sizes = owner.offRingSizes ?? arrangement.sizes;
  const { visibleParts, isTerse, cellWidth } = sizes;
  if (visibleParts === "nothing")
    return toCardPlacement({ ...boxCentredAt(owner, size), side: "below", align: "middle" }, owner, arrangement.area);
  const candidates = candidateBoxesAround(
    owner,
    size,
    { ...arrangement, sizes },
    isTerse ? size.width : LOG_CELLS * cellWidth,
  );
  // Where replicas stand above each other, a tall card below one would take the space of the next one's client.
  // In a large ring, any card there would force a partition line to wind around it.
  const prefersBeside =
    sizes.detail === "plain" && !isTerse && arrangement.positions.length > (sizes.backlogLines === 2 ? 3 : 7);
  const isOutwards = (candidate: Box): boolean =>
    Math.sign(candidate.x - owner.x) === outwardDirection(owner, arrangement);
  const outwardBoxes = candidates.filter(
    (candidate) => prefersBeside && candidate.side === "beside" && isOutwards(candidate),
  );
  // Between the bottom pair of five replicas, a card would hide their link and could belong to either.
  const isAmbiguous = (candidate: AnchoredBox): boolean =>
    sizes.backlogLines === 2 &&
    arrangement.positions.length === 5 &&
    candidate.side === "beside" &&
    !isOutwards(candidate);
  const mayCoverLinks = (candidate: AnchoredBox): boolean =>
    sizes.isNarrow ? candidate.side === "below" : !isAmbiguous(candidate);
  const isTopmost =
    arrangement.positions.length > 1 &&
    arrangement.positions.every((position) => position === owner || position.y > owner.y);
  // Labelled messages need the inside of the ring.
  const isInside = (candidate: AnchoredBox): boolean =>
    candidate.side === "beside"
      ? !isOutwards(candidate)
      : candidate.side === "above"
        ? owner.y > centreOf(arrangement.area).y
        : isTopmost;
  const mustStayOutsideRing =
    sizes.copySpace && sizes.clientLabel && !owner.offRingSizes && arrangement.regions.length === 0;
  const allowedCandidates = [...outwardBoxes, ...candidates].filter(
    (candidate) => !(mustStayOutsideRing && isInside(candidate)),
  );
  const first = (isOnLinks: boolean) =>
    allowedCandidates.find((candidate) =>
      isFreeFor(owner, candidate, arrangement, isOnLinks && mayCoverLinks(candidate)),
    );
  const candidate = first(false) ?? (arrangement.spacing === "tight" ? first(true) : undefined);
  return candidate && toCardPlacement(candidate, owner, arrangement.area);
}

/** Preferred length of the link between a client and its replica. */
export function clientLinkLength({ scale }: StageSizes): number {
  return Math.max(24, 76 * scale);
}

/**
 * Candidate offsets from a replica to its client, best first: an angle from the outward direction and a length factor.
 */
const CLIENT_OFFSETS = [0, 20, -20, 40, -40, 60, -60, 90, -90, 120, -120, 150, -150]
  .flatMap((degrees) => [1, 0.6, 1.5, 2.2, 3].map((length) => ({ angle: (degrees * Math.PI) / 180, length })))
  .toSorted((a, b) => Math.abs(a.angle) + Math.abs(a.length - 1) - Math.abs(b.angle) - Math.abs(b.length - 1));

const LABELLED_LINK_FACTOR = 1.65;
/** A link of this length holds a short label and its arrow. */
const MIN_LABELLED_LINK_LENGTH = 80;
const LABELLED_ANGLES = [0, 20, -20].map((degrees) => (degrees * Math.PI) / 180);

/** Space above a client for the status icon of its last request. */
const STATUS_ICON_HEIGHT = 8;

/** Returns the first free position for a client next to `homeReplica`, if any. */
export function placeClient(
  clientId: ClientId,
  homeReplica: ReplicaPosition,
  arrangement: StageArrangement,
): ClientPlacement | undefined {
  const { area, sizes } = arrangement;
  const centre = centreOf(area);
  const outwardSign = outwardDirection(homeReplica, arrangement);
  // A centred replica has its card on the right, so try the left side first.
  const sides =
    Math.abs(homeReplica.x - (arrangement.axisX ?? centre.x)) <= 2
      ? [-1, 1]
      : arrangement.isOffCentre
        ? [outwardSign, -outwardSign]
        : [outwardSign];
  const verticalSign = homeReplica.y > centre.y ? 1 : -1;
  const card =
    sizes.visibleParts === "nothing"
      ? undefined
      : arrangement.cards.find((candidate) => candidate.replica === homeReplica);
  // Beside the top replica, there is space for a link that holds a labelled message.
  const usualLength =
    clientLinkLength(sizes) * (sizes.copySpace && !sizes.isTerse && sides.length > 1 ? LABELLED_LINK_FACTOR : 1);
  const labelledLength = MIN_LABELLED_LINK_LENGTH / usualLength;
  const labelledOffsets =
    sizes.copySpace && labelledLength > 1 ? LABELLED_ANGLES.map((angle) => ({ angle, length: labelledLength })) : [];
  let placementUnderCard: ClientPlacement | undefined;
  for (const { angle, length } of [...labelledOffsets, ...CLIENT_OFFSETS]) {
    for (const side of sides) {
      const heading = { x: side * Math.cos(angle), y: verticalSign * Math.sin(angle) };
      const distanceToEdge =
        Math.min(sizes.clientSize.width / Math.abs(heading.x), sizes.clientSize.height / Math.abs(heading.y)) / 2;
      const { x, y } = movePoint(
        homeReplica,
        heading,
        sizes.outerRadius + Math.max(20, length * usualLength) + distanceToEdge,
      );
      // Beside the top replica, a client slides along the stage's edge rather than moving out past the next replica.
      const top = Math.abs(heading.y) < 0.5 ? Math.ceil(area.y + STATUS_ICON_HEIGHT + sizes.clientSize.height / 2) : y;
      const clientBox = boxCentredAt({ x, y: Math.max(y, top) }, sizes.clientSize);
      const client = { clientId, homeReplica, clientBox, label: clientLabelBox(clientBox, homeReplica, arrangement) };
      if (clientBox.y < area.y + STATUS_ICON_HEIGHT || !isClientPlacementFree(client, arrangement)) continue;
      if (card === undefined || !segmentIntersectsBox(clientLinkSegment(client), inflateBox(card, SAME_REPLICA_GAP)))
        return client;
      placementUnderCard ??= client;
    }
  }
  // In a compact layout, the client's link may run under its replica's card.
  return sizes.isTerse ? placementUnderCard : undefined;
}

/** The label is above or below the client, whichever side the link leaves free. A wide one extends towards the replica. */
function clientLabelBox(clientBox: Box, owner: Point, { sizes, area }: StageArrangement): Box | undefined {
  if (sizes.clientLabel === undefined) return undefined;
  const { width, height } = sizes.clientLabel;
  const centre = centreOf(clientBox);
  const inwardX = centre.x < owner.x ? clientBox.x : clientBox.x + clientBox.width - width;
  const x = sizes.copySpace ? clampBetween(area.x, centre.x - width / 2, area.x + area.width - width - 1) : inwardX;
  return {
    x,
    y: centre.y < owner.y - 1 ? clientBox.y - STATUS_ICON_HEIGHT - height : clientBox.y + clientBox.height + 2,
    width,
    height,
  };
}

function isClientPlacementFree(client: ClientPlacement, arrangement: StageArrangement): boolean {
  const { sizes, positions, links, cards, clientPlacements, regions } = arrangement;
  const { homeReplica } = client;
  const line = clientLinkSegment(client);
  const isClearOf = (box: Box, replica: ReplicaPosition) =>
    !segmentIntersectsBox(line, inflateBox(box, replica === homeReplica ? SAME_REPLICA_GAP : sizes.minGap));
  const region = regions.find((replicas) => replicas.includes(homeReplica.replicaId));
  const isInOtherRegion = (position: ReplicaPosition) => region?.includes(position.replicaId) === false;
  return (
    clientBoxes(client).every((box) => isFreeFor(homeReplica, box, arrangement, false)) &&
    // A client inside the ring would be in the way of messages between replicas.
    !isInPolygon(convexHull([...positions, ...arrangement.controllerLinks.map(({ a }) => a)]), line.a) &&
    positions.every(
      (position) => position === homeReplica || distanceToSegment(position, line) >= sizes.outerRadius + sizes.minGap,
    ) &&
    positions.every(
      (position) => !isInOtherRegion(position) || distance(position, line.a) > distance(homeReplica, line.a),
    ) &&
    cards.every((card) => card.replica === homeReplica || isClearOf(card, card.replica)) &&
    clientPlacements.every((placement) =>
      clientBoxes(placement).every((box) => isClearOf(box, placement.homeReplica)),
    ) &&
    [
      ...(arrangement.spacing === "cramped" ? [] : links),
      ...arrangement.controllerLinks,
      ...clientPlacements.map(clientLinkSegment),
    ].every((segment) => !segmentsCross(line, segment))
  );
}
