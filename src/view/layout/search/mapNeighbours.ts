/** Finds the items nearest to a query by their embeddings, and a place for the query between them on the map. */
import { distance, interpolatePoint, type Point } from "../geometry.ts";

/** The indices of the `count` rows that have the highest dot product with `values`, the best first. */
export function nearestRows(
  rows: Float32Array,
  values: Float32Array,
  count: number,
  isAsked: (row: number) => boolean,
): readonly number[] {
  const dimension = values.length;
  const found: { readonly row: number; readonly score: number }[] = [];
  for (let row = 0; row * dimension < rows.length; row += 1) {
    if (!isAsked(row)) continue;
    let score = 0;
    for (let at = 0; at < dimension; at += 1) score += (rows[row * dimension + at] ?? 0) * (values[at] ?? 0);
    if (found.length === count && score <= (found.at(-1)?.score ?? score)) continue;
    const place = found.findIndex((known) => score > known.score);
    found.splice(place < 0 ? found.length : place, 0, { row, score });
    found.length = Math.min(found.length, count);
  }
  return found.map(({ row }) => row);
}

/** More iterations would move the result by less than a pixel. */
const MEDIAN_ITERATIONS = 40;

/** The geometric median of the points (Weiszfeld's algorithm). One point that is far away hardly changes it. */
export function geometricMedian(points: readonly Point[]): Point {
  const middle = (weights: readonly number[]): Point => {
    const all = weights.reduce((sum, weight) => sum + weight, 0) || 1;
    const along = (value: (point: Point) => number) =>
      points.reduce((sum, point, at) => sum + value(point) * (weights[at] ?? 0), 0) / all;
    return { x: along(({ x }) => x), y: along(({ y }) => y) };
  };
  let at = middle(points.map(() => 1));
  const wayTo = ({ x, y }: Point) => Math.hypot(x - at.x, y - at.y);
  for (let round = 0; round < MEDIAN_ITERATIONS; round += 1) {
    const ways = points.map(wayTo);
    const near = ways.toSorted((one, other) => one - other)[Math.floor(points.length / 2)] ?? 0;
    if (near === 0) return at;
    at = middle(ways.map((way) => 1 / Math.max(way, near / 2)));
  }
  return at;
}

/** Factor by which a point has to be nearer than all others to be clearly the nearest. */
const NEAREST_MARGIN = 1.25;

/** A position between `points`, moved towards the first point until that is clearly the nearest. */
export function placeNearestToFirst(points: readonly Point[]): Point {
  const middle = geometricMedian(points);
  const [first, ...others] = points;
  if (first === undefined) return middle;
  for (let share = 0; share < 1; share += 0.1) {
    const at = interpolatePoint(middle, first, share);
    if (others.every((other) => distance(at, other) >= NEAREST_MARGIN * distance(at, first))) return at;
  }
  return first;
}
