import type * as z from "zod/mini";
import { nearestIs } from "./nearestWord.ts";
import { ourWord } from "./otherWords.ts";

/** The path of a value in the file: names of keys, and positions in lists. */
export type Path = readonly PropertyKey[];

export interface ScenarioProblem {
  readonly path: Path;
  readonly message: string;
  /** The wrong value; undefined when the key is missing. */
  readonly value: unknown;
}

export function problemAt(path: Path, message: string, value?: unknown): ScenarioProblem {
  return { path, message, value };
}

/** The first problem that `check` finds in a list. */
export function firstWrong<Item>(
  items: readonly Item[],
  check: (item: Item, at: number) => ScenarioProblem | undefined,
): ScenarioProblem | undefined {
  for (const [at, item] of items.entries()) {
    const found = check(item, at);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Placeholder for the wrong value in a message. A message without it is followed by the value. Messages quote people's
 * words too, so it is a code that Unicode keeps out of all texts.
 */
export const VALUE = "\uffff";

/** Words for an unknown value of these keys in a message. For all other keys the word is "verb". */
const NOUNS: ReadonlyMap<string, string> = new Map([
  ["of", "measure"],
  ["kind", "kind of question"],
]);

const VALUE_LENGTH = 60;

function cut(text: string): string {
  return text.length > VALUE_LENGTH ? `${text.slice(0, VALUE_LENGTH)}...` : text;
}

/** The path as text, such as `actions[2].replica`. */
function pathText(path: Path): string {
  const text = path.map((key) => (typeof key === "number" ? `[${key}]` : `.${cut(String(key))}`)).join("");
  return text.replace(/^\./, "");
}

/** About `room` characters of `value` as JSON, which may be too large or too deeply nested to be converted. */
function beginningOf(value: unknown, room: number): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, room));
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "nothing";
  const isList = Array.isArray(value);
  let text = isList ? "[" : "{";
  for (const key in value) {
    if (text.length > room) return text;
    if (text.length > 1) text += ",";
    if (!isList) text += `${JSON.stringify(key.slice(0, room))}:`;
    text += beginningOf(Reflect.get(value, key), room - text.length);
  }
  return text + (isList ? "]" : "}");
}

function valueText(value: unknown): string {
  return cut(beginningOf(value, VALUE_LENGTH));
}

/** A problem as one line: path, sentence and value. */
export function problemText({ path, message, value }: ScenarioProblem): string {
  const where = path.length === 0 ? "" : `${pathText(path)}: `;
  if (message.includes(VALUE)) return where + message.replace(VALUE, () => valueText(value));
  return value === undefined ? `${where}${message}` : `${where}${message}, not ${valueText(value)}`;
}

/** The value at `path` in a parsed file; undefined where the path leads nowhere. */
export function valueAt(file: unknown, path: Path): unknown {
  let value = file;
  for (const key of path) {
    if (typeof value !== "object" || value === null) return undefined;
    value = Reflect.get(value, key);
  }
  return value;
}

/** True when zod reports an error inside the value, not a wrong type of the value itself. */
function isOfPart({ path, code }: z.core.$ZodIssue): boolean {
  return path.length > 0 || code === "unrecognized_keys";
}

/** The words for a missing key, which name another tool's key that stands in its place. */
function missingWords(file: unknown, path: Path): string {
  const wanted = [String(path.at(-1))];
  const other = Object.keys(valueAt(file, path.slice(0, -1)) ?? {}).find((key) => ourWord(key, wanted) !== undefined);
  return other === undefined ? "is missing" : `is missing: it is the key for what "${other}" says`;
}

/** The first problem that the library zod found, in plain words. */
export function firstProblem(file: unknown, issues: readonly z.core.$ZodIssue[]): ScenarioProblem {
  const issue = issues[0];
  if (issue === undefined) return { path: [], message: "is no scenario", value: undefined };
  if (issue.code === "unrecognized_keys") {
    const path = [...issue.path, issue.keys[0] ?? ""];
    return { path, message: issue.message, value: valueAt(file, path) };
  }
  if (issue.code === "invalid_union" && "discriminator" in issue) {
    const value = valueAt(file, issue.path);
    const known = "options" in issue && Array.isArray(issue.options) ? issue.options.map(String) : [];
    return {
      path: issue.path,
      message:
        value === undefined
          ? missingWords(file, issue.path)
          : `is no ${NOUNS.get(issue.discriminator ?? "") ?? "verb"} that is known: ${VALUE}${typeof value === "string" ? nearestIs(value, known) : ""}`,
      value,
    };
  }
  if (issue.code === "invalid_union") {
    // When several forms are allowed, the author probably meant the one in which only an inner part is wrong.
    const meant = issue.errors.flatMap((inner) => inner.slice(0, 1)).find(isOfPart);
    if (meant !== undefined) return firstProblem(file, [{ ...meant, path: [...issue.path, ...meant.path] }]);
  }
  return { path: issue.path, message: issue.message, value: valueAt(file, issue.path) };
}
