/**
 * Projects embeddings onto their first two principal components (Pearson 1901). The orthogonal iteration starts from
 * fixed values, so the same embeddings always give the same map.
 */

/** A plane through the mean of all vectors. */
export interface PcaPlane {
  readonly mean: Float64Array;
  readonly first: Float64Array;
  readonly second: Float64Array;
  /** Share of the total variance along each axis. */
  readonly shares: readonly [number, number];
}

/** Maximum number of rounds. If the axes still change after that, all rotations of them are equally good. */
const MAX_ITERATIONS = 200;
/** Two directions count as equal when their cosine differs from 1 by less than this. */
const CONVERGENCE_TOLERANCE = 1e-9;
/** Number of vectors between two reports of progress. */
const ROWS_PER_YIELD = 2_000;

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let at = 0; at < a.length; at += 1) sum += (a[at] ?? 0) * (b[at] ?? 0);
  return sum;
}

/** Scales the vector to length 1 in place, and returns its former length. */
function normalise(vector: Float64Array): number {
  const length = Math.sqrt(dot(vector, vector));
  if (length > 0) for (let at = 0; at < vector.length; at += 1) vector[at] = (vector[at] ?? 0) / length;
  return length;
}

/** Subtracts from `vector` its component in the direction of `other`, which has length 1. */
function orthogonalise(vector: Float64Array, other: Float64Array): void {
  const share = dot(vector, other);
  for (let at = 0; at < vector.length; at += 1) vector[at] = (vector[at] ?? 0) - share * (other[at] ?? 0);
}

/** Start values around 0 that prefer no axis and are the same in every engine: multiples of the golden ratio. */
function initialVector(dimension: number, offset: number): Float64Array {
  const vector = new Float64Array(dimension);
  for (let at = 0; at < dimension; at += 1) vector[at] = (((at + offset) * 0.618_033_988_749_895) % 1) - 0.5;
  return vector;
}

/** The vector or its negative, so that the largest number is positive. Without this rule, a map might be mirrored. */
function withCanonicalSign(vector: Float64Array): Float64Array {
  let largest = 0;
  for (const value of vector) if (Math.abs(value) > Math.abs(largest)) largest = value;
  return largest < 0 ? vector.map((value) => -value) : vector;
}

function meanOf(rows: Float32Array, dimension: number): Float64Array {
  const mean = new Float64Array(dimension);
  const count = rows.length / dimension;
  for (let at = 0; at < rows.length; at += 1) {
    const column = at % dimension;
    mean[column] = (mean[column] ?? 0) + (rows[at] ?? 0);
  }
  return mean.map((sum) => sum / Math.max(1, count));
}

/** Sum of the squared differences between all rows and their mean. */
function sumOfSquares(rows: Float32Array, mean: Float64Array): number {
  let sum = 0;
  for (let at = 0; at < rows.length; at += 1) {
    const difference = (rows[at] ?? 0) - (mean[at % mean.length] ?? 0);
    sum += difference * difference;
  }
  return sum;
}

/** Multiplies both vectors by the covariance matrix, which rotates them towards the directions of greatest variance. */
function* multiplyByCovariance(
  rows: Float32Array,
  mean: Float64Array,
  a: Float64Array,
  b: Float64Array,
): Generator<void, [Float64Array, Float64Array]> {
  const dimension = mean.length;
  const [toA, toB] = [new Float64Array(dimension), new Float64Array(dimension)];
  const [meanA, meanB] = [dot(mean, a), dot(mean, b)];
  let [sumA, sumB] = [0, 0];
  for (let from = 0, row = 0; from < rows.length; from += dimension, row += 1) {
    let [alongA, alongB] = [-meanA, -meanB];
    for (let at = 0; at < dimension; at += 1) {
      const value = rows[from + at] ?? 0;
      alongA += value * (a[at] ?? 0);
      alongB += value * (b[at] ?? 0);
    }
    for (let at = 0; at < dimension; at += 1) {
      const value = rows[from + at] ?? 0;
      toA[at] = (toA[at] ?? 0) + value * alongA;
      toB[at] = (toB[at] ?? 0) + value * alongB;
    }
    sumA += alongA;
    sumB += alongB;
    if (row % ROWS_PER_YIELD === ROWS_PER_YIELD - 1) yield;
  }
  for (let at = 0; at < dimension; at += 1) {
    toA[at] = (toA[at] ?? 0) - sumA * (mean[at] ?? 0);
    toB[at] = (toB[at] ?? 0) - sumB * (mean[at] ?? 0);
  }
  return [toA, toB];
}

/** The plane for `rows`, vectors of `dimension` numbers one after the other. Yields the progress, from 0 to 1. */
export function* computePcaPlane(rows: Float32Array, dimension: number): Generator<number, PcaPlane> {
  const mean = meanOf(rows, dimension);
  let [first, second] = [initialVector(dimension, 1), initialVector(dimension, 7)];
  let [alongFirst, alongSecond] = [0, 0];
  normalise(first);
  orthogonalise(second, first);
  normalise(second);
  for (let round = 0; round < MAX_ITERATIONS; round += 1) {
    const turning = multiplyByCovariance(rows, mean, first, second);
    let step = turning.next();
    while (step.done !== true) {
      yield round / MAX_ITERATIONS;
      step = turning.next();
    }
    const [nextFirst, nextSecond] = step.value;
    alongFirst = normalise(nextFirst);
    orthogonalise(nextSecond, nextFirst);
    alongSecond = normalise(nextSecond);
    const moved = Math.max(1 - Math.abs(dot(first, nextFirst)), 1 - Math.abs(dot(second, nextSecond)));
    [first, second] = [nextFirst, nextSecond];
    yield round / MAX_ITERATIONS;
    if (moved < CONVERGENCE_TOLERANCE) break;
  }
  const spread = sumOfSquares(rows, mean);
  const share = (along: number) => (spread > 0 ? along / spread : 0);
  return {
    mean,
    first: withCanonicalSign(first),
    second: withCanonicalSign(second),
    shares: [share(alongFirst), share(alongSecond)],
  };
}

/** The coordinates of an embedding on the plane of the map. */
export function projectOntoPlane({ mean, first, second }: PcaPlane, values: Float32Array): readonly [number, number] {
  let [x, y] = [0, 0];
  for (let at = 0; at < mean.length; at += 1) {
    const difference = (values[at] ?? 0) - (mean[at] ?? 0);
    x += difference * (first[at] ?? 0);
    y += difference * (second[at] ?? 0);
  }
  return [x, y];
}
