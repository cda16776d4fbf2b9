/** Finds the items nearest to a query by their embeddings, and a place for the query between them on the map. */
import { distance, interpolatePoint, type Point } from "../geometry.ts";

/** The indices of the `count` rows that have the highest dot product with `values`, the best first. */
export function nearestRows(
  rows: Float32Array,
  values: Float32Array,
  count: number,
  isCandidate: (row: number) => boolean,
): readonly number[] {
  const dimension = values.length;
  const matches: { readonly row: number; readonly score: number }[] = [];
  for (let row = 0; row * dimension < rows.length; row += 1) {
    if (!isCandidate(row)) continue;
    let score = 0;
    for (let index = 0; index < dimension; index += 1)
      score += (rows[row * dimension + index] ?? 0) * (values[index] ?? 0);
    if (matches.length === count && score <= (matches.at(-1)?.score ?? score)) continue;
    const insertIndex = matches.findIndex((match) => score > match.score);
    matches.splice(insertIndex < 0 ? matches.length : insertIndex, 0, { row, score });
    matches.length = Math.min(matches.length, count);
  }
  return matches.map(({ row }) => row);
}

/** More iterations would move the result by less than a pixel. */
const MEDIAN_ITERATIONS = 40;

/** The geometric median of the points (Weiszfeld's algorithm). One point that is far away hardly changes it. */
export function geometricMedian(points: readonly Point[]): Point {
  const middle = (weights: readonly number[]): Point => {
    const totalWeight = weights.reduce((sum, weight) => sum + weight, 0) || 1;
    const weightedMean = (value: (point: Point) => number) =>
      points.reduce((sum, point, index) => sum + value(point) * (weights[index] ?? 0), 0) / totalWeight;
    return { x: weightedMean(({ x }) => x), y: weightedMean(({ y }) => y) };
  };
  let estimate = middle(points.map(() => 1));
  const distanceToEstimate = ({ x, y }: Point) => Math.hypot(x - estimate.x, y - estimate.y);
  for (let round = 0; round < MEDIAN_ITERATIONS; round += 1) {
    const distances = points.map(distanceToEstimate);
    const medianDistance = distances.toSorted((a, b) => a - b)[Math.floor(points.length / 2)] ?? 0;
    if (medianDistance === 0) return estimate;
    estimate = middle(distances.map((gap) => 1 / Math.max(gap, medianDistance / 2)));
  }
  return estimate;
}

/** Factor by which a point has to be nearer than all others to be clearly the nearest. */
const NEAREST_MARGIN = 1.25;

/** A position between `points`, moved towards the first point until that is clearly the nearest. */
export function placeNearestToFirst(points: readonly Point[]): Point {
  const middle = geometricMedian(points);
  const [first, ...otherPoints] = points;
  if (first === undefined) return middle;
  for (let fraction = 0; fraction < 1; fraction += 0.1) {
    const estimate = interpolatePoint(middle, first, fraction);
    if (otherPoints.every((point) => distance(estimate, point) >= NEAREST_MARGIN * distance(estimate, first)))
      return estimate;
  }
  return first;
}
