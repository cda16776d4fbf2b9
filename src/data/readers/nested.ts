/** The parts of nested values, alike for JSON (lists and maps) and for Parquet and Arrow (lists and objects). */

/** True for a value with named parts. */
export function isRecord(value: unknown): value is object {
  return value instanceof Map || (typeof value === "object" && value?.constructor === Object);
}

/** True for a list or a record. */
export function isNested(value: unknown): value is object {
  return Array.isArray(value) || isRecord(value);
}

/** The names of a record's parts, or the positions of a list's; empty for any other value. */
export function keysOf(value: unknown): readonly string[] {
  if (value instanceof Map) return [...value.keys()];
  if (Array.isArray(value)) return value.map((_, at) => String(at));
  return isRecord(value) ? Object.keys(value) : [];
}

export function sizeOf(value: unknown): number {
  return value instanceof Map ? value.size : (Array.isArray(value) ? value : keysOf(value)).length;
}

/** The part with this name or position. A function stands for a part that is parsed when it is needed. */
export function partAt(value: unknown, key: string): unknown {
  const isOwn = isNested(value) && Object.hasOwn(value, key) && !(Array.isArray(value) && key === "length");
  const part: unknown = value instanceof Map ? value.get(key) : isOwn ? Reflect.get(value, key) : undefined;
  return typeof part === "function" ? part(key) : part;
}

/** The first `most` parts of a value, with their keys. */
export function* entriesIn(value: unknown, most = sizeOf(value)): Generator<readonly [key: string, part: unknown]> {
  for (const key of value instanceof Map || Array.isArray(value) ? value.keys() : keysOf(value)) {
    if (most <= 0) return;
    most -= 1;
    yield [String(key), partAt(value, String(key))];
  }
}

/** Matches a type that databases put around a value, as in `{"$oid": "..."}` or `{"N": "0.1"}`. */
const TYPE_NAME = /^(?:\$(?!binary)\w+|[SN])$/;

/** The value without the type that a database put around it, or the address that Vespa adds to a cell of a tensor. */
export function unwrapped(value: unknown): unknown {
  if (!isRecord(value) || sizeOf(value) > 2) return value;
  const [name = "", second] = keysOf(value);
  if (name === "address" && second === "value") return partAt(value, second);
  return second === undefined && TYPE_NAME.test(name) ? partAt(value, name) : value;
}

/** The cell at the end of a path of names; undefined if the path does not exist. */
export function cellAt(value: unknown, path: readonly string[]): unknown {
  // The `values` of a sparse vector are no vector without its `indices`, so the two stay together.
  for (const name of path) {
    if (name !== "values" || !(partAt(value, "indices") instanceof Object)) value = partAt(value, name);
  }
  return unwrapped(value);
}
