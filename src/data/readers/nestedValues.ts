/** Uniform access to nested values from JSON (arrays and Maps) and from Parquet and Arrow (arrays and objects). */

/** True for a value with named parts. */
export function isRecord(value: unknown): value is object {
  return value instanceof Map || (typeof value === "object" && value?.constructor === Object);
}

export function isNested(value: unknown): value is object {
  return Array.isArray(value) || isRecord(value);
}

/** The names of a record's parts, or the positions of a list's; empty for any other value. */
export function childKeys(value: unknown): readonly string[] {
  if (value instanceof Map) return [...value.keys()];
  if (Array.isArray(value)) return value.map((_, index) => String(index));
  return isRecord(value) ? Object.keys(value) : [];
}

export function childCount(value: unknown): number {
  return value instanceof Map ? value.size : (Array.isArray(value) ? value : childKeys(value)).length;
}

/** Returns the child with this key or index, parsing it first if it is a lazy thunk. */
export function childAt(value: unknown, key: string): unknown {
  const isOwn = isNested(value) && Object.hasOwn(value, key) && !(Array.isArray(value) && key === "length");
  const part: unknown = value instanceof Map ? value.get(key) : isOwn ? Reflect.get(value, key) : undefined;
  return typeof part === "function" ? part(key) : part;
}

/** The first `maxEntries` parts of a value, with their keys. */
export function* childEntries(
  value: unknown,
  maxEntries = childCount(value),
): Generator<readonly [key: string, part: unknown]> {
  for (const key of value instanceof Map || Array.isArray(value) ? value.keys() : childKeys(value)) {
    if (maxEntries <= 0) return;
    maxEntries -= 1;
    yield [String(key), childAt(value, String(key))];
  }
}

/** Matches a type that databases put around a value, as in `{"$oid": "..."}` or `{"N": "0.1"}`. */
const TYPE_NAME = /^(?:\$(?!binary)\w+|[SN])$/;

/** The value without the type that a database put around it, or the address that Vespa adds to a cell of a tensor. */
export function unwrapTypeTag(value: unknown): unknown {
  if (!isRecord(value) || childCount(value) > 2) return value;
  const [name = "", secondName] = childKeys(value);
  if (name === "address" && secondName === "value") return childAt(value, secondName);
  return secondName === undefined && TYPE_NAME.test(name) ? childAt(value, name) : value;
}

/** The cell at the end of a path of names; undefined if the path does not exist. */
export function cellAt(value: unknown, path: readonly string[]): unknown {
  // The `values` of a sparse vector are no vector without its `indices`, so the two stay together.
  for (const name of path) {
    if (name !== "values" || !(childAt(value, "indices") instanceof Object)) value = childAt(value, name);
  }
  return unwrapTypeTag(value);
}
