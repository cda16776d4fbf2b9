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

/** Calls `take` on each record until it returns true. Returns false on a quoting error. */
export function takesRecords(records: Iterable<TextLine>, take: (record: TextLine) => boolean): boolean {
  try {
    for (const record of records) if (take(record)) break;
    return true;
  } catch (error) {
    if (error instanceof VectorFileError) return false;
    throw error;
  }
}

/** The texts of the first records. If a quotation mark is not closed, those before it are enough. */
function firstTexts(bytes: Uint8Array, style: CsvDialect, from: TextLine): readonly string[] {
  const texts: string[] = [];
  takesRecords(scanRecords(bytes, style, from), (record) => {
    if (!containsOnlyBytes(bytes, record, WHITESPACE_BYTES) && !isConsoleDecoration(bytes, record))
      texts.push(tryDecodeUtf8(bytes, record) ?? "");
    return texts.length === MAX_SNIFF_RECORDS || (texts.length > 1 && record.end - from.start > MAX_SNIFF_BYTES);
  });
  return texts;
}

function digitsIn(cells: readonly string[]): number {
  return cells.join().replace(/\D+/g, "").length;
}

/** Classifies a cell that is not a number. */
type KindOf = (cell: string) => CellKind;

/**
 * Splits the first records in one style. `digits` counts the digits in numbers and lists, and `plain` those in numbers
 * alone. `share` is the fraction of records with the usual number of cells: several, or a single list in brackets.
 */
function scoreDialect(bytes: Uint8Array, style: CsvDialect, from: TextLine, kindOf: KindOf) {
  const rows = firstTexts(bytes, style, from).map(createCellSplitter(style));
  const width = mostFrequent(rows.map((row) => row.length)) ?? 0;
  const isPlain = (cell: string) => parseCellNumber(cell) !== undefined || hasDecimalComma(cell);
  const others = rows.flat().filter((cell) => !isPlain(cell) && !cell.includes("\t"));
  const [lists = [], bare = []] = ["list", "bare"].map((kind) => others.filter((cell) => kindOf(cell) === kind));
  const plain = digitsIn(rows.flat().filter(isPlain));
  const share =
    width > 1 || lists.length * 2 >= rows.length ? rows.filter((row) => row.length === width).length / rows.length : 0;
  return {
    style,
    plain,
    share,
    hasLists: width > 1 && lists.length * 2 >= rows.length,
    digits: plain + digitsIn([...lists, ...bare]),
  };
}

/** True if a row has numbers with decimal commas, separated by blanks. Then the commas are not separators. */
function isBlankedCommas(row: readonly string[]): boolean {
  return row.filter(hasDecimalComma).length > 1 && !row.some(hasDecimalPoint);
}

const QUOTED = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const QUOTED_FIRST = new RegExp(`^[ \\t]*${QUOTED}[ \\t]`);
const ALL_QUOTED = new RegExp(`^[ \\t]*(?:${QUOTED}[ \\t]*)+$`);

/** True if quotation marks enclose cells between blanks, as R writes them. In word vectors they are text. */
function quotesBetweenBlanks(lines: readonly string[]): boolean {
  const [first = "", ...rest] = lines;
  return rest.length > 0 && rest.every((line) => QUOTED_FIRST.test(line) || ALL_QUOTED.test(first));
}

function styleFor(separator: string, bytes: Uint8Array, from: TextLine, lines: readonly string[]): CsvDialect {
  const bare = lines.map((line) => (line.includes('"') ? line.replace(/"[^"]*"/g, "") : line));
  const withLists = bare.filter((line) => (line.match(BRACKETED_LIST) ?? []).some((list) => list.includes(separator)));
  const lists = withLists.length * 2 >= lines.length;
  const padded = bare.every((line) => line.split(separator).every((cell, at) => at === 0 || /^(?: |$)/.test(cell)));
  // Programs quote cells that contain their commas or semicolons. Between tabs, a quotation mark is often just text.
  if (separator === "," || separator === ";") return { separator, quotes: true, lists, padded };
  if (separator === " ") return { separator, quotes: quotesBetweenBlanks(lines), lists };
  const style = { separator, quotes: true, lists };
  return { ...style, quotes: bytes.includes(QUOTE) && takesRecords(scanRecords(bytes, style, from), () => false) };
}

/** Detects how the cells between a known separator are written. */
export function detectQuoting(bytes: Uint8Array, from: TextLine, separator: string): CsvDialect {
  return styleFor(separator, bytes, from, firstTexts(bytes, { separator: " ", quotes: false }, from));
}

/**
 * Detects how cells are written, starting at the line `from`. `said` is a separator named by the file or the user. With
 * `prefersEvenSplit`, a separator wins if it splits the header and every row alike, and leaves their lists whole.
 */
export function detectCsvDialect(
  bytes: Uint8Array,
  from: TextLine,
  said: string | undefined,
  kindOf: KindOf,
  prefersEvenSplit: boolean,
): CsvDialect {
  const blanks = { separator: " ", quotes: false };
  const lines = firstTexts(bytes, blanks, from);
  const occurs = (separator: string) => lines.some((line) => line.includes(separator));
  const style = (separator: string) => styleFor(separator, bytes, from, lines);
  if (said !== undefined) return style(said);
  // The first record may be a header. If every line has a tab or a semicolon, that is the separator, not the blanks.
  const rows = lines.slice(lines.length > 1 ? 1 : 0);
  const parting = ["\t", ";"].find((separator) => lines.every((line) => line.includes(separator)));
  if (parting === undefined && rows.map(createCellSplitter(blanks)).every(isBlankedCommas)) return style(" ");
  const found = CANDIDATE_SEPARATORS.filter(occurs).map(style);
  // A tab that does not occur makes each line one cell, which may be a list.
  const trials = [...found, { separator: "\t", quotes: false }]
    .map((each) => scoreDialect(bytes, each, from, kindOf))
    .filter(({ digits, share }) => digits > 0 && share >= 0.5)
    .sort((a, b) => b.digits * b.share - a.digits * a.share || b.plain - a.plain);
  const even = prefersEvenSplit ? trials.find(({ share, hasLists }) => share === 1 && hasLists) : undefined;
  const best = even ?? trials[0];
  if (best !== undefined) return best.style;
  return scoreDialect(bytes, style(" "), from, kindOf).digits > 0 ? style(" ") : style(parting ?? ",");
}

/** True if several columns have decimal commas, and no number has a decimal point. */
export function haveDecimalCommas(sample: readonly (readonly string[])[]): boolean {
  if (sample.some((row) => row.some(hasDecimalPoint))) return false;
  const hasCommas = (_: unknown, at: number) => {
    const others = sample
      .map((row) => row[at] ?? "")
      .filter((cell) => cell.trim() !== "" && parseCellNumber(cell) === undefined);
    // A column may have one text, its name, beside its numbers.
    return others.length > 0 && others.filter(hasDecimalComma).length * 2 >= others.length;
  };
  return Array.from({ length: Math.max(0, ...sample.map((row) => row.length)) }).filter(hasCommas).length > 1;
}

export function withDecimalPoint(cell: string): string {
  return hasDecimalComma(cell) ? cell.replace(",", ".") : cell;
}
