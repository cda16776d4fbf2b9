/** Reads the text that NumPy's `print(array)` writes for a matrix: nested brackets, no commas, and wrapped rows. */
import { rejectFile } from "./vectorTable.ts";

const NUMBER_PATTERN = String.raw`[-+]?(?:\d+\.?\d*(?:e[-+]?\d+)?|nan|inf)`;
const MATRIX_START = new RegExp(String.raw`^\[\[ *${NUMBER_PATTERN}\s+${NUMBER_PATTERN}[\s\]]`);
const ADVICE = 'Save the array with numpy.save("vectors.npy", array) and open that file.';

/**
 * Rewrites a printed matrix as one bracketed list for each row, keeping the line numbers. Returns undefined if the file,
 * whose first characters are `prefix`, is something else.
 */
export function printedArrayAsLines(bytes: Uint8Array, prefix: string): Uint8Array | undefined {
  if (!MATRIX_START.test(prefix)) return undefined;
  const text = new TextDecoder().decode(bytes).trimEnd();
  const ellipsis = text.indexOf("...");
  if (ellipsis >= 0) {
    const line = text.slice(0, ellipsis).split("\n").length;
    rejectFile(`NumPy shortened the array to "..." in line ${line}, so numbers are missing. ${ADVICE}`);
  }
  if (!text.endsWith("]]")) rejectFile(`The printed array does not end with "]]", so it may be truncated. ${ADVICE}`);
  const rows = text.replaceAll("[[", " [").replaceAll("]]", "]");
  const unwrap = (row: string): string => row.replace(/\s+/g, " ") + row.replace(/[^\n]/g, "");
  return new TextEncoder().encode(rows.replace(/\[[^[\]]*\]/g, unwrap));
}
