/**
 * Lays out a search as a target. The query is the centre, and an item's distance from it depends only on their
 * similarity, so a hop to a more similar item always leads inwards. The target has the radius 1.
 */
import { cumsum, least, median, min, quantile, range, scaleLinear, sum, ticks } from "d3";
import type { PathNode, PathStep, SearchPath } from "../../../model/protocol/search/indexReports.ts";
import { type Box, boxCentredAt, centroid, clampBetween, overlapArea, type Point } from "../geometry.ts";

/** An item with its similarity to the query, and its position on the embedding map. */
export interface MappedItem extends PathNode, Point {}

/** The angle is in radians, clockwise from the top. */
export interface PolarPoint {
  readonly angle: number;
  readonly radius: number;
}

export interface Ring {
  readonly score: number;
  readonly radius: number;
}

export interface Target {
  readonly positionOf: (node: PathNode) => PolarPoint;
  /** Circles of equal similarity, the innermost first. */
  readonly rings: readonly Ring[];
  /** The number of decimals that tells these items' similarities apart. */
  readonly decimals: number;
}

/** The radius around which the best matches lie, whether their similarity is 0.3 or 0.99. */
const BEST_RADIUS = 0.22;
/** Most items are about equally dissimilar. The scale gives them half of the radius, so that hops among them show. */
const RADIUS_BY_QUANTILE = [
  [0.9, 0.5],
  [0.5, 0.78],
  [0, 1],
] as const;
/** The angle at the top that stays free for the labels of the rings. */
const LABEL_WEDGE = Math.PI / 6;
/** The angle that the best matches get, relative to all items, so that their marks do not hide each other. */
const BEST_ANGLE_WEIGHT = 0.4;
const MAX_DECIMALS = 6;
const MIN_RING_GAP = 0.2;

function createRadiusScale(items: readonly MappedItem[], bestNodes: readonly PathNode[]): (score: number) => number {
  const scoreOf = ({ score }: PathNode): number => score;
  const knots = [
    [median(bestNodes, scoreOf), BEST_RADIUS],
    ...RADIUS_BY_QUANTILE.map(([fraction, radius]) => [quantile(items, fraction, scoreOf), radius] as const),
  ] as const;
  const [scores, radii] = [[1], [0]];
  for (const [score, radius] of knots) {
    if (score === undefined || score >= Math.min(...scores)) continue;
    scores.push(score);
    radii.push(radius);
  }
  return scaleLinear([...scores, -1], [...radii, 1]).clamp(true);
}

/** Prefers round similarities, and fills large gaps with finer ones. */
function chooseRings(radiusOf: (score: number) => number, lowest: number): readonly Ring[] {
  const rings: Ring[] = [];
  for (const score of [2, 10, 20, 100].flatMap((count) => ticks(lowest, 1, count))) {
    const radius = radiusOf(score);
    const isClear = [0, ...rings.map((ring) => ring.radius)].every(
      (ringRadius) => Math.abs(ringRadius - radius) >= MIN_RING_GAP,
    );
    if (isClear && radius < 1) rings.push({ score, radius });
  }
  return rings.sort((a, b) => a.radius - b.radius);
}

/**
 * Spreads the items evenly around the circle, in the order of their bearings from the embedding map's middle.
 * Items that are near each other on the map therefore stay together.
 */
function spreadAngles(items: readonly MappedItem[], bestNodes: readonly PathNode[]): ReadonlyMap<string, number> {
  const origin = centroid(items);
  const bestIds = new Set(bestNodes.map(({ id }) => id));
  const bestWeight = Math.max(1, (BEST_ANGLE_WEIGHT * items.length) / Math.max(5, bestNodes.length));
  const sorted = items
    .map(({ id, x, y }) => ({
      id,
      bearing: Math.atan2(y - origin.y, x - origin.x),
      weight: bestIds.has(id) ? bestWeight : 1,
    }))
    .sort((a, b) => a.bearing - b.bearing);
  const cumulativeWeights = cumsum(sorted, ({ weight }) => weight);
  const step = (2 * Math.PI - LABEL_WEDGE) / (cumulativeWeights.at(-1) ?? 1);
  return new Map(
    sorted.map(({ id, weight }, rank) => [id, LABEL_WEDGE / 2 + ((cumulativeWeights[rank] ?? 0) - weight / 2) * step]),
  );
}

