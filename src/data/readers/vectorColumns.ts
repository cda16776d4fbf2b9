/** Finds the columns that may be the vector, and chooses among them. */
import { formatColumnNames, isMissing } from "./cellParsing.ts";
import { cellNumber, describeCell, isNumeric, isPresentVector, parseCellVector } from "./cellValues.ts";
import { groupsByPrefix, isIdName, isIndexName, isVectorName, textNameRank, trailingNumber } from "./columnNames.ts";
import { hasDecimalComma } from "./dialectDetection.ts";
import type { SheetColumn, SheetSurvey } from "./sheet.ts";
import { rejectFile } from "./vectorTable.ts";

/** One column of lists, or several columns of numbers, that may be the vector. */
export interface VectorCandidate {
  readonly survey: SheetSurvey;
  readonly vector: readonly SheetColumn[];
  /** The lower, the more likely: 0 to 3 by the name of a list, and from there on as in {@link RANKS}. */
  readonly rank: number;
  readonly length: number;
  /** Why the user has to confirm that this is a vector. */
  readonly doubt?: string | undefined;
}

/** The ranks of candidates whose names do not say that they are vectors. */
const RANKS = { list: 4, largeGroup: 4, wholeList: 4.5, group: 5, onlyName: 5.5, numbers: 6, doubted: 7 };
/** Minimum number of columns with numbered names, such as v0 to v7, that are as likely a vector as a list is. */
const LARGE_GROUP = 8;
/** In a table with fewer columns, whole numbers are labels. In a wider table, some columns may have zeros by chance. */
export const WIDE_TABLE_MIN_COLUMNS = 16;
/** Lists of up to `SHORT_LIST` numbers are hardly embeddings if exactly one other list has `LONG_LIST` or more. */
const SHORT_LIST = 8;
const LONG_LIST = 32;
const ONLY_INTEGERS_MESSAGE = "Only integers were found, and they may not be vectors.";

/** The columns that may hold a vector or a part of it. */
export function rowColumns({ sheet, columns }: SheetSurvey): readonly SheetColumn[] {
  return columns.filter(({ index }) => (sheet.fields?.[index]?.origin ?? "row") === "row");
}

/** The columns with one number in each cell. */
export function numberColumns(survey: SheetSurvey): readonly SheetColumn[] {
  return rowColumns(survey).filter(
    (column) => isNumeric(column.kind) && !(isIndexName(column.name) && hasOnlyIntegers(column)),
  );
}

/** True if all numbers of a column are whole, however they are written. */
export function hasOnlyIntegers({ cells }: SheetColumn): boolean {
  return cells.every((cell) => isMissing(cell) || !((cellNumber(cell) ?? 0) % 1));
}

/**
 * The name of a column so that its number ends it, also where that stands in brackets: `emb[12]`. The cells of a grid,
 * `px[1][2]` or `px(1, 2)`, keep their names: its rows are no vectors of their own.
 */
function numberedName({ name = "" }: SheetColumn): string {
  return name.replace(/(?<![\])])([[(]\d+)[\])]$/, "$1");
}

/**
 * Groups numbered columns by prefix. Purely numeric names must be evenly spaced, because they could be vocabulary
 * terms.
 */
function findColumnGroups(columns: readonly SheetColumn[]): readonly (readonly SheetColumn[])[] {
  const groups = [...groupsByPrefix(columns.map(numberedName))];
  return groups.flatMap(([prefix, indexes]) => {
    const group = indexes.flatMap((columnIndex) => columns[columnIndex] ?? []);
    const numbers = group.map(({ name }) => Number(name)).toSorted((a, b) => a - b);
    const steps = new Set(numbers.slice(1).map((number, index) => number - (numbers[index] ?? 0)));
    return group.length > 1 && (prefix !== "" || steps.size === 1) ? [group] : [];
  });
}

/** The group of numbered columns that has more than half of `columns`. */
export function findMainColumnGroup(columns: readonly SheetColumn[]): readonly SheetColumn[] | undefined {
  return findColumnGroups(columns).find((group) => group.length * 2 > columns.length);
}

