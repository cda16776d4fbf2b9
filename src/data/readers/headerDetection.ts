/** Detects what precedes the data in a text table (titles, comments and a header), and the number of columns. */
import { type TextLine, textStart, tryDecodeUtf8 } from "./bytes.ts";
import { formatColumnNames, isMissing, isWholeNumber, parseCellNumber, quoteCell } from "./cellParsing.ts";
import { cellKind, columnKind, isNumeric } from "./cellValues.ts";
import { isVectorName, vectorNameRank } from "./columnNames.ts";
import { scanRecords } from "./delimitedRecords.ts";
import { mostFrequent } from "./dialectDetection.ts";

type Row = readonly string[];

const SEPARATOR_LINE = /^"?sep=(.)"?\s*$/i;
const DECIMAL = /^[-+]?\d*\.\d+(?:e[-+]?\d+)?$/i;

/** True for a row of word vectors whose word begins with `#`, so the line is not a comment. */
function isHashRow(text: string): boolean {
  const firstNumberOffset = text.search(/[\s,;][-+]?\d*\.\d/);
  if (firstNumberOffset < 0) return false;
  const token = text.slice(0, firstNumberOffset).replace(/(?<![\s,;])[\s,;]+$/, "");
  const numbers = text.slice(firstNumberOffset).split(/[\s,;]+/);
  return !/\s/.test(token) && numbers.every((cell) => cell === "" || DECIMAL.test(cell));
}

