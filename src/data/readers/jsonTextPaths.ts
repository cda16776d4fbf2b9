/** Finds the lists of rows in a JSON value that may have texts. */
import { isInteger } from "./cellParsing.ts";
import { BODY_NAMES, HEADING_NAMES } from "./columnNames.ts";
import { countWords } from "./embeddingDetection.ts";
import { firstCells, shapeOf, transposeColumns } from "./jsonShapes.ts";
import { EACH_ELEMENT, type JsonVectorPath, prependStep } from "./jsonVectorPaths.ts";
import { childAt, childEntries, childKeys, isNested, isRecord } from "./nestedValues.ts";
import { SAMPLE_ROWS } from "./sheet.ts";
import { rankColumnName } from "./textColumns.ts";

const ROWS: JsonVectorPath = { steps: [EACH_ELEMENT], isList: false };

function isFieldName(key: string, names: readonly string[] = [...HEADING_NAMES, ...BODY_NAMES]): boolean {
  return countWords(key) < 3 && !/\d/.test(key) && key.length > 1 && Number.isFinite(rankColumnName(key, names));
}

/** A row without a text of its own may be a group of rows, such as a section of a FAQ. */
function findPathsInRow(row: unknown): readonly JsonVectorPath[] {
  const members = isRecord(row) ? [...childEntries(row, SAMPLE_ROWS)] : [];
  if (members.some(([key, part]) => typeof part === "string" && isFieldName(key, BODY_NAMES))) return [];
  return members.flatMap(([key, part]) =>
    Array.isArray(part) && isRecord(childAt(part, "0")) ? prependStep(key, findTextPaths(part)) : [],
  );
}

/** The rows of an object whose keys are ids or headings. */
function dictionaryRows(object: unknown): unknown {
  return childKeys(object).map((key) => () => {
    const part = childAt(object, key);
    return new Map<string, unknown>([
      ["key", key],
      ...(isRecord(part) ? childEntries(part) : [["value", part] as const]),
    ]);
  });
}

/** True for several lists with the same kind of rows, such as the questions on each topic. */
function areGroups(parts: readonly unknown[]): boolean {
  const firstRows = parts.map((part) => (Array.isArray(part) ? childAt(part, "0") : undefined));
  const isRow = (row: unknown): boolean => (typeof row === "string" ? countWords(row) > 1 : isRecord(row));
  return (
    parts.length > 1 && firstRows.every((row) => isRow(row) && `${childKeys(row)}` === `${childKeys(firstRows[0])}`)
  );
}

export function findTextPaths(value: unknown): readonly JsonVectorPath[] {
  if (Array.isArray(value)) return [ROWS, ...prependStep(EACH_ELEMENT, firstCells(value).flatMap(findPathsInRow))];
  const members = [...childEntries(value, SAMPLE_ROWS)].filter(([, part]) => part !== null);
  const parts = members.map(([, part]) => part);
  const hasFields = members.some(([key]) => isFieldName(key));
  const isColumn = (part: unknown): boolean =>
    isNested(part) &&
    shapeOf(part) === shapeOf(parts[0]) &&
    (Array.isArray(part) || isInteger(childKeys(part)[0] ?? ""));
  const isEntry = (part: unknown): boolean =>
    isRecord(parts[0])
      ? isRecord(part) && childKeys(part).some((key) => typeof childAt(parts[0], key) === "string")
      : typeof part === "string";
  if (!hasFields && areGroups(parts)) return [{ ...ROWS, rows: [...childEntries(value)].flatMap(([, part]) => part) }];
  if (parts.length > 1 && parts.every(isColumn) && parts.some((part) => !firstCells(part).some(isNested))) {
    const rows = transposeColumns(value);
    return [{ ...ROWS, rows: Array.isArray(rows) ? rows : dictionaryRows(rows) }];
  }
  if (parts.length > 1 && parts.every(isEntry) && (!hasFields || isRecord(parts[0]) || parts.length === SAMPLE_ROWS))
    return [{ ...ROWS, rows: dictionaryRows(value) }];
  const innerPaths = members.flatMap(([key, part]) => prependStep(key, findTextPaths(part)));
  // The file may also be a single row.
  const isRow = members.some(([key, part]) => typeof part === "string" && isFieldName(key, BODY_NAMES));
  return isRow ? innerPaths.filter(({ steps: [key] }) => !/^(?:tags|keywords|labels)$/.test(String(key))) : innerPaths;
}
