/** Turns a text file into a sheet of texts: a delimited table if there is evidence for one, or else one item a line. */
import { decodeUtf8, LINE_FEED, type TextLine, textStart } from "./bytes.ts";
import { formatColumnNames, quoteCell } from "./cellParsing.ts";
import {
  type CsvDialect,
  containsOnlyBytes,
  createCellSplitter,
  isConsoleDecoration,
  scanRecords,
  WHITESPACE_BYTES,
} from "./delimitedRecords.ts";
import {
  CANDIDATE_SEPARATORS,
  detectQuoting,
  haveDecimalCommas,
  visitRecords,
  withDecimalPoint,
} from "./dialectDetection.ts";
import { TABLE_EXTENSION } from "./fileExtension.ts";
import { readPreamble } from "./headerDetection.ts";
import { countFilled, detectProseLayout, findSpacelessHeader, type ProseLayout } from "./proseLayout.ts";
import { type RowSink, SAMPLE_ROWS, type Sheet } from "./sheet.ts";
import { formatCountedNoun, formatRowLocation, rejectFile, type VectorReadOptions } from "./vectorTable.ts";

const [CARRIAGE_RETURN, QUOTE] = [13, 34];
/** A separator that texts do not contain, so that each record is one cell. */
const NO_SEPARATOR = "\x1f";
/** Without a usual header, this share of the rows must have the same number of cells. */
const MIN_EVENNESS = 0.6;

/** The first records of a file, split in one dialect. */
interface Trial extends ProseLayout {
  readonly style: CsvDialect;
  readonly rows: readonly (readonly string[])[];
}

/** Replaces each CR that ends a line by itself. Positions stay the same, because messages name them. */
function unifyLineEndings(file: Uint8Array): Uint8Array {
  let bytes = file;
  for (let index = file.indexOf(CARRIAGE_RETURN); index >= 0; index = file.indexOf(CARRIAGE_RETURN, index + 1)) {
    if (file[file[index + 1] === CARRIAGE_RETURN ? index + 2 : index + 1] === LINE_FEED) continue;
    if (bytes === file) bytes = file.slice();
    bytes[index] = LINE_FEED;
  }
  return bytes;
}

function* scanFilledRecords(bytes: Uint8Array, style: CsvDialect, from: TextLine): Generator<TextLine> {
  const blankBytes = [...WHITESPACE_BYTES, QUOTE, style.separator.charCodeAt(0)];
  for (const record of scanRecords(bytes, style, from)) if (!containsOnlyBytes(bytes, record, blankBytes)) yield record;
}

function isBorder(bytes: Uint8Array, record: TextLine, { separator }: CsvDialect): boolean {
  return separator === "|" && isConsoleDecoration(bytes, record);
}

/** Tolerates wrong quotes and encodings, which are reported when the rows are read. */
function tryDialect(bytes: Uint8Array, from: TextLine, style: CsvDialect): Trial {
  const [split, decoder] = [createCellSplitter(style), new TextDecoder()];
  const rows: (readonly string[])[] = [];
  const isValid = visitRecords(
    scanFilledRecords(bytes, style, from),
    (record) =>
      !isBorder(bytes, record, style) &&
      rows.push(split(decoder.decode(bytes.subarray(record.start, record.end)))) > SAMPLE_ROWS,
  );
  if (isValid || rows.length > 2) return { style, rows, ...detectProseLayout(rows) };
  // Too few rows precede the wrong quote to show the layout.
  const quotelessTrial = tryDialect(bytes, from, { ...style, quotes: false });
  const unquotedRows = quotelessTrial.rows.map((row) => row.map((cell) => cell.replaceAll('"', "")));
  return { style, rows: unquotedRows, ...detectProseLayout(unquotedRows), evenness: 0 };
}

