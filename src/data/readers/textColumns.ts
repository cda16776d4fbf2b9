/** Chooses the columns whose texts are embedded, and the column with their ids. */
import { isMissing } from "./cellParsing.ts";
import { cellLabel, isNumeric } from "./cellValues.ts";
import { columnNamed, guessIdColumn, holdsHashes, isDistinct, NO_TEXT } from "./columnDetection.ts";
import { BODY_NAMES, HEADING_NAMES, isIdName, isQuantityName, splitColumnName } from "./columnNames.ts";
import { countWords, holdsRowsOfNumbers, shareOfCells } from "./embeddingDetection.ts";
import { profileColumn } from "./idDetection.ts";
import { childEntries, isNested } from "./nestedValues.ts";
import type { SheetColumn, SheetSurvey } from "./sheet.ts";
import type { VectorReadOptions } from "./vectorTable.ts";

/** A column with a usual name is preferred unless another one has this many times as much text. */
const NAME_WEIGHT = 3;
/** Matches the words in names such as `author_name`, which describe something other than the item. */
const OTHER_SUBJECT = /^(?:user|author|first|last|file|category|brand|customer|reviewer|host|label|instructor|screen)$/;
/** Matches the names of texts that are the item, whoever wrote them: `customer_question`. */
const UTTERANCE = /^(?:question|query|prompt|answer|reply|response|review|message)/;

/** A list of strings gives one line for each. Undefined for an object and other cells that cannot be read as text. */
export function readCellText(cell: unknown): string | undefined {
  if (!Array.isArray(cell)) return cellLabel(cell)?.trim() ?? (isMissing(cell) ? "" : undefined);
  const parts = Array.from(childEntries(cell), ([, part]) => part ?? "");
  return parts.every((part) => typeof part === "string") ? parts.join("\n").trim() : undefined;
}

/** The text of a row: its filled cells, each on a new line, with the same line endings in every file. */
export function joinTextCells(cells: readonly unknown[], columns: readonly SheetColumn[]): string {
  const texts = columns.map(({ index }) => readCellText(cells[index]));
  return texts
    .filter(Boolean)
    .join("\n")
    .replace(/\r{1,2}\n|\r/g, "\n");
}

/** Finds the columns of a `textColumn`: names or numbers, joined by "+". The longest name that matches wins. */
export function findTextColumns(
  survey: SheetSurvey,
  requestedNames: string,
  choices: VectorReadOptions,
): readonly SheetColumn[] | undefined {
  const find = (name: string): SheetColumn | undefined =>
    name.trim() === ""
      ? undefined
      : (columnNamed(survey, name, choices) ??
        columnNamed(survey, name.trim(), choices) ??
        survey.columns[Number(name) - 1]);
  const parts = requestedNames.split("+");
  for (let count = parts.length; count > 0; count -= 1) {
    const firstColumn = find(parts.slice(0, count).join("+"));
    if (firstColumn === undefined) continue;
    const laterColumns = count === parts.length ? [] : findTextColumns(survey, parts.slice(count).join("+"), choices);
    return laterColumns && [firstColumn, ...laterColumns];
  }
  return undefined;
}

/** True for plain text and for a list of strings, which have no columns to choose from. */
export function isPlainList({ columns }: SheetSurvey): boolean {
  return columns.length === 1 && !columns[0]?.name;
}

/** The `textColumn` that finds exactly these columns. Uses numbers where names are missing or ambiguous. */
export function formatTextColumns(
  survey: SheetSurvey,
  columns: readonly SheetColumn[],
  choices: VectorReadOptions,
): string | undefined {
  if (isPlainList(survey)) return undefined;
  const spellings = [columns.map(({ index, name }) => name || index + 1), columns.map(({ index }) => index + 1)];
  return spellings
    .map((parts) => parts.join("+"))
    .find((requestedNames) => {
      const foundColumns = findTextColumns(survey, requestedNames, choices);
      return (
        foundColumns?.length === columns.length && foundColumns.every((column, index) => column === columns[index])
      );
    });
}

/** The number of characters in a column's different texts, without dates, hashes and addresses. */
export function measureText({ cells, name }: SheetColumn): number {
  // Lists with other names are tags, or the rows of another table.
  const readCell = Number.isFinite(rankColumnName(name, BODY_NAMES)) ? readCellText : cellLabel;
  const texts = [...new Set(cells.map((cell) => readCell(cell)?.trim() ?? ""))];
  const isText = (text: string): boolean => !NO_TEXT.test(text) && !/^(?:\w+:\/\/|[\w.]+@)\S+$/.test(text);
  return texts.filter(isText).reduce((sum, text) => sum + text.length, 0);
}

/** The position among `names` of the last word of a column's name, or Infinity. Whole names come first. */
export function rankColumnName(name: string | undefined, names: readonly string[]): number {
  // "question_text" is a question, and "title_en" and "Title (EN)" are titles.
  const words = splitColumnName(
    name?.replace(/(?<=question|title|answer)[\s_]?text$|[\s_.]en$|\([^()]*\)$|(?<=^about)[\s_].*/i, ""),
  );
  const rank = names.findIndex((candidate) => [candidate, `${candidate}s`].includes(words.at(-1) ?? ""));
  const namesOtherSubject = words.some((word) => OTHER_SUBJECT.test(word)) && !UTTERANCE.test(words.at(-1) ?? "");
  if (rank < 0 || namesOtherSubject) return Number.POSITIVE_INFINITY;
  return words.length === 1 ? rank : rank + names.length / 4;
}

