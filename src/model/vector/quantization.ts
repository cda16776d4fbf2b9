/**
 * Rounds vectors to integers, and limits the error of a score that is computed from them. With this limit a search can
 * skip most rows without computing their exact scores.
 *
 * A row x is stored as x' = scale * codes, with codes of one byte; a query q as q', with codes of 16 bits. Then |q.x -
 * q'.x'| <= |q| |x - x'| + |q - q'| |x'|, by Cauchy and Schwarz. The exact score is q.x rounded after each sum, which
 * moves it by at most |q| |x| * 2^-24 per rounding. The row's stored error, times |q|, covers all of this. It is
 * computed in float64 from the row's codes, and rounded up.
 */
import { KERNEL_LANES } from "./dotProductKernel.ts";

/** Largest code of a row: it fits into one signed byte. */
const ROW_PEAK = 127;
/** Largest code of a query: it fits into 16 signed bits. */
const QUERY_PEAK = 32_767;
const INT32_LIMIT = 2_147_483_647;
/** Rows whose largest number is below this are not coded, as float32 cannot hold a code step exactly enough. */
const MIN_PEAK = 1e-30;
/** Rows longer than this are always scored, because a sum in float32 could overflow. */
const MAX_NORM = 1e18;
/** Twice the largest relative error of rounding to float32 (2^-24), and a little more for safety. */
const ROUNDING_ERROR = 1.2e-7;
/** A factor that covers the rounding errors in the computation of the limit itself. */
const ROUND_UP = 1 + 1e-6;
/** The smallest positive float32, 2^-149. Rounding a number near zero loses at most half of it. */
const MIN_FLOAT = 1.401298464324817e-45;
/** A number added to every limit. It exceeds all that a score can lose by products too small for float32. */
export const MIN_ERROR_BOUND = 1e-33;

/** The value of one step of a query's codes, and the query's length. */
export interface QuantizedQuery {
  readonly scale: number;
  readonly norm: number;
}

/** The largest code that a query may have, so that no dot product with the codes of a row exceeds 32 bits. */
function queryPeak(length: number): number {
  return Math.min(QUERY_PEAK, Math.floor(INT32_LIMIT / (ROW_PEAK * length)));
}

/** The error from rounding the query and the exact score, relative to the product of the two vectors' lengths. */
function slackOf(length: number): number {
  const ofQuery = Math.sqrt(length) / (2 * queryPeak(length));
  return ofQuery + (length / KERNEL_LANES + 5) * ROUNDING_ERROR;
}

/** Rounds rows of one length to codes of one byte, and limits the error of each row's scores. */
export class RowQuantizer {
  readonly #length: number;
  readonly #slack: number;
  #scales = new Float32Array(0);
  #errors = new Float32Array(0);

  constructor(length: number) {
    this.#length = length;
    this.#slack = slackOf(length);
  }

  /** The value of one step of the codes of each row. */
  get scales(): Float32Array {
    return this.#scales;
  }

  /** The largest error of each row's score, for a query of length one. Any other query's length multiplies it. */
  get errors(): Float32Array {
    return this.#errors;
  }

  reserve(rows: number): void {
    const [scales, errors] = [this.#scales, this.#errors];
    this.#scales = new Float32Array(rows);
    this.#errors = new Float32Array(rows);
    this.#scales.set(scales.subarray(0, rows));
    this.#errors.set(errors.subarray(0, rows));
  }

  /** Writes the codes of `row` into `codes` from `offset` on. The row's numbers begin at `from` in `numbers`. */
  code(row: number, numbers: Float32Array, from: number, codes: Int8Array, offset: number): void {
    const { peak, norm } = this.#measure(numbers, from);
    const scale = peak >= MIN_PEAK && peak <= MAX_NORM ? Math.fround(peak / ROW_PEAK) : 0;
    const steps = scale === 0 ? 0 : 1 / scale;
    // Two sums let the processor work in parallel. Adding 0.5 and truncating is faster than `Math.round`.
    let squaredError = 0;
    let secondSquaredError = 0;
    for (let next = 0; next < this.#length; next += 2) {
      const first = numbers[from + next] ?? 0;
      const second = numbers[from + next + 1] ?? 0;
      const code = ((first * steps + (ROW_PEAK + 1.5)) | 0) - (ROW_PEAK + 1);
      const secondCode = ((second * steps + (ROW_PEAK + 1.5)) | 0) - (ROW_PEAK + 1);
      codes[offset + next] = code;
      codes[offset + next + 1] = secondCode;
      squaredError += (first - scale * code) * (first - scale * code);
      secondSquaredError += (second - scale * secondCode) * (second - scale * secondCode);
    }
    const error = Math.sqrt(squaredError + secondSquaredError);
    this.#scales[row] = scale;
    const errorBound = (error + this.#slack * (norm + error)) * ROUND_UP + MIN_FLOAT;
    this.#errors[row] = norm <= MAX_NORM ? errorBound : Number.POSITIVE_INFINITY;
  }

  /** The largest absolute number, and the Euclidean length, of the row that begins at `from`. */
  #measure(numbers: Float32Array, from: number): { readonly peak: number; readonly norm: number } {
    let peak = 0;
    let squares = 0;
    let secondSquares = 0;
    for (let next = from; next < from + this.#length; next += 2) {
      const first = numbers[next] ?? 0;
      const second = numbers[next + 1] ?? 0;
      if (Math.abs(first) > peak) peak = Math.abs(first);
      if (Math.abs(second) > peak) peak = Math.abs(second);
      squares += first * first;
      secondSquares += second * second;
    }
    return { peak, norm: Math.sqrt(squares + secondSquares) };
  }
}

/** Writes a query, rounded, into `codes`. Returns undefined if its length is zero or too large to limit the error. */
export function quantizeQuery(values: Float32Array, codes: Int16Array): QuantizedQuery | undefined {
  let peak = 0;
  let squares = 0;
  for (const value of values) {
    peak = Math.max(peak, Math.abs(value));
    squares += value * value;
  }
  const norm = Math.sqrt(squares);
  if (!(norm > 0 && norm <= MAX_NORM)) return undefined;
  const scale = peak / queryPeak(values.length);
  for (let index = 0; index < values.length; index += 1) codes[index] = Math.round((values[index] ?? 0) / scale);
  return { scale, norm };
}
