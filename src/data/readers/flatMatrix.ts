/** Reads JSON that stores all vectors in one flat list or base64 string beside the records, as nano-vectordb does. */

import { cellNumber, parseCellVector } from "./cellValues.ts";
import { matchesColumnName, toAlphanumeric, vectorNameRank } from "./columnNames.ts";
import { childAt, childCount, childEntries, isRecord } from "./nestedValues.ts";
import { detectPacking } from "./packedVectors.ts";
import { rejectFile } from "./vectorTable.ts";

type JsonObject = ReadonlyMap<string, unknown>;

/** The length of a row according to a field such as `dim` or `embedding_dim`. */
function findDimension(object: JsonObject): number | undefined {
  const key = [...object.keys()].find((name) =>
    /^(?:embedding|vector|n)?(?:dims?|dimensions?)$/.test(toAlphanumeric(name)),
  );
  const dimension = key === undefined ? undefined : cellNumber(childAt(object, key));
  return dimension !== undefined && Number.isInteger(dimension) && dimension > 1 ? dimension : undefined;
}

/** The number of rows according to a list of ids, or a list of records that have ids. */
function findRowCount(object: JsonObject): number | undefined {
  const hasId = (row: unknown): boolean =>
    isRecord(row) && [...childEntries(row)].some(([name]) => matchesColumnName(name, "id"));
  const rows = [...childEntries(object)].find(
    ([name, part]) => Array.isArray(part) && (matchesColumnName(name, "id") || hasId(childAt(part, "0"))),
  );
  return rows && childCount(rows[1]);
}

/** An object with more fields is a dictionary, whose keys may be any words. */
const MAX_FIELDS = 16;
/** Names that promise several vectors. A record's single `embedding` is never split. */
const MATRIX_NAME = /matrix$|embeddings$|vectors$|^data$/i;

/** Returns the object with its flat matrix split into rows, or the object itself if it has no such matrix. */
export function splitFlatMatrix(object: JsonObject): JsonObject {
  if (object.size > MAX_FIELDS || object.has("shape")) return object;
  for (const name of object.keys()) {
    const rows = MATRIX_NAME.test(name) ? splitField(object, name) : undefined;
    if (rows !== undefined) return new Map(object).set(name, rows);
  }
  return object;
}

function splitField(object: JsonObject, name: string): readonly (readonly number[])[] | undefined {
  const flatValues = childAt(object, name);
  if (typeof flatValues !== "string" && !(Array.isArray(flatValues) && cellNumber(flatValues[0]) !== undefined))
    return undefined;
  const dimension = findDimension(object);
  // Without a dimension, only a list called `ids` is evidence enough: a record may have any other list of records.
  if (dimension === undefined && !object.has("ids")) return undefined;
  const rowCount = findRowCount(object);
  const numbers = parseCellVector(flatValues, detectPacking([flatValues], Math.min(vectorNameRank(name), 3)));
  if (typeof numbers === "string") return undefined;
  const width = dimension ?? numbers.length / (rowCount ?? 1);
  if (!Number.isInteger(width) || width < 2 || (numbers.length === width && rowCount !== 1)) return undefined;
  const count = rowCount ?? Math.ceil(numbers.length / width);
  if (count * width !== numbers.length) {
    rejectFile(
      `The field "${name}" has ${numbers.length} numbers, but ${count} vectors of dimension ${width} need ${count * width}. Export the file again.`,
    );
  }
  const list = Array.from(numbers);
  return Array.from({ length: count }, (_, row) => list.slice(row * width, (row + 1) * width));
}
