/** Notes on numbers that were read as they stand, but look like something else than an embedding. */
import { SAMPLE_ROWS } from "./sheet.ts";
import type { VectorTable } from "./table.ts";

/** Smallest count of numbers whose order is no chance: eight random ones rise once in 40,320 rows. */
const TELLING_LENGTH = 8;
/** Size of one number of a unit vector from which all others together are less than a thousandth of it. */
const NEARLY_ALL = 0.999_999_5;

/** True if the last row is the sum of at least three others, as a spreadsheet has it below a table. */
function endsWithTotals({ vectors, norms, dimension }: VectorTable): boolean {
  const last = norms.length - 1;
  const restIn = (at: number) =>
    norms.reduce((sum, norm, row) => sum + (row < last ? norm : -norm) * (vectors[row * dimension + at] ?? 0), 0);
  return last > 2 && [...Array(dimension).keys()].every((at) => Math.abs(restIn(at)) * 1_000 < (norms[last] ?? 0));
}

/** True if the numbers of a row only rise or only fall, as wavelengths or instants above a table do. */
function isSorted(row: Float32Array): boolean {
  const signs = new Set(row.subarray(1).map((value, at) => Math.sign(value - (row[at] ?? 0))));
  return row.length >= TELLING_LENGTH && signs.size === 1 && !signs.has(0);
}

/**
 * The place, from 0, of the number that is nearly the whole length of every row from row `from` on, with one sign in
 * all of them; -1 if none is, or if they are fewer than three.
 */
function overwhelming({ vectors, norms, dimension }: VectorTable, from: number): number {
  const [rows, rest] = [norms.subarray(from), vectors.subarray(from * dimension)];
  const place = rest.subarray(0, dimension).findIndex((value) => Math.abs(value) > NEARLY_ALL);
  if (place < 0 || rows.length < 3 || dimension < 3) return -1;
  const sign = Math.sign(rest[place] ?? 0);
  return rows.every((_, row) => sign * (rest[row * dimension + place] ?? 0) > NEARLY_ALL) ? place : -1;
}

/** The notes on a table. The first row of one that `hasNames` for its columns is beyond doubt. */
export function doubtsAbout(table: VectorTable, hasNames: boolean): readonly string[] {
  const { vectors, norms, dimension } = table;
  const rows = Array.from(norms.subarray(0, SAMPLE_ROWS), (_, at) =>
    vectors.subarray(at * dimension, (at + 1) * dimension),
  );
  const beginsWithNames = !hasNames && rows.length > 2 && rows.every((row, at) => isSorted(row) === (at === 0));
  const large = overwhelming(table, Number(beginsWithNames));
  return [
    beginsWithNames && "The numbers of the first row are sorted, as names of columns are. It was read as an item.",
    large >= 0 &&
      `Number ${large + 1} of each vector is far larger than the others, so all items look alike. It may be an id or a time.`,
    endsWithTotals(table) && "The last row is the sum of the others, and was read as an item like them.",
  ].filter((note) => note !== false);
}
