/** Reads JSON as people type it: with comments, a comma after the last entry, and any kind of space between values. */
import { type JSONPath, printParseErrorCode, visit } from "jsonc-parser";
import { foreignFormat } from "../readers/foreign.ts";
import { problemAt, problemText } from "./problem.ts";

/** A value that was read from a text, with a sentence for each key that is there twice; or one line on the problem. */
export type Typed<Value> =
  | { readonly ok: true; readonly value: Value; readonly warnings: readonly string[] }
  | { readonly ok: false; readonly problem: string };

/** Spaces that JSON does not know, such as the no-break spaces of a web page, and letters without width. */
const OTHER_SPACES = /[^\S \t\r\n]|\u200b|\u200c|\u200d|\u2060/g;

/** Largest depth of nested values. No scenario has more, and the parser would run out of stack. */
const DEEPEST = 100;
const MOST_WARNINGS = 20;
const QUOTED_LETTERS = 20;

/** The advice for each of the parser's errors that has a usual cause. */
const ADVICE: Partial<Readonly<Record<ReturnType<typeof printParseErrorCode>, string>>> = {
  InvalidSymbol: 'keys and texts stand between straight double quotation marks, as in "until": "4s"',
  CommaExpected: "a comma or a closing bracket is missing before it",
  ColonExpected: "a colon is missing before it",
  PropertyNameExpected: "a key belongs here",
  ValueExpected: "a value belongs here",
  EndOfFileExpected: "the outermost brackets have closed before it",
  UnexpectedEndOfString: "this text does not end in its line",
  UnexpectedEndOfComment: "this comment has no end",
  InvalidEscapeCharacter: "a backslash in a text is written twice",
  InvalidCharacter: "a tab in a text is written \\t",
};

/** Stops the parser, which would go on after an error. */
class NotJson extends Error {
  override readonly name = "NotJson";
}

/** A list or an object whose end has not come yet. */
interface Open {
  readonly values: unknown[];
  readonly keys: string[];
  /** The line in which each key stood last. */
  readonly lines: Map<string, number>;
}

/** The value in `text`. `spaced` is the same text with ordinary spaces only. Throws a {@link NotJson}. */
function parsed(text: string, spaced: string): Typed<unknown> {
  const warnings: string[] = [];
  const outer: Open[] = [];
  let open: Open = { values: [], keys: [], lines: new Map() };
  const begin = (_offset: number, _length: number, line: number): void => {
    if (outer.push(open) > DEEPEST) {
      throw new NotJson(`line ${line + 1}: there are more than ${DEEPEST} values inside each other`);
    }
    open = { values: [], keys: [], lines: new Map() };
  };
  const end = (value: unknown): void => {
    open = outer.pop() ?? open;
    open.values.push(value);
  };
  // People's own texts keep their spaces, so they are taken from the file as it is. JSON has two of them as escapes only.
  const textAt = (offset: number, length: number): string =>
    JSON.parse(
      text
        .slice(offset, offset + length)
        .replaceAll("\v", "\\u000b")
        .replaceAll("\f", "\\f"),
    );
  const takeKey = (key: string, line: number, pathOf: () => JSONPath): void => {
    const before = open.lines.get(key);
    open.keys.push(key);
    open.lines.set(key, line);
    if (before === undefined || warnings.length === MOST_WARNINGS) return;
    const where = before === line ? `line ${line}` : `lines ${before} and ${line}`;
    warnings.push(problemText(problemAt([...pathOf(), key], `is there twice, in ${where}: the first has no effect`)));
  };
  visit(
    spaced,
    {
      onObjectBegin: begin,
      onArrayBegin: begin,
      onObjectEnd: () => end(Object.fromEntries(open.keys.map((key, at) => [key, open.values[at]]))),
      onArrayEnd: () => end(open.values),
      onObjectProperty: (_key, offset, length, line, _column, pathOf) =>
        takeKey(textAt(offset, length), line + 1, pathOf),
      onLiteralValue: (value: unknown, offset, length) => {
        open.values.push(typeof value === "string" ? textAt(offset, length) : value);
      },
      onError: (code, offset, _length, line, column) => {
        const place = `line ${line + 1}, column ${column + 1}`;
        throw new NotJson(
          `the file is not JSON: ${misfit(spaced.slice(offset), place, ADVICE[printParseErrorCode(code)])}`,
        );
      },
    },
    { allowTrailingComma: true },
  );
  return { ok: true, value: open.values[0], warnings };
}

/** The words for an error at `place`, from where on the text is `rest`. */
function misfit(rest: string, place: string, usual: string | undefined): string {
  if (rest === "") return `it ends too early, at ${place}`;
  const [quoted] = rest.slice(0, QUOTED_LETTERS).split(/[\r\n]/);
  const advice = rest.startsWith("#") ? "a comment begins with //" : usual;
  return `${place}, does not fit: ${JSON.stringify(quoted)}${advice === undefined ? "" : `; ${advice}`}`;
}

/** Reads the text of a file. Plain JSON has the value that `JSON.parse` gives it. */
export function readTypedJson(text: string): Typed<unknown> {
  const spaced = text.replace(OTHER_SPACES, " ");
  if (spaced.trim() === "") return { ok: false, problem: "the file is empty" };
  try {
    return parsed(text, spaced);
  } catch (error) {
    if (!(error instanceof NotJson)) throw error;
    const other = foreignFormat(new TextEncoder().encode(spaced.slice(0, 10_000)));
    return {
      ok: false,
      problem: other === undefined ? error.message : `the file is ${other}, and a scenario must be JSON`,
    };
  }
}
