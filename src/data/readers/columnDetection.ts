/**
 * Chooses the id, text and vector columns for every file format: first by the user's options, then by column names,
 * then by a sample of rows.
 */
import { formatColumnNames, isMissing, quoteCell } from "./cellParsing.ts";
import { cellLabel, columnKind, describeCell, isNumeric } from "./cellValues.ts";
import {
  ID_NAMES,
  isIdName,
  isIndexName,
  matchesColumnName,
  normalizeColumnName,
  parseColumnRange,
  textNameRank,
  vectorNameRank,
} from "./columnNames.ts";
import {
  classifyFirstColumn,
  describeDuplicateIds,
  type IdAnswer,
  LENIENT_DUPLICATE_SHARE,
  profileColumn,
  STRICT_DUPLICATE_SHARE,
} from "./idDetection.ts";
import type { ColumnDecision, Sheet, SheetColumn, SheetSurvey } from "./sheet.ts";
import {
  chooseVector,
  findMainColumnGroup,
  findVectorCandidates,
  formatColumnRange,
  hasOnlyIntegers,
  hasVectorName,
  numberColumns,
  orderVectorColumns,
  rowColumns,
  type VectorCandidate,
  WIDE_TABLE_MIN_COLUMNS,
} from "./vectorColumns.ts";
import { rejectFile, type VectorReadOptions } from "./vectorTable.ts";

/** Number of rows from which a rule may conclude that a kind of value never occurs in a column. */
const MIN_EVIDENCE_ROWS = 8;

/**
 * True if `requestedName` is the whole name of a column, or its end: `id` finds `payload.id`. Capitals do not matter.
 */
function matchesNameSuffix(name: string | undefined, requestedName: string, path: readonly string[] = []): boolean {
  return `.${[...path, name].filter(Boolean).join(".")}`.toLowerCase().endsWith(`.${requestedName.toLowerCase()}`);
}

/** Reads the first cells of each column. */
export function surveySheet(sheet: Sheet, { vectorColumns }: VectorReadOptions): SheetSurvey {
  const { header, width, sample, fields, path = [], form } = sheet;
  const columns = Array.from({ length: width }, (_, index) => {
    const name = header?.[index];
    const fieldNames = fields?.[index]?.names ?? (name === undefined ? [] : [name]);
    const names = fieldNames.length === 0 && fields ? path : fieldNames;
    // A list without a name, or with a number as its name, can be nothing but a vector.
    const isNameless = form === "matrix" || names.every((fieldName) => /^\d+$/.test(fieldName));
    const rank = Math.min(isNameless ? 3 : 4, ...names.map(vectorNameRank));
    const cells = sample.map((row) => row[index]);
    const isChosen = vectorColumns !== undefined && matchesNameSuffix(name, vectorColumns, path);
    // A numbered column is a part of the vector even if most rows have none.
    const judgedCells = /\d$/.test(name ?? "") ? cells.filter((cell) => !isMissing(cell)) : cells;
    return {
      index,
      name,
      cells,
      rank,
      ...columnKind(judgedCells, isChosen ? 0 : vectorNameRank(names.at(-1) ?? "")),
    };
  });
  return { sheet, columns };
}

/** Finds a column by name or number. Numbers are one-based unless the user specified a 0. */
export function columnNamed(
  { sheet, columns }: SheetSurvey,
  requestedName: string,
  parseOptions: VectorReadOptions,
): SheetColumn | undefined {
  const { idColumn, vectorColumns = "" } = parseOptions;
  const namedColumn =
    columns.find((column) => column.name === requestedName) ??
    columns.find((column) => matchesNameSuffix(column.name, requestedName, sheet.path));
  if (namedColumn !== undefined || sheet.fields !== undefined || !/^\d+$/.test(requestedName)) return namedColumn;
  const firstNumber = [idColumn, ...vectorColumns.split("-")].includes("0") && !sheet.header?.includes("0") ? 0 : 1;
  return columns.find(({ index }) => index === Number(requestedName) - firstNumber);
}

