/** The one decision on the columns of ids, texts and vectors: by a person's choices, then by names and first rows. */
import { isMissing, listed, quoted } from "./cells.ts";
import { FEW_REPEATS, factsOf, firstIsId, type IdAnswer, MANY_REPEATS, repeatsNote } from "./ids.ts";
import { ID_NAMES, isCalled, isIdName, isIndexName, namedRange, plainName, rankOf, textRank } from "./names.ts";
import type { ColumnDecision, Sheet, SheetColumn, SheetSurvey } from "./sheet.ts";
import { type ReadChoices, refuse } from "./table.ts";
import {
  areWhole,
  candidatesIn,
  chooseVector,
  FEW_COLUMNS,
  inOrder,
  mainGroup,
  numberColumns,
  promisesVectors,
  rangeName,
  rowColumns,
  type VectorCandidate,
} from "./vectorColumns.ts";
import { cellWords, columnKind, isNumeric, labelOf } from "./vectors.ts";

/** Number of rows from which a rule may conclude that a kind of value never occurs in a column. */
const TELLING_ROWS = 8;

/** True if `given` is the whole name of a column, or its end: `id` finds `payload.id`. Capitals do not matter. */
function endsAs(name: string | undefined, given: string, path: readonly string[] = []): boolean {
  return `.${[...path, name].filter(Boolean).join(".")}`.toLowerCase().endsWith(`.${given.toLowerCase()}`);
}

/** Reads the first cells of each column. */
export function surveyOf(sheet: Sheet, { vectorColumns }: ReadChoices): SheetSurvey {
  const { header, width, sample, fields, path = [], form } = sheet;
  const columns = Array.from({ length: width }, (_, at) => {
    const name = header?.[at];
    const own = fields?.[at]?.names ?? (name === undefined ? [] : [name]);
    const names = own.length === 0 && fields ? path : own;
    // A list without a name, or with a number as its name, can be nothing but a vector.
    const isNameless = form === "matrix" || names.every((each) => /^\d+$/.test(each));
    const rank = Math.min(isNameless ? 3 : 4, ...names.map(rankOf));
    const cells = sample.map((row) => row[at]);
    const isChosen = vectorColumns !== undefined && endsAs(name, vectorColumns, path);
    // A numbered column is a part of the vector even if most rows have none.
    const judged = /\d$/.test(name ?? "") ? cells.filter((cell) => !isMissing(cell)) : cells;
    return { at, name, cells, rank, ...columnKind(judged, isChosen ? 0 : rankOf(names.at(-1) ?? "")) };
  });
  return { sheet, columns };
}

/** The column with this name or number. Numbers begin at 1 unless a person gave a 0. */
function columnNamed({ sheet, columns }: SheetSurvey, given: string, choices: ReadChoices): SheetColumn | undefined {
  const { idColumn, vectorColumns = "" } = choices;
  const named = columns.find((it) => it.name === given) ?? columns.find((it) => endsAs(it.name, given, sheet.path));
  if (named !== undefined || sheet.fields !== undefined || !/^\d+$/.test(given)) return named;
  const first = [idColumn, ...vectorColumns.split("-")].includes("0") && !sheet.header?.includes("0") ? 0 : 1;
  return columns.find(({ at }) => at === Number(given) - first);
}

function refuseUnknown(option: string, given: string, surveys: readonly SheetSurvey[]): never {
  const namesIn = ({ sheet, columns }: SheetSurvey) => columns.map((it) => rangeName([it]) || sheet.path?.join("."));
  const columns = [...new Set(surveys.flatMap(namesIn))].filter((name) => name !== undefined);
  refuse(`--${option} ${quoted(given)} names no columns of the file, which are ${listed(columns)}.`, { columns });
}

/** The column that a person named for the ids. Names of fields match in singular and plural, and `_id` matches `ID`. */
export function givenId(survey: SheetSurvey, given: string, choices: ReadChoices): SheetColumn | undefined {
  const alike = survey.columns.find(({ name }) => survey.sheet.fields && isCalled(name, plainName(given)));
  return columnNamed(survey, given, choices) ?? alike;
}

