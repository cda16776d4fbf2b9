/** Represents scenario validation errors, and formats each as one line with the path and the offending value. */
import type * as z from "zod/mini";
import { BACKUP_ACTIONS_HINT, explainNotSimulated } from "../databases/notSimulated.ts";
import { suggestWord } from "./didYouMean.ts";
import { findSynonym } from "./synonyms.ts";

/** The path of a value in the file: names of options, and positions in lists. */
export type JsonPath = readonly PropertyKey[];

export interface ScenarioProblem {
  readonly path: JsonPath;
  readonly message: string;
  /** The wrong value; undefined when the option is missing. */
  readonly value: unknown;
}

export function problemAt(path: JsonPath, message: string, value?: unknown): ScenarioProblem {
  return { path, message, value };
}

export function findFirstProblem<Item>(
  items: readonly Item[],
  check: (item: Item, index: number) => ScenarioProblem | undefined,
): ScenarioProblem | undefined {
  for (const [index, item] of items.entries()) {
    const problem = check(item, index);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/**
 * Placeholder for the wrong value in a message. A message that has neither a placeholder nor final punctuation is
 * followed by ", not" and the value. This is a Unicode noncharacter, so it cannot clash with quoted user input.
 */
export const VALUE_PLACEHOLDER = "\uffff";

/** Words for an unknown value of these options in a message. For all other options the word is "action". */
const NOUNS: ReadonlyMap<string, string> = new Map([
  ["of", "measure"],
  ["kind", "kind of question"],
]);

const MAX_VALUE_LENGTH = 60;

const SENTENCE_END = /[.?]$/;

function truncate(text: string): string {
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}...` : text;
}

/** The path as text, such as `actions[2].replica`. */
function pathText(path: JsonPath): string {
  const text = path.map((key) => (typeof key === "number" ? `[${key}]` : `.${truncate(String(key))}`)).join("");
  return text.replace(/^\./, "");
}

/** About `maxLength` characters of `value` as JSON, which may be too large or too deeply nested to be converted. */
function previewJson(value: unknown, maxLength: number): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, maxLength));
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? "nothing";
  const isList = Array.isArray(value);
  let text = isList ? "[" : "{";
  for (const key in value) {
    if (text.length > maxLength) return text;
    if (text.length > 1) text += ",";
    if (!isList) text += `${JSON.stringify(key.slice(0, maxLength))}:`;
    text += previewJson(Reflect.get(value, key), maxLength - text.length);
  }
  return text + (isList ? "]" : "}");
}

function valueText(value: unknown): string {
  return truncate(previewJson(value, MAX_VALUE_LENGTH));
}

/** A problem as one line: path, sentence and value. */
export function formatScenarioProblem({ path, message, value }: ScenarioProblem): string {
  const pathPrefix = path.length === 0 ? "" : `${pathText(path)}: `;
  const isComplete = value === undefined || message.includes(VALUE_PLACEHOLDER) || SENTENCE_END.test(message);
  const text = (isComplete ? message : `${message}, not ${VALUE_PLACEHOLDER}`).replace(VALUE_PLACEHOLDER, () =>
    valueText(value),
  );
  return `${pathPrefix}${text}${SENTENCE_END.test(text) ? "" : "."}`;
}

/** The value at `path` in a parsed file; undefined where the path leads nowhere. */
export function valueAt(file: unknown, path: JsonPath): unknown {
  let value = file;
  for (const key of path) {
    if (typeof value !== "object" || value === null) return undefined;
    value = Reflect.get(value, key);
  }
  return value;
}

/** True when zod reports an error inside the value, not a wrong type of the value itself. */
function isNestedIssue({ path, code }: z.core.$ZodIssue): boolean {
  return path.length > 0 || code === "unrecognized_keys";
}

/** Suggests a rename if the file uses a synonym of the missing option. */
function describeMissingOption(file: unknown, path: JsonPath): string {
  const spellings = [String(path.at(-1))];
  const otherKey = Object.keys(valueAt(file, path.slice(0, -1)) ?? {}).find(
    (key) => findSynonym(key, spellings) !== undefined,
  );
  return otherKey === undefined ? "is missing" : `is missing. Rename "${otherKey}" to "${spellings[0]}".`;
}

function describeUnknown(noun: string, value: unknown, knownWords: readonly string[]): string {
  if (typeof value !== "string") return `unknown ${noun} ${VALUE_PLACEHOLDER}`;
  const limitation = explainNotSimulated(value, knownWords);
  if (limitation !== undefined) return `unsupported ${noun} ${VALUE_PLACEHOLDER}. ${limitation}`;
  return `unknown ${noun} ${VALUE_PLACEHOLDER}${suggestWord(value, knownWords)}`;
}

/** Recognizes a "restore" action that lacks an end of its link, because its author probably meant a backup. */
function findBackupRestore(file: unknown, path: JsonPath): ScenarioProblem | undefined {
  const action = path.slice(0, -1);
  const isEndMissing = (path.at(-1) === "from" || path.at(-1) === "to") && valueAt(file, path) === undefined;
  if (!isEndMissing || valueAt(file, [...action, "do"]) !== "restore") return undefined;
  return problemAt(action, `"restore" reconnects a network link and needs "from" and "to". ${BACKUP_ACTIONS_HINT}`);
}

const NEW_MACHINE_ZONE_MESSAGE =
  'unknown option. To choose the zone of a new machine, list the machine under that zone in "shards.zones".';

/** The first problem that the library zod found, in plain words. */
export function problemFromZodIssues(file: unknown, issues: readonly z.core.$ZodIssue[]): ScenarioProblem {
  const issue = issues[0];
  if (issue === undefined) return { path: [], message: "the file is not a scenario", value: undefined };
  if (issue.code === "unrecognized_keys") {
    const path = [...issue.path, issue.keys[0] ?? ""];
    const isZoneOfNewMachine = issue.keys[0] === "zone" && valueAt(file, [...issue.path, "do"]) === "addMachine";
    return { path, message: isZoneOfNewMachine ? NEW_MACHINE_ZONE_MESSAGE : issue.message, value: valueAt(file, path) };
  }
  if (issue.code === "invalid_union" && "discriminator" in issue) {
    const value = valueAt(file, issue.path);
    const knownWords = "options" in issue && Array.isArray(issue.options) ? issue.options.map(String) : [];
    return {
      path: issue.path,
      message:
        value === undefined
          ? describeMissingOption(file, issue.path)
          : describeUnknown(NOUNS.get(issue.discriminator ?? "") ?? "action", value, knownWords),
      value,
    };
  }
  if (issue.code === "invalid_union") {
    // When several forms are allowed, the author probably meant the one in which only an inner part is wrong.
    const intendedIssue = issue.errors.flatMap((branchIssues) => branchIssues.slice(0, 1)).find(isNestedIssue);
    if (intendedIssue !== undefined)
      return problemFromZodIssues(file, [{ ...intendedIssue, path: [...issue.path, ...intendedIssue.path] }]);
  }
  return findBackupRestore(file, issue.path) ?? problemAt(issue.path, issue.message, valueAt(file, issue.path));
}
