/** Reads and changes the options of a scenario by their dotted paths, such as "cluster.controller.lease". */
import { valueAt } from "../validation/scenarioProblem.ts";

export function readOption(file: object, path: string): unknown {
  return valueAt(file, path.split("."));
}

/** A copy with the option set to `value`, or without the option if `value` is undefined. The value is not checked. */
export function withOption<File extends object>(file: File, path: string, value: unknown): File {
  const [key = "", ...innerKeys] = path.split(".");
  if (value === undefined && readOption(file, path) === undefined) return file;
  const innerValue =
    innerKeys.length === 0 ? value : withOption(Object(Reflect.get(file, key)), innerKeys.join("."), value);
  const updated = { ...file, [key]: innerValue };
  if (innerValue === undefined) Reflect.deleteProperty(updated, key);
  return updated;
}

export function withoutOptions<File extends object>(file: File, paths: readonly string[]): File {
  return paths.reduce((remaining, path) => withOption(remaining, path, undefined), file);
}
