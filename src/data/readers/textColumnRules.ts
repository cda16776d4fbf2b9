/** Guesses the columns whose texts are embedded, and the column with their ids. */
import { countSpacelessCharacters } from "../embeddings/scripts.ts";
import { isNumeric } from "./cellValues.ts";
import { guessIdColumn, holdsHashes, isDistinct } from "./columnDetection.ts";
import {
  ANSWER_NAMES,
  BODY_NAMES,
  HEADING_NAMES,
  isIdName,
  isQuantityName,
  QUESTION_NAMES,
  splitColumnName,
} from "./columnNames.ts";
import { countWords, holdsRowsOfNumbers, shareOfCells } from "./embeddingDetection.ts";
import { profileColumn } from "./idDetection.ts";
import { isNested } from "./nestedValues.ts";
import type { SheetColumn, SheetSurvey } from "./sheet.ts";
import { isPlainList, measureText, OTHER_SUBJECT, rankColumnName, readCellText } from "./textColumns.ts";
import { rowColumns } from "./vectorColumns.ts";
import type { VectorReadOptions } from "./vectorTable.ts";

type Columns = readonly SheetColumn[];

/** A column with a usual name is preferred unless another one has this many times as much text. */
const NAME_WEIGHT = 3;
/** Names of people and places are usually shorter. */
const MIN_SPACELESS_PHRASE_CHARACTERS = 4;

export function listTextColumns({ columns }: SheetSurvey): Columns {
  return columns.filter(
    (column) =>
      (column.kind === "text" || (column.kind === "other" && column.cells.some(isNested)) || columns.length === 1) &&
      measureText(column) > 0 &&
      !holdsHashes(column) &&
      !holdsRowsOfNumbers(column),
  );
}

function isMostlyDistinct({ cells }: SheetColumn): boolean {
  return new Set(cells).size * 2 > cells.length;
}

function holdsQuestions({ cells }: SheetColumn): boolean {
  return shareOfCells(cells, (text) => /[?？]$/.test(text)) > 0.5;
}

/** "如何申请退款" is a whole question, although it counts as one word. */
function holdsSpacelessPhrases({ cells }: SheetColumn): boolean {
  return shareOfCells(cells, (text) => countSpacelessCharacters(text) >= MIN_SPACELESS_PHRASE_CHARACTERS) >= 0.5;
}

/** "sku" above "AB-12", but not "key" above "How do I pay?", and not the "word" of a glossary. */
function isNamedId({ sheet }: SheetSurvey, { name = "-", cells, index }: SheetColumn): boolean {
  const holdsPhrases = shareOfCells(cells, (text) => countWords(text) > (/\d/.test(text) ? 2 : 1)) >= 0.5;
  return (isIdName(name) || index === sheet.keys?.column) && !/^words?$/i.test(name) && !holdsPhrases;
}

/** "1, 2, 3", hashes or "faq-17", unless the column is called "price" or "title". */
function holdsCodes(column: SheetColumn): boolean {
  const { kind, name, cells } = column;
  if (isQuantityName(name) || /name|title|question|text/i.test(name ?? "") || !isDistinct(column)) return false;
  if (isNumeric(kind)) return kind === "integer" && (!name || profileColumn(cells).isCounter);
  return holdsHashes(column) || shareOfCells(cells, (text) => /^[a-z][a-z_-]*\d[\w.-]*$/i.test(text)) === 1;
}

/** Finds a column of real ids. Unlike beside vectors, a title does not qualify just because it is unique. */
export function guessTextIdColumn(survey: SheetSurvey, { textVersion }: VectorReadOptions): SheetColumn | undefined {
  const [firstColumn, secondColumn] = survey.columns;
  if (firstColumn === undefined || secondColumn === undefined) return undefined;
  // Chroma's "ids" may be any strings.
  const chromaIds = survey.columns.some(({ name }) => name === "id")
    ? undefined
    : survey.columns.find(({ name }) => name === "ids");
  const hasOtherTexts = listTextColumns(survey).some((column) => column !== chromaIds);
  if (textVersion !== 1 && chromaIds && isDistinct(chromaIds) && hasOtherTexts) return chromaIds;
  const mayBeId = (column: SheetColumn): boolean =>
    isNamedId(survey, column) && (textVersion === 1 || !holdsSpacelessPhrases(column));
  const columns = survey.columns.map(
    (column): SheetColumn => (mayBeId(column) ? column : { ...column, kind: "other" }),
  );
  const { id } = guessIdColumn({ ...survey, columns });
  if (id !== undefined && mayBeId(id)) return id;
  return holdsCodes(firstColumn) ? firstColumn : undefined;
}

function findNamedColumn({ sheet }: SheetSurvey, columns: Columns, names: readonly string[]): SheetColumn | undefined {
  // The name of a group of rows comes after their own headings. A question, with rank 0, still heads its answers.
  const rank = ({ name, index }: SheetColumn): number =>
    rankColumnName(name, names) * (sheet.fields?.[index]?.origin === "around" ? names.length * 2 : 1);
  return columns.filter((column) => Number.isFinite(rank(column))).toSorted((a, b) => rank(a) - rank(b))[0];
}

