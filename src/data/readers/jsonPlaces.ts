/** Finds the places in a parsed JSON value at which vectors may stand. The rules for columns choose among them. */
import { isInteger, isMissing } from "./cells.ts";
import { directionOf, rowsOfColumns } from "./jsonShapes.ts";
import { rankOf } from "./names.ts";
import { entriesIn, isRecord, keysOf, sizeOf } from "./nested.ts";
import { SAMPLE_ROWS } from "./sheet.ts";
import { type ReadChoices, refuse } from "./table.ts";
import { cellKind, cellNumber, columnKind, isCell } from "./vectors.ts";

/** A step to every element of a list. */
export const EACH = 0;
/** A step to every member of an object whose keys are ids. */
export const KEYED = 1;
/** One step of a path: to the member with this name, or to all parts. */
export type JsonStep = string | typeof EACH | typeof KEYED;

/** A place of vectors, as the path that leads there from the whole value. */
export interface JsonPlace {
  readonly steps: readonly JsonStep[];
  /** False if the place has no list, but only a record with numbers or with the name of a vector. */
  readonly isList: boolean;
  /** The rows of the path's first list, if the file has them by columns. */
  readonly rows?: unknown;
}

/** Where a value stands: outside of all rows, as a row, or inside one. */
type Level = "outside" | "row" | "field";

/** Number of elements of a list that are searched if the first ones have no vector, and of members of a record. */
export const MOST_SEARCHED = 2_000;
/** An object with at most this number of members may be a record with a few named vectors, not a dictionary of them. */
const FEW = 8;

export function isRepeated({ steps }: Pick<JsonPlace, "steps">): boolean {
  return steps.some((step) => typeof step === "number");
}

function behind(step: JsonStep, places: readonly JsonPlace[]): readonly JsonPlace[] {
  const all = new Map(places.map((place) => [JSON.stringify(place.steps), place]));
  return [...all.values()].map((place) => ({ ...place, steps: [step, ...place.steps] }));
}

function placesInList(list: unknown, name: string, choices: ReadChoices): readonly JsonPlace[] {
  const [rows, found]: [unknown[], JsonPlace[]] = [[], []];
  for (const [, row] of entriesIn(list, MOST_SEARCHED)) {
    found.push(...placesIn(row, name, choices, "row"));
    if (rows.push(row) >= SAMPLE_ROWS && found.some(({ isList }) => isList)) break;
  }
  // Each row may have its id as its only key: {"ant": [0.5, 1]}.
  const keys = new Set(rows.flatMap((row) => (isRecord(row) && sizeOf(row) === 1 ? keysOf(row) : [])));
  const isKeyed = keys.size === rows.length && found.every(({ steps, isList }) => steps.length === 1 && isList);
  return behind(EACH, isKeyed && found.length > 1 ? [{ steps: [KEYED], isList: true }] : found);
}

/** True if the keys of an object are ids: nearly all its members hold vectors, in the same way. */
function isDictionary(names: readonly string[], all: readonly JsonPlace[]): boolean {
  const counts = new Map<string, number>();
  for (const { steps } of all) counts.set(steps.join("\n"), (counts.get(steps.join("\n")) ?? 0) + 1);
  // Keys that are numbers name no fields, so half of them are enough.
  const share = names.every(isInteger) ? 2 : 1.1;
  if (![...counts.values()].some((count) => count * share >= names.length)) return false;
  if (names.length > FEW) return true;
  if (all.some(isRepeated)) return false;
  // An object with a single record inside is not a dictionary, and neither is one with a member called "vector".
  if (!counts.has("")) return names.length > 1 || /^\d+$/.test(names.join());
  return !names.some((name) => rankOf(name) < (names.length === 1 ? 4 : 2));
}

function placesByColumns(object: unknown, choices: ReadChoices): readonly JsonPlace[] | undefined {
  const found = directionOf(object);
  const direction = found === "unclear" ? choices.vectorColumns : found;
  if (direction === "rows") return found === "rows" ? undefined : [{ steps: [KEYED], isList: true }];
  if (direction !== "columns") {
    const question = "Are the outer ones those of the rows or of the columns?";
    refuse(`The keys of the file are the numbers of rows and columns. ${question}`, { columns: ["rows", "columns"] });
  }
  const rows = rowsOfColumns(object);
  return [{ steps: [Array.isArray(rows) ? EACH : KEYED], isList: true, rows }];
}

/** The places in a value that is called `name`. Inside a row, an object is a record and never a dictionary. */
export function placesIn(value: unknown, name: string, choices: ReadChoices, level: Level): readonly JsonPlace[] {
  const byColumns = level === "outside" && isRecord(value) ? placesByColumns(value, choices) : undefined;
  if (byColumns !== undefined) return byColumns;
  const rank = name === choices.vectorColumns ? 0 : rankOf(name);
  if (isCell(value, level === "row")) {
    const { kind } = columnKind([value], rank);
    if (kind === "list" || (kind === "bare" && rank < 3)) return [{ steps: [], isList: true }];
    if (Array.isArray(value)) return placesInList(value, name, choices);
    return rank < 2 && level === "field" ? [{ steps: [], isList: false }] : [];
  }
  // Vespa stores several vectors of one document in an object called `blocks`, each under a label.
  const inner = level === "outside" || name === "blocks" ? "outside" : "field";
  const most = inner === "outside" && sizeOf(value) > MOST_SEARCHED ? SAMPLE_ROWS : undefined;
  const parts = [...entriesIn(value, most)].filter(([, part]) => !isMissing(part) && cellKind(part) !== "empty");
  const members = parts.map(
    ([key, part]) => [key, placesIn(part, isInteger(key) ? name : key, choices, inner)] as const,
  );
  const all = members.flatMap(([, places]) => places);
  const keys = parts.map(([key]) => key);
  if (inner === "outside" && isDictionary(keys, all)) return behind(KEYED, all);
  const numbers = parts.filter(([, part]) => cellNumber(part) !== undefined).map(([key]) => key);
  if (all.length === 0 && numbers.length > 1) return [{ steps: numbers.slice(0, 1), isList: false }];
  return members.flatMap(([key, own]) => behind(key, own));
}
