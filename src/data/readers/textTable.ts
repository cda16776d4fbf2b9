/**
 * Reader of text tables: CSV, TSV, exports of spreadsheets and databases, R, NumPy, word2vec and GloVe. The first lines
 * decide about the layout. The file is read record by record, so that a large one never becomes one string.
 */
import { decodeLatin1, decodeUtf8, isSpace, LINE_FEED, type TextLine } from "./bytes.ts";
import { parseCellNumber, quoteCell } from "./cellParsing.ts";
import { type CellKind, columnKind } from "./cellValues.ts";
import {
  containsOnlyBytes,
  createCellSplitter,
  firstCellText,
  isConsoleDecoration,
  scanRecords,
  WHITESPACE_BYTES,
} from "./delimitedRecords.ts";
import { detectCsvDialect, haveDecimalCommas, withDecimalPoint } from "./dialectDetection.ts";
import { type DeclaredShape, detectTableLayout, readPreamble } from "./headerDetection.ts";
import { LENIENT_DUPLICATE_SHARE, profileColumn } from "./idDetection.ts";
import { legacyCellKind } from "./legacyColumnDetection.ts";
import { type RowSink, SAMPLE_ROWS, type Sheet } from "./sheet.ts";
import {
  checkSize,
  formatCountedNoun,
  formatRowLocation,
  MAX_DIMENSION,
  MAX_ROWS,
  rejectFile,
  type VectorReadOptions,
} from "./vectorTable.ts";

const [BLANK, NUMBER_SIGN, OPEN_LIST, CLOSE_LIST] = [32, 35, 91, 93];

type Cells = readonly string[];