/**
 * Sorts numbered columns numerically, in case they were sorted as text (v0, v1, v10, v2). Includes non-numeric columns
 * within the range, so that the error can name them.
 */
export function orderVectorColumns({ survey, vector }: VectorCandidate, isGuess: boolean): readonly SheetColumn[] {
  if (findMainColumnGroup(vector)?.length !== vector.length) return vector;
  const wholeGroup =
    isGuess && findColumnGroups(rowColumns(survey)).find((group) => group.some((column) => column === vector[0]));
  const sorted = (wholeGroup || vector).toSorted(
    (a, b) => trailingNumber(numberedName(a)) - trailingNumber(numberedName(b)),
  );
  const isInVector = sorted.map((column) => vector.includes(column));
  return sorted.slice(isInVector.indexOf(true), isInVector.lastIndexOf(true) + 1);
}

function listCandidate(survey: SheetSurvey, column: SheetColumn): VectorCandidate {
  const { kind, rank, cells, packing } = column;
  const lists = cells.map((cell) => parseCellVector(cell, packing)).filter(isPresentVector);
  const areAllIntegers = lists.every((list) => Array.from(list).every((value) => !(value % 1)));
  const candidate = { survey, vector: [column], length: lists[0]?.length ?? 0 };
  if (rank < RANKS.list)
    return { ...candidate, rank: !areAllIntegers ? rank : rank < 3 ? rank + 0.5 : RANKS.wholeList };
  const doubt = [
    areAllIntegers && lists.length > 0 && ONLY_INTEGERS_MESSAGE,
    lists.length > 0 && lists.every(({ length }) => length === 1) && "Only lists of one number were found.",
  ].find((reason) => reason !== false);
  // Lists of many lengths are a value for each word or sentence.
  const isRagged =
    lists.filter(({ length }) => length !== candidate.length).length * 4 > lists.length && lists.length > 2;
  // The only list of a file, if it is doubted, is likely the index of a table.
  const lastRank = RANKS.doubted + (survey.sheet.form === "record" ? 2 : 0);
  return { ...candidate, doubt, rank: doubt || isRagged ? lastRank : kind === "bare" ? RANKS.numbers : RANKS.list };
}

function numbersCandidate(survey: SheetSurvey, vector: readonly SheetColumn[], rank: number): VectorCandidate {
  // Numbered columns and the coordinates x, y, z belong together, even if all their numbers are whole.
  const unnumbered = vector.filter((column) => column.name !== undefined && !/^[xyz]$|\d$/i.test(numberedName(column)));
  const doubt = [
    vector.length === 1 &&
      `Column ${formatColumnRange(vector)} is the only numeric column, but a vector usually has several numbers.`,
    unnumbered.length * 2 > vector.length && vector.every(hasOnlyIntegers) && ONLY_INTEGERS_MESSAGE,
  ].find((reason) => reason !== false);
  return { survey, vector, length: vector.length, doubt, rank: doubt === undefined ? rank : RANKS.doubted + 1 };
}

/** The columns of numbers that are one vector: the numbered ones, or else all but the labels of a narrow table. */
function spreadCandidates(survey: SheetSurvey, numbers: readonly SheetColumn[]): readonly VectorCandidate[] {
  const mainGroup = findMainColumnGroup(numbers);
  if (mainGroup)
    return [numbersCandidate(survey, mainGroup, mainGroup.length < LARGE_GROUP ? RANKS.group : RANKS.largeGroup)];
  const largeGroups = findColumnGroups(numbers).filter(({ length }) => length >= LARGE_GROUP);
  if (largeGroups.length > 1) return largeGroups.map((group) => numbersCandidate(survey, group, RANKS.group));
  const isNarrow = survey.sheet.header !== undefined && numbers.length < WIDE_TABLE_MIN_COLUMNS;
  const fractions = numbers.filter((column) => !hasOnlyIntegers(column));
  const areLabels = fractions.length > 1 && fractions.length * 2 < numbers.length;
  const isLabel = (column: SheetColumn) =>
    isNarrow && hasOnlyIntegers(column) && (areLabels || isIdName(column.name ?? ""));
  const vector = numbers.filter((column) => !isLabel(column));
  return vector.length === 0 ? [] : [numbersCandidate(survey, vector, RANKS.numbers)];
}

