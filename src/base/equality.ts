function sameNumbers(a: Float32Array, b: Float32Array): boolean {
  return a.length === b.length && a.every((value, index) => Object.is(value, b[index]));
}

function sameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((value, index) => deepEqual(value, b[index]));
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}

function sameRecord(a: Record<string, unknown>, b: Record<string, unknown>): boolean {
  const keys = Object.keys(a);
  return keys.every((key) => key in b && deepEqual(a[key], b[key])) && keys.length === Object.keys(b).length;
}

/** True if `a` and `b` are equal plain data: numbers, texts, lists, records and vectors, to any depth. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (a instanceof Float32Array) return b instanceof Float32Array && sameNumbers(a, b);
  if (Array.isArray(a)) return Array.isArray(b) && sameList(a, b);
  return isRecord(a) && isRecord(b) && !Array.isArray(b) && sameRecord(a, b);
}

/** Returns `previous` if it equals `next`, else `next`: equal data stays one object, so that nothing is drawn again. */
export function keepIfEqual<T>(previous: T, next: T): T {
  return deepEqual(previous, next) ? previous : next;
}
