/** Routes an arrow around the boxes and dots of other steps, so that it never seems to end at one of them. */
import { type Box, interpolatePoint, midpoint, type Point, segmentIntersectsBox, segmentsOf } from "../geometry.ts";

const CURVE_SEGMENTS = 14;
/** How far a curve bends towards a corner of the arrow's bounding box, the gentlest first. */
const BENDS = [0.3, 0.6, 1];

/** De Casteljau's algorithm. */
function evaluateCurve(controls: readonly Point[], fraction: number): readonly Point[] {
  if (controls.length < 2) return controls;
  const points = segmentsOf(controls).map(({ a, b }) => interpolatePoint(a, b, fraction));
  return evaluateCurve(points, fraction);
}

function sampleCurve(...controls: readonly Point[]): readonly Point[] {
  return Array.from({ length: CURVE_SEGMENTS + 1 }, (_, index) =>
    evaluateCurve(controls, index / CURVE_SEGMENTS),
  ).flat();
}

/**
 * The routes from the plainest to the safest. The last route stays in the sender's row, the gutter and the receiver's
 * row, all of which are free unless the diagram is drawn to scale.
 */
function* listRoutes(start: Point, end: Point, gutterXs: readonly number[]): Generator<readonly Point[]> {
  yield [start, end];
  const corners = [
    { x: end.x, y: start.y },
    { x: start.x, y: end.y },
  ];
  for (const bend of BENDS)
    for (const corner of corners) yield sampleCurve(start, interpolatePoint(midpoint(start, end), corner, bend), end);
  for (const x of gutterXs) {
    const [entry, exit] = [
      { x, y: start.y },
      { x, y: end.y },
    ];
    yield sampleCurve(start, entry, exit, end);
    yield sampleCurve(start, entry, entry, entry, exit, exit, exit, end);
  }
  for (const x of gutterXs) yield [start, { x, y: start.y }, { x, y: end.y }, end];
}

/** `gutterXs` are the free strips that the arrow crosses. If every route is blocked, the arrow is straight. */
export function routeArrow(
  start: Point,
  end: Point,
  gutterXs: readonly number[],
  obstacles: readonly Box[],
): readonly Point[] {
  const nearby = obstacles.filter(({ y, height }) => y <= end.y && y + height >= start.y);
  for (const route of listRoutes(start, end, gutterXs))
    if (!segmentsOf(route).some((segment) => nearby.some((box) => segmentIntersectsBox(segment, box)))) return route;
  return [start, end];
}
