/** Finds the header of a table of texts. Unlike in `headerDetection.ts`, there may be no numbers to tell it from a row. */
import { countSpacelessCharacters } from "../embeddings/scripts.ts";
import { isMissing } from "./cellParsing.ts";
import {
  ANSWER_NAMES,
  BODY_NAMES,
  HEADING_NAMES,
  isIdName,
  isQuantityName,
  isVectorName,
  QUESTION_NAMES,
} from "./columnNames.ts";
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
const NEARLY_ALL = 0.9;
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

function shareOfColumn(rows: readonly Row[], index: number, test: (text: string) => boolean): number {
  const cells = rows.map((row) => row[index]);
  return shareOfCells(cells, test);
}

function holdsValues(row: Row): boolean {
  return row.some((cell) => isSentence(cell) || isNumberLike(cell));
}

/** "Topic" is a value if other rows have it in the same column. A header that is repeated as a whole does not count. */
function recursBelow(row: Row, index: number, rowsBelow: readonly Row[]): boolean {
  return rowsBelow.some((otherRow) => otherRow[index] === row[index] && `${otherRow}` !== `${row}`);
}

/** "A", "Price" and "Location" are also ordinary cells, unless another name is beside them or numbers are below. */
function isWeakName(name: string, index: number, rowsBelow: readonly Row[]): boolean {
  const namesOnlyQuantity = isQuantityName(name) && !Number.isFinite(rankColumnName(name, KNOWN_NAMES));
  return name === "A" || (namesOnlyQuantity && shareOfColumn(rowsBelow, index, (text) => /\d/.test(text)) < 0.5);
}

/** Counts the usual names in a row that could be a header. A name such as "Product name" counts as half. */
function countKnownNames(row: Row, rowsBelow: readonly Row[]): number {
  const names = row.filter((cell, index) => isKnownName(cell) && !recursBelow(row, index, rowsBelow));
  if (names.every((name) => isWeakName(name, row.indexOf(name), rowsBelow))) return 0;
  const count = names.reduce((sum, name) => sum + 1 / countWords(name), 0);
  return count < 2 && holdsValues(row) ? 0 : count;
}

/** "Questions,," above a table is its title, although it is a usual name. */
function isTitle(row: Row, rowsBelow: readonly Row[]): boolean {
  return countFilled(row) < 2 && row[0] !== "" && rowsBelow.some((otherRow) => countFilled(otherRow) > 1);
}

/** Titles are narrower than the header. "question,answer" is so clear that it may follow two lines like "Term,Spring". */
function followsTitles(row: Row, rowsAbove: readonly Row[], knownNames: number): boolean {
  return rowsAbove.filter((title) => countFilled(title) >= countFilled(row)).length <= (knownNames >= 2 ? 2 : 0);
}

/** "name" heads a list if it is near the top, and the only single word: "Our shop", "name", "Wool socks". */
function headsList(rowsAbove: readonly Row[], rowsBelow: readonly Row[]): boolean {
  const holdsPhrases = (rows: readonly Row[]): boolean =>
    shareOfCells(rows.flat(), (text) => countWords(text) > 1) > NEARLY_ALL;
  return rowsAbove.length < 3 && holdsPhrases(rowsAbove) && holdsPhrases(rowsBelow);
}

/** The number of usual names in the row at `index`, or 0 if a header cannot stand there. */
function scoreHeader(rows: readonly Row[], index: number, usualWidth: number): number {
  const [rowsAbove, row = [], rowsBelow] = [rows.slice(0, index), rows[index], rows.slice(index + 1)];
  if (usualWidth > 1 && isTitle(row, rowsBelow)) return 0;
  const knownNames = countKnownNames(row, rowsBelow);
  const isListHeader = usualWidth === 1 && knownNames >= 1 && headsList(rowsAbove, rowsBelow);
  return followsTitles(row, rowsAbove, knownNames) || isListHeader ? knownNames : 0;
}