/** Tells separators from punctuation. In a sentence, a comma is followed by a space or groups a number's digits. */
function isSeparated(row: readonly string[], { separator, isPadded }: CsvDialect): boolean {
  if (separator === "\t" || separator === "|") return countFilled(row) > 1;
  const isInNumber = (offset: number): boolean =>
    separator === "," && /\d$/.test(row[offset - 1] ?? "") && /^\d{3}\b/.test(row[offset] ?? "");
  return !isPadded && row.some((cell, index) => index > 0 && /^\S/.test(cell) && !isInNumber(index));
}

/** Without the extension of a table, it takes tabs or a usual header to split the lines. */
function isTable({ style, rows, titles, knownNames, width, evenness }: Trial, isTableFile: boolean): boolean {
  if (width < 2) return false;
  const hasHeader = knownNames >= 1 && isSeparated(rows[titles] ?? [], style);
  const hasCells = rows.filter((row) => isSeparated(row, style)).length * 2 > rows.length;
  if (isTableFile) return hasHeader || hasCells || knownNames >= 2;
  const isEven = evenness >= MIN_EVENNESS;
  // A header with spaces after its commas could be a sentence, unless most other lines are split alike.
  const sameWidthRows = rows.filter((row) => row.length === width && `${row}` !== `${rows[titles]}`);
  if (knownNames >= 2 && sameWidthRows.length * 2 >= rows.length) return true;
  return (hasHeader && (isEven || knownNames >= 2)) || (style.separator === "\t" && hasCells && isEven);
}

function chooseDialect(bytes: Uint8Array, from: TextLine, extension: string, delimiter: string | undefined): Trial {
  const trySeparator = (separator: string): Trial => tryDialect(bytes, from, detectQuoting(bytes, from, separator));
  if (delimiter !== undefined) return trySeparator(delimiter);
  const isTableFile = TABLE_EXTENSION.test(extension);
  const lines = tryDialect(bytes, from, { separator: NO_SEPARATOR, quotes: false });
  const hasLine = (test: (line: string) => boolean): boolean => lines.rows.flat().some(test);
  const [table] = CANDIDATE_SEPARATORS.filter((separator) => hasLine((line) => line.includes(separator)))
    .map(trySeparator)
    .filter((trial) => isTable(trial, isTableFile))
    .toSorted(
      (a, b) =>
        b.knownNames - a.knownNames ||
        b.evenness - a.evenness ||
        Number(a.style.separator === ",") - Number(b.style.separator === ","),
    );
  if (table !== undefined) return table;
  if (!isTableFile) return { ...lines, header: undefined, titles: 0 };
  // In a column that was typed by hand, a sentence may begin with a quotation.
  const hasQuotes = detectQuoting(bytes, from, NO_SEPARATOR).quotes || !hasLine((line) => /^"[^"]+"[^"]/.test(line));
  return tryDialect(bytes, from, { separator: NO_SEPARATOR, quotes: hasQuotes });
}

/** A header with unusual names may look like a row. It is a header after all if the user names one of its cells. */
function applyNamedColumns(trial: Trial, { textColumn = "", idColumn = "" }: VectorReadOptions): Trial {
  const names = [textColumn, ...textColumn.split("+"), idColumn].filter((name) => /\p{L}/u.test(name));
  const header = trial.rows[trial.titles]?.map((cell) => cell.trim());
  return header?.some((cell) => names.includes(cell)) ? { ...trial, header: trial.header ?? header } : trial;
}

/** Refuses a file whose titles or header are not UTF-8. For a sample, nothing else checks them. */
function checkHeaderEncoding(bytes: Uint8Array, from: TextLine, { style, titles, header }: Trial): void {
  const records: TextLine[] = [];
  visitRecords(
    scanFilledRecords(bytes, style, from),
    (record) => !isBorder(bytes, record, style) && records.push(record) > titles,
  );
  for (const record of records.slice(0, titles + Number(header !== undefined))) decodeUtf8(bytes, record);
}

function describeLayout({ rows, titles, header, knownNames, width }: Trial): readonly string[] {
  const notes = rows.slice(0, titles).map((row) => `${quoteCell(row.join(" ").trim())} above the table is left out.`);
  if (header && knownNames < Math.min(2, width))
    notes.push(`The first row (${formatColumnNames(header)}) was read as the header.`);
  if (!header && width > 1) notes.push("No header was recognised, so the first row was read as an item.");
  return notes;
}