/** The columns that a person named for the vector, in each table that has them. A whole name comes before an end. */
export function givenVectors(surveys: readonly SheetSurvey[], given: string, choices: ReadChoices): VectorCandidate[] {
  return surveys.flatMap((survey) => {
    const own = { ...survey, columns: rowColumns(survey) };
    const find = (name: string) => columnNamed(own, name, choices)?.at;
    const single = find(given);
    const places = single === undefined ? namedRange(given, find) : [single];
    const vector = places?.flatMap((at) => survey.columns[at] ?? []);
    const isWhole = [...(survey.sheet.path ?? []), rangeName(vector ?? [])].filter(Boolean).join(".") === given;
    return vector === undefined ? [] : [{ survey, vector, rank: isWhole ? 0 : 1, length: 0 }];
  });
}

/** The column of the ids. `rejected` would have been, but repeats its values; `note` tells the person of a doubt. */
interface IdChoice {
  readonly id?: SheetColumn | undefined;
  readonly mostRepeats?: number;
  readonly rejected?: SheetColumn | undefined;
  readonly note?: string | undefined;
}

/** A column as the subject of a sentence. */
export function columnWords({ at, name }: SheetColumn): string {
  return name === undefined && at === 0 ? "The first column" : `Column ${quoted(name ?? String(at + 1))}`;
}

/** True if a column can hold ids or texts. */
function isLabel(column: SheetColumn): boolean {
  return !["list", "other", "empty"].includes(column.kind) && !promisesVectors(column);
}

function isDistinct({ cells }: SheetColumn): boolean {
  const { distinct, whole } = factsOf(cells);
  return distinct && whole;
}

/** Says if the first column holds the ids. In JSON it does only if it has texts that are not called as texts are. */
function firstAnswer(survey: SheetSurvey, first: SheetColumn): IdAnswer {
  const { name, kind, cells } = first;
  const facts = factsOf(survey.sheet.firstCells ?? cells);
  const isNamed = name !== undefined && isIdName(name);
  if (survey.sheet.fields !== undefined) {
    const isOther = isNumeric(kind) ? !isNamed || facts.counting : textRank(name) >= 0;
    return !isOther && isDistinct(first) ? "yes" : "no";
  }
  const others = candidatesIn(survey, first).toSorted((a, b) => a.rank - b.rank)[0]?.vector ?? [];
  const apart = mainGroup(others) !== undefined || others.some((column) => !isNumeric(column.kind));
  const whole = others.every((column) => column.kind === "integer");
  return others.length === 0 ? "no" : firstIsId(facts, { name, isNamed, count: others.length, whole, apart });
}

/** The first of these: the keys of the format, a name for ids, the first column, a name like an id's, a counter. */
function guessedId(survey: SheetSurvey): IdChoice {
  const { keys } = survey.sheet;
  const ofFormat = keys && { id: survey.columns[keys.column], mostRepeats: keys.mostRepeats };
  if (ofFormat && !keys.counts) return ofFormat;
  const numbers = numberColumns(survey);
  const group = new Set(mainGroup(numbers));
  const free = survey.columns.filter((each) => isLabel(each) && !group.has(each) && each.at !== keys?.column);
  // Only a row's own column `id` may repeat. Among many columns of numbers, "id" may be a term like any other.
  const isTerm = ({ kind }: SheetColumn) => isNumeric(kind) && group.size === 0 && numbers.length >= FEW_COLUMNS;
  const mayRepeat = (column: SheetColumn) => /^\W*_?ids?\s*$/i.test(column.name ?? "") && !isTerm(column);
  for (const wanted of ID_NAMES) {
    const id = free.find((column) => isCalled(column.name, wanted) && (mayRepeat(column) || isDistinct(column)));
    if (id !== undefined) return { id, mostRepeats: mayRepeat(id) ? MANY_REPEATS : FEW_REPEATS };
  }
  const first = free.find(({ at }) => at === 0);
  const answer = first && firstAnswer(survey, first);
  const isCounter = ({ name, kind }: SheetColumn) => isNumeric(kind) && (isIndexName(name) || isCalled(name, "index"));
  const named = free.filter((each) => isIdName(each.name ?? "-") && !isCounter(each) && factsOf(each.cells).whole);
  const own = answer === "yes" ? first : undefined;
  const id = (own && !isCounter(own) ? own : named.find(isDistinct)) ?? own;
  if (id !== undefined) return { id, mostRepeats: FEW_REPEATS };
  if (first && answer === "unsure")
    return ofFormat ?? { note: `${columnWords(first)} was taken for a part of the vector, not for the ids.` };
  const rejected = named.find((column) => !isTerm(column));
  return { ...(ofFormat ?? { note: rejected && repeatsNote(columnWords(rejected)) }), rejected };
}