/** `bestNodes` are the correct results. Both replicas share one target, so an item has the same place in both pictures. */
export function createTarget(items: readonly MappedItem[], bestNodes: readonly PathNode[]): Target {
  const radiusOf = createRadiusScale(items, bestNodes);
  const angles = spreadAngles(items, bestNodes);
  const lowest = Math.min(1, min(items, ({ score }) => score) ?? 0);
  return {
    // The map may never have seen a deleted item whose node is still in the index.
    positionOf: ({ id, score }) => ({ angle: angles.get(id) ?? Math.PI, radius: radiusOf(score) }),
    rings: chooseRings(radiusOf, lowest),
    decimals: clampBetween(2, 1 - Math.floor(Math.log10(1 - lowest)), MAX_DECIMALS),
  };
}

/** Converts to pixels from the centre of a target whose radius is `scale` pixels. */
export function toPixels({ angle, radius }: PolarPoint, scale: number): Point {
  return { x: scale * radius * Math.sin(angle), y: -scale * radius * Math.cos(angle) };
}

const SPIRAL_STEP = Math.PI / 36;

/**
 * The points of a curve whose radius changes steadily from `from` to `to`. A straight line across the target would pass
 * the centre, as if the search had been near the query and had left it again.
 */
export function traceSpiral(from: PolarPoint, to: PolarPoint): readonly PolarPoint[] {
  const difference = to.angle - from.angle;
  const angleDifference = difference - 2 * Math.PI * Math.round(difference / (2 * Math.PI));
  const count = Math.max(2, Math.ceil(Math.abs(angleDifference) / SPIRAL_STEP));
  return range(count + 1).map((step) => ({
    angle: from.angle + (angleDifference * step) / count,
    radius: from.radius + ((to.radius - from.radius) * step) / count,
  }));
}

/** A link whose far end the search compared with the query. */
export interface CheckedLink {
  readonly from: PathNode;
  readonly to: PathNode;
  /** The number of hops after which the link was checked. */
  readonly hop: number;
}

export interface SearchRoute {
  /** The nodes from the entry point to the top result, each reached by a link of the node before it. */
  readonly stops: readonly PathStep[];
  /** Links beside the route count as checked after its last hop. */
  readonly links: readonly CheckedLink[];
}

export function findRoute({ steps, foundIds }: SearchPath): SearchRoute {
  const stops: PathStep[] = [];
  const hopsLeft = new Map<PathStep, number>();
  let step = steps.findLast(({ id, isDead }) => id === foundIds[0] && !isDead) ?? steps.at(-1);
  for (
    let laterStep: PathStep | undefined;
    step !== undefined;
    [laterStep, step] = [step, steps[step.parentStep ?? -1]]
  ) {
    // Changing the layer is no hop, because the search stays at its node.
    if (step.layer === laterStep?.layer || laterStep === undefined) stops.unshift(step);
    hopsLeft.set(step, stops.length - 1);
  }
  const links = steps.flatMap((from) =>
    from.scoredNodes.map((to) => ({ from, to, hop: stops.length - 1 - (hopsLeft.get(from) ?? 0) })),
  );
  return { stops, links };
}

const LABEL_DIRECTIONS = 16;

/**
 * Places a label right beside its point, inside `bounds`, where it covers the least of `occupiedBoxes`. Sizes are in pixels.
 * A label further away would seem to name another point.
 */
export function placeLabelBeside(
  point: Point,
  size: Pick<Box, "width" | "height">,
  gap: number,
  bounds: Box,
  occupiedBoxes: readonly Box[],
): Box {
  const boxes = range(LABEL_DIRECTIONS).map((step) => {
    const angle = (2 * Math.PI * step) / LABEL_DIRECTIONS;
    const offset = (fraction: number, length: number): number =>
      clampBetween(-1, 1.5 * fraction, 1) * (gap + length / 2);
    return boxCentredAt(
      { x: point.x + offset(Math.cos(angle), size.width), y: point.y + offset(Math.sin(angle), size.height) },
      size,
    );
  });
  const areaOutside = (box: Box): number => box.width * box.height - overlapArea(box, bounds);
  return (
    least(boxes, (box) =>
      Math.round(4 * areaOutside(box) + sum(occupiedBoxes, (occupied) => overlapArea(box, occupied))),
    ) ?? boxCentredAt(point, size)
  );
}
