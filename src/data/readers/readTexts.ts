/** Entry point for reading the texts of a file, which are embedded later. */
import type { TextFile } from "../texts/textFile.ts";
import { formatColumnNames, isMissing, quoteCell } from "./cellParsing.ts";
import { findRequestedIdColumn, rejectUnknownColumn, surveySheet } from "./columnDetection.ts";
import { readDocumentSheet } from "./documentSheet.ts";
import { holdsRowsOfNumbers, looksLikeEmbedding, suggestsVectors } from "./embeddingDetection.ts";
import { BINARY_EXTENSION, TABLE_EXTENSION } from "./fileExtension.ts";
import { type ContentReader, readBeginning, readFileContent } from "./fileFormats.ts";
import { findItemPaths } from "./jsonGroups.ts";
import { readJsonSheets } from "./jsonTables.ts";
import { findTextPaths } from "./jsonTextPaths.ts";
import { readProseSheet } from "./proseSheet.ts";
import type { Sheet, SheetColumn, SheetSurvey } from "./sheet.ts";
import { readSqlDumpSheets } from "./sqlDump.ts";
import { guessTextColumns, guessTextIdColumn } from "./textColumnRules.ts";
import { findTextColumns, formatTextColumns, isPlainList, measureText } from "./textColumns.ts";
import { readTextRows } from "./textRows.ts";
import { findVectorCandidates, rowColumns, type VectorCandidate } from "./vectorColumns.ts";
import { type ReadResult, rejectFile, type VectorReadOptions } from "./vectorTable.ts";

interface TextSurvey {
  /** Finds the embedded columns again; undefined for plain text. */
  readonly textColumn: string | undefined;
  /** True if the file also seems to have an embedding, which may be damaged. */
  readonly hasEmbedding: boolean;
}

type TextTable = Omit<TextFile, "source"> & Pick<TextSurvey, "textColumn">;

interface TextChoice extends TextSurvey {
  readonly survey: SheetSurvey;
  readonly columns: readonly SheetColumn[];
  /** The names of the file's other tables with texts. */
  readonly otherTables: readonly string[];
}

