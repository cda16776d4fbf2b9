/** Precomputed semantic vectors for the catalogue, so that a run can start before the word table has loaded. */

import { decodeHexVector, SEMANTIC_DIMENSION } from "./hexQuantization.ts";
import shop from "./shop.json" with { type: "json" };

/** Coarser than for words, to keep the initial download small. */
export const PRODUCT_QUANTIZATION_LEVELS = 6;

/**
 * Returns one vector per product, in catalogue order. All versions of a product share it. The file is column-major,
 * which compresses better because products in a category are similar.
 */
export function decodeProductVectors(): readonly Int8Array[] {
  const numbers = decodeHexVector(shop.meanings, PRODUCT_QUANTIZATION_LEVELS);
  const count = numbers.length / SEMANTIC_DIMENSION;
  return Array.from({ length: count }, (_, product) => {
    return Int8Array.from({ length: SEMANTIC_DIMENSION }, (__, index) => numbers[index * count + product] ?? 0);
  });
}