/** True for a non-numeric column named like a vector. If it holds none, the error on its first cell explains why. */
export function hasVectorName({ name = "", kind }: SheetColumn): boolean {
  return !isNumeric(kind) && isVectorName(name);
}

/** Lists every candidate for the vector, excluding the id column. */
export function findVectorCandidates(survey: SheetSurvey, id: SheetColumn | undefined): readonly VectorCandidate[] {
  const surveyWithoutId = { ...survey, columns: rowColumns(survey).filter((column) => column !== id) };
  const lists = surveyWithoutId.columns.flatMap((column) => {
    // A column with a usual name for texts is a text, even if it contains only numbers.
    if (column.kind === "list" || (column.kind === "bare" && textNameRank(column.name) < 0))
      return [listCandidate(survey, column)];
    return hasVectorName(column) ? [{ survey, vector: [column], rank: RANKS.onlyName, length: 0 }] : [];
  });
  return [...lists, ...spreadCandidates(survey, numberColumns(surveyWithoutId))];
}

/** Formats a column name, or a range such as "v0-v383", as the user would type it. */
export function formatColumnRange(columns: readonly SheetColumn[]): string {
  const endColumns = columns.filter((_, index) => index === 0 || index === columns.length - 1);
  return endColumns.map(({ index, name }) => name ?? String(index + 1)).join("-");
}

/** Rejects the file and asks the user to choose, naming each candidate by its shortest unique suffix. */
function askForVector(candidates: readonly VectorCandidate[], reason: string): never {
  const nameOptions = candidates.map(({ survey: { sheet }, vector }) => {
    const fieldNames = vector.length === 1 ? sheet.fields?.[vector[0]?.index ?? 0]?.names : undefined;
    const names = [...(sheet.path ?? []), ...(fieldNames ?? [formatColumnRange(vector)])];
    return names.map((_, index) => names.slice(-1 - index).join("."));
  });
  const allNames = nameOptions.flat();
  const columns = nameOptions.map(
    (candidateNames) =>
      candidateNames.find((end) => allNames.indexOf(end) === allNames.lastIndexOf(end)) ?? candidateNames.at(-1) ?? "",
  );
  rejectFile(`${reason} Which of these holds the vector: ${formatColumnNames(columns)}?`, { columns });
}

/** The most likely candidate. If names and numbers do not decide, the file is refused with a question. */
export function chooseVector(candidates: readonly VectorCandidate[], isSure: boolean): VectorCandidate {
  const bestRank = candidates.reduce((lowest, { rank }) => Math.min(lowest, rank), Number.POSITIVE_INFINITY);
  const bestCandidates = candidates.filter(({ rank }) => rank === bestRank);
  const long = bestCandidates.filter(({ length }) => length > SHORT_LIST);
  const [winner, runnerUp] = long.length === 1 && (long[0]?.length ?? 0) >= LONG_LIST ? long : bestCandidates;
  const bareColumn = bestCandidates.flatMap(({ vector }) => vector).find(({ kind }) => kind === "bare");
  const comma = bareColumn?.cells.find((cell) => typeof cell === "string" && hasDecimalComma(cell));
  if (comma)
    rejectFile(`${describeCell(comma)} may be one number or two: put lists into brackets, or write decimal points.`);
  if (winner === undefined || runnerUp !== undefined) {
    askForVector(
      bestCandidates,
      bestCandidates.every(({ doubt }) => doubt === ONLY_INTEGERS_MESSAGE)
        ? ONLY_INTEGERS_MESSAGE
        : "Several fields could hold the vectors.",
    );
  }
  if (winner.rank === RANKS.onlyName && candidates.length > 1)
    askForVector(candidates, `Column ${formatColumnRange(winner.vector)} has no vectors in its first rows.`);
  const isSetting =
    winner.survey.sheet.form === "record" && winner.vector.every(({ rank }) => rank > 3) && winner.length > 0;
  const doubt = winner.doubt ?? (isSetting ? "Only one list of numbers was found, which may be a setting." : undefined);
  if (doubt !== undefined && !isSure) askForVector(bestCandidates, doubt);
  return winner;
}
