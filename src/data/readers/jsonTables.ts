/** Turns each list of rows in a JSON file into a table, whose columns are the fields in and around its rows. */

import { cellLabel, fieldPaths, isCell } from "./cellValues.ts";
import { groupsByPrefix, ID_NAMES, matchesColumnName, trailingNumber } from "./columnNames.ts";
import { splitFlatMatrix } from "./flatMatrix.ts";
import { asRows, type JsonMember } from "./jsonShapes.ts";
import {
  EACH_ELEMENT,
  EACH_KEY,
  findVectorPaths,
  isRepeated,
  type JsonStep,
  type JsonVectorPath,
  MAX_SCANNED_ELEMENTS,
} from "./jsonVectorPaths.ts";
import { type JsonFile, type JsonReviver, parseJson } from "./lazyJson.ts";
import { legacyKeyOrder } from "./legacyColumnDetection.ts";
import { cellAt, childAt, childCount, childEntries, childKeys, isNested, isRecord } from "./nestedValues.ts";
import { SAMPLE_ROWS, type Sheet, type SheetField } from "./sheet.ts";
import { formatCountedNoun, formatRowLocation, rejectFile, type VectorReadOptions } from "./vectorTable.ts";

/** A row. `records` has the part of each list on the way to it, from the outermost to the row itself, with its key. */
interface JsonRow {
  readonly records: readonly unknown[];
  readonly keys: readonly string[];
}

interface JsonField extends SheetField {
  /** The position in `records` of the record that has the field. */
  readonly level: number;
  readonly cellOf: (row: JsonRow) => unknown;
}

/** The rows at the end of `steps`, which begin at `value` inside `row`. */
function collectRows(value: unknown, [step, ...laterSteps]: readonly JsonStep[], row: JsonRow): readonly JsonRow[] {
  if (step === undefined) return [row];
  if (typeof step === "string") return collectRows(childAt(value, step), laterSteps, row);
  const descend = (key: string, part: unknown) => ({ records: [...row.records, part], keys: [...row.keys, key] });
  return [...childEntries(value)].flatMap(([key, part]) => collectRows(part, laterSteps, descend(key, part)));
}

/** Follows a path to its first list. Returns that list, the remaining steps and any sibling lists. */
function findOuterList(root: unknown, { steps, rows }: JsonVectorPath) {
  let [value, siblings] = [root, new Map<string, unknown>()];
  const path: string[] = [];
  for (const [index, step] of steps.entries()) {
    const innerSteps = steps.slice(index + 1);
    if (typeof step === "string") {
      for (const [name, part] of childEntries(value)) if (name !== step && isNested(part)) siblings.set(name, part);
      value = childAt(value, step);
      path.push(step);
    } else if (childCount(value) === 1 && isRepeated({ steps: innerSteps })) {
      // If the only element of a list holds all rows, only that element of each list beside it counts.
      const [key = ""] = childKeys(value);
      siblings = new Map([...siblings].map(([name, cells]) => [name, childAt(cells, key)]));
      value = childAt(value, key);
    } else return { list: rows ?? value, isKeyed: step === EACH_KEY, inner: innerSteps, path, siblings };
  }
  return { list: [root], isKeyed: false, inner: [], path: [], siblings: new Map<string, unknown>() };
}

/**
 * The fields of the sample's rows: in lists beside them, in records around them, and their own. Outer ones come first.
 */