function listTextColumns({ columns }: SheetSurvey): readonly SheetColumn[] {
  return columns.filter(
    (column) =>
      (column.kind === "text" || (column.kind === "other" && column.cells.some(isNested)) || columns.length === 1) &&
      measureText(column) > 0 &&
      !holdsHashes(column) &&
      !holdsRowsOfNumbers(column),
  );
}

/** Finds a column of real ids. Unlike beside vectors, a title does not qualify just because it is unique. */
export function guessTextIdColumn(survey: SheetSurvey): SheetColumn | undefined {
  const mayBeId = ({ name = "-", cells, index }: SheetColumn): boolean =>
    (isIdName(name) || index === survey.sheet.keys?.column) &&
    !/^words?$/i.test(name) &&
    shareOfCells(cells, (text) => countWords(text) > (/\d/.test(text) ? 2 : 1)) < 0.5;
  const [firstColumn, secondColumn] = survey.columns;
  if (firstColumn === undefined || secondColumn === undefined) return undefined;
  const columns = survey.columns.map(
    (column): SheetColumn => (mayBeId(column) ? column : { ...column, kind: "other" }),
  );
  const { id } = guessIdColumn({ ...survey, columns });
  if (id !== undefined && mayBeId(id)) return id;
  const areCodes = isNumeric(firstColumn.kind)
    ? firstColumn.kind === "integer" && (!firstColumn.name || profileColumn(firstColumn.cells).isCounter)
    : holdsHashes(firstColumn) ||
      shareOfCells(firstColumn.cells, (text) => /^[a-z][a-z_-]*\d[\w.-]*$/i.test(text)) === 1;
  const isContent = isQuantityName(firstColumn.name) || /name|title|question|text/i.test(firstColumn.name ?? "");
  return areCodes && !isContent && isDistinct(firstColumn) ? firstColumn : undefined;
}

function findNamedColumn(
  { sheet }: SheetSurvey,
  columns: readonly SheetColumn[],
  names: readonly string[],
): SheetColumn | undefined {
  // The name of a group of rows comes after their own headings. A question, with rank 0, still heads its answers.
  const rank = ({ name, index }: SheetColumn): number =>
    rankColumnName(name, names) * (sheet.fields?.[index]?.origin === "around" ? names.length * 2 : 1);
  return columns.filter((column) => Number.isFinite(rank(column))).toSorted((a, b) => rank(a) - rank(b))[0];
}

function holdsQuestions({ cells }: SheetColumn): boolean {
  return shareOfCells(cells, (text) => /[?？]$/.test(text)) > 0.5;
}

/** Finds a body without a usual name: sentences, the phrases beside questions, or a field inside an `answer`. */
function findBody(heading: SheetColumn, columns: readonly SheetColumn[]): SheetColumn | undefined {
  const minWords = holdsQuestions(heading) || heading.name === undefined ? 2 : 5;
  const isBody = ({ name = "", cells }: SheetColumn): boolean =>
    /^answers?\./i.test(name) ||
    (shareOfCells(cells, (text) => countWords(text) >= minWords) >= 0.5 &&
      new Set(cells).size * 2 > cells.length &&
      !splitColumnName(name).some((word) => OTHER_SUBJECT.test(word)));
  return columns
    .filter((column) => column !== heading && isBody(column))
    .toSorted((a, b) => measureText(b) - measureText(a))[0];
}

/** A heading and a body if both are found, or else the most descriptive column. Empty if there are no texts. */
export function guessTextColumns(survey: SheetSurvey): readonly SheetColumn[] {
  const id = guessTextIdColumn(survey);
  const freeColumns = listTextColumns(survey).filter((column) => column !== id);
  const body = findNamedColumn(survey, freeColumns, BODY_NAMES);
  const heading =
    findNamedColumn(survey, freeColumns, HEADING_NAMES) ??
    freeColumns.find((column) => column !== body && holdsQuestions(column)) ??
    (survey.sheet.header ? undefined : freeColumns.find(isDistinct));
  if (heading && body) return [heading, body];
  // JSON may hold settings instead of items: a single object, or records with neither usual names nor phrases.
  const { form, sample, fields } = survey.sheet;
  const hasPhrases = freeColumns.some(({ cells }) => shareOfCells(cells, (text) => /\s|\P{ASCII}/u.test(text)) > 0);
  const hasItems =
    form !== "record" && (hasPhrases || (heading !== undefined && sample.length > 1) || isPlainList(survey));
  const isQuestion = /^(?:question|query)$/i.test(heading?.name ?? "");
  if (fields && !body && !hasItems && !isQuestion) return [];
  const unnamedBody = heading && findBody(heading, freeColumns);
  if (heading && unnamedBody) return [heading, unnamedBody];
  const scoredColumns = freeColumns.map((column) => ({
    column,
    score: measureText(column) * (column.name && column === (heading ?? body) ? NAME_WEIGHT : 1),
  }));
  return scoredColumns
    .toSorted((a, b) => b.score - a.score)
    .slice(0, 1)
    .map(({ column }) => column);
}