/** The beginning of the table, the comments above it without their `#`, and the separator that a line `sep=;` names. */
export function readPreamble(bytes: Uint8Array): { from: TextLine; comments: Row; separator?: string | undefined } {
  const comments: string[] = [];
  let separator: string | undefined;
  for (const record of scanRecords(bytes)) {
    const text = tryDecodeUtf8(bytes, { start: record.start, end: Math.min(record.end, record.start + 100_000) }) ?? "";
    const declaredSeparator =
      comments.length === 0 && separator === undefined ? SEPARATOR_LINE.exec(text)?.[1] : undefined;
    if (declaredSeparator !== undefined) separator = declaredSeparator;
    else if (text.startsWith("#") && !isHashRow(text)) comments.push(text.replace(/^#+\s*/, ""));
    else return { from: record, separator, comments };
  }
  // If every line begins with `#`, the lines are rows, not comments.
  return { from: { start: textStart(bytes), end: bytes.length, line: 1 }, comments: [] };
}

/** The numbers of rows and columns in the first line of a file of word vectors. */
export interface DeclaredShape {
  readonly rowCount: number;
  readonly dimension: number;
}

interface Layout {
  /** Number of records above the first row. */
  readonly skippedRows: number;
  readonly header: Row | undefined;
  /** True if the names of the columns are in a comment line. */
  readonly isCommented: boolean;
  readonly counts: DeclaredShape | undefined;
  /** Number of cells in a row. */
  readonly width: number;
  readonly notes: readonly string[];
}

/**
 * Count of numbers at the end of a row with blanks between its cells; a list counts as one. The first cell never
 * counts: it is the word, which may itself contain blanks.
 */
function countTrailingNumbers(row: Row): number {
  if (row.length > 1 && cellKind(row.at(-1) ?? "") === "list") return 1;
  const lastWord = row.map((cell) => parseCellNumber(cell) !== undefined).lastIndexOf(false);
  return row.length - Math.max(1, lastWord + 1);
}

function widthOf(rows: readonly Row[], isSpaced: boolean): number {
  const tailWidth = isSpaced ? mostFrequent(rows.map(countTrailingNumbers).filter((count) => count > 0)) : undefined;
  return tailWidth === undefined ? (mostFrequent(rows.map((row) => row.length)) ?? 0) : tailWidth + 1;
}

/** The numbers of rows and columns in the first line, if it has whole numbers and the rows below look different. */
function countsOf([firstRow = [], ...laterRows]: readonly Row[], isSpaced: boolean): DeclaredShape | undefined {
  if (firstRow.length < 2 || firstRow.length > 3 || !firstRow.every((cell) => /^\d+$/.test(cell))) return undefined;
  const counts = { rowCount: Number(firstRow[0]), dimension: Number(firstRow[1]) };
  const width = widthOf(laterRows, isSpaced);
  // Deeplearning4j adds the number of documents.
  if (firstRow.length === 3) return isSpaced && width !== 3 && counts.dimension === width - 1 ? counts : undefined;
  if (isSpaced) return width !== 2 || !isNumeric(cellKind(laterRows[0]?.[0] ?? "")) ? counts : undefined;
  return width > 2 && (counts.dimension === width || counts.dimension === width - 1) ? counts : undefined;
}

/**
 * Returns the column names, or undefined if the first record is data. R omits the first name, and some programs end
 * each row with a separator. `isLegacy` selects the rules of earlier model versions.
 */
function detectHeader(firstRow: Row, rowsBelow: readonly Row[], width: number, isLegacy = false) {
  const cellsIn = (column: number) =>
    rowsBelow.map((row) => row[column]).filter((cell) => isLegacy || !isMissing(cell));
  const kinds = Array.from(
    { length: width },
    (_, index) => columnKind(cellsIn(index), vectorNameRank(firstRow[index] ?? "")).kind,
  );
  const headerCells = firstRow.length === width + 1 && firstRow.at(-1) === "" ? firstRow.slice(0, -1) : firstRow;
  const isShort = headerCells.length === width - 1 && width > 2;
  const names = !isShort ? headerCells : kinds.at(-1) === "empty" ? [...headerCells, ""] : ["", ...headerCells];
  const isData = (name: string, column: number) =>
    isVectorName(name) || !["text", "empty"].includes(kinds[column] ?? "text");
  const dataNames = names.filter((cell, index) => cell.trim() !== "" && isData(cell, index));
  const textNames = dataNames.filter((cell) => columnKind([cell], 3).kind === "text" || isMissing(cell));
  // A first row may lack its vector, and have "NA" or "None" in its place.
  const termCount = textNames.filter((cell) => !isMissing(cell)).length;
  if ((isLegacy ? textNames.length : termCount) > 0 && textNames.length === dataNames.length)
    return { names, hasNumbers: false };
  // Words above columns of numbers are names, whatever else is among them: the terms of a text may be "00" or "nan".
  const otherCount = dataNames.length - textNames.length - dataNames.filter(isWholeNumber).length;
  const areTerms =
    termCount > otherCount * 2 &&
    (termCount > 1 || kinds.includes("number")) &&
    new Set(dataNames).size === dataNames.length;
  return areTerms || isNumericHeader(names, headerCells[0] ?? "-", rowsBelow, isLegacy)
    ? { names, hasNumbers: true }
    : undefined;
}

/** True for a line of words that is the title of the table, not the names of its columns. */
function isTitle(firstRow: Row, rowsBelow: readonly Row[], width: number, isSpaced: boolean): boolean {
  if (firstRow.some((cell) => cell !== "" && cellKind(cell) !== "text") || width < 3) return false;
  if (firstRow.length !== width && firstRow.length !== width - 1) return isSpaced || firstRow.length < width;
  const [nextRow = [], ...laterRows] = rowsBelow;
  return (
    firstRow.filter(Boolean).length < 2 && laterRows.length > 0 && detectHeader(nextRow, laterRows, width) !== undefined
  );
}

/** Number of lines below the names of the columns that describe their types, as the program Orange writes them. */
function typeLines(sample: readonly Row[]): number {
  const isTextRow = (row: Row = ["0"]) => row.every((cell) => ["text", "empty"].includes(cellKind(cell)));
  const hasTypes = isTextRow(sample[1]) && sample[1]?.some((cell) => /^c(?:ontinuous)?$/.test(cell));
  const count = isTextRow(sample[2]) ? 2 : 1;
  return hasTypes === true && !isTextRow(sample[1 + count] ?? []) ? count : 0;
}

/** Finds the layout from the first records. `comment` has the cells of the last comment line above the table. */
export function detectTableLayout(
  sample: readonly Row[],
  isSpaced: boolean,
  comment: Row | undefined,
  isLegacy: boolean,
): Layout {
  const types = typeLines(sample);
  if (types > 0) {
    const layout = detectTableLayout([...sample.slice(0, 1), ...sample.slice(1 + types)], isSpaced, comment, isLegacy);
    return { ...layout, skippedRows: layout.skippedRows + types };
  }
  const notes: string[] = [];
  const counts = countsOf(sample, isSpaced);
  let skippedRows = counts === undefined ? 0 : 1;
  for (; ; skippedRows += 1) {
    const [firstRow = [], ...rowsBelow] = sample.slice(skippedRows);
    if (rowsBelow.length === 0 || !isTitle(firstRow, rowsBelow, widthOf(rowsBelow, isSpaced), isSpaced)) break;
    notes.push(`${quoteCell(firstRow.join(" ").trim())} above the table was left out.`);
  }
  const rows = sample.slice(skippedRows);
  const [firstRow = [], ...rowsBelow] = rows;
  const width = widthOf(rows, isSpaced);
  const wide = { skippedRows, counts, notes, isCommented: false, header: undefined };
  if (counts !== undefined) return { ...wide, width: countedWidth(counts, rows, width) };
  const commentHeader = comment === undefined ? undefined : detectHeader(comment, rows, width);
  if (commentHeader?.names.length === width) return { ...wide, header: commentHeader.names, isCommented: true, width };
  const header =
    rowsBelow.length === 0 ? undefined : detectHeader(firstRow, rowsBelow, widthOf(rowsBelow, isSpaced), isLegacy);
  if (header === undefined) return { ...wide, width };
  if (header.hasNumbers)
    notes.push(`The first row (${formatColumnNames(firstRow.filter(Boolean))}) was read as the header.`);
  return { ...wide, skippedRows: skippedRows + 1, header: header.names, width: header.names.length };
}

/** The number of cells in a row if the first line gives the dimension: one more if each row begins with a word. */
function countedWidth({ dimension }: DeclaredShape, rows: readonly Row[], width: number): number {
  const hasOnlyVector =
    width === dimension && rows.every((row) => row.every((cell) => parseCellNumber(cell) !== undefined));
  return hasOnlyVector ? dimension : dimension + 1;
}

/**
 * Names of first columns that are not part of a vector. Beside them, a first record of numbers from 0 or 1 is treated
 * as the names of the columns.
 */
const OTHER_NAMES = new Set(["", "id", "_id", "index", "key", "word", "token", "name", "label", "title", "text"]);

/**
 * True if the first record's integers are column names: years or even steps above fractional data, or indices after an
 * id-like name.
 */
function isNumericHeader(firstRow: Row, firstName: string, rowsBelow: readonly Row[], isLegacy: boolean): boolean {
  if (firstRow.some((cell) => /number|list|bare/.test(cellKind(cell)))) return false;
  const columns = [...firstRow.keys()].filter((column) => cellKind(firstRow[column]) === "integer");
  const numbers = columns.map((column) => Number(firstRow[column]));
  const [start = 0, secondNumber = start] = numbers;
  const areEven =
    secondNumber > start && numbers.every((value, index) => value === start + index * (secondNumber - start));
  const areYears = !isLegacy && numbers.every((value, index) => value > (numbers[index - 1] ?? 1_000));
  if (!areEven && !areYears) return false;
  const isFromStart = secondNumber - start === 1 && (start === 0 || start === 1);
  if (isFromStart && OTHER_NAMES.has(firstName.toLowerCase())) return true;
  const kinds = rowsBelow.flatMap((row) => columns.map((column) => cellKind(row[column])));
  return (isFromStart || numbers.length > 2) && kinds.filter((kind) => kind === "number").length * 2 > kinds.length;
}
