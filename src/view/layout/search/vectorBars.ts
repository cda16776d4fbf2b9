/** Draws vectors as rows of bars that can be compared with a query's row, column by column. */

export const MAX_BARS = 32;

/** The share of a column that its bar fills. */
const BAR_WIDTH = 0.84;

/** A rectangle in a row of width and height 1, with y pointing down. */
export interface VectorBar {
  readonly dimension: number;
  readonly value: number;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface VectorBars {
  /** The y of zero, which all rows share. */
  readonly baseline: number;
  readonly rows: readonly (readonly VectorBar[])[];
}

/**
 * The dimensions with the largest magnitude in the query, from its highest value to its lowest. A long query's zeros
 * are left out, because they add nothing to a similarity and any choice among them would be arbitrary.
 */
export function chooseDimensions(query: Float32Array): readonly number[] {
  return Array.from(query, (value, dimension) => ({ value, dimension }))
    .filter(({ value }) => value !== 0 || query.length <= MAX_BARS)
    .sort((a, b) => Math.abs(b.value) - Math.abs(a.value))
    .slice(0, MAX_BARS)
    .sort((a, b) => b.value - a.value)
    .map(({ dimension }) => dimension);
}

/** Leaves out the number that is nearly 1 in every colour, because its bar would flatten the other three. */
export function chooseColourDimensions(query: Float32Array): readonly number[] {
  return chooseDimensions(query).filter((dimension) => Math.abs(query[dimension] ?? 0) < Math.SQRT1_2);
}

/** One row for each vector, all on the same scale. */
export function layOutVectorBars(dimensions: readonly number[], vectors: readonly Float32Array[]): VectorBars {
  const values = vectors.flatMap((vector) => dimensions.map((dimension) => vector[dimension] ?? 0));
  const top = Math.max(0, ...values);
  const range = top - Math.min(0, ...values) || 1;
  const rows = vectors.map((vector) =>
    dimensions.map((dimension, column): VectorBar => {
      const value = vector[dimension] ?? 0;
      return {
        dimension,
        value,
        x: (column + (1 - BAR_WIDTH) / 2) / dimensions.length,
        y: (top - Math.max(0, value)) / range,
        width: BAR_WIDTH / dimensions.length,
        height: Math.abs(value) / range,
      };
    }),
  );
  return { baseline: top / range, rows };
}