export function rejectUnknownColumn(option: string, requestedName: string, surveys: readonly SheetSurvey[]): never {
  const listColumnNames = ({ sheet, columns }: SheetSurvey) =>
    columns.map((column) => formatColumnRange([column]) || sheet.path?.join("."));
  const columns = [...new Set(surveys.flatMap(listColumnNames))].filter((name) => name !== undefined);
  rejectFile(
    `--${option} ${quoteCell(requestedName)} matches no column. The columns are ${formatColumnNames(columns)}.`,
    {
      columns,
      ...(option === "text-column" && { unknownTextColumn: requestedName }),
    },
  );
}

/** Field names match loosely: singular or plural, and `_id` matches `ID`. */
export function findRequestedIdColumn(
  survey: SheetSurvey,
  requestedName: string,
  parseOptions: VectorReadOptions,
): SheetColumn | undefined {
  const similarColumn = survey.columns.find(
    ({ name }) => survey.sheet.fields && matchesColumnName(name, normalizeColumnName(requestedName)),
  );
  return columnNamed(survey, requestedName, parseOptions) ?? similarColumn;
}

/** Finds the user's vector columns in every sheet that has them. A full name outranks a suffix match. */
export function findRequestedVectorColumns(
  surveys: readonly SheetSurvey[],
  requestedName: string,
  parseOptions: VectorReadOptions,
): VectorCandidate[] {
  return surveys.flatMap((survey) => {
    const rowSurvey = { ...survey, columns: rowColumns(survey) };
    const find = (name: string) => columnNamed(rowSurvey, name, parseOptions)?.index;
    const singleIndex = find(requestedName);
    const columnIndexes = singleIndex === undefined ? parseColumnRange(requestedName, find) : [singleIndex];
    const vector = columnIndexes?.flatMap((columnIndex) => survey.columns[columnIndex] ?? []);
    const isFullName =
      [...(survey.sheet.path ?? []), formatColumnRange(vector ?? [])].filter(Boolean).join(".") === requestedName;
    return vector === undefined ? [] : [{ survey, vector, rank: isFullName ? 0 : 1, length: 0 }];
  });
}

/** The chosen id column. `rejected` is a candidate with too many duplicates, and `note` is a warning for the user. */
interface IdChoice {
  readonly id?: SheetColumn | undefined;
  readonly mostRepeats?: number;
  readonly rejected?: SheetColumn | undefined;
  readonly note?: string | undefined;
}

/** A column as the subject of a sentence. */
export function describeColumn({ index, name }: SheetColumn): string {
  return name === undefined && index === 0 ? "The first column" : `Column ${quoteCell(name ?? String(index + 1))}`;
}

/** True if a column can hold ids or texts. */
function isLabel(column: SheetColumn): boolean {
  return !["list", "other", "empty"].includes(column.kind) && !hasVectorName(column);
}

export function isDistinct({ cells }: SheetColumn): boolean {
  const { isDistinct: distinct, areWholeNumbers } = profileColumn(cells);
  return distinct && areWholeNumbers;
}

/**
 * Decides whether the first column holds ids. In JSON, fields named like text fields and plain counters do not qualify.
 */
function judgeFirstColumn(survey: SheetSurvey, firstColumn: SheetColumn): IdAnswer {
  const { name, kind, cells } = firstColumn;
  const profile = profileColumn(survey.sheet.firstCells ?? cells);
  const isNamed = name !== undefined && isIdName(name);
  if (survey.sheet.fields !== undefined) {
    const isOther = isNumeric(kind) ? !isNamed || profile.isCounter : textNameRank(name) >= 0;
    return !isOther && isDistinct(firstColumn) ? "yes" : "no";
  }
  const vectorColumns = findVectorCandidates(survey, firstColumn).toSorted((a, b) => a.rank - b.rank)[0]?.vector ?? [];
  const isApart =
    findMainColumnGroup(vectorColumns) !== undefined || vectorColumns.some((column) => !isNumeric(column.kind));
  const isInteger = vectorColumns.every((column) => column.kind === "integer");
  return vectorColumns.length === 0
    ? "no"
    : classifyFirstColumn(profile, {
        name,
        isNamed,
        count: vectorColumns.length,
        areWholeNumbers: isInteger,
        isApart,
      });
}

