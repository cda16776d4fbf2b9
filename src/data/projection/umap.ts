/**
 * Projects vectors to 2D with UMAP (McInnes, Healy and Melville 2018). The seed is fixed, but engines that round
 * differently may produce a different map. The result is only displayed and never affects a run.
 */
import { UMAP } from "umap-js";
import { nextFraction, rngStream } from "../../base/rng.ts";

const NEIGHBOURS = 8;
/** The distance between neighbours and the width of groups, in the units of the library. */
interface UmapSpacing {
  readonly minDist: number;
  readonly spread: number;
}

/** Wide groups with little space between them, for thousands of points. */
export const WIDE_SPACING: UmapSpacing = { minDist: 1, spread: 1.5 };
/** Narrow groups, for a few hundred points. */
export const NARROW_SPACING: UmapSpacing = { minDist: 0.4, spread: 1 };

const STREAM = 1;

/**
 * Returns an (x, y) pair per vector. `rows` is row-major and must hold more than a dozen vectors. Yields progress from
 * 0 to 1; the first step is the slowest because it finds all neighbours.
 */
export function* projectTo2d(
  rows: Float32Array,
  dimension: number,
  closeness: UmapSpacing = WIDE_SPACING,
  seed = 1,
): Generator<number, Float64Array> {
  const count = rows.length / dimension;
  const vectors = Array.from({ length: count }, (_, row) =>
    Array.from(rows.subarray(row * dimension, (row + 1) * dimension)),
  );
  const rng = rngStream(seed, STREAM);
  const layout = new UMAP({ nNeighbors: NEIGHBOURS, ...closeness, random: () => nextFraction(rng) });
  yield 0;
  const rounds = layout.initializeFit(vectors);
  for (let round = 0; round < rounds; round += 1) {
    layout.step();
    yield (round + 1) / rounds;
  }
  return Float64Array.from(layout.getEmbedding().flat());
}

/** How many true neighbours to look for among the `PLANE_NEIGHBOURS` nearest points on the map. */
const TRUE_NEIGHBOURS = 5;
const PLANE_NEIGHBOURS = 10;
const MAX_SAMPLED_ROWS = 400;

/** The `count` rows with the highest `nearness` to `row`, without `row` itself. */
function findNearest(
  row: number,
  rows: number,
  count: number,
  nearness: (otherRow: number) => number,
): readonly number[] {
  const nearest: { readonly row: number; readonly closeness: number }[] = [];
  for (let otherRow = 0; otherRow < rows; otherRow += 1) {
    const closeness = otherRow === row ? Number.NEGATIVE_INFINITY : nearness(otherRow);
    if (
      closeness === Number.NEGATIVE_INFINITY ||
      (nearest.length === count && closeness <= (nearest.at(-1)?.closeness ?? closeness))
    )
      continue;
    const index = nearest.findIndex((neighbour) => closeness > neighbour.closeness);
    nearest.splice(index < 0 ? nearest.length : index, 0, { row: otherRow, closeness });
    nearest.length = Math.min(nearest.length, count);
  }
  return nearest.map(({ row: other }) => other);
}

/** Quality of an arrangement, from 0 to 1: the share of nearest vectors that are near on the plane too. */
export function measureNeighbourPreservation(
  rows: Float32Array,
  dimension: number,
  coordinates: ArrayLike<number>,
): number {
  const count = rows.length / dimension;
  const step = Math.max(1, Math.ceil(count / MAX_SAMPLED_ROWS));
  let [preservedCount, neighbourCount] = [0, 0];
  for (let row = 0; row < count; row += step) {
    const trueNeighbours = findNearest(row, count, TRUE_NEIGHBOURS, (otherRow) => {
      let sum = 0;
      for (let index = 0; index < dimension; index += 1) {
        sum += (rows[row * dimension + index] ?? 0) * (rows[otherRow * dimension + index] ?? 0);
      }
      return sum;
    });
    const planeNeighbours = findNearest(row, count, PLANE_NEIGHBOURS, (otherRow) => {
      const x = (coordinates[2 * row] ?? 0) - (coordinates[2 * otherRow] ?? 0);
      const y = (coordinates[2 * row + 1] ?? 0) - (coordinates[2 * otherRow + 1] ?? 0);
      return -(x * x + y * y);
    });
    neighbourCount += trueNeighbours.length;
    preservedCount += trueNeighbours.filter((otherRow) => planeNeighbours.includes(otherRow)).length;
  }
  return neighbourCount === 0 ? 1 : preservedCount / neighbourCount;
}