/** Matches beginnings that no sentence has, for files whose extension does not announce JSON or SQL. */
const SURELY_JSON = /^[[\s]*\{\s*(["'])[^\n]*?\1\s*:|^\[[[\s]*"(?:[^"\\\n]|\\.)*"\s*(?:,|\]\s*$)|^\[\s*\n/;
const SURELY_SQL = /(?:[=)*`].*|\bstdin);\s*$|\bVALUES\s*\(/im;

/** With a header and this share of rows that have several cells, a file is a table even if it has headings. */
const MIN_TABLE_ROW_SHARE = 0.5;

function rejectVectorFormat(): never {
  rejectFile("No texts can be read from this file: it holds only vectors, or it is damaged.");
}

/** A query file has one query on each line, and a user who names a separator or a column has a table. */
function mayBeDocument(text: Uint8Array, extension: string, choices: VectorReadOptions): boolean {
  const { textVersion, queries, separator, textColumn } = choices;
  if (textVersion === 1 || queries || (separator ?? textColumn) !== undefined) return false;
  if (TABLE_EXTENSION.test(extension) || extension === "sql") return false;
  const { header, sample } = readProseSheet(text, extension, choices);
  return header === undefined || sample.filter((row) => row.length > 1).length <= sample.length * MIN_TABLE_ROW_SHARE;
}

const TEXT_FORMATS: Omit<ContentReader<never>, "readSheets"> = {
  kind: "texts",
  async findSheets(text, extension, choices) {
    if (BINARY_EXTENSION.test(extension) || extension === "vec") rejectVectorFormat();
    const prefix = readBeginning(text);
    if (/json/.test(extension) || SURELY_JSON.test(prefix))
      return readJsonSheets(text, choices, extension, choices.textVersion === 1 ? findTextPaths : findItemPaths);
    const documentSheet = mayBeDocument(text, extension, choices) && (await readDocumentSheet(text, extension));
    if (documentSheet) return [documentSheet];
    const dump = extension === "sql" || SURELY_SQL.test(prefix) ? readSqlDumpSheets(text) : undefined;
    return dump ?? [readProseSheet(text, extension, choices)];
  },
  readMatrix: rejectVectorFormat,
};

function findNumbers(survey: SheetSurvey): readonly VectorCandidate[] {
  return findVectorCandidates(survey, guessTextIdColumn(survey, {}));
}

function hasEmbedding(survey: SheetSurvey): boolean {
  const { sample, width } = survey.sheet;
  // A list whose quotes are damaged spills over the last column.
  const extraCells = sample.map((row) => row.slice(width).join() || "none");
  return (
    holdsRowsOfNumbers({ cells: extraCells }) ||
    survey.columns.some((column) => suggestsVectors(column, survey)) ||
    findNumbers(survey).some(({ vector }) => looksLikeEmbedding(survey, vector))
  );
}

function estimateTextSize(survey: SheetSurvey): number {
  const { rowCount = 0, sample } = survey.sheet;
  return (
    rowColumns(survey).reduce((sum, column) => sum + measureText(column), 0) * Math.max(1, rowCount / sample.length)
  );
}

function formatTableName({ sheet }: SheetSurvey): string {
  return sheet.path?.join(".") ?? "";
}

/** True if the items of `survey` were collected from `outer`, which holds their groups or is one of them. */
function holdsGroupsOf(survey: SheetSurvey | undefined, outer: SheetSurvey): boolean {
  const prefix = outer.sheet.path?.map((key) => `${key}.`).join("") ?? "";
  const overlaps = (path: string): boolean => path.startsWith(prefix) || prefix.startsWith(path);
  return outer !== survey && (survey?.sheet.groupPaths?.some(overlaps) ?? false);
}

/** True if a list of the file is a column of the chosen table, as Chroma's "ids" are. */
function isColumnOf({ sheet: chosen }: SheetSurvey, { sheet: { path = [] } }: SheetSurvey): boolean {
  const listsBeside = chosen.fields?.flatMap(({ origin, names }) => (origin === "beside" ? names[0] : [])) ?? [];
  // Chroma's "included" only names its other lists.
  return listsBeside.includes(path.at(-1)) || (listsBeside.includes("ids") && path.at(-1) === "included");
}

/** The table with the most text comes first, but groups never come before their own items. */
function surveyTables(sheets: readonly Sheet[]): readonly SheetSurvey[] {
  const surveys = sheets.filter(({ sample }) => sample.length > 0).map((sheet) => surveySheet(sheet, {}));
  const groupedItems = surveys.find(({ sheet }) => sheet.groupPaths);
  const measure = (survey: SheetSurvey): number => (holdsGroupsOf(groupedItems, survey) ? 0 : estimateTextSize(survey));
  return surveys.toSorted((a, b) => measure(b) - measure(a));
}

/** Takes the first table that has texts, or that has the user's columns. */
function chooseTexts(sheets: readonly Sheet[], choices: VectorReadOptions): TextChoice {
  const { textColumn: requestedColumn, queries } = choices;
  const surveys = surveyTables(sheets);
  if (surveys.length === 0) rejectFile("The file has no rows.");
  const chooseBy = (find: (survey: SheetSurvey) => readonly SheetColumn[] | undefined) =>
    surveys.map((survey) => ({ survey, columns: find(survey) ?? [] })).filter(({ columns }) => columns.length > 0);
  const guesses = chooseBy((survey) => guessTextColumns(survey, choices));
  const [requested] =
    requestedColumn === undefined ? [] : chooseBy((survey) => findTextColumns(survey, requestedColumn, choices));
  // The option describes the data file, so a query file need not match it.
  if (requestedColumn !== undefined && requested === undefined && !queries) {
    if (surveys.every(isPlainList))
      rejectFile(`The file is a list of texts without a header, so it has no column ${quoteCell(requestedColumn)}.`);
    const unknown = requestedColumn
      .split("+")
      .find((part) => !surveys.some((survey) => findTextColumns(survey, part, choices)));
    rejectUnknownColumn("text-column", unknown || requestedColumn, surveys);
  }
  const { survey, columns } =
    requested ?? guesses[0] ?? rejectFile("No texts were found: the first rows have only ids, numbers or empty cells.");
  const otherGuesses = guesses.filter(
    (guess) => !holdsGroupsOf(survey, guess.survey) && !isColumnOf(survey, guess.survey),
  );
  const names = new Set(otherGuesses.map((guess) => formatTableName(guess.survey)));
  // The same names could find other columns in a larger table.
  const columnText = survey === surveys[0] ? formatTextColumns(survey, columns, choices) : undefined;
  return {
    survey,
    columns,
    textColumn: requested ? requestedColumn : columnText,
    hasEmbedding: surveys.some(hasEmbedding),
    otherTables: [...names].filter((name) => name !== "" && name !== formatTableName(survey)),
  };
}

function chooseIds(survey: SheetSurvey, choices: VectorReadOptions): SheetColumn | undefined {
  const { idColumn, queries } = choices;
  if (queries) return undefined;
  if (idColumn === undefined) return guessTextIdColumn(survey, choices);
  return findRequestedIdColumn(survey, idColumn, choices) ?? rejectUnknownColumn("id-column", idColumn, [survey]);
}

function describePlainRows({ documentFormat, fields }: Sheet): string {
  if (documentFormat !== undefined) return "each question or heading with the text below it";
  return fields ? "each string" : "each line";
}

/** For example: `Ids: "id". Embedded texts: "question" and "answer".` */
function describeChoice({ survey, columns, otherTables }: TextChoice, id: SheetColumn | undefined): string {
  const describe = ({ index, name }: SheetColumn): string => {
    const label = name || formatTableName(survey);
    return label ? quoteCell(label) : `column ${index + 1}`;
  };
  const texts = isPlainList(survey) ? describePlainRows(survey.sheet) : columns.map(describe).join(" and ");
  const table = otherTables.length > 0 && formatTableName(survey);
  return `Ids: ${id ? describe(id) : "row numbers"}. Embedded texts: ${texts}${table ? ` of ${quoteCell(table)}` : ""}.`;
}

/** Tells the user what a search cannot find. */
function describeUnusedColumns(
  { survey, columns, hasEmbedding }: TextChoice,
  id: SheetColumn | undefined,
): readonly string[] {
  const numbers = findNumbers(survey)
    .filter(({ length }) => length > 1)
    .flatMap(({ vector }) => vector);
  const usedColumns = [...columns, id, ...(hasEmbedding ? numbers : [])];
  const names = rowColumns(survey)
    .filter((column) => !usedColumns.includes(column) && !column.cells.every(isMissing))
    .map(({ index, name }) => name || `column ${index + 1}`);
  const numbersNote =
    numbers.length > 0 && !hasEmbedding ? " Numbers such as prices are not taken for an embedding." : "";
  return [
    ...(names.length > 0 ? [`Not embedded, so not searchable: ${formatColumnNames(names)}.${numbersNote}`] : []),
    ...(numbers.length > 0 && hasEmbedding ? ["The file's own vectors are not used."] : []),
  ];
}

async function readTextSheets(sheets: readonly Sheet[], choices: VectorReadOptions): Promise<TextTable> {
  const choice = chooseTexts(sheets, choices);
  const { survey, columns, textColumn, otherTables } = choice;
  const id = chooseIds(survey, choices);
  const { ids, texts, notes, isNumbered } = await readTextRows(survey.sheet, columns, id, choices);
  return {
    ids,
    texts,
    textColumn,
    columnSummary: describeChoice(choice, isNumbered ? undefined : id),
    columns: survey.sheet.header?.filter(Boolean) ?? [],
    notes: [
      ...notes,
      survey.sheet.groupPaths !== undefined && "The names and descriptions of the groups are not embedded.",
      otherTables.length > 0 && `Other tables with texts are left out: ${formatColumnNames(otherTables)}.`,
      ...(choices.queries ? [] : describeUnusedColumns(choice, id)),
    ].filter((note) => note !== false),
  };
}

/** Looks only at the first rows. The result is a problem if they have no texts. */
export function surveyTexts(
  name: string,
  bytes: Uint8Array,
  choices: VectorReadOptions,
): Promise<ReadResult<TextSurvey>> {
  return readFileContent<TextSurvey>(name, bytes, choices, {
    ...TEXT_FORMATS,
    readSheets: async (sheets) => chooseTexts(sheets, choices),
  });
}

export function readTexts(name: string, bytes: Uint8Array, choices: VectorReadOptions): Promise<ReadResult<TextTable>> {
  return readFileContent(name, bytes, choices, { ...TEXT_FORMATS, readSheets: readTextSheets });
}
