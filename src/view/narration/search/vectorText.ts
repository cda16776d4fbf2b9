/** The caption and the text alternatives of vectors that are drawn as bars. */
import { plural } from "../../../base/formatText.ts";
import { formatCount } from "../../store/format.ts";
import { formatSimilarity } from "./similarityText.ts";

export const COLOUR_CAPTION =
  "A colour has these 3 numbers, sorted by the query’s values, and a fourth that is always nearly 1.";

export function describeDrawnNumbers(query: Float32Array, drawnCount: number): string {
  const size = `A vector has ${formatCount(query.length)} numbers`;
  if (drawnCount === query.length) return `${size}. All are drawn, sorted by the query’s values.`;
  if (drawnCount < query.filter((value) => value !== 0).length)
    return `${size}. These are the ${drawnCount} furthest from zero in the query, sorted by its values.`;
  return drawnCount === 1
    ? `${size}. Only this one is not zero in the query.`
    : `${size}. Only these ${drawnCount} are not zero in the query, sorted by its values.`;
}

/** Takes the drawn numbers of a vector and, unless it is the query, the query's numbers. */
export function describeBars(values: readonly number[], query?: readonly number[]): string {
  const [highest, lowest] = [Math.max(...values), Math.min(...values)].map((value) => formatSimilarity(value));
  const range = `${plural(values.length, "bar")} between ${lowest} and ${highest}`;
  if (query === undefined) return `${range}, in descending order`;
  const products = values.map((value, index) => value * (query[index] ?? 0));
  const [sameSignCount, opposite] = [1, -1].map(
    (sign) => products.filter((product) => Math.sign(product) === sign).length,
  );
  return `${range}: ${sameSignCount} in the query’s direction, ${opposite} against it`;
}