/** True if each line of a record could be a row of its own, as when two stray quotes enclose several rows. */
function spansRows(record: string, { style, width }: Trial): boolean {
  if (!record.includes("\n")) return false;
  const lines = record.split(/[\r\n]+/).map((line) => line.split(style.separator));
  return lines.every((cells) => cells.length >= width && isSeparated(cells, style));
}

function feedRows(
  bytes: Uint8Array,
  from: TextLine,
  trial: Trial,
  { table, addRow, skipLines }: RowSink,
): readonly string[] {
  const { style, titles, header, width } = trial;
  const split = createCellSplitter(style);
  const shortRows: string[] = [];
  const mergedLines: number[] = [];
  let rowsToSkip = titles + Number(header !== undefined);
  let end: number | undefined;
  for (const record of scanFilledRecords(bytes, style, from)) {
    let emptyLines = end === undefined ? 0 : -1;
    for (let index = end ?? from.start; index < record.start; index += 1)
      if (bytes[index] === LINE_FEED) emptyLines += 1;
    end = record.end;
    if (isBorder(bytes, record, style)) continue;
    rowsToSkip -= 1;
    if (rowsToSkip < 0 && emptyLines > 0) skipLines?.(record.line - emptyLines, emptyLines);
    if (rowsToSkip < 0 && table.skipsNextRow()) continue;
    if (rowsToSkip >= 0) continue;
    const text = decodeUtf8(bytes, record);
    const [cells, location] = [split(text), formatRowLocation(table.rows + 1, record.line)];
    if (countFilled(cells.slice(width)) > 0) {
      const advice = `Put a text that contains ${quoteCell(style.separator)} into double quotes.`;
      rejectFile(`${location} has ${formatCountedNoun(cells.length, "column")}, but the table has ${width}. ${advice}`);
    }
    if (cells.length < width) shortRows.push(location.toLowerCase());
    if (spansRows(text, trial)) mergedLines.push(record.line);
    addRow(cells, record.end / bytes.length, record.line);
  }
  const shortRowWarning = `Missing cells were read as empty in ${formatCountedNoun(shortRows.length, "row")} with fewer than ${width} columns, first in ${shortRows[0]}.`;
  const merged = `Quotes join lines that look like separate rows in ${formatCountedNoun(mergedLines.length, "item")}, first in line ${mergedLines[0]}. Check for a stray quote.`;
  return [
    ...describeLayout(trial),
    ...(shortRows.length > 0 ? [shortRowWarning] : []),
    ...(mergedLines.length > 0 ? [merged] : []),
  ];
}

/** `extension` is the file's extension. */
export function readProseSheet(file: Uint8Array, extension: string, choices: VectorReadOptions): Sheet {
  const bytes = unifyLineEndings(file);
  const { separator } = readPreamble(bytes);
  // Only the line "sep=;" is skipped, because an item or a header may begin with "#".
  const [, secondRecord] = scanRecords(bytes);
  const from =
    separator !== undefined && secondRecord ? secondRecord : { start: textStart(bytes), end: bytes.length, line: 1 };
  // The chosen separator applies to the data file. A query file may use another.
  const dialectTrial = chooseDialect(
    bytes,
    from,
    extension,
    (choices.queries ? undefined : choices.separator) ?? separator,
  );
  const lacksHeader = dialectTrial.knownNames < 1 && choices.textVersion !== 1;
  const trial = applyNamedColumns(
    { ...dialectTrial, ...(lacksHeader && findSpacelessHeader(dialectTrial.rows)) },
    choices,
  );
  checkHeaderEncoding(bytes, from, trial);
  const { header, width, rows, titles } = trial;
  const body = rows.slice(titles + Number(header !== undefined));
  const sample = haveDecimalCommas(body) ? body.map((row) => row.map(withDecimalPoint)) : body;
  return { header, width, sample, feed: (sink) => feedRows(bytes, from, trial, sink) };
}
