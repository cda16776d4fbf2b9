/**
 * Parses Jepsen's `history.txt` and `jepsen.log`. An operation is one line with a process, type, function, value and
 * optional error. In a log, it follows a logger name and is mixed with unrelated lines.
 */
import { abbreviateText } from "./abbreviate.ts";
import { EDN, type Edn, parseLeadingValues } from "./edn.ts";
import { HistoryParseError, iterateNonEmptyLines } from "./lines.ts";

const KEYS = [":process", ":type", ":f", ":value"];

/** These lines are so short that the file size limit alone would not prevent running out of memory. */
const MAX_LINES = 1_000_000;

/** These patterns match the text before the client number. */
const LOG_PREFIX = /\bjepsen\.[\w.-]{1,60}:?[ \t]+(?:-[ \t]+)?(?=\d+[ \t]+:)/;
const TABLE_PREFIX = /^[ \t]*(?=\d+[ \t]+(?::|invoke|ok|fail|info))/im;

export function hasOperationLines(text: string): boolean {
  return LOG_PREFIX.test(text) || TABLE_PREFIX.test(text);
}

/** Converts a line to the equivalent `history.edn` map, ignoring any trailing error text. */
function parseOperationLine(text: string, line: number): Edn {
  const values = parseLeadingValues(text, EDN, KEYS.length);
  if (values?.length !== KEYS.length) {
    throw new HistoryParseError(
      line,
      `expected an operation such as "0 :invoke :write 1", not "${abbreviateText(text.trim())}"`,
    );
  }
  return { kind: "map", entries: new Map(values.map((value, index) => [KEYS[index] ?? "", value])), line };
}

/** Yields the client operations. Throws a {@link HistoryParseError}. */
export function* readJepsenLog(text: string): Generator<Edn, void> {
  const prefixPattern = LOG_PREFIX.test(text) ? LOG_PREFIX : TABLE_PREFIX;
  const rows: { readonly text: string; readonly line: number }[] = [];
  for (const { content, line } of iterateNonEmptyLines(text)) {
    const match = prefixPattern.exec(content);
    if (match === null) continue;
    if (rows.push({ text: content.slice(match.index + match[0].length), line }) > MAX_LINES) {
      const advice = "Split it by register, or record a shorter history.";
      throw new HistoryParseError(
        line,
        `the history is too long (the limit is ${MAX_LINES} lines with operations). ${advice}`,
      );
    }
  }
  for (const row of rows) yield parseOperationLine(row.text, row.line);
}
