/** Detects a text table's separator, quoting and decimal mark. */
import { type TextLine, tryDecodeUtf8 } from "./bytes.ts";
import { parseCellNumber } from "./cellParsing.ts";
import type { CellKind } from "./cellValues.ts";
import {
  BRACKETED_LIST,
  type CsvDialect,
  containsOnlyBytes,
  createCellSplitter,
  isConsoleDecoration,
  scanRecords,
  WHITESPACE_BYTES,
} from "./delimitedRecords.ts";
import { VectorFileError } from "./vectorTable.ts";

/** Limits on the sample used to detect the separator. At least two records are examined regardless of size. */
const MAX_SNIFF_RECORDS = 40;
const MAX_SNIFF_BYTES = 1 << 16;

const QUOTE = 0x22;
export const CANDIDATE_SEPARATORS = ["\t", ",", ";", "|"];

export function hasDecimalComma(cell: string): boolean {
  return /^\s*[+-]?\d*,\d+(?:[eE][+-]?\d+)?\s*$/.test(cell);
}

function hasDecimalPoint(cell: string): boolean {
  return cell.includes(".") && parseCellNumber(cell) !== undefined;
}

/** The most frequent value, and the first such value if several are equally frequent. */
export function mostFrequent(values: readonly number[]): number | undefined {
  const counts = new Map<number, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].toSorted(([, a], [, b]) => b - a)[0]?.[0];
}

/** Calls `onRecord` on each record until it returns true. Returns false on a quoting error. */
export function visitRecords(records: Iterable<TextLine>, onRecord: (record: TextLine) => boolean): boolean {
  try {
    for (const record of records) if (onRecord(record)) break;
    return true;
  } catch (error) {
    if (error instanceof VectorFileError) return false;
    throw error;
  }
}

/** The texts of the first records. If a quotation mark is not closed, those before it are enough. */
function firstTexts(bytes: Uint8Array, style: CsvDialect, from: TextLine): readonly string[] {
  const texts: string[] = [];
  visitRecords(scanRecords(bytes, style, from), (record) => {
    if (!containsOnlyBytes(bytes, record, WHITESPACE_BYTES) && !isConsoleDecoration(bytes, record))
      texts.push(tryDecodeUtf8(bytes, record) ?? "");
    return texts.length === MAX_SNIFF_RECORDS || (texts.length > 1 && record.end - from.start > MAX_SNIFF_BYTES);
  });
  return texts;
}

function countDigits(cells: readonly string[]): number {
  return cells.join().replace(/\D+/g, "").length;
}

/** Classifies a cell that is not a number. */
type KindOf = (cell: string) => CellKind;

/**
 * Splits the first records in one style. `digits` counts the digits in numbers and lists, and `plainDigits` those in
 * numbers alone. `evenRowShare` is the fraction of records with the usual number of cells: several, or a single list in
 * brackets.
 */
function scoreDialect(bytes: Uint8Array, style: CsvDialect, from: TextLine, kindOf: KindOf) {
  const rows = firstTexts(bytes, style, from).map(createCellSplitter(style));
  const width = mostFrequent(rows.map((row) => row.length)) ?? 0;
  const isPlain = (cell: string) => parseCellNumber(cell) !== undefined || hasDecimalComma(cell);
  const otherCells = rows.flat().filter((cell) => !isPlain(cell) && !cell.includes("\t"));
  const [lists = [], bareLists = []] = ["list", "bare"].map((kind) =>
    otherCells.filter((cell) => kindOf(cell) === kind),
  );
  const plainDigits = countDigits(rows.flat().filter(isPlain));
  const evenRowShare =
    width > 1 || lists.length * 2 >= rows.length ? rows.filter((row) => row.length === width).length / rows.length : 0;
  return {
    style,
    plainDigits,
    evenRowShare,
    hasLists: width > 1 && lists.length * 2 >= rows.length,
    digits: plainDigits + countDigits([...lists, ...bareLists]),
  };
}

/** True if a row has numbers with decimal commas, separated by blanks. Then the commas are not separators. */
function isBlankedCommas(row: readonly string[]): boolean {
  return row.filter(hasDecimalComma).length > 1 && !row.some(hasDecimalPoint);
}

const QUOTED_PATTERN = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const QUOTED_FIRST = new RegExp(`^[ \\t]*${QUOTED_PATTERN}[ \\t]`);
const ALL_QUOTED = new RegExp(`^[ \\t]*(?:${QUOTED_PATTERN}[ \\t]*)+$`);

