/** The parts that the readers of all history formats share. */
import type { HistoryEvent } from "../../model/verdict/history.ts";

/** The starts and ends of operations, each with its line in the file, counted from 1. */
export type Lines = readonly { readonly event: HistoryEvent; readonly line: number }[];

/** The start of an operation, and its ends: it succeeded, it failed, or its outcome is unknown. */
export const EVENT_TYPES = ["invoke", "ok", "fail", "info"] as const satisfies readonly HistoryEvent["type"][];

/** An error for a line that cannot be part of a history. The message is for people. */
export class WrongLine extends Error {
  override readonly name = "WrongLine";
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

/** Largest number of letters in a line. A line is parsed as a whole, which takes many times its size in memory. */
const LONGEST_LINE = 20_000_000;

/** The lines of a text that are not empty, each with its number. Throws a {@link WrongLine}. */
export function* linesOf(text: string): Generator<{ readonly content: string; readonly line: number }, void> {
  const ending = text.includes("\n") ? "\n" : "\r";
  for (let start = 0, line = 1; start < text.length; line += 1) {
    const found = text.indexOf(ending, start);
    const end = found < 0 ? text.length : found;
    if (end - start > LONGEST_LINE) throw new WrongLine(line, `has more than ${LONGEST_LINE} letters`);
    const content = text.slice(start, end).trim();
    if (content !== "") yield { content, line };
    start = end + 1;
  }
}