/** Tries in order: the format's own keys, a standard id name, the first column, an id-like name, and a counter. */
export function guessIdColumn(survey: SheetSurvey): IdChoice {
  const { keys } = survey.sheet;
  const formatIdChoice = keys && { id: survey.columns[keys.column], mostRepeats: keys.maxRepeatShare };
  if (formatIdChoice && !keys.isRowNumber) return formatIdChoice;
  const numbers = numberColumns(survey);
  const group = new Set(findMainColumnGroup(numbers));
  const freeColumns = survey.columns.filter(
    (column) => isLabel(column) && !group.has(column) && column.index !== keys?.column,
  );
  // Only a row's own column `id` may repeat. Among many columns of numbers, "id" may be a term like any other.
  const isTerm = ({ kind }: SheetColumn) =>
    isNumeric(kind) && group.size === 0 && numbers.length >= WIDE_TABLE_MIN_COLUMNS;
  const mayRepeat = (column: SheetColumn) => /^\W*_?ids?\s*$/i.test(column.name ?? "") && !isTerm(column);
  for (const idName of ID_NAMES) {
    const id = freeColumns.find(
      (column) => matchesColumnName(column.name, idName) && (mayRepeat(column) || isDistinct(column)),
    );
    if (id !== undefined) return { id, mostRepeats: mayRepeat(id) ? LENIENT_DUPLICATE_SHARE : STRICT_DUPLICATE_SHARE };
  }
  const firstColumn = freeColumns.find(({ index }) => index === 0);
  const answer = firstColumn && judgeFirstColumn(survey, firstColumn);
  const isCounter = ({ name, kind }: SheetColumn) =>
    isNumeric(kind) && (isIndexName(name) || matchesColumnName(name, "index"));
  const namedColumns = freeColumns.filter(
    (column) => isIdName(column.name ?? "-") && !isCounter(column) && profileColumn(column.cells).areWholeNumbers,
  );
  const firstAsId = answer === "yes" ? firstColumn : undefined;
  const id = (firstAsId && !isCounter(firstAsId) ? firstAsId : namedColumns.find(isDistinct)) ?? firstAsId;
  if (id !== undefined) return { id, mostRepeats: STRICT_DUPLICATE_SHARE };
  if (firstColumn && answer === "unsure")
    return formatIdChoice ?? { note: `${describeColumn(firstColumn)} was read as part of the vector, not as the ids.` };
  const rejected = namedColumns.find((column) => !isTerm(column));
  return { ...(formatIdChoice ?? { note: rejected && describeDuplicateIds(describeColumn(rejected)) }), rejected };
}

/** Matches cells that make poor labels: no letters, a hash or a timestamp. */
export const NO_TEXT = /^\P{L}*$|^[\da-fTZ:.+ -]{16,}$/u;

/**
 * Picks the most descriptive text column. A standard text name wins unless another column has over three times as many
 * distinct values. A second id column is the last resort, and only if the ids are not text.
 */
function textColumn(freeColumns: readonly SheetColumn[], { id, rejected }: IdChoice): SheetColumn | undefined {
  const distinctLabels = ({ cells }: SheetColumn) =>
    [...new Set(cells.map(cellLabel))].filter((cell) => cell !== undefined);
  const varies = (column: SheetColumn) => distinctLabels(column).length > 1 || column.cells.length === 1;
  const countLabels = (column: SheetColumn) => distinctLabels(column).filter((cell) => !NO_TEXT.test(cell)).length;
  const namedColumns = freeColumns
    .filter(({ name }) => textNameRank(name) >= 0)
    .toSorted((a, b) => textNameRank(a.name) - textNameRank(b.name));
  const texts = freeColumns
    .filter((column) => column.kind === "text" && varies(column))
    .toSorted((a, b) => countLabels(b) - countLabels(a));
  const firstAsId = texts.find(({ name = "-" }) => !isIdName(name));
  const bestColumn = namedColumns.find(
    (column) => varies(column) && distinctLabels(column).length * 3 >= (firstAsId ? countLabels(firstAsId) : 0),
  );
  return bestColumn ?? firstAsId ?? rejected ?? (id?.kind === "text" ? undefined : texts[0]) ?? namedColumns[0];
}

