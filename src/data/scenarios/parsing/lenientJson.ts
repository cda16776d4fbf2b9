/** Parses handwritten JSON, allowing comments, trailing commas and any Unicode whitespace. */
import { type JSONPath, printParseErrorCode, visit } from "jsonc-parser";
import { detectUnsupportedFormat } from "../../readers/unsupportedFormats.ts";
import { formatScenarioProblem, problemAt } from "../validation/scenarioProblem.ts";

/** The parsed value with a warning for each duplicate key, or a one-line error. */
export type ParsedWithWarnings<Value> =
  | { readonly ok: true; readonly value: Value; readonly warnings: readonly string[] }
  | { readonly ok: false; readonly problem: string };

/** Whitespace that JSON forbids, such as no-break spaces and zero-width characters. */
const OTHER_SPACES = /[^\S \t\r\n]|\u200b|\u200c|\u200d|\u2060/g;

/** Largest depth of nested values. No scenario has more, and the parser would run out of stack. */
const MAX_DEPTH = 100;
const MAX_WARNINGS = 20;
const EXCERPT_LENGTH = 20;

/** The advice for each of the parser's errors that has a usual cause. */
const ADVICE: Partial<Readonly<Record<ReturnType<typeof printParseErrorCode>, string>>> = {
  InvalidSymbol: 'Put names and strings in straight double quotation marks, as in "until": "4s"',
  CommaExpected: "Add a comma or a closing bracket before it",
  ColonExpected: "Add a colon before it",
  PropertyNameExpected: "An option name is expected here",
  ValueExpected: "A value is expected here",
  EndOfFileExpected: "Check for an extra closing bracket before it",
  UnexpectedEndOfString: "Close the string on the same line",
  UnexpectedEndOfComment: "Close the comment with */",
  InvalidEscapeCharacter: "Double each backslash inside a string",
  InvalidCharacter: "Write a tab inside a string as \\t",
};

/** Stops the parser, which would continue after an error. */
class NotJson extends Error {
  override readonly name = "NotJson";
}

/** A list or an object whose end has not come yet. */
interface OpenContainer {
  readonly values: unknown[];
  readonly keys: string[];
  /** The line on which each key last appeared. */
  readonly lines: Map<string, number>;
}

/** The value in `text`. `normalizedText` is the same text with ordinary spaces only. Throws a {@link NotJson}. */
function parsed(text: string, normalizedText: string): ParsedWithWarnings<unknown> {
  const warnings: string[] = [];
  const enclosing: OpenContainer[] = [];
  let container: OpenContainer = { values: [], keys: [], lines: new Map() };
  const begin = (_offset: number, _length: number, line: number): void => {
    if (enclosing.push(container) > MAX_DEPTH) {
      throw new NotJson(`line ${line + 1}: values are nested more than ${MAX_DEPTH} levels deep.`);
    }
    container = { values: [], keys: [], lines: new Map() };
  };
  const end = (value: unknown): void => {
    container = enclosing.pop() ?? container;
    container.values.push(value);
  };
  // Read strings from the original text to preserve their whitespace. JSON requires vertical tabs and form feeds to be
  // escaped.
  const textAt = (offset: number, length: number): string =>
    JSON.parse(
      text
        .slice(offset, offset + length)
        .replaceAll("\v", "\\u000b")
        .replaceAll("\f", "\\f"),
    );
  const recordKey = (key: string, line: number, pathOf: () => JSONPath): void => {
    const previousLine = container.lines.get(key);
    container.keys.push(key);
    container.lines.set(key, line);
    if (previousLine === undefined || warnings.length === MAX_WARNINGS) return;
    const location = previousLine === line ? `line ${line}` : `lines ${previousLine} and ${line}`;
    warnings.push(
      formatScenarioProblem(
        problemAt([...pathOf(), key], `appears twice, on ${location}. Only the last value is used.`),
      ),
    );
  };
  visit(
    normalizedText,
    {
      onObjectBegin: begin,
      onArrayBegin: begin,
      onObjectEnd: () => end(Object.fromEntries(container.keys.map((key, index) => [key, container.values[index]]))),
      onArrayEnd: () => end(container.values),
      onObjectProperty: (_key, offset, length, line, _column, pathOf) =>
        recordKey(textAt(offset, length), line + 1, pathOf),
      onLiteralValue: (value: unknown, offset, length) => {
        container.values.push(typeof value === "string" ? textAt(offset, length) : value);
      },
      onError: (code, offset, _length, line, column) => {
        const location = `line ${line + 1}, column ${column + 1}`;
        throw new NotJson(
          `the file is not JSON: ${describeSyntaxError(normalizedText.slice(offset), location, ADVICE[printParseErrorCode(code)])}`,
        );
      },
    },
    { allowTrailingComma: true },
  );
  return { ok: true, value: container.values[0], warnings };
}

/** `remainingText` is the text from the error onwards. */
function describeSyntaxError(remainingText: string, location: string, defaultAdvice: string | undefined): string {
  if (remainingText === "") return `it ends unexpectedly at ${location}. Check for a missing closing bracket.`;
  const [excerpt] = remainingText.slice(0, EXCERPT_LENGTH).split(/[\r\n]/);
  const advice = remainingText.startsWith("#") ? "Start comments with //" : defaultAdvice;
  return `unexpected ${JSON.stringify(excerpt)} at ${location}.${advice === undefined ? "" : ` ${advice}.`}`;
}

/** Reads the text of a file. Plain JSON has the value that `JSON.parse` gives it. */
export function parseLenientJson(text: string): ParsedWithWarnings<unknown> {
  const normalizedText = text.replace(OTHER_SPACES, " ");
  if (normalizedText.trim() === "") return { ok: false, problem: "the file is empty" };
  try {
    return parsed(text, normalizedText);
  } catch (error) {
    if (!(error instanceof NotJson)) throw error;
    const otherFormat = detectUnsupportedFormat(new TextEncoder().encode(normalizedText.slice(0, 10_000)));
    return {
      ok: false,
      problem: otherFormat === undefined ? error.message : `the file is ${otherFormat}, but a scenario must be JSON.`,
    };
  }
}
