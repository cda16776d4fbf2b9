/** Types and helpers shared by the history parsers. */
import type { HistoryEvent } from "../../model/checkers/operationHistory.ts";

/** The starts and ends of operations, each with its line in the file, counted from 1. */
export type ParsedHistoryLines = readonly { readonly event: HistoryEvent; readonly line: number }[];

/** The start of an operation, and its ends: it succeeded, it failed, or its outcome is unknown. */
export const EVENT_TYPES = ["invoke", "ok", "fail", "info"] as const satisfies readonly HistoryEvent["type"][];

/** An invalid line in a history. The message is shown to the user. */
export class HistoryParseError extends Error {
  override readonly name = "HistoryParseError";
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

/** Parsing a line takes many times its size in memory. */
const MAX_LINE_LENGTH = 20_000_000;

/** Yields each non-empty line with its number. Throws a {@link HistoryParseError} if one is too long. */
export function* iterateNonEmptyLines(
  text: string,
): Generator<{ readonly content: string; readonly line: number }, void> {
  const lineBreak = text.includes("\n") ? "\n" : "\r";
  for (let start = 0, line = 1; start < text.length; line += 1) {
    const lineEnd = text.indexOf(lineBreak, start);
    const end = lineEnd < 0 ? text.length : lineEnd;
    if (end - start > MAX_LINE_LENGTH)
      throw new HistoryParseError(line, `the line is longer than ${MAX_LINE_LENGTH} characters`);
    const content = text.slice(start, end).trim();
    if (content !== "") yield { content, line };
    start = end + 1;
  }
}
