/** Reads and changes the options of a scenario by their dotted paths, such as "cluster.controller.lease". */
import { valueAt } from "../validation/scenarioProblem.ts";

export function readOption(file: object, path: string): unknown {
  return valueAt(file, path.split("."));
}

/** A copy with the option set to `value`, or without the option if `value` is undefined. The value is not checked. */
export function withOption<File extends object>(file: File, path: string, value: unknown): File {
  const [key = "", ...rest] = path.split(".");
  if (value === undefined && readOption(file, path) === undefined) return file;
  const inner = rest.length === 0 ? value : withOption(Object(Reflect.get(file, key)), rest.join("."), value);
  const copy = { ...file, [key]: inner };
  if (inner === undefined) Reflect.deleteProperty(copy, key);
  return copy;
}

export function withoutOptions<File extends object>(file: File, paths: readonly string[]): File {
  return paths.reduce((kept, path) => withOption(kept, path, undefined), file);
}
