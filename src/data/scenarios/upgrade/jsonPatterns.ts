/** Finds objects in unchecked JSON by a pattern such as `scenes.*.ask`, where `*` is any key or position. */

import { isRecord } from "../../../base/equality.ts";
import type { JsonPath } from "../validation/scenarioProblem.ts";

export type JsonObject = Readonly<Record<string, unknown>>;

type Update = (object: JsonObject, path: JsonPath) => unknown;

/** The empty pattern is the root. */
function splitPattern(pattern: string): readonly string[] {
  return pattern === "" ? [] : pattern.split(".");
}

export function matchesPattern(path: readonly string[], pattern: string): boolean {
  const steps = splitPattern(pattern);
  return steps.length === path.length && steps.every((step, depth) => step === "*" || step === path[depth]);
}

function updateAt(value: unknown, steps: readonly string[], update: Update, path: JsonPath): unknown {
  const step = steps[path.length];
  if (Array.isArray(value))
    return step === "*" ? value.map((entry, index) => updateAt(entry, steps, update, [...path, index])) : value;
  if (!isRecord(value)) return value;
  if (step === undefined) return update(value, path);
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => [
      key,
      step === "*" || step === key ? updateAt(field, steps, update, [...path, key]) : field,
    ]),
  );
}

/** A copy of `root` in which `update` has replaced each object that matches a pattern. Other values stay. */
export function updateObjectsAt(root: JsonObject, patterns: readonly string[], update: Update): JsonObject {
  return patterns.reduce((updated, pattern) => {
    const result = updateAt(updated, splitPattern(pattern), update, []);
    return isRecord(result) ? result : updated;
  }, root);
}
