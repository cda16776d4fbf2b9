/**
 * Projects embeddings onto their first two principal components (Pearson 1901). The orthogonal iteration starts from
 * fixed values, so the same embeddings always give the same map.
 */

/** A plane through the mean of all vectors. */
export interface PcaPlane {
  readonly mean: Float64Array;
  readonly firstAxis: Float64Array;
  readonly secondAxis: Float64Array;
  /** Share of the total variance along each axis. */
  readonly varianceFractions: readonly [number, number];
}

/** Maximum number of rounds. If the axes still change after that, all rotations of them are equally good. */
const MAX_ITERATIONS = 200;
/** Two directions count as equal when their cosine differs from 1 by less than this. */
const CONVERGENCE_TOLERANCE = 1e-9;
/** Number of vectors between two reports of progress. */
const ROWS_PER_YIELD = 2_000;

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let index = 0; index < a.length; index += 1) sum += (a[index] ?? 0) * (b[index] ?? 0);
  return sum;
}

/** Scales the vector to length 1 in place, and returns its former length. */
function normalise(vector: Float64Array): number {
  const length = Math.sqrt(dot(vector, vector));
  if (length > 0) for (let index = 0; index < vector.length; index += 1) vector[index] = (vector[index] ?? 0) / length;
  return length;
}

/** Subtracts from `vector` its component in the direction of `basis`, which has length 1. */
function orthogonalise(vector: Float64Array, basis: Float64Array): void {
  const projection = dot(vector, basis);
  for (let index = 0; index < vector.length; index += 1)
    vector[index] = (vector[index] ?? 0) - projection * (basis[index] ?? 0);
}

/** Start values around 0 that prefer no axis and are the same in every engine: multiples of the golden ratio. */
function initialVector(dimension: number, offset: number): Float64Array {
  const vector = new Float64Array(dimension);
  for (let index = 0; index < dimension; index += 1)
    vector[index] = (((index + offset) * 0.618_033_988_749_895) % 1) - 0.5;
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
  for (let index = 0; index < rows.length; index += 1) {
    const column = index % dimension;
    mean[column] = (mean[column] ?? 0) + (rows[index] ?? 0);
  }
  return mean.map((sum) => sum / Math.max(1, count));
}

/** Sum of the squared differences between all rows and their mean. */
function sumOfSquares(rows: Float32Array, mean: Float64Array): number {
  let sum = 0;
  for (let index = 0; index < rows.length; index += 1) {
    const difference = (rows[index] ?? 0) - (mean[index % mean.length] ?? 0);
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
  const [productA, productB] = [new Float64Array(dimension), new Float64Array(dimension)];
  const [meanA, meanB] = [dot(mean, a), dot(mean, b)];
  let [sumA, sumB] = [0, 0];
  for (let from = 0, row = 0; from < rows.length; from += dimension, row += 1) {
    let [projectionA, projectionB] = [-meanA, -meanB];
    for (let index = 0; index < dimension; index += 1) {
      const value = rows[from + index] ?? 0;
      projectionA += value * (a[index] ?? 0);
      projectionB += value * (b[index] ?? 0);
    }
    for (let index = 0; index < dimension; index += 1) {
      const value = rows[from + index] ?? 0;
      productA[index] = (productA[index] ?? 0) + value * projectionA;
      productB[index] = (productB[index] ?? 0) + value * projectionB;
    }
    sumA += projectionA;
    sumB += projectionB;
    if (row % ROWS_PER_YIELD === ROWS_PER_YIELD - 1) yield;
  }
  for (let index = 0; index < dimension; index += 1) {
    productA[index] = (productA[index] ?? 0) - sumA * (mean[index] ?? 0);
    productB[index] = (productB[index] ?? 0) - sumB * (mean[index] ?? 0);
  }
  return [productA, productB];
}

/** The plane for `rows`, vectors of `dimension` numbers one after the other. Yields the progress, from 0 to 1. */
export function* computePcaPlane(rows: Float32Array, dimension: number): Generator<number, PcaPlane> {
  const mean = meanOf(rows, dimension);
  let [first, second] = [initialVector(dimension, 1), initialVector(dimension, 7)];
  let [firstProjection, secondProjection] = [0, 0];
  normalise(first);
  orthogonalise(second, first);
  normalise(second);
  for (let round = 0; round < MAX_ITERATIONS; round += 1) {
    const multiplication = multiplyByCovariance(rows, mean, first, second);
    let step = multiplication.next();
    while (step.done !== true) {
      yield round / MAX_ITERATIONS;
      step = multiplication.next();
    }
    const [nextFirst, nextSecond] = step.value;
    firstProjection = normalise(nextFirst);
    orthogonalise(nextSecond, nextFirst);
    secondProjection = normalise(nextSecond);
    const change = Math.max(1 - Math.abs(dot(first, nextFirst)), 1 - Math.abs(dot(second, nextSecond)));
    [first, second] = [nextFirst, nextSecond];
    yield round / MAX_ITERATIONS;
    if (change < CONVERGENCE_TOLERANCE) break;
  }
  const spread = sumOfSquares(rows, mean);
  const varianceFraction = (variance: number) => (spread > 0 ? variance / spread : 0);
  return {
    mean,
    firstAxis: withCanonicalSign(first),
    secondAxis: withCanonicalSign(second),
    varianceFractions: [varianceFraction(firstProjection), varianceFraction(secondProjection)],
  };
}

/** The coordinates of an embedding on the plane of the map. */
export function projectOntoPlane(
  { mean, firstAxis, secondAxis }: PcaPlane,
  values: Float32Array,
): readonly [number, number] {
  let [x, y] = [0, 0];
  for (let index = 0; index < mean.length; index += 1) {
    const difference = (values[index] ?? 0) - (mean[index] ?? 0);
    x += difference * (firstAxis[index] ?? 0);
    y += difference * (secondAxis[index] ?? 0);
  }
  return [x, y];
}