/** True if a row without usual names is a header all the same, because one of its cells is unlike those below. */
function differsFromRows(row: Row, rowsBelow: readonly Row[]): boolean {
  return row.some((cell, index) => {
    if (isMissing(cell) || isNumberLike(cell)) return false;
    const isAbove = (test: (text: string) => boolean): boolean => shareOfColumn(rowsBelow, index, test) > NEARLY_ALL;
    // "Netto" above "9,50"
    if (isAbove(isNumberLike)) return !row.some(isNumberLike);
    // "artikel" above "Wool socks"
    const isIdentifierAboveTexts = /^[a-z][\w.]*$/.test(cell) && isAbove((text) => /^\p{Lu}|\s/u.test(text));
    // "Lösung" above "Follow the link on the page."
    const isNameAboveSentences = (row.length > 1 ? countWords(cell) < 3 : isKnownName(cell)) && isAbove(isSentence);
    return !holdsValues(row) && (isIdentifierAboveTexts || isNameAboveSentences);
  });
}

/** R writes row numbers without a name: "text" above "1,Wool socks". */
function hasUnnamedIndex(header: Row, body: readonly Row[], usualWidth: number): boolean {
  const isNumbered = (row: Row, index: number): boolean =>
    row.length === usualWidth && row[0] === String(index + 1) && row.at(-1) !== "";
  return header.length === usualWidth - 1 && body.every(isNumbered) && !isIdName(header[0] ?? "");
}

/** Among equally frequent widths, the one that comes last wins, because titles come first. */
function findUsualWidth(rows: readonly Row[]): number {
  const widths = rows.map(({ length }) => length).filter((length) => length > 1);
  return mostFrequent(widths.reverse()) ?? 1;
}

function measureEvenness(body: readonly Row[], width: number): number {
  const evenRows = body.filter((row) => row.length >= width && countFilled(row.slice(width)) === 0);
  return body.length === 0 ? 1 : evenRows.length / body.length;
}

/** `rows` are the first records of a file, without the empty ones. */
export function detectProseLayout(rows: readonly Row[]): ProseLayout {
  const usualWidth = findUsualWidth(rows);
  const topRows = rows.slice(0, MAX_TITLE_ROWS + 1);
  const findTopRow = (test: (row: Row) => boolean): number => Math.max(0, topRows.findIndex(test));
  const scores = topRows.map((_, index) => scoreHeader(rows, index, usualWidth));
  const knownNames = Math.max(0, ...scores);
  const titles =
    knownNames >= 1
      ? scores.indexOf(knownNames)
      : findTopRow((row) => countFilled(row) > 1 && row.length >= usualWidth - 1);
  const [firstRow = [], ...body] = rows.slice(titles);
  if (knownNames < 1 && !differsFromRows(firstRow, body)) {
    const evenness = measureEvenness(rows, usualWidth);
    return { titles: findTopRow((row) => row.length > 1), header: undefined, knownNames, width: usualWidth, evenness };
  }
  const names = firstRow.map((name) => name.trim());
  const header = hasUnnamedIndex(names, body, usualWidth) ? ["", ...names] : names;
  return { titles, header, knownNames, width: header.length, evenness: measureEvenness(body, header.length) };
}

/** "質問,回答" or "คำถาม,คำตอบ". */
function namesQuestionsAndAnswers(row: Row): boolean {
  return [QUESTION_NAMES, ANSWER_NAMES].every((names) => row.some((cell) => names.includes(cell.trim())));
}

/** "หัวข้อ,รายละเอียด" above texts that are much longer in every column that has no spaces between its words. */
function isAboveLongerTexts(row: Row, body: readonly Row[]): boolean {
  const shareAbove = (index: number, length: number): number =>
    shareOfColumn(body, index, (text) => countSpacelessCharacters(text) > length);
  const columns = [...row.entries()].filter(([index]) => shareAbove(index, 0) > 0.5);
  const areLonger = columns.every(([index, cell]) => shareAbove(index, 2 * cell.length) > 0.75);
  return columns.length > 0 && areLonger && !holdsValues(row);
}

/** Finds a header where sentences show themselves neither by spaces nor by a full stop. */
export function findSpacelessHeader(rows: readonly Row[]): Pick<ProseLayout, "titles" | "header"> | undefined {
  const topRows = rows.slice(0, MAX_TITLE_ROWS + 1);
  const namedIndex = topRows.findIndex(namesQuestionsAndAnswers);
  const titles = namedIndex >= 0 ? namedIndex : topRows.findIndex((row) => countFilled(row) > 1);
  const [row = [], ...body] = titles < 0 ? [] : rows.slice(titles);
  return namedIndex >= 0 || isAboveLongerTexts(row, body)
    ? { titles, header: row.map((name) => name.trim()) }
    : undefined;
}