/** True if all values of a column are hexadecimal and equally long, as hashes and UUIDs are. */
export function holdsHashes({ cells }: SheetColumn): boolean {
  const labels = cells.map(cellLabel).filter((label) => label !== undefined);
  const isHash = (label: string): boolean => label.length === labels[0]?.length && /^[\da-f-]{8,}$/i.test(label);
  return labels.every(isHash) && labels.some((label) => /[a-f]/i.test(label));
}

/** Chooses the text column, with hashes as the last choice. Beside ids that are hashes, a path or URL is a good text. */
function readableTextColumn(freeColumns: readonly SheetColumn[], choice: IdChoice): SheetColumn | undefined {
  const usualColumn = textColumn(freeColumns, choice);
  const labelColumn = usualColumn ?? choice.id;
  if (labelColumn === undefined || !holdsHashes(labelColumn)) return usualColumn;
  return (
    textColumn(
      freeColumns.filter((column) => !holdsHashes(column)),
      {},
    ) ?? usualColumn
  );
}

/** Notes on the numbers: the format of bytes, columns that were omitted, and whole numbers that may be labels. */
function vectorNotes({ survey, vector }: VectorCandidate, id: SheetColumn | undefined, isGuess: boolean): string[] {
  const namesOf = (columns: readonly SheetColumn[]) =>
    formatColumnNames(columns.map((column) => formatColumnRange([column])));
  const [{ packing, kind } = {}] = vector;
  if (packing !== undefined) return [`The bytes of each vector were read as ${packing.name} numbers.`];
  const axes = vector.map(({ name = "-" }) => name.toLowerCase()).join("");
  const isMixed = /^[w-z]{2,4}$/.test(axes) && !/^x?y?z?w?$/.test(axes);
  if (isMixed) return [`The coordinates were read in file order: ${namesOf(vector)}.`];
  if (!isGuess || (survey.sheet.fields !== undefined && !isNumeric(kind))) return [];
  const usedColumns = new Set([id, ...vector]);
  const unusedColumns = numberColumns(survey).filter((column) => !usedColumns.has(column));
  if (unusedColumns.length > 0) return [`Numeric columns that are not part of the vector: ${namesOf(unusedColumns)}.`];
  const integers = vector.filter(
    (column) => isNumeric(kind) && column.cells.length >= MIN_EVIDENCE_ROWS && hasOnlyIntegers(column),
  );
  if (integers.length === 0 || integers.length === vector.length || findMainColumnGroup(vector) !== undefined)
    return [];
  return [`Integer columns that were read as part of the vector: ${namesOf(integers)}.`];
}

/** Refuses a file without vectors, and quotes the cell that is most like one. */
function rejectNoVectors({ sheet, columns }: SheetSurvey): never {
  const filledColumns = columns.filter(({ kind }) => kind !== "empty");
  if (filledColumns.length === 0) rejectFile("No vectors were found: the file has no values.");
  const looksLikeVector = ({ rank, name, kind, cells }: SheetColumn) =>
    (name && rank < 4) || kind === "other" || /\d\.\d+\W+\d/.test(cellLabel(cells.at(-1)) ?? "");
  const { name, cells = [] } =
    filledColumns.find(looksLikeVector) ?? filledColumns.find(({ kind }) => !isNumeric(kind)) ?? filledColumns[0] ?? {};
  const example = `cells such as ${describeCell(cells.findLast(Boolean))}${name ? ` in ${quoteCell(name)}` : ""}`;
  const problemDetails = sheet.header && { columns: sheet.header };
  const hint =
    !sheet.header && sheet.sample.length === 1 && filledColumns.length > 1 ? " Its only row may be a header." : "";
  rejectFile(
    `No vectors were found: the file has no columns of numbers or lists, only ${example}.${hint}`,
    problemDetails,
  );
}