function sortByAmountOfText(columns: Columns): Columns {
  return columns.toSorted((a, b) => measureText(b) - measureText(a));
}

interface Candidates {
  readonly survey: SheetSurvey;
  /** The columns with texts, except for the ids. */
  readonly columns: Columns;
  readonly heading: SheetColumn | undefined;
  readonly body: SheetColumn | undefined;
}

/** Gives the columns to embed, or undefined to leave the choice to the next rule. */
type ColumnRule = (candidates: Candidates) => Columns | undefined;

/** "patterns" and "responses" in a chatbot's intents, which are lists of strings, or "问题" and "答案". */
const questionsAndAnswers: ColumnRule = ({ survey, columns, heading }) => {
  const lists = survey.columns.filter(({ cells }) => cells.some((cell) => Array.isArray(cell) && readCellText(cell)));
  // "example.query" is only a part of its row.
  const ownColumns = [...columns, ...lists].filter(({ name }) => !name?.includes("."));
  const [questions, answers] = [QUESTION_NAMES, ANSWER_NAMES].map((names) =>
    findNamedColumn(survey, ownColumns, names),
  );
  // A title beside them remains the item's name, unless it is the name of a group.
  const titles = rowColumns(survey).filter((column) => column === heading);
  return questions && answers && [...new Set([...titles, questions, answers])];
};

/** "title" and "description". */
const headingAndBody: ColumnRule = ({ heading, body }) => heading && body && [heading, body];

/** `{"name": "app", "version": "1.0"}` has no items: it is one object, or has neither usual names nor phrases. */
const settingsOnly: ColumnRule = ({ survey, columns, heading, body }) => {
  const { form, sample, fields } = survey.sheet;
  const hasPhrases = columns.some(({ cells }) => shareOfCells(cells, (text) => /\s|\P{ASCII}/u.test(text)) > 0);
  const hasItems =
    form !== "record" && (hasPhrases || (heading !== undefined && sample.length > 1) || isPlainList(survey));
  const isQuestion = /^(?:question|query)$/i.test(heading?.name ?? "");
  return fields && !body && !hasItems && !isQuestion ? [] : undefined;
};

/** "title" beside sentences, questions beside phrases, or "question" beside "answer.html". */
const headingAndUnnamedBody: ColumnRule = ({ columns, heading }) => {
  if (heading === undefined) return undefined;
  const minWords = holdsQuestions(heading) || heading.name === undefined ? 2 : 5;
  const holdsOwnSentences = (column: SheetColumn): boolean =>
    shareOfCells(column.cells, (text) => countWords(text) >= minWords) >= 0.5 &&
    isMostlyDistinct(column) &&
    !splitColumnName(column.name).some((word) => OTHER_SUBJECT.test(word));
  const [body] = sortByAmountOfText(
    columns.filter(
      (column) => column !== heading && (/^answers?\./i.test(column.name ?? "") || holdsOwnSentences(column)),
    ),
  );
  return body && [heading, body];
};

/** Two columns of Thai or Chinese phrases, in which words cannot be counted and questions may have no question mark. */
const spacelessPair: ColumnRule = ({ columns, heading, body }) => {
  const phrases = columns.filter((column) => holdsSpacelessPhrases(column) && isMostlyDistinct(column));
  const [first, second] = new Set([heading ?? body ?? [], sortByAmountOfText(phrases)].flat());
  if (first === undefined || second === undefined) return undefined;
  return first === heading || first.index < second.index ? [first, second] : [second, first];
};

/** "Algebra" rather than its lecturer or its room. */
const mostDescriptiveColumn: ColumnRule = ({ columns, heading, body }) => {
  const score = (column: SheetColumn): number =>
    measureText(column) * (column.name && column === (heading ?? body) ? NAME_WEIGHT : 1);
  return columns.toSorted((a, b) => score(b) - score(a)).slice(0, 1);
};

const VERSION_1_RULES = [headingAndBody, settingsOnly, headingAndUnnamedBody, mostDescriptiveColumn];
const RULES = [questionsAndAnswers, ...VERSION_1_RULES.slice(0, -1), spacelessPair, mostDescriptiveColumn];

/** The columns that the first fitting rule chooses. Empty if there are no texts. */
export function guessTextColumns(survey: SheetSurvey, choices: VectorReadOptions): Columns {
  const id = guessTextIdColumn(survey, choices);
  const columns = listTextColumns(survey).filter((column) => column !== id);
  const body = findNamedColumn(survey, columns, BODY_NAMES);
  const heading =
    findNamedColumn(survey, columns, HEADING_NAMES) ??
    columns.find((column) => column !== body && holdsQuestions(column)) ??
    (survey.sheet.header ? undefined : columns.find(isDistinct));
  for (const rule of choices.textVersion === 1 ? VERSION_1_RULES : RULES) {
    const chosenColumns = rule({ survey, columns, heading, body });
    if (chosenColumns !== undefined) return chosenColumns;
  }
  return [];
}