/** Matches a cell that tells a person nothing: it has no letter, or is a hash or a time. */
const NO_WORDS = /^\P{L}*$|^[\da-fTZ:.+ -]{16,}$/u;

/**
 * The column that tells rows apart best: one with a name for texts, unless another has over three times as many
 * different words, or else the one with the most. Another column of ids is the last choice, and only if the rows have
 * no words as their ids.
 */
function textColumn(free: readonly SheetColumn[], { id, rejected }: IdChoice): SheetColumn | undefined {
  const differentIn = ({ cells }: SheetColumn) => [...new Set(cells.map(labelOf))].filter((cell) => cell !== undefined);
  const tells = (column: SheetColumn) => differentIn(column).length > 1 || column.cells.length === 1;
  const wordsIn = (column: SheetColumn) => differentIn(column).filter((cell) => !NO_WORDS.test(cell)).length;
  const named = free.filter(({ name }) => textRank(name) >= 0).toSorted((a, b) => textRank(a.name) - textRank(b.name));
  const texts = free.filter((it) => it.kind === "text" && tells(it)).toSorted((a, b) => wordsIn(b) - wordsIn(a));
  const own = texts.find(({ name = "-" }) => !isIdName(name));
  const best = named.find((column) => tells(column) && differentIn(column).length * 3 >= (own ? wordsIn(own) : 0));
  return best ?? own ?? rejected ?? (id?.kind === "text" ? undefined : texts[0]) ?? named[0];
}

/** Notes on the numbers: the format of bytes, columns that were left out, and whole numbers that may be labels. */
function vectorNotes({ survey, vector }: VectorCandidate, id: SheetColumn | undefined, isGuess: boolean): string[] {
  const namesOf = (columns: readonly SheetColumn[]) => listed(columns.map((column) => rangeName([column])));
  const [{ packing, kind } = {}] = vector;
  if (packing !== undefined) return [`The bytes of each vector were read as ${packing.name} numbers.`];
  const axes = vector.map(({ name = "-" }) => name.toLowerCase()).join("");
  const isMixed = /^[w-z]{2,4}$/.test(axes) && !/^x?y?z?w?$/.test(axes);
  if (isMixed) return [`The coordinates were taken in the order of the file: ${namesOf(vector)}.`];
  if (!isGuess || (survey.sheet.fields !== undefined && !isNumeric(kind))) return [];
  const taken = new Set([id, ...vector]);
  const left = numberColumns(survey).filter((column) => !taken.has(column));
  if (left.length > 0) return [`Columns with numbers that are no part of the vector: ${namesOf(left)}.`];
  const whole = vector.filter((column) => isNumeric(kind) && column.cells.length >= TELLING_ROWS && areWhole(column));
  if (whole.length === 0 || whole.length === vector.length || mainGroup(vector) !== undefined) return [];
  return [`Columns of whole numbers that were taken for parts of the vector: ${namesOf(whole)}.`];
}

