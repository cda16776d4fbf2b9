/** Warns about numbers that parsed correctly but look like a header, an id column or a totals row. */
import { SAMPLE_ROWS } from "./sheet.ts";
import type { VectorTable } from "./vectorTable.ts";

/** Shorter rows may be sorted by chance. Eight random numbers ascend once in 40,320 rows. */
const MIN_SORTED_LENGTH = 8;
/** Above this value, the other components of a unit vector have a combined norm below 0.001. */
const DOMINANT_COMPONENT_THRESHOLD = 0.999_999_5;

/** True if the last row is the sum of at least three others, as a spreadsheet has it below a table. */
function endsWithTotals({ vectors, norms, dimension }: VectorTable): boolean {
  const lastRow = norms.length - 1;
  const residualAt = (axis: number) =>
    norms.reduce((sum, norm, row) => sum + (row < lastRow ? norm : -norm) * (vectors[row * dimension + axis] ?? 0), 0);
  return (
    lastRow > 2 &&
    [...Array(dimension).keys()].every((axis) => Math.abs(residualAt(axis)) * 1_000 < (norms[lastRow] ?? 0))
  );
}

/** True if the row is strictly monotonic, like a header of wavelengths or timestamps. */
function isSorted(row: Float32Array): boolean {
  const signs = new Set(row.subarray(1).map((value, index) => Math.sign(value - (row[index] ?? 0))));
  return row.length >= MIN_SORTED_LENGTH && signs.size === 1 && !signs.has(0);
}

/**
 * Returns the index of the component that dominates every row from `from` on, always with the same sign. Returns -1 if
 * there is none or there are fewer than three rows.
 */
function findDominantComponent({ vectors, norms, dimension }: VectorTable, from: number): number {
  const [rows, rowVectors] = [norms.subarray(from), vectors.subarray(from * dimension)];
  const axis = rowVectors.subarray(0, dimension).findIndex((value) => Math.abs(value) > DOMINANT_COMPONENT_THRESHOLD);
  if (axis < 0 || rows.length < 3 || dimension < 3) return -1;
  const sign = Math.sign(rowVectors[axis] ?? 0);
  return rows.every((_, row) => sign * (rowVectors[row * dimension + axis] ?? 0) > DOMINANT_COMPONENT_THRESHOLD)
    ? axis
    : -1;
}

/** `hasNames` means that a header was already found, so the first row is not suspected of being one. */
export function findSanityWarnings(table: VectorTable, hasNames: boolean): readonly string[] {
  const { vectors, norms, dimension } = table;
  const rows = Array.from(norms.subarray(0, SAMPLE_ROWS), (_, index) =>
    vectors.subarray(index * dimension, (index + 1) * dimension),
  );
  const beginsWithNames = !hasNames && rows.length > 2 && rows.every((row, index) => isSorted(row) === (index === 0));
  const dominantComponent = findDominantComponent(table, Number(beginsWithNames));
  return [
    beginsWithNames && "The numbers in the first row are sorted, so the row may be a header. It was read as an item.",
    dominantComponent >= 0 &&
      `Number ${dominantComponent + 1} of each vector is far larger than the others, so all items look alike. It may be an id or a time.`,
    endsWithTotals(table) && "The last row is the sum of the others, so it may be a total. It was read as an item.",
  ].filter((note) => note !== false);
}