/** Refuses rows with sparse vectors, or with vectors that a program has shortened. */
function checkRows(sample: readonly Cells[]): void {
  const holdsForMost = <Part>(parts: readonly Part[], test: (part: Part) => boolean) =>
    parts.filter(test).length * 2 > parts.length;
  const isPair = (word: string) => /^\d+:[-+]?[\d.]+(?:e[-+]?\d+)?$/i.test(word);
  const words = sample.map((cells) => cells.join(" ").split(/\s+/));
  if (holdsForMost(words, (row) => row.filter(isPair).length * 2 >= row.length)) {
    const pair = quoteCell(words.flat().find(isPair) ?? "");
    rejectFile(`The rows hold pairs such as ${pair}, an index and a value: sparse vectors cannot be read.`);
  }
  if (holdsForMost(sample, (cells) => cells.findIndex((cell) => /^[-+\d.[\s]*\.{3}$/.test(cell)) > 0)) {
    rejectFile('The program that wrote the file shortened its rows to "...". Export all numbers with to_csv.');
  }
}

/** Refuses a file with another number of rows than its first line says, except the beginning of a large file. */
function checkCounts({ rowCount: expected }: DeclaredShape, rows: number, bytes: Uint8Array): void {
  if (rows === expected || (expected > MAX_ROWS && rows < expected && rows > 0 && bytes.at(-1) === LINE_FEED)) return;
  const problem = rows < expected ? "the file is truncated" : "the count does not match the data";
  rejectFile(
    `The first line declares ${formatCountedNoun(expected, "row")}, and the file ends after ${rows}: ${problem}.`,
  );
}

/** The text with each list on one line. NumPy wraps long lists. */
function unwrapLists(bytes: Uint8Array): Uint8Array {
  if (!/^[^"\n]*\[\s*[-+.\d][^\]"]*\n[^[\]"]*\]/m.test(decodeLatin1(bytes.subarray(0, 1 << 14)))) return bytes;
  let isOpen = false;
  return bytes.map((byte) => {
    if (byte === OPEN_LIST || byte === CLOSE_LIST) isOpen = byte === OPEN_LIST;
    return isOpen && byte === LINE_FEED ? BLANK : byte;
  });
}

/**
 * Rejoins a leading word that contains spaces, or is itself a space. Returns undefined if the row still has the wrong
 * width.
 */
function rejoinLeadingWord(cells: Cells, width: number, isIndented: boolean): Cells | undefined {
  const wordCount = cells.length - width + 1;
  if (wordCount === 1) return cells;
  if (wordCount === 0 && width > 1 && isIndented) return [" ", ...cells];
  // A number before the vector belongs to the word only if letters follow it.
  const hasBlanks = wordCount > 1 && width > 1 && parseCellNumber(cells[wordCount - 1] ?? "") === undefined;
  return hasBlanks ? [cells.slice(0, wordCount).join(" "), ...cells.slice(wordCount)] : undefined;
}

/** In a table with decimal commas, a point separates thousands, so "1.234" is not a number. */
function numberWithComma(cell: string): number | undefined {
  return cell.includes(".") ? undefined : parseCellNumber(withDecimalPoint(cell));
}

/**
 * The kind of a cell, when separators are tried. A list in an unknown notation counts too, so that it stays one cell.
 */
function kindForSplitting(cell: string): CellKind {
  const { kind } = columnKind([cell], 3);
  return kind === "text" && /\[\s*-?\d*\.\d[^[\]]*\]/.test(cell) ? "bare" : kind;
}

export function readTextSheet(file: Uint8Array, choices: VectorReadOptions): Sheet {
  const bytes = unwrapLists(file);
  const { from, ...preamble } = readPreamble(bytes);
  // The chosen separator applies to the data file. A query file may use another.
  const declaredSeparator = (choices.queries === true ? undefined : choices.separator) ?? preamble.separator;
  const isLegacy = (choices.model ?? 6) < 6;
  const style = detectCsvDialect(
    bytes,
    from,
    declaredSeparator,
    isLegacy ? legacyCellKind : kindForSplitting,
    choices.model === undefined,
  );
  const split = createCellSplitter(isLegacy ? { ...style, isPadded: false } : style);
  const [isSpaced, blankBytes] = [style.separator === " ", [...WHITESPACE_BYTES, style.separator.charCodeAt(0)]];
  let emptyRowCount = 0;
  /** The first records, without drawn lines and rows that a spreadsheet has emptied. */
  function* records(maxRecords = Number.POSITIVE_INFINITY): Generator<TextLine> {
    emptyRowCount = 0;
    for (const record of scanRecords(bytes, style, from)) {
      if (containsOnlyBytes(bytes, record, blankBytes)) emptyRowCount += 1;
      else if (!isConsoleDecoration(bytes, record)) {
        yield record;
        maxRecords -= 1;
        if (maxRecords === 0) return;
      }
    }
  }
  const cellsOf = (record: TextLine) => split(decodeUtf8(bytes, record));

  const firstRecords = [...records(SAMPLE_ROWS + 1)];
  const rawRows = firstRecords.map(cellsOf);
  checkRows(rawRows);
  const hasDecimalCommas = haveDecimalCommas(rawRows);
  const firstRows = hasDecimalCommas ? rawRows.map((cells) => cells.map(withDecimalPoint)) : rawRows;
  const layout = detectTableLayout(firstRows, isSpaced, preamble.comments.slice(-1).map(split)[0], isLegacy);
  const { counts, skippedRows } = layout;
  if (counts?.dimension === 0) rejectFile("The first line says that rows have no numbers.");
  const rows = firstRows.slice(skippedRows);
  if (rows.length === 0 && counts !== undefined) checkCounts(counts, 0, bytes);
  // Fail early: classifying this many columns would take longer than reading a whole file.
  const numbers = rows[0]?.filter((cell) => parseCellNumber(cell) !== undefined).length ?? 0;
  if (numbers > 4 * MAX_DIMENSION && choices.vectorColumns === undefined) checkSize(1, numbers, choices);
  // A printed DataFrame of pandas has the number of each row in a column without a name.
  const isNumbered = rows.every((cells, row) => cells[0] === String(row) && cells.length > layout.width);
  const index = isNumbered && isSpaced && layout.header && (choices.model ?? 5) >= 5 ? [""] : [];
  const [header, width] = [layout.header && [...index, ...layout.header], index.length + layout.width];
  const fitToWidth = (cells: Cells, start = 0) => {
    if (cells.length === width || !isSpaced) return cells.length === width ? cells : undefined;
    // If the first line also begins with blanks, they only align the columns.
    const isIndented = isSpace(bytes[start]) && isSpace(bytes[start + 1]) && !isSpace(bytes[from.start]);
    const valueCells = rejoinLeadingWord(cells.slice(index.length), layout.width, isIndented);
    return valueCells && [...cells.slice(0, index.length), ...valueCells];
  };
  const fittedRows = rows
    .map((cells, row) => fitToWidth(cells, firstRecords[skippedRows + row]?.start))
    .filter((cells) => !!cells);
  const firstCellOf = (record: TextLine) => split(firstCellText(bytes, record, style))[0];
  const firstCells = Array.from(records(skippedRows + MAX_ROWS), firstCellOf).slice(skippedRows);
  const { textCount, integerCount } = profileColumn(isSpaced ? firstCells : []);
  // In a file of word vectors each row begins with a word, which is the id even if some words are repeated.
  const hasWords = counts === undefined ? header === undefined && textCount > integerCount : width > counts.dimension;

  const refuseWidth = (location: string, cellCount: number, wordCount: number): never => {
    if (isSpaced)
      rejectFile(
        `${location} has ${formatCountedNoun(Math.max(0, cellCount - wordCount), "number")}, not ${width - wordCount}.`,
      );
    rejectFile(`${location} has ${formatCountedNoun(cellCount, "column")}; the other rows have ${width}.`);
  };
  const feed = ({ table, id, addRow }: RowSink) => {
    let [rowsToSkip, comments] = [skippedRows, preamble.comments.length - Number(layout.isCommented)];
    for (const record of records()) {
      rowsToSkip -= 1;
      // A line with `#` may be a comment, so it must not be counted as a row of the sample before it is parsed.
      const isMarked = bytes[record.start] === NUMBER_SIGN;
      if (rowsToSkip >= 0 || (!isMarked && table.skipsNextRow())) continue;
      const rawCells = cellsOf(record);
      const cells = fitToWidth(rawCells, record.start);
      if (cells === undefined && rawCells[0]?.startsWith("#")) comments += 1;
      else if (isMarked && table.skipsNextRow()) continue;
      else if (cells !== undefined) addRow(cells, record.end / bytes.length, record.line);
      else refuseWidth(formatRowLocation(table.rows + 1, record.line), rawCells.length, Number(id === 0 || hasWords));
    }
    if (counts !== undefined) checkCounts(counts, table.rows, bytes);
    return [
      ...layout.notes,
      comments > 0 &&
        `${formatCountedNoun(comments, "line")} beginning with # ${comments === 1 ? "was" : "were"} left out.`,
      // Empty rows are not counted, so row numbers differ from the file. This matters when a row has no other id.
      emptyRowCount > 0 && id === undefined && `Empty rows that were skipped: ${emptyRowCount}.`,
      counts &&
        counts.rowCount !== table.rows &&
        `The first line declares ${counts.rowCount} rows; the file has ${table.rows}.`,
      hasDecimalCommas && "The numbers have decimal commas.",
    ].filter((note) => typeof note === "string");
  };
  return {
    header,
    width,
    sample: fittedRows.length > 0 ? fittedRows : rows,
    firstCells,
    keys: hasWords ? { column: 0, isRowNumber: false, maxRepeatShare: LENIENT_DUPLICATE_SHARE } : undefined,
    rowCount: firstCells.length,
    numberOf: hasDecimalCommas ? numberWithComma : undefined,
    feed,
  };
}
