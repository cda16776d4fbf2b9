/**
 * Reads the operations in Jepsen's `history.txt` and `jepsen.log`: process, type, function and value in one line, and
 * perhaps an error. In a log they follow the name of a logger, and stand between lines about other things.
 */
import { brief } from "./brief.ts";
import { EDN, type Edn, valuesIn } from "./edn.ts";
import { linesOf, WrongLine } from "./lines.ts";

const KEYS = [":process", ":type", ":f", ":value"];

/** These lines are so short that a file of the largest size would have more than fit into memory. */
const MOST_LINES = 1_000_000;

/** These match all that stands before the number of a client. */
const IN_LOG = /\bjepsen\.[\w.-]{1,60}:?[ \t]+(?:-[ \t]+)?(?=\d+[ \t]+:)/;
const IN_TABLE = /^[ \t]*(?=\d+[ \t]+(?::|invoke|ok|fail|info))/im;

/** True if some line of `text` is an operation. */
export function hasOperationLines(text: string): boolean {
  return IN_LOG.test(text) || IN_TABLE.test(text);
}

/** The map that `history.edn` has for the operation in `text`. An error after the value may be any text. */
function mapOf(text: string, line: number): Edn {
  const values = valuesIn(text, EDN, KEYS.length);
  if (values?.length !== KEYS.length) {
    throw new WrongLine(line, `must be an operation as in "0 :invoke :write 1", not "${brief(text.trim())}"`);
  }
  return { kind: "map", entries: new Map(values.map((value, at) => [KEYS[at] ?? "", value])), line };
}

/** The operations of clients, one after the other. Throws a {@link WrongLine}. */
export function* readLog(text: string): Generator<Edn, void> {
  const before = IN_LOG.test(text) ? IN_LOG : IN_TABLE;
  const rows: { readonly text: string; readonly line: number }[] = [];
  for (const { content, line } of linesOf(text)) {
    const found = before.exec(content);
    if (found === null) continue;
    if (rows.push({ text: content.slice(found.index + found[0].length), line }) > MOST_LINES) {
      const advice = "check a part of the registers, or less time";
      throw new WrongLine(line, `is one too many: at most ${MOST_LINES} lines may have operations; ${advice}`);
    }
  }
  for (const row of rows) yield mapOf(row.text, row.line);
}
