/** Plane geometry for the layout of the stage: points, boxes and segments in CSS pixels. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle without rotation; `x` and `y` are its upper left corner. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Circle extends Point {
  readonly radius: number;
}

export interface Segment {
  readonly a: Point;
  readonly b: Point;
}

export function distance(a: Point, b: Point): number {
  // Much faster than `Math.hypot`, whose overflow protection is not needed here.
  return Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);
}

/** The point on the line from `a` to `b` at `fraction` of its length, from 0 to 1. */
export function interpolatePoint(a: Point, b: Point, fraction: number): Point {
  return { x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction };
}

export function midpoint(a: Point, b: Point): Point {
  return interpolatePoint(a, b, 0.5);
}

/** The mean of the points, of which there must be at least one. */
export function centroid(points: readonly Point[]): Point {
  const sum = points.reduce((total, point) => ({ x: total.x + point.x, y: total.y + point.y }), { x: 0, y: 0 });
  return { x: sum.x / points.length, y: sum.y / points.length };
}

/** The unit vector from `a` to `b`; straight up when they coincide. */
export function direction(a: Point, b: Point): Point {
  const length = distance(a, b);
  return length < 1e-9 ? { x: 0, y: -1 } : { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
}

/** The point moved by `length` CSS pixels in the direction of the unit vector `unit`. */
export function movePoint(point: Point, unit: Point, length: number): Point {
  return { x: point.x + unit.x * length, y: point.y + unit.y * length };
}

export function centreOf(box: Box): Point {
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** The box with each side moved outwards by `length` CSS pixels. */
export function inflateBox(box: Box, length: number): Box {
  return { x: box.x - length, y: box.y - length, width: box.width + 2 * length, height: box.height + 2 * length };
}

/** The area in which two boxes overlap, in square CSS pixels. */
export function overlapArea(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return width > 0 && height > 0 ? width * height : 0;
}

/** True when a point is inside a box or on its edge. */
export function contains(box: Box, point: Point): boolean {
  return point.x >= box.x && point.x <= box.x + box.width && point.y >= box.y && point.y <= box.y + box.height;
}

export function encloses(outer: Box, inner: Box): boolean {
  return (
    inner.x >= outer.x &&
    inner.y >= outer.y &&
    inner.x + inner.width <= outer.x + outer.width &&
    inner.y + inner.height <= outer.y + outer.height
  );
}

/** Distance from `point` to the nearest point of `box`; 0 inside the box. */
export function distanceToBox(point: Point, box: Box): number {
  const dx = Math.max(box.x - point.x, 0, point.x - (box.x + box.width));
  const dy = Math.max(box.y - point.y, 0, point.y - (box.y + box.height));
  return Math.sqrt(dx * dx + dy * dy);
}

export function distanceToSegment(point: Point, { a, b }: Segment): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const fraction = clampBetween(0, ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1), 1);
  return Math.sqrt((a.x + fraction * dx - point.x) ** 2 + (a.y + fraction * dy - point.y) ** 2);
}

/** Twice the signed area of triangle a-b-c. Positive if `c` is to the right of the line from `a` to `b` on screen. */
export function crossProduct(a: Point, b: Point, c: Point): number {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

/** True when two segments cross at a point that is not an end of either. */
export function segmentsCross(first: Segment, second: Segment): boolean {
  const d1 = crossProduct(first.a, first.b, second.a);
  const d2 = crossProduct(first.a, first.b, second.b);
  const d3 = crossProduct(second.a, second.b, first.a);
  const d4 = crossProduct(second.a, second.b, first.b);
  return d1 * d2 < 0 && d3 * d4 < 0;
}

/** The position on `first`, from 0 to 1, at which `second` crosses or touches it; undefined when it does not. */
export function intersectionFraction(first: Segment, second: Segment): number | undefined {
  const d1 = crossProduct(second.a, second.b, first.a);
  const d2 = crossProduct(second.a, second.b, first.b);
  if (
    d1 * d2 > 0 ||
    d1 === d2 ||
    crossProduct(first.a, first.b, second.a) * crossProduct(first.a, first.b, second.b) > 1e-6
  )
    return undefined;
  return d1 / (d1 - d2);
}

export function segmentIntersectsBox(segment: Segment, box: Box): boolean {
  const { a, b } = segment;
  // Most segments are completely on one side of the box.
  if (Math.max(a.x, b.x) < box.x || Math.min(a.x, b.x) > box.x + box.width) return false;
  if (Math.max(a.y, b.y) < box.y || Math.min(a.y, b.y) > box.y + box.height) return false;
  // Otherwise the segment intersects the box unless all four corners are on one side of it.
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const offsetFromLine = dx * (box.y + box.height / 2 - a.y) - dy * (box.x + box.width / 2 - a.x);
  return 2 * Math.abs(offsetFromLine) <= Math.abs(dx) * box.height + Math.abs(dy) * box.width;
}

/** The corners of a box, clockwise. */
export function cornersOf({ x, y, width, height }: Box): readonly Point[] {
  return [
    { x, y },
    { x: x + width, y },
    { x: x + width, y: y + height },
    { x, y: y + height },
  ];
}

/** The straight lines that connect each point with the next one. */
export function segmentsOf(points: readonly Point[]): readonly Segment[] {
  return points.slice(1).map((b, index) => ({ a: points[index] ?? b, b }));
}

/** The point at which a ray leaves the box. The ray begins at `start` inside the box and has the direction `unit`. */
export function rayToEdge(start: Point, unit: Point, box: Box): Point {
  const toX = unit.x > 0 ? (box.x + box.width - start.x) / unit.x : unit.x < 0 ? (box.x - start.x) / unit.x : Infinity;
  const toY = unit.y > 0 ? (box.y + box.height - start.y) / unit.y : unit.y < 0 ? (box.y - start.y) / unit.y : Infinity;
  return movePoint(start, unit, Math.max(0, Math.min(toX, toY)));
}

/** The point at which the line from the centre of the box to `target` leaves the box. */
export function edgeTowards(box: Box, target: Point): Point {
  const centre = centreOf(box);
  return rayToEdge(centre, direction(centre, target), box);
}

export function clampBetween(min: number, value: number, max: number): number {
  return Math.max(min, Math.min(value, max));
}

export function boxCentredAt({ x, y }: Point, { width, height }: Pick<Box, "width" | "height">): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** The smallest box around the points, of which there must be at least one. */
export function boundsOf(points: readonly Point[]): Box {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

/** The larger of the horizontal and vertical gaps between two boxes. Negative if they overlap. */
export function gapBetween(a: Box, b: Box): number {
  return Math.max(b.x - a.x - a.width, a.x - b.x - b.width, b.y - a.y - a.height, a.y - b.y - b.height);
}

/**
 * Returns a segment for every pair of points. Its ends are the original objects, so they can be compared by identity.
 */
export function linesBetween<End extends Point>(points: readonly End[]): readonly { a: End; b: End }[] {
  return points.flatMap((a, index) => points.slice(index + 1).map((b) => ({ a, b })));
}

/** Points along a line through `corners`, `step` apart, with both of its ends. */
export function pointsAlong(corners: readonly Point[], step: number): readonly Point[] {
  const points: Point[] = [];
  let nextOffset = 0;
  for (const { a, b } of segmentsOf(corners)) {
    const length = distance(a, b);
    for (; nextOffset < length; nextOffset += step) points.push(interpolatePoint(a, b, nextOffset / length));
    nextOffset -= length;
  }
  return [...points, ...corners.slice(-1)];
}
