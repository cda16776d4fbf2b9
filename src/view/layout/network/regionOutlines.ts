/**
 * Computes the outline drawn behind each region's replicas. It includes their cards unless outlines would then overlap.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Region } from "../../../model/protocol/config/config.ts";
import {
  type Box,
  boxCentredAt,
  centroid,
  clampBetween,
  convexHull,
  cornersOf,
  direction,
  distance,
  inflateBox,
  isInPolygon,
  linesBetween,
  movePoint,
  type Point,
  pointsAlong,
  pointsAround,
} from "../geometry.ts";
import { findBestFreeBox, type Obstacles, withBoxes } from "../stage/freeSpace.ts";
import type { StageArrangement } from "../stage/labelPlacement.ts";
import type { StageSize } from "../stage/stageSizes.ts";

export interface RegionOutline {
  readonly name: string;
  readonly replicas: readonly ReplicaId[];
  /** Outline of the area: a convex polygon, without repeating the first point at the end. */
  readonly outline: readonly Point[];
  /** Box for the region's name, on the outline. Undefined if the name would cover something. */
  readonly label: Box | undefined;
}

/** Default distance from a glyph or card to the outline. */
const PADDING = { glyph: 16, card: 10 };
/** Distance between the corners of a round outline, and between the places that are tried for a name. */
const STEP = 8;
/** Candidate label widths, best first. A name that does not fit is truncated. */
const LABEL_WIDTHS = [140, 104, 76, 60];
/** Wider labels (`rooms`) to try first for a name longer than `letters`. */
const LONG_NAME = { letters: 14, rooms: [320, 240, 180] };
/** Distances from the outline, outwards and inwards, at which a name still belongs to its region. */
const LABEL_OFFSETS = [0, 13, -13];

/** The order of replicas around the ring: by id, but with the replicas of each region next to each other. */
export function ringOrder(ids: readonly ReplicaId[], regions: readonly Region[]): readonly ReplicaId[] {
  const order = new Set<ReplicaId>();
  for (const id of ids) {
    const region = regions.find(({ replicas }) => replicas.includes(id));
    for (const member of region?.replicas.toSorted((a, b) => a - b) ?? [id])
      if (ids.includes(member)) order.add(member);
  }
  return [...order];
}

/** The outline and the name of each region that has replicas on the stage. */
export function placeRegions(
  regions: readonly Region[],
  standing: StageArrangement,
  around: Obstacles,
): readonly RegionOutline[] {
  const named = regions.filter(({ replicas }) => standing.stands.some(({ replicaId }) => replicas.includes(replicaId)));
  const roomy = named.map((region) => outlineOf(region, standing, around.size));
  const areApart = roomy.every((one, at) => roomy.slice(at + 1).every((other) => !overlap(one, other)));
  const outlines = areApart
    ? roomy
    : named.map((region) => outlineOf(region, standing, around.size, narrowPadding(standing)));
  let taken = around;
  return named.map(({ name, replicas }, at) => {
    const outline = outlines[at] ?? [];
    const label = placeLabel(outline, name, taken);
    taken = withBoxes(taken, [label]);
    return { name, replicas, outline, label };
  });
}

/** The distance from glyph to outline that keeps regions apart: less than half of the narrowest gap. */
function narrowPadding({ stands, sizes }: StageArrangement): number {
  const gaps = linesBetween(stands.filter(({ own }) => own === undefined)).map(
    ({ a, b }) => distance(a, b) - 2 * sizes.reach,
  );
  return clampBetween(2, Math.min(...gaps) / 2 - 4, PADDING.glyph);
}

/** The outline around glyphs and cards; with `narrow`, at that distance around the glyphs alone. */
function outlineOf(
  { replicas }: Region,
  { cards, sizes }: StageArrangement,
  size: StageSize,
  narrow?: number,
): readonly Point[] {
  const points = cards
    .filter(({ owner }) => replicas.includes(owner.replicaId))
    .flatMap((card) => [
      ...pointsAround(card.owner, sizes.reach + (narrow ?? PADDING.glyph), STEP),
      ...(narrow === undefined ? cornersOf(inflateBox(card, PADDING.card)) : []),
    ]);
  return convexHull(points).map(({ x, y }) => ({
    x: clampBetween(2, x, size.width - 2),
    y: clampBetween(2, y, size.height - 2),
  }));
}

function pointsOn(outline: readonly Point[]): readonly Point[] {
  return pointsAlong([...outline, ...outline.slice(0, 1)], STEP);
}

function overlap(one: readonly Point[], other: readonly Point[]): boolean {
  return pointsOn(one).some((point) => isInPolygon(other, point)) || other.some((point) => isInPolygon(one, point));
}

/** Places the label on the outline, preferably far from the stage's centre, where messages travel. */
function placeLabel(outline: readonly Point[], name: string, taken: Obstacles): Box | undefined {
  const [inside, own] = [centroid(taken.discs), centroid(outline)];
  const spots = pointsOn(outline).toSorted((a, b) => distance(b, inside) - distance(a, inside));
  const centres = LABEL_OFFSETS.flatMap((off) => spots.map((spot) => movePoint(spot, direction(own, spot), off)));
  for (const width of [...(name.length > LONG_NAME.letters ? LONG_NAME.rooms : []), ...LABEL_WIDTHS]) {
    const box = findBestFreeBox(
      centres.map((centre) => boxCentredAt(centre, { width, height: 22 })),
      taken,
    );
    if (box !== undefined) return box;
  }
  return undefined;
}