function fieldsOf(
  sample: readonly JsonRow[],
  innerSteps: readonly JsonStep[],
  siblings: readonly JsonMember[],
): JsonField[] {
  const fields = new Map<string, JsonField>();
  const add = (
    origin: SheetField["origin"],
    level: number,
    prefix: readonly string[],
    recordOf: JsonField["cellOf"],
  ) => {
    for (const record of sample.map(recordOf)) {
      // In a row that is a list, such as ["ant", [0.5, 1]], the first element is the id.
      const isTuple = origin === "row" && Array.isArray(record) && !isCell(record, true);
      for (const path of isTuple ? childKeys(record).map((key) => [key]) : fieldPaths(record)) {
        const names = [...prefix, ...(isTuple && path[0] === "0" ? ["id"] : path)];
        const key = [origin, ...names].join("\n");
        if (!fields.has(key)) fields.set(key, { names, origin, level, cellOf: (row) => cellAt(recordOf(row), path) });
      }
    }
  };
  for (const [name, cells] of siblings) {
    const step = (cell: unknown, key: string, index: number) =>
      index === 0 || Array.isArray(cell) ? childAt(cell, key) : cell;
    add("beside", Number(Array.isArray(childAt(cells, "0"))), [name], ({ keys }) => keys.reduce(step, cells));
  }
  const levelStarts = [0, ...innerSteps.flatMap((step, index) => (typeof step === "number" ? [index + 1] : []))];
  for (const [level, end] of levelStarts.entries()) {
    const prefix = innerSteps.slice(0, end).filter((step) => typeof step === "string");
    add(level === levelStarts.length - 1 ? "row" : "around", level, prefix, ({ records }) => records[level]);
  }
  const allFields = [...fields.values()].toSorted((a, b) => Math.max(1, a.names.length) - Math.max(1, b.names.length));
  // Some programs sort the keys as texts: v0, v1, v10, v2.
  const numberOf = ({ names }: JsonField) => trailingNumber(names.at(-1));
  for (const fieldIndexes of groupsByPrefix(allFields.map(({ names }) => names.join("."))).values()) {
    const sorted = fieldIndexes
      .flatMap((fieldIndex) => allFields[fieldIndex] ?? [])
      .toSorted((a, b) => numberOf(a) - numberOf(b));
    for (const [step, field] of sorted.entries()) allFields[fieldIndexes[step] ?? 0] = field;
  }
  return allFields;
}

function sheetOf({ value, lines }: JsonFile, vectorPath: JsonVectorPath, choices: VectorReadOptions): Sheet {
  const { list, isKeyed, inner, path, siblings } = findOuterList(value, vectorPath);
  const [size, keys] = [childCount(list), isKeyed ? childKeys(list) : []];
  const rowsAt = (index: number) => {
    const key = keys[index] ?? String(index);
    const part = childAt(list, key);
    return collectRows(part, inner, { records: [part], keys: [key] });
  };
  const firstRows: JsonRow[] = [];
  const hasList = ({ records }: JsonRow) =>
    findVectorPaths(records.at(-1), "", choices, "row").some(({ isList }) => isList);
  let isFound = !vectorPath.isList || vectorPath.rows !== undefined;
  for (let index = 0; index < Math.min(size, MAX_SCANNED_ELEMENTS); index += 1) {
    const rows = rowsAt(index).slice(0, SAMPLE_ROWS);
    isFound ||= rows.some(hasList);
    if (firstRows.push(...rows) >= SAMPLE_ROWS && isFound) break;
  }
  const parallelArrays = [...siblings].filter(([, cells]) => childCount(cells) === size);
  const fields = fieldsOf(firstRows, inner, parallelArrays);
  const hasKeys = isKeyed || inner.includes(EACH_KEY);
  if (hasKeys)
    fields.push({ names: [], origin: "key", level: isKeyed ? 0 : 1, cellOf: (row) => row.keys.at(isKeyed ? 0 : -1) });
  const areKeysNumbers = keys.every((key) => /^\d+$/.test(key));
  const innerFields = fields.filter(({ level }) => level > 0);
  const [innerId] = ID_NAMES.flatMap((id) => innerFields.filter(({ names }) => matchesColumnName(names.at(-1), id)));
  const feed: Sheet["feed"] = ({ table, neededColumns, id, addRow, dimension }) => {
    const ids =
      [...siblings].find(([name, cells]) => matchesColumnName(name, "id") && Array.isArray(cells))?.[1] ?? list;
    if (childCount(ids) !== size)
      rejectFile(`The file has ${formatCountedNoun(size, "vector")} and ${formatCountedNoun(childCount(ids), "id")}.`);
    const cells = fields.map((): unknown => undefined);
    let areSeveral = false;
    for (let index = 0; index < size; index += 1) {
      if (inner.length === 0 && table.skipsNextRow()) continue;
      const [rows, line] = [rowsAt(index), list === value ? lines?.[index] : undefined];
      if (rows.length === 0) table.leaveOut(formatRowLocation(table.rows + 1, line));
      areSeveral ||= rows.length > 1;
      for (const row of rows) {
        for (const column of neededColumns) cells[column] = fields[column]?.cellOf(row);
        // Rows that share their parent record's id get their own id or key appended.
        const sharedId =
          id !== undefined && rows.length > 1 && fields[id]?.level === 0 ? cellLabel(cells[id]) : undefined;
        if (sharedId !== undefined)
          cells[id ?? 0] = `${sharedId}/${cellLabel(innerId?.cellOf(row)) ?? row.keys.at(-1)}`;
        addRow(cells, index / size, line);
      }
    }
    return areSeveral && dimension > 0 ? ["Some rows hold several vectors: each was read as a row of its own."] : [];
  };
  const isAnswer = path.length === 0 && /^(?:rows|columns)$/.test(choices.vectorColumns ?? "") && isKeyed;
  return {
    path: isAnswer ? [choices.vectorColumns ?? ""] : path,
    groupPaths: vectorPath.groupPaths,
    header: fields.map(({ names }) => names.join(".")),
    fields,
    width: fields.length,
    sample: firstRows.map((row) => fields.map(({ cellOf }) => cellOf(row))),
    keys: hasKeys ? { column: fields.length - 1, isRowNumber: areKeysNumbers, maxRepeatShare: 1 } : undefined,
    form: vectorPath.rows ? "columns" : isRepeated(vectorPath) ? undefined : "record",
    rowCount: size,
    feed,
  };
}