export function decideColumns(allSurveys: readonly SheetSurvey[], parseOptions: VectorReadOptions): ColumnDecision {
  const { idColumn, vectorColumns, queries = false, dimension } = parseOptions;
  const idsOf = (survey: SheetSurvey): IdChoice => {
    const id = idColumn === undefined ? undefined : findRequestedIdColumn(survey, idColumn, parseOptions);
    return id === undefined ? guessIdColumn(survey) : { id };
  };
  const ids = new Map(allSurveys.map((survey) => [survey, idsOf(survey)]));
  // A file of queries often has only vectors. The number of its columns is then the dimension of the data.
  const numeric = allSurveys.flatMap((survey) => {
    const vector = numberColumns(survey);
    const isPlain = queries && vector.length === dimension && survey.columns.every(({ kind }) => kind !== "list");
    return isPlain && allSurveys.length === 1 ? [{ survey, vector, rank: 0, length: 0 }] : [];
  });
  const requested =
    numeric.length > 0 || vectorColumns === undefined
      ? numeric
      : findRequestedVectorColumns(allSurveys, vectorColumns, parseOptions);
  // The option may also name a table. It describes the data file, so a query file need not match it.
  const tables = allSurveys.filter(
    ({ sheet }) => vectorColumns !== undefined && matchesNameSuffix("", vectorColumns, sheet.path),
  );
  if (vectorColumns !== undefined && requested.length + tables.length === 0 && !queries)
    rejectUnknownColumn("vector-columns", vectorColumns, allSurveys);
  const guessedCandidates = (tables.length > 0 ? tables : allSurveys).flatMap((survey) =>
    requested.length > 0 ? [] : findVectorCandidates(survey, ids.get(survey)?.id),
  );
  if (allSurveys[0] !== undefined && requested.length + guessedCandidates.length === 0) rejectNoVectors(allSurveys[0]);
  const chosenVector = chooseVector([...requested, ...guessedCandidates], queries || tables.length > 0);
  const { survey } = chosenVector;
  const vector = orderVectorColumns(chosenVector, requested.length === 0);
  const idChoice = ids.get(survey) ?? {};
  const isIdRequested = idChoice.id !== undefined && idChoice.mostRepeats === undefined;
  if (idColumn !== undefined && !isIdRequested && !queries) rejectUnknownColumn("id-column", idColumn, [survey]);
  const isInVector = idChoice.id !== undefined && vector.includes(idChoice.id);
  if (isInVector && isIdRequested && !queries)
    rejectFile(`Column ${idColumn} cannot be the id and part of the vector.`);
  const choice = isInVector || numeric.length > 0 ? {} : idChoice;
  const { id, mostRepeats, note }: IdChoice = choice;
  const usedColumns = new Set([id, ...vector, survey.sheet.fields && survey.columns[survey.sheet.keys?.column ?? -1]]);
  const freeColumns = survey.columns.filter((column) => isLabel(column) && !usedColumns.has(column));
  const text =
    parseOptions.model === undefined ? readableTextColumn(freeColumns, choice) : textColumn(freeColumns, choice);
  const idSource =
    id && mostRepeats !== undefined ? { name: describeColumn(id), mostRepeats, areTexts: !text } : undefined;
  const notes = [...(note === undefined ? [] : [note]), ...vectorNotes(chosenVector, id, requested.length === 0)];
  // A column with a text-like name may be blank only within the sample.
  const blank = survey.columns.filter(
    (column) => column.kind === "empty" && textNameRank(column.name) >= 0 && !usedColumns.has(column),
  );
  return { sheet: survey.sheet, vector, id, idSource, texts: text ? [text] : blank, textOf: cellLabel, notes };
}