/** Refuses a file without vectors, and quotes the cell that is most like one. */
function refuseNone({ sheet, columns }: SheetSurvey): never {
  const filled = columns.filter(({ kind }) => kind !== "empty");
  if (filled.length === 0) refuse("No vectors were found: the file has no values.");
  const isLike = ({ rank, name, kind, cells }: SheetColumn) =>
    (name && rank < 4) || kind === "other" || /\d\.\d+\W+\d/.test(labelOf(cells.at(-1)) ?? "");
  const { name, cells = [] } = filled.find(isLike) ?? filled[0] ?? {};
  const example = `cells such as ${cellWords(cells.findLast(Boolean))}${name ? ` in ${quoted(name)}` : ""}`;
  const more = sheet.header && { columns: sheet.header };
  refuse(`No vectors were found: the file has no columns of numbers or lists, but ${example}.`, more);
}

/** Decides on the table with the vectors, and on its columns. */
export function decideColumns(all: readonly SheetSurvey[], choices: ReadChoices): ColumnDecision {
  const { idColumn, vectorColumns, queries = false, dimension } = choices;
  const idsOf = (survey: SheetSurvey): IdChoice => {
    const id = idColumn === undefined ? undefined : givenId(survey, idColumn, choices);
    return id === undefined ? guessedId(survey) : { id };
  };
  const ids = new Map(all.map((survey) => [survey, idsOf(survey)]));
  // A file of queries often has only vectors. The number of its columns is then the dimension of the data.
  const plain = all.flatMap((survey) => {
    const vector = numberColumns(survey);
    const isPlain = queries && vector.length === dimension && survey.columns.every(({ kind }) => kind !== "list");
    return isPlain && all.length === 1 ? [{ survey, vector, rank: 0, length: 0 }] : [];
  });
  const given = plain.length > 0 || vectorColumns === undefined ? plain : givenVectors(all, vectorColumns, choices);
  // A person may also name a table. The choices are those for the data: a file of queries may have other names.
  const tables = all.filter(({ sheet }) => vectorColumns !== undefined && endsAs("", vectorColumns, sheet.path));
  if (vectorColumns !== undefined && given.length + tables.length === 0 && !queries)
    refuseUnknown("vector-columns", vectorColumns, all);
  const guessed = (tables.length > 0 ? tables : all).flatMap((survey) =>
    given.length > 0 ? [] : candidatesIn(survey, ids.get(survey)?.id),
  );
  if (all[0] !== undefined && given.length + guessed.length === 0) refuseNone(all[0]);
  const chosen = chooseVector([...given, ...guessed], queries || tables.length > 0);
  const { survey } = chosen;
  const vector = inOrder(chosen, given.length === 0);
  const found = ids.get(survey) ?? {};
  const isGiven = found.id !== undefined && found.mostRepeats === undefined;
  if (idColumn !== undefined && !isGiven && !queries) refuseUnknown("id-column", idColumn, [survey]);
  const isInVector = found.id !== undefined && vector.includes(found.id);
  if (isInVector && isGiven && !queries) refuse(`Column ${idColumn} cannot be the id and part of the vector.`);
  const choice = isInVector || plain.length > 0 ? {} : found;
  const { id, mostRepeats, note }: IdChoice = choice;
  const taken = new Set([id, ...vector, survey.sheet.fields && survey.columns[survey.sheet.keys?.column ?? -1]]);
  const free = survey.columns.filter((column) => isLabel(column) && !taken.has(column));
  const text = textColumn(free, choice);
  const idSource =
    id && mostRepeats !== undefined ? { name: columnWords(id), mostRepeats, areTexts: !text } : undefined;
  const notes = [...(note === undefined ? [] : [note]), ...vectorNotes(chosen, id, given.length === 0)];
  // A column that is called as texts are may be blank in the first rows only.
  const blank = survey.columns.filter((it) => it.kind === "empty" && textRank(it.name) >= 0 && !taken.has(it));
  return { sheet: survey.sheet, vector, id, idSource, texts: text ? [text] : blank, textOf: labelOf, notes };
}
