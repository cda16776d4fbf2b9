/** Finds the paths in a JSON value that may lead to vectors. Column detection then chooses among them. */
import { isInteger, isMissing } from "./cellParsing.ts";
import { cellKind, cellNumber, columnKind, isCell } from "./cellValues.ts";
import { vectorNameRank } from "./columnNames.ts";
import { detectOrientation, transposeColumns } from "./jsonShapes.ts";
import { childCount, childEntries, childKeys, isRecord } from "./nestedValues.ts";
import { SAMPLE_ROWS } from "./sheet.ts";
import { rejectFile, type VectorReadOptions } from "./vectorTable.ts";

/** A step to every element of a list. */
export const EACH_ELEMENT = 0;
/** A step to every member of an object whose keys are ids. */
export const EACH_KEY = 1;
/** One step of a path: to the member with this name, or to all parts. */
export type JsonStep = string | typeof EACH_ELEMENT | typeof EACH_KEY;

/** A path from the root to candidate vectors. */
export interface JsonVectorPath {
  readonly steps: readonly JsonStep[];
  /** False if the path leads only to numeric fields or a vector-like name, rather than to a list. */
  readonly isList: boolean;
  /** The rows of the path's first list, if the file has them by columns. */
  readonly rows?: unknown;
  /** Set if `rows` were collected from groups. See `Sheet`. */
  readonly groupPaths?: readonly string[];
}

/** Where a value stands: outside of all rows, as a row, or inside one. */
type Level = "outside" | "row" | "field";

/** Number of elements of a list that are searched if the first ones have no vector, and of members of a record. */
export const MAX_SCANNED_ELEMENTS = 2_000;
/** An object with at most this number of members may be a record with a few named vectors, not a dictionary of them. */
const MAX_RECORD_FIELDS = 8;

export function isRepeated({ steps }: Pick<JsonVectorPath, "steps">): boolean {
  return steps.some((step) => typeof step === "number");
}

export function prependStep(step: JsonStep, paths: readonly JsonVectorPath[]): readonly JsonVectorPath[] {
  const uniquePaths = new Map(paths.map((vectorPath) => [JSON.stringify(vectorPath.steps), vectorPath]));
  return [...uniquePaths.values()].map((vectorPath) => ({ ...vectorPath, steps: [step, ...vectorPath.steps] }));
}

function findPathsInList(list: unknown, name: string, choices: VectorReadOptions): readonly JsonVectorPath[] {
  const [rows, foundPaths]: [unknown[], JsonVectorPath[]] = [[], []];
  for (const [, row] of childEntries(list, MAX_SCANNED_ELEMENTS)) {
    foundPaths.push(...findVectorPaths(row, name, choices, "row"));
    if (rows.push(row) >= SAMPLE_ROWS && foundPaths.some(({ isList }) => isList)) break;
  }
  // Each row may have its id as its only key: {"ant": [0.5, 1]}.
  const keys = new Set(rows.flatMap((row) => (isRecord(row) && childCount(row) === 1 ? childKeys(row) : [])));
  const isKeyed = keys.size === rows.length && foundPaths.every(({ steps, isList }) => steps.length === 1 && isList);
  return prependStep(
    EACH_ELEMENT,
    isKeyed && foundPaths.length > 1 ? [{ steps: [EACH_KEY], isList: true }] : foundPaths,
  );
}

/** True if the keys of an object are ids: nearly all its members hold vectors, in the same way. */
function isDictionary(names: readonly string[], allPaths: readonly JsonVectorPath[]): boolean {
  const counts = new Map<string, number>();
  for (const { steps } of allPaths) counts.set(steps.join("\n"), (counts.get(steps.join("\n")) ?? 0) + 1);
  // Keys that are numbers name no fields, so half of them are enough.
  const toleranceFactor = names.every(isInteger) ? 2 : 1.1;
  if (![...counts.values()].some((count) => count * toleranceFactor >= names.length)) return false;
  if (names.length > MAX_RECORD_FIELDS) return true;
  if (allPaths.some(isRepeated)) return false;
  // An object with a single record inside is not a dictionary, and neither is one with a member called "vector".
  if (!counts.has("")) return names.length > 1 || /^\d+$/.test(names.join());
  return !names.some((name) => vectorNameRank(name) < (names.length === 1 ? 4 : 2));
}

function findColumnarPaths(object: unknown, choices: VectorReadOptions): readonly JsonVectorPath[] | undefined {
  const orientation = detectOrientation(object);
  const direction = orientation === "unclear" ? choices.vectorColumns : orientation;
  if (direction === "rows") return orientation === "rows" ? undefined : [{ steps: [EACH_KEY], isList: true }];
  if (direction !== "columns") {
    const question = "Do the outer keys number the rows or the columns?";
    rejectFile(`The file uses row and column numbers as keys. ${question}`, { columns: ["rows", "columns"] });
  }
  const rows = transposeColumns(object);
  return [{ steps: [Array.isArray(rows) ? EACH_ELEMENT : EACH_KEY], isList: true, rows }];
}

/** Searches a value whose field is called `name`. Inside a row, an object is always a record, never a dictionary. */
export function findVectorPaths(
  value: unknown,
  name: string,
  choices: VectorReadOptions,
  level: Level,
): readonly JsonVectorPath[] {
  const byColumns = level === "outside" && isRecord(value) ? findColumnarPaths(value, choices) : undefined;
  if (byColumns !== undefined) return byColumns;
  const rank = name === choices.vectorColumns ? 0 : vectorNameRank(name);
  if (isCell(value, level === "row")) {
    const { kind } = columnKind([value], rank);
    if (kind === "list" || (kind === "bare" && rank < 3)) return [{ steps: [], isList: true }];
    if (Array.isArray(value)) return findPathsInList(value, name, choices);
    return rank < 2 && level === "field" ? [{ steps: [], isList: false }] : [];
  }
  // Vespa stores several vectors of one document in an object called `blocks`, each under a label.
  const innerLevel = level === "outside" || name === "blocks" ? "outside" : "field";
  const maxEntries = innerLevel === "outside" && childCount(value) > MAX_SCANNED_ELEMENTS ? SAMPLE_ROWS : undefined;
  const parts = [...childEntries(value, maxEntries)].filter(
    ([, part]) => !isMissing(part) && cellKind(part) !== "empty",
  );
  const members = parts.map(
    ([key, part]) => [key, findVectorPaths(part, isInteger(key) ? name : key, choices, innerLevel)] as const,
  );
  const allPaths = members.flatMap(([, paths]) => paths);
  const keys = parts.map(([key]) => key);
  if (innerLevel === "outside" && isDictionary(keys, allPaths)) return prependStep(EACH_KEY, allPaths);
  const numbers = parts.filter(([, part]) => cellNumber(part) !== undefined).map(([key]) => key);
  if (allPaths.length === 0 && numbers.length > 1) return [{ steps: numbers.slice(0, 1), isList: false }];
  return members.flatMap(([key, memberPaths]) => prependStep(key, memberPaths));
}
