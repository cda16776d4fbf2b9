/**
 * The column detection rules of model versions 3 to 5. Do not change them: saved runs identify their vector file by a
 * digest of what these rules selected. They never ask the user, because the digest confirms the result.
 */

import { numberType } from "./binaryNumbers.ts";
import { type CellKind, cellKind, cellLabel, isNumeric, parseCellVector } from "./cellValues.ts";
import { describeColumn, findRequestedIdColumn, findRequestedVectorColumns } from "./columnDetection.ts";
import { groupsByPrefix, isIndexName, matchesColumnName, normalizeColumnName, toAlphanumeric } from "./columnNames.ts";
import { classifyFirstColumn, LENIENT_DUPLICATE_SHARE, profileColumn, STRICT_DUPLICATE_SHARE } from "./idDetection.ts";
import type { ColumnDecision, Sheet, SheetColumn, SheetSurvey } from "./sheet.ts";
import { rowColumns } from "./vectorColumns.ts";
import { rejectFile, type VectorReadOptions } from "./vectorTable.ts";

type Columns = readonly SheetColumn[];
type Labels = Pick<ColumnDecision, "id" | "texts"> & { readonly mostRepeats?: number | undefined };

const IDS = ["customid", "id", "key", "recordid", "docid", "documentid", "uuid"];
const TEXT_NAMES_V4 = ["text", "title", "name", "document", "content", "description"];
const TEXTS = [...TEXT_NAMES_V4, "pagecontent", "chunk", "passage", "sentence", "question", "body", "inputtext"];
const VECTOR_NAME_V4 = /^\s*(?:embeddings?|vectors?|emb|vec)\s*$/i;
const ID_NAME_V4 =
  /^(?:|unnamed: 0|index|idx|key|word|token|(?:.*[\s_.-])?(?:id|uuid|guid|key|no|nr|number|sku|code|index))$/i;
const ID_NAME_V5 = /^(?:keys|words|tokens|vocab|(?:.*[\s_.-])?(?:file(?:[\s_-]?names?)?|path|url|uri))$/i;

/** The version whose rules choose the vector. Version 4 kept version 3's rules. */
function rulesOf({ model = 5 }: VectorReadOptions): number {
  return Math.max(4, model);
}

function wasIdName(name: string, model = 5): boolean {
  return ID_NAME_V4.test(name.trim()) || /[a-z]I[dD]$/.test(name) || (model === 5 && ID_NAME_V5.test(name.trim()));
}

function legacyNameRank(name = ""): number {
  const normalized = name.trim().toLowerCase();
  const rank = [/^embedding$/, /^vector$/, /^(?:embeddings|vectors|values|float)$/].findIndex((pattern) =>
    pattern.test(normalized),
  );
  return rank >= 0 ? rank : /emb|vec/.test(normalized) && !/sparse/.test(normalized) ? 3 : 4;
}

