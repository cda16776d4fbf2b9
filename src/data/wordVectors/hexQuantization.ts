/** Quantises vectors to one hexadecimal digit per component, which compresses well. */

export const SEMANTIC_DIMENSION = 64;

const DEFAULT_LEVELS = 16;

/** Returns values centred on zero: -15, -13, ..., 15 for 16 levels. */
export function decodeHexVector(text: string, steps: number = DEFAULT_LEVELS): Int8Array {
  return Int8Array.from(text, (digit) => 2 * Number.parseInt(digit, 16) - steps + 1);
}

/**
 * Scales by the largest absolute value and quantises to `steps` levels, which approximately preserves the direction.
 */
export function encodeHexVector(row: ArrayLike<number>, steps: number = DEFAULT_LEVELS): string {
  const values = Array.from(row);
  const maxMagnitude = values.reduce((largest, value) => Math.max(largest, Math.abs(value)), 0) || 1;
  const digits = values.map((value) => Math.min(steps - 1, Math.floor(((value / maxMagnitude + 1) / 2) * steps)));
  return digits.map((digit) => digit.toString(16)).join("");
}