/** True if quotation marks enclose cells between blanks, as R writes them. In word vectors they are text. */
function quotesBetweenBlanks(lines: readonly string[]): boolean {
  const [firstLine = "", ...laterLines] = lines;
  return laterLines.length > 0 && laterLines.every((line) => QUOTED_FIRST.test(line) || ALL_QUOTED.test(firstLine));
}

function detectDialectFor(separator: string, bytes: Uint8Array, from: TextLine, lines: readonly string[]): CsvDialect {
  const unquotedLines = lines.map((line) => (line.includes('"') ? line.replace(/"[^"]*"/g, "") : line));
  const withLists = unquotedLines.filter((line) =>
    (line.match(BRACKETED_LIST) ?? []).some((list) => list.includes(separator)),
  );
  const hasLists = withLists.length * 2 >= lines.length;
  const isPadded = unquotedLines.every((line) =>
    line.split(separator).every((cell, index) => index === 0 || /^(?: |$)/.test(cell)),
  );
  // Programs quote cells that contain their commas or semicolons. Between tabs, a quotation mark is often just text.
  if (separator === "," || separator === ";") return { separator, quotes: true, hasLists, isPadded };
  if (separator === " ") return { separator, quotes: quotesBetweenBlanks(lines), hasLists };
  const style = { separator, quotes: true, hasLists };
  return { ...style, quotes: bytes.includes(QUOTE) && visitRecords(scanRecords(bytes, style, from), () => false) };
}

/** Detects how the cells between a known separator are written. */
export function detectQuoting(bytes: Uint8Array, from: TextLine, separator: string): CsvDialect {
  return detectDialectFor(separator, bytes, from, firstTexts(bytes, { separator: " ", quotes: false }, from));
}

/**
 * Detects how cells are written, starting at the line `from`. `declaredSeparator` is a separator named by the file or
 * the user. With `prefersEvenSplit`, a separator wins if it splits the header and every row alike, and leaves their
 * lists whole.
 */
export function detectCsvDialect(
  bytes: Uint8Array,
  from: TextLine,
  declaredSeparator: string | undefined,
  kindOf: KindOf,
  prefersEvenSplit: boolean,
): CsvDialect {
  const blanks = { separator: " ", quotes: false };
  const lines = firstTexts(bytes, blanks, from);
  const occurs = (separator: string) => lines.some((line) => line.includes(separator));
  const style = (separator: string) => detectDialectFor(separator, bytes, from, lines);
  if (declaredSeparator !== undefined) return style(declaredSeparator);
  // The first record may be a header. If every line has a tab or a semicolon, that is the separator, not the blanks.
  const rows = lines.slice(lines.length > 1 ? 1 : 0);
  const commonSeparator = ["\t", ";"].find((separator) => lines.every((line) => line.includes(separator)));
  if (commonSeparator === undefined && rows.map(createCellSplitter(blanks)).every(isBlankedCommas)) return style(" ");
  const dialects = CANDIDATE_SEPARATORS.filter(occurs).map(style);
  // A tab that does not occur makes each line one cell, which may be a list.
  const trials = [...dialects, { separator: "\t", quotes: false }]
    .map((dialect) => scoreDialect(bytes, dialect, from, kindOf))
    .filter(({ digits, evenRowShare }) => digits > 0 && evenRowShare >= 0.5)
    .sort((a, b) => b.digits * b.evenRowShare - a.digits * a.evenRowShare || b.plainDigits - a.plainDigits);
  const evenTrial = prefersEvenSplit
    ? trials.find(({ evenRowShare, hasLists }) => evenRowShare === 1 && hasLists)
    : undefined;
  const bestTrial = evenTrial ?? trials[0];
  if (bestTrial !== undefined) return bestTrial.style;
  return scoreDialect(bytes, style(" "), from, kindOf).digits > 0 ? style(" ") : style(commonSeparator ?? ",");
}

/** True if several columns have decimal commas, and no number has a decimal point. */
export function haveDecimalCommas(sample: readonly (readonly string[])[]): boolean {
  if (sample.some((row) => row.some(hasDecimalPoint))) return false;
  const hasCommas = (_: unknown, index: number) => {
    const textCells = sample
      .map((row) => row[index] ?? "")
      .filter((cell) => cell.trim() !== "" && parseCellNumber(cell) === undefined);
    // A column may have one text, its name, beside its numbers.
    return textCells.length > 0 && textCells.filter(hasDecimalComma).length * 2 >= textCells.length;
  };
  return Array.from({ length: Math.max(0, ...sample.map((row) => row.length)) }).filter(hasCommas).length > 1;
}

export function withDecimalPoint(cell: string): string {
  return hasDecimalComma(cell) ? cell.replace(",", ".") : cell;
}
