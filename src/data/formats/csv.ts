/** Writes CSV files, escaping text that a spreadsheet would evaluate as a formula. */
import { csvFormatRows } from "d3-dsv";

export type CsvValue = string | number | null;

/** Characters that begin a formula in some spreadsheet program; a text with one gets an apostrophe in front. */
const FORMULA = /^[=+\-@\t\r\n\0\uff0b\uff0d\uff1d\uff20]/;

function escapeFormula(value: CsvValue): string {
  if (typeof value !== "string") return value === null ? "" : String(value);
  return FORMULA.test(value) ? `'${value}` : value;
}

/** The text of a CSV file by RFC 4180. Every line ends with a line break, the last one too. */
export function formatCsv(rows: readonly (readonly CsvValue[])[]): string {
  return `${csvFormatRows(rows.map((row) => row.map(escapeFormula)))}\n`;
}