/** The kind of a cell for these versions, which knew fewer notations of lists. */
export function legacyCellKind(cell: unknown): CellKind {
  const isNewer =
    typeof cell === "string" && /^\s*(?:[<']|c\(|ARRAY|Float\d)|shape=\(|\]::|None|null|NULL|NA/.test(cell);
  return isNewer ? "text" : cellKind(cell);
}

/**
 * The order of an object's members for version 5. Up to 256 kB it was JavaScript's order, which sorts numeric keys.
 */
export function legacyKeyOrder(object: Map<string, unknown>, length: number): ReadonlyMap<string, unknown> {
  return length > 262_144 ? object : new Map(Object.entries(Object.fromEntries(object)));
}

/** Classifies a column the legacy way: by the kind of at least half its cells, or by its type in Parquet and Arrow. */
function legacyColumn(column: SheetColumn, isTyped: boolean): SheetColumn {
  const { cells } = column;
  const kinds = cells.map(legacyCellKind);
  const shareOfKinds = (...countedKinds: CellKind[]) =>
    kinds.filter((kind) => countedKinds.includes(kind)).length / kinds.length;
  if (isTyped) {
    const firstValue = cells.find((cell) => cell !== null && cell !== undefined);
    const isList = column.kind === "list" && column.packing === undefined;
    const isNumber = typeof firstValue === "bigint" || typeof firstValue === "number";
    const kind = isList
      ? "list"
      : typeof firstValue === "string"
        ? "text"
        : !isNumber
          ? "empty"
          : shareOfKinds("number") > 0
            ? "number"
            : "integer";
    return {
      ...column,
      kind,
      cells: isList
        ? cells
        : cells.map((_, row) => ({ text: `a${row}`, integer: 3 * row, number: 0.5, empty: "", list: "" })[kind]),
    };
  }
  const numbers =
    shareOfKinds("integer", "number") < 0.5 ? undefined : shareOfKinds("number") > 0 ? "number" : "integer";
  const kind = (["list", "bare"] as const).find((candidate) => shareOfKinds(candidate) >= 0.5) ?? numbers;
  return { ...column, packing: undefined, kind: kind ?? (shareOfKinds("empty", "other") === 1 ? "empty" : "text") };
}

/** Bytes in a text of JSON were float32 in base64. Hexadecimal digits were big-endian or else int8. */
function legacyPacked(column: SheetColumn): SheetColumn {
  const text = column.cells.find(Boolean);
  if (column.packing === undefined || typeof text !== "string") return column;
  const isHex = /^[\da-f]+$/i.test(text);
  if (isHex && column.packing.name.startsWith("big-endian")) return column;
  return { ...column, packing: { name: isHex ? "int8" : "float32", ...numberType(isHex ? "i1" : "f4") } };
}

function groupsOf(columns: Columns): readonly Columns[] {
  const groups = groupsByPrefix(columns.map(({ name = "" }) => name));
  return [...groups.values()].map((indexes) => indexes.flatMap((columnIndex) => columns[columnIndex] ?? []));
}

function legacyGroup(columns: Columns): Columns | undefined {
  return groupsOf(columns).find((group) => group.length >= 2 && group.length * 2 > columns.length);
}

/** The best of several lists: by their names, with whole numbers last, and a long one before short ones. */
function likeliest(lists: Columns, rankOf: (column: SheetColumn) => number): SheetColumn | undefined {
  const judgedLists = lists.map((column) => {
    const firstVector = column.cells
      .map((cell) => parseCellVector(cell, column.packing))
      .find((list) => typeof list !== "string" && list.length > 0);
    const values = typeof firstVector === "string" ? [] : Array.from(firstVector ?? []);
    const rank = rankOf(column);
    return {
      column,
      length: values.length,
      rank: rank > 1 && values.every(Number.isInteger) ? rank + 5 : rank,
    };
  });
  return judgedLists.toSorted((a, b) => a.rank - b.rank || b.length - a.length)[0]?.column;
}

/** The vector of a table, beside the column `id`. */
function tableVector(allColumns: Columns, id: SheetColumn | undefined, model: number): Columns {
  const columns = allColumns.filter((column) => column !== id);
  const isText = ({ name = "" }: SheetColumn) =>
    model === 4
      ? TEXT_NAMES_V4.includes(name.trim().toLowerCase())
      : TEXTS.some((text) => matchesColumnName(name, text));
  const lists = columns.filter(({ kind }) => kind === "list");
  const bareColumns = columns.filter((column) => column.kind === "bare" && !isText(column));
  const namedColumns = [...lists, ...bareColumns].filter(({ name = "" }) =>
    model === 4 ? VECTOR_NAME_V4.test(name) : legacyNameRank(name) < 4,
  );
  const numericColumns = columns.filter(({ kind, name }) => isNumeric(kind) && !isIndexName(name));
  const fractions = numericColumns.filter(({ kind }) => kind === "number");
  const areFew = allColumns[0]?.name !== undefined && model === 5 && numericColumns.length < 16;
  const numbers =
    areFew && fractions.length > 1 && fractions.length * 2 < numericColumns.length ? fractions : numericColumns;
  const group = legacyGroup(numbers);
  const candidates =
    namedColumns.length > 0
      ? namedColumns.slice(0, model === 4 ? 1 : undefined)
      : lists.length > 0 || group
        ? lists
        : bareColumns;
  const list = likeliest(candidates, ({ name }) => legacyNameRank(name));
  return list ? [list] : (group ?? numbers);
}

function isDistinct({ cells }: SheetColumn): boolean {
  const { isDistinct: distinct, areWholeNumbers } = profileColumn(cells);
  return distinct && areWholeNumbers;
}

/** The ids by version 5. `firstColumn` is the first column, if it may hold them. */
function chooseIdV5(
  ownColumns: Columns,
  allColumns: Columns,
  firstColumn: SheetColumn | undefined,
): Omit<Labels, "texts"> {
  const freeColumns = ownColumns.filter(({ kind }) => kind !== "list");
  for (const idName of IDS) {
    const id = freeColumns.find(
      (column) => matchesColumnName(column.name, idName) && (idName === "id" || isDistinct(column)),
    );
    if (id !== undefined)
      return { id, mostRepeats: idName === "id" ? LENIENT_DUPLICATE_SHARE : STRICT_DUPLICATE_SHARE };
  }
  const group = legacyGroup(allColumns.filter(({ kind }) => isNumeric(kind))) ?? [];
  const isOther = ({ name = "" }: SheetColumn) =>
    wasIdName(name) && !isIndexName(name) && !matchesColumnName(name, "index");
  const fallbackId = freeColumns.find((column) => isOther(column) && isDistinct(column) && !group.includes(column));
  return {
    id: firstColumn && firstColumn.kind !== "list" && !group.includes(firstColumn) ? firstColumn : fallbackId,
    mostRepeats: STRICT_DUPLICATE_SHARE,
  };
}

function chooseTextV5(freeColumns: Columns, rows: number): Columns {
  const namedColumns = TEXTS.flatMap((text) =>
    freeColumns.filter(({ name, kind }) => matchesColumnName(name, text) && kind !== "empty"),
  );
  const varies = ({ name = "-", cells }: SheetColumn) =>
    rows === 1 || (new Set(cells.map((cell) => cellLabel(cell) ?? "")).size > 1 && !wasIdName(name));
  return [...namedColumns, ...freeColumns.filter((column) => column.kind === "text" && varies(column))].slice(0, 1);
}

/** The texts in Parquet by version 3. They could be the ids too, unless the column was called `idName`. */
function chooseTypedTextV3(columns: Columns, idName: string): SheetColumn | undefined {
  const texts = columns.filter(({ kind }) => kind === "text");
  const [namedColumn] = TEXT_NAMES_V4.flatMap((text) => texts.filter(({ name }) => name === text));
  return namedColumn ?? texts.find(({ name }) => name?.toLowerCase() !== idName.toLowerCase());
}

/**
 * Handles text tables, SQL dumps, Parquet and Arrow. `requestedColumns` holds the vector columns that the user named.
 */
function chooseTableColumns(
  survey: SheetSurvey,
  requestedColumns: Columns | undefined,
  choices: VectorReadOptions,
): Labels & { readonly vector: Columns } {
  const { sheet } = survey;
  const { idColumn } = choices;
  const model = rulesOf(choices);
  const isTyped = sheet.form === "typed";
  const columns = survey.columns.map((column) => legacyColumn(column, isTyped));
  const guessId = (): Omit<Labels, "texts"> => {
    const exactMatch = columns.find(({ name }) => name?.trim().toLowerCase() === "id");
    if (sheet.keys !== undefined && !(isTyped && (exactMatch || choices.model === 3))) {
      return {
        id: columns[sheet.keys.column],
        mostRepeats: model === 4 && !isTyped ? undefined : sheet.keys.maxRepeatShare,
      };
    }
    const [firstColumn] = columns;
    const vectorColumns = tableVector(columns, firstColumn, model);
    const { name, cells = [] } = firstColumn ?? {};
    const profile = profileColumn(sheet.firstCells ?? cells);
    const isId =
      vectorColumns.length > 0 &&
      classifyFirstColumn(profile, {
        name,
        // Version 3 took any distinct whole numbers in the first column for ids.
        isNamed: choices.model === 3 ? profile.numberCount === 0 : name !== undefined && wasIdName(name, model),
        count: vectorColumns.length,
        areWholeNumbers: vectorColumns.every(({ kind }) => kind === "integer"),
        isApart: legacyGroup(vectorColumns) !== undefined || vectorColumns.some(({ kind }) => !isNumeric(kind)),
      }) === "yes";
    if (model === 5) return chooseIdV5(columns, columns, isId ? firstColumn : undefined);
    const isGrouped =
      firstColumn !== undefined && legacyGroup(columns.filter(({ kind }) => isNumeric(kind)))?.includes(firstColumn);
    return exactMatch
      ? { id: exactMatch }
      : { id: isId && !isGrouped ? firstColumn : undefined, mostRepeats: STRICT_DUPLICATE_SHARE };
  };
  const idChoice =
    idColumn === undefined ? guessId() : { id: findRequestedIdColumn({ sheet, columns }, idColumn, choices) };
  const id = requestedColumns?.some(({ index }) => index === idChoice.id?.index) ? undefined : idChoice.id;
  const vector = requestedColumns ?? tableVector(columns, id, model);
  const usedIndexes = new Set([id, ...vector].map((column) => column?.index));
  const freeColumns = columns.filter(({ index }) => !usedIndexes.has(index));
  const textColumnV4 =
    isTyped && choices.model === 3
      ? chooseTypedTextV3(columns, idColumn ?? "id")
      : (freeColumns.find(({ name = "" }) => TEXT_NAMES_V4.includes(name.toLowerCase())) ??
        freeColumns.find(({ kind }) => kind === "text"));
  const texts =
    model === 5 ? chooseTextV5(freeColumns, isTyped ? 8 : sheet.sample.length) : textColumnV4 ? [textColumnV4] : [];
  return {
    ...idChoice,
    id,
    texts,
    vector: vector.flatMap(({ index }) => (isTyped ? survey.columns : columns)[index] ?? []),
  };
}

/** The vector among the fields of JSON, or the matrices of an archive, and its table. */
function fieldVector(allSurveys: readonly SheetSurvey[], model: number): readonly [SheetSurvey | undefined, Columns] {
  const surveys = allSurveys.length > 1 ? allSurveys.filter(({ sheet }) => sheet.form !== "record") : allSurveys;
  const ranks = new Map<SheetColumn, number>();
  for (const { sheet, columns } of surveys) {
    for (const column of rowColumns({ sheet, columns })) {
      const fieldNames = sheet.fields?.[column.index]?.names ?? [];
      const names = fieldNames.length > 0 && model === 5 ? fieldNames : [...(sheet.path ?? []), ...fieldNames];
      const isNameless = sheet.form === "matrix" || names.length === 0 || names.some((name) => /^\d+$/.test(name));
      const isEncoded = column.kind === "bare" || (column.packing !== undefined && typeof column.cells[0] === "string");
      const isList = isEncoded ? legacyNameRank(names.at(-1)) < 3 : column.kind === "list";
      if (isList) ranks.set(column, Math.min(isNameless ? 3 : 4, ...names.map(legacyNameRank)));
    }
  }
  const list = likeliest([...ranks.keys()], (column) => ranks.get(column) ?? 4);
  if (list !== undefined) return [surveys.find(({ columns }) => columns.includes(list)), [list]];
  const spreadVectors = surveys.map((survey) => {
    const numbers = rowColumns(survey).filter(({ kind }) => isNumeric(kind));
    const [group = []] = groupsOf(numbers).toSorted((a, b) => b.length - a.length);
    return [
      survey,
      group.length > 1 ? group : numbers.filter(({ name = "" }) => !IDS.includes(normalizeColumnName(name))),
    ] as const;
  });
  return spreadVectors.toSorted(([, a], [, b]) => b.length - a.length)[0] ?? [undefined, []];
}

/** True if the file has a list or an object for this field, with a value for each row. */
function isParallelArray({ fields, form }: Sheet, column: SheetColumn | undefined): boolean {
  return column !== undefined && (form === "columns" || fields?.[column.index]?.origin === "beside");
}

/** The fields with ids or texts by version 4, the most likely first: outer before inner ones, then by their names. */
function rankFieldsV4({ sheet }: SheetSurvey, columns: Columns, knownNames: readonly string[]): Columns {
  const recordOf = (column: SheetColumn) =>
    isParallelArray(sheet, column) ? undefined : sheet.fields?.[column.index]?.names.slice(0, -1).join("\n");
  const records = [...new Set(columns.map(recordOf))];
  const rankedFields = columns.flatMap((column) => {
    const fieldName = sheet.fields?.[column.index]?.names.at(-1) ?? "";
    const [normalized, isParallel] = [toAlphanumeric(fieldName), recordOf(column) === undefined];
    // Names of lists may be in the plural, and `documents` came before `titles`.
    const preferred = isParallel && knownNames === TEXTS ? ["text", "document", ...knownNames] : knownNames;
    const rank = preferred.findIndex(
      (name) => fieldName === name || normalized === name || (isParallel && normalized === `${name}s`),
    );
    const isExact = isParallel ? normalized !== preferred[rank] : fieldName === preferred[rank];
    return rank < 0 ? [] : [{ column, order: records.indexOf(recordOf(column)) * 100 + rank * 2 + Number(!isExact) }];
  });
  return rankedFields.toSorted((a, b) => a.order - b.order).map(({ column }) => column);
}

/** The ids and texts among the arrays of an archive, by version 4. */
function chooseArraysV4(columns: Columns, requestedId: SheetColumn | undefined): Labels {
  const find = (...lowerCaseNames: string[]) =>
    lowerCaseNames.flatMap((wantedName) => columns.filter(({ name }) => name?.toLowerCase() === wantedName));
  const [id = requestedId] = requestedId ? [] : find("id", "ids");
  const [guessedId] = find("keys", "key", "words", "word", "tokens", "vocab", "index", "uuids");
  const texts = find("text", "texts", "titles", "documents", "sentences", "names", "labels").slice(0, 1);
  return id ? { id, texts } : { id: guessedId, mostRepeats: STRICT_DUPLICATE_SHARE, texts };
}

/** The legacy rules considered only fields on the path to the vector, or one level off that path. */
function chooseLabelFields(survey: SheetSurvey, vector: Columns, choices: VectorReadOptions): Labels {
  const { sheet } = survey;
  const { fields = [], keys } = sheet;
  const vectorPath = fields[vector[0]?.index ?? 0]?.names.slice(0, -1) ?? [];
  const pathDistance = ({ index }: SheetColumn) => {
    const { names = [], origin } = fields[index] ?? {};
    if (origin === "beside") return names.length === 1 ? -1 : 2;
    const divergenceIndex = names.slice(0, -1).findIndex((name, step) => name !== vectorPath[step]);
    return origin === "key" ? 2 : divergenceIndex < 0 ? 0 : names.length - 1 - divergenceIndex;
  };
  const isPlain = ({ cells, index }: SheetColumn) =>
    fields[index]?.origin === "beside" || cells.some((cell) => cellLabel(cell) !== undefined);
  const nearby = survey.columns.filter(
    (column) => !vector.includes(column) && isPlain(column) && pathDistance(column) < 2,
  );
  const candidates = nearby
    .toSorted((a, b) => pathDistance(a) - pathDistance(b))
    .map((column) => legacyColumn(column, false));
  const inRecord = candidates.filter((column) => pathDistance(column) < 1);
  const key = survey.columns[keys?.column ?? -1];
  const requestedId =
    choices.idColumn === undefined
      ? undefined
      : findRequestedIdColumn({ sheet, columns: candidates }, choices.idColumn, choices);
  if (choices.model === 3) {
    const find = (...names: string[]) =>
      names.flatMap((wantedName) => candidates.filter(({ name }) => name === wantedName));
    const parallel = find("texts", "documents", "text").filter((column) => isParallelArray(sheet, column));
    const texts = [
      ...parallel.slice(0, 1),
      ...find(...TEXT_NAMES_V4).filter((column) => !isParallelArray(sheet, column)),
    ];
    return {
      id: requestedId ?? find("ids", "id").find((column) => column.name === "id" || isParallelArray(sheet, column)),
      texts,
    };
  }
  if (choices.model === 4) {
    if (sheet.form === "matrix") return chooseArraysV4(candidates, requestedId);
    const [guessedId] = rankFieldsV4(survey, inRecord, IDS).filter(({ cells }) => cellLabel(cells[0]) !== undefined);
    // The user's choice applied only if each record had one vector and no key.
    const usesRequestedId = keys?.isRowNumber !== false && !fields.some(({ origin }) => origin === "around");
    const id = usesRequestedId ? (requestedId ?? guessedId) : guessedId;
    const texts = rankFieldsV4(survey, candidates, TEXTS);
    return {
      id: keys?.isRowNumber === false && !isParallelArray(sheet, id) ? key : (id ?? key),
      texts: texts.slice(0, isParallelArray(sheet, texts[0]) ? 1 : undefined),
    };
  }
  const [firstColumn] = candidates;
  const { name = "", kind, cells = [] } = firstColumn ?? {};
  const isOther =
    TEXTS.some((text) => matchesColumnName(name, text)) ||
    (isNumeric(kind) && (!wasIdName(name) || profileColumn(cells).isCounter));
  const idChoice = requestedId
    ? { id: requestedId }
    : chooseIdV5(inRecord, candidates, firstColumn && !isOther && isDistinct(firstColumn) ? firstColumn : undefined);
  const texts = chooseTextV5(
    candidates.filter((column) => column !== idChoice.id),
    sheet.sample.length,
  );
  return (keys?.isRowNumber === false && !requestedId) || idChoice.id === undefined
    ? { id: key, texts }
    : { ...idChoice, texts };
}

export function decideLegacyColumns(surveys: readonly SheetSurvey[], choices: VectorReadOptions): ColumnDecision {
  const { vectorColumns } = choices;
  const model = rulesOf(choices);
  const hasFields = surveys[0]?.sheet.fields !== undefined;
  // The legacy readers used the first table in a dump that has a list column.
  const tables = hasFields
    ? surveys
    : [surveys.find(({ columns }) => columns.some(({ kind }) => kind === "list")) ?? surveys[0] ?? []].flat();
  const [requestedVector] =
    vectorColumns === undefined
      ? []
      : findRequestedVectorColumns(tables, vectorColumns, choices).toSorted((a, b) => a.rank - b.rank);
  const [survey, fields] = requestedVector
    ? [requestedVector.survey, requestedVector.vector]
    : hasFields
      ? fieldVector(tables, model)
      : [tables[0], undefined];
  const found =
    survey &&
    (hasFields && fields
      ? { ...chooseLabelFields(survey, fields, choices), vector: fields }
      : chooseTableColumns(survey, fields, choices));
  if (survey === undefined || found === undefined || found.vector.length === 0) rejectFile("No vectors were found.");
  const { id, mostRepeats, texts } = found;
  const vector = hasFields ? found.vector.map(legacyPacked) : found.vector;
  const idSource = id && mostRepeats !== undefined ? { name: describeColumn(id), mostRepeats } : undefined;
  const isParallel = model === 4 && isParallelArray(survey.sheet, texts[0]);
  // JSON numbers did not count as text. The current parser keeps decimals as strings, so exclude those.
  const isText = (cell: unknown) => typeof cell === "string" && !(hasFields && /^-?\d+\.\d+$/.test(cell));
  const textOf = (cell: unknown) => (isParallel || isText(cell) ? cellLabel(cell) : undefined);
  return { sheet: survey.sheet, vector, id, idSource, texts, textOf, notes: [] };
}
