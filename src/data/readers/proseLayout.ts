/** Finds the header of a table of texts. Unlike in `headerDetection.ts`, there may be no numbers to tell it from a row. */
import { isMissing } from "./cellParsing.ts";
import { BODY_NAMES, HEADING_NAMES, isIdName, isQuantityName, isVectorName } from "./columnNames.ts";
import { mostFrequent } from "./dialectDetection.ts";
import { countWords, shareOfCells } from "./embeddingDetection.ts";
import { rankColumnName } from "./textColumns.ts";

type Row = readonly string[];

export interface ProseLayout {
  /** The number of records above the header, or above the first row. */
  readonly titles: number;
  readonly header: Row | undefined;
  /** The number of usual column names in the header. */
  readonly knownNames: number;
  readonly width: number;
  /** The share of the rows that have `width` cells. */
  readonly evenness: number;
}

const MAX_TITLE_ROWS = 10;
const KNOWN_NAMES = [
  ...HEADING_NAMES,
  ...BODY_NAMES,
  "category",
  "label",
  "topic",
  "tag",
  "comment",
  "note",
  "feedback",
  "queries",
  "lecturer",
];

export function countFilled(row: Row): number {
  return row.filter((cell) => cell.trim() !== "").length;
}

function isSentence(cell: string): boolean {
  return countWords(cell) > 4 || /\s\S{3,}[.?!]$|[。？]$/.test(cell.trim());
}

function isKnownName(name: string): boolean {
  const cell = name.replace(/ \(\w+\)$/, "");
  if (!/^[#\s]*[\p{L}_][\p{L}_ .-]*(?<!\.)$/u.test(cell) || countWords(cell) > 2) return false;
  return (
    isIdName(cell) || isVectorName(cell) || isQuantityName(cell) || Number.isFinite(rankColumnName(cell, KNOWN_NAMES))
  );
}

function isNumberLike(cell: string): boolean {
  return /^\P{L}*$/u.test(cell) && /\d/.test(cell);
}

/** Counts the usual names in a row that could be a header. A name such as "Product name" counts as half. */
function countKnownNames(row: Row, rowsBelow: readonly Row[]): number {
  const names = row.filter(
    (cell, index) =>
      isKnownName(cell) &&
      rowsBelow.filter((otherRow) => otherRow[index] === cell && `${otherRow}` !== `${row}`).length === 0,
  );
  // "A", "Price" and "Location" are also ordinary cells, so they need another name beside them or numbers below.
  const isWeak = (name: string): boolean =>
    name === "A" ||
    (isQuantityName(name) &&
      !Number.isFinite(rankColumnName(name, KNOWN_NAMES)) &&
      shareOfCells(
        rowsBelow.map((otherRow) => otherRow[row.indexOf(name)]),
        (text) => /\d/.test(text),
      ) < 0.5);
  if (names.every(isWeak)) return 0;
  const count = names.reduce((sum, name) => sum + 1 / countWords(name), 0);
  return count < 2 && row.some((cell) => isSentence(cell) || isNumberLike(cell)) ? 0 : count;
}

/** True if a row has a word above numbers, or only short names with one above sentences or capitalised texts. */
function differsFromRows(row: Row, rowsBelow: readonly Row[]): boolean {
  const areNames = !row.some((cell) => isSentence(cell) || isNumberLike(cell));
  return row.some((cell, index) => {
    const isAbove = (test: (text: string) => boolean): boolean =>
      shareOfCells(
        rowsBelow.map((otherRow) => otherRow[index]),
        test,
      ) > 0.9;
    if (isMissing(cell) || isNumberLike(cell)) return false;
    if (isAbove(isNumberLike)) return !row.some(isNumberLike);
    if (!areNames) return false;
    if (/^[a-z][\w.]*$/.test(cell) && isAbove((text) => /^\p{Lu}|\s/u.test(text))) return true;
    return (row.length > 1 ? countWords(cell) < 3 : isKnownName(cell)) && isAbove(isSentence);
  });
}

/** `rows` are the first records of a file, without the empty ones. */
export function detectProseLayout(rows: readonly Row[]): ProseLayout {
  const usualWidth =
    mostFrequent(
      rows
        .map(({ length }) => length)
        .filter((length) => length > 1)
        .reverse(),
    ) ?? 1;
  const topRows = rows.slice(0, MAX_TITLE_ROWS + 1);
  const counts = topRows.map((row, index) => {
    const [rowsAbove, rowsBelow] = [rows.slice(0, index), rows.slice(index + 1)];
    if (
      usualWidth > 1 &&
      countFilled(row) < 2 &&
      row[0] !== "" &&
      rowsBelow.some((otherRow) => countFilled(otherRow) > 1)
    )
      return 0;
    const count = countKnownNames(row, rowsBelow);
    const followsTitles =
      rowsAbove.filter((title) => countFilled(title) >= countFilled(row)).length <= (count >= 2 ? 2 : 0);
    const headsList =
      usualWidth === 1 &&
      index < 3 &&
      count >= 1 &&
      [rowsAbove, rowsBelow].every((part) => shareOfCells(part.flat(), (text) => countWords(text) > 1) > 0.9);
    return followsTitles || headsList ? count : 0;
  });
  const knownNames = Math.max(0, ...counts);
  const start =
    knownNames >= 1
      ? counts.indexOf(knownNames)
      : Math.max(
          0,
          topRows.findIndex((row) => countFilled(row) > 1 && row.length >= usualWidth - 1),
        );
  const [firstRow = [], ...rowsBelow] = rows.slice(start);
  const header =
    knownNames >= 1 || differsFromRows(firstRow, rowsBelow) ? firstRow.map((name) => name.trim()) : undefined;
  const body = header ? rowsBelow : rows;
  // R gives its column of row numbers no name.
  const hasIndex =
    header?.length === usualWidth - 1 &&
    body.every((row, index) => row.length === usualWidth && row[0] === String(index + 1) && row.at(-1) !== "") &&
    !isIdName(header[0] ?? "");
  const width = header === undefined || hasIndex ? usualWidth : header.length;
  const evenRows = body.filter((row) => row.length >= width && countFilled(row.slice(width)) === 0);
  return {
    titles: header
      ? start
      : Math.max(
          0,
          topRows.findIndex((row) => row.length > 1),
        ),
    header: hasIndex ? ["", ...header] : header,
    knownNames,
    width,
    evenness: body.length === 0 ? 1 : evenRows.length / body.length,
  };
}