/** The action in a line of Elasticsearch's bulk format, whose fields belong to the document in the next line. */
function parseBulkAction(line: unknown): readonly [name: string, fields: unknown] | undefined {
  const [[name = "", fields] = []] = childCount(line) === 1 ? childEntries(line) : [];
  const isOption = (key: string) => /^(?:_|routing|version|retry|pipeline|require)/.test(key);
  const isAction =
    /^(?:index|create|update|delete)$/.test(name) && isRecord(fields) && childKeys(fields).every(isOption);
  return isAction ? [name, fields] : undefined;
}

/** Merges each Elasticsearch bulk action line with the document that follows it. */
function mergeBulkActions(file: JsonFile): JsonFile {
  const { value: root, lines } = file;
  if (lines === undefined || parseBulkAction(childAt(root, "0")) === undefined) return file;
  const rows: { readonly row: () => unknown; readonly line: number }[] = [];
  for (let index = 0; index < lines.length; index += 1) {
    const [name, fields] = parseBulkAction(childAt(root, String(index))) ?? [];
    if (name === "delete" || (name !== undefined && index + 1 === lines.length)) continue;
    if (name !== undefined) index += 1;
    const key = String(index);
    rows.push({
      row: () => new Map([...childEntries(fields), ...childEntries(childAt(root, key))]),
      line: lines[index] ?? 0,
    });
  }
  return { value: rows.map(({ row }) => row), lines: rows.map(({ line }) => line) };
}

/** The tables of a JSON file. `extension` is its extension, and `findMore` finds tables that have no vectors. */
export function readJsonSheets(
  bytes: Uint8Array,
  choices: VectorReadOptions,
  extension: string,
  findMore?: (value: unknown) => readonly JsonVectorPath[],
): readonly Sheet[] {
  const { model } = choices;
  const revive: JsonReviver = (object, length) => {
    if (model === undefined) return asRows(splitFlatMatrix(object));
    return asRows(model === 5 ? legacyKeyOrder(object, length) : object);
  };
  const parsed = parseJson(bytes, revive, /^(?:jsonl|ndjson)/.test(extension));
  const file = (model ?? 5) < 5 ? parsed : mergeBulkActions(parsed);
  const paths = findVectorPaths(file.value, "", choices, "outside");
  // Beside a list of vectors, a single list of numbers is a column of ids or labels.
  const candidatePaths = paths.some((vectorPath) => vectorPath.isList && isRepeated(vectorPath))
    ? paths.filter(isRepeated)
    : paths;
  const tables = new Map<string, JsonVectorPath>();
  for (const vectorPath of candidatePaths.toSorted((a, b) => Number(a.isList) - Number(b.isList))) {
    const steps = vectorPath.steps.slice(0, vectorPath.steps.findLastIndex((step) => typeof step === "number") + 1);
    tables.set(JSON.stringify(steps), { ...vectorPath, steps });
  }
  for (const vectorPath of findMore?.(file.value) ?? []) {
    const key = vectorPath.groupPaths ? "groups" : JSON.stringify(vectorPath.steps);
    if (!tables.get(key)?.isList) tables.set(key, vectorPath);
  }
  // Produce a sheet anyway, so that column detection can report what the file contains instead of vectors.
  if (tables.size === 0) tables.set("", { steps: Array.isArray(file.value) ? [EACH_ELEMENT] : [], isList: false });
  return [...tables.values()].map((vectorPath) => sheetOf(file, vectorPath, choices));
}
