/** Reads our own history files, as `sim --history` writes them: docs/scenario-format.md. */
import type { HistoryEvent, RegisterValue } from "../../model/verdict/history.ts";
import { briefValue } from "./brief.ts";
import { type Edn, JSON_NOTATION, readEdn } from "./edn.ts";
import { EVENT_TYPES, type Lines, linesOf, WrongLine } from "./lines.ts";

/** The possible first values of an item: its value in the data set, or no value. */
export const BEGINNINGS: readonly RegisterValue[] = ["initial", null];

const OPERATIONS = ["get", "put", "delete"] as const satisfies readonly HistoryEvent["f"][];

type Fields = Readonly<Record<string, unknown>>;

/** True for JSON whose first operation has none of Jepsen's names. */
export function hasOwnWords(text: string): boolean {
  const [, f = "search"] = /"f"\s*:\s*"([^"]*)"/.exec(text) ?? [];
  return f === "search" || OPERATIONS.some((known) => known === f);
}

function plainOf(value: Edn): unknown {
  if (value.kind === "atom") return Number.isNaN(Number(value.text)) ? JSON.parse(value.text) : Number(value.text);
  return value.kind === "list" ? value.items.map(plainOf) : fieldsOf(value);
}

function fieldsOf(value: Edn): Fields {
  if (value.kind !== "map") throw new WrongLine(value.line, "is no object");
  return Object.fromEntries([...value.entries].map(([key, inner]) => [key.slice(1, -1), plainOf(inner)]));
}

function objectIn(text: string, line: number): Fields {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new WrongLine(line, "is not JSON");
  }
  if (typeof value !== "object" || value === null) throw new WrongLine(line, "is no object");
  return Object.fromEntries(Object.entries(value));
}

/** The start or end of an operation in a line; undefined for a search, since that is not about a single item. */
function eventIn(fields: Fields, line: number): HistoryEvent | undefined {
  const { process, type: givenType, f: givenF, id, value, time } = fields;
  const wrong = (key: string, wanted: string, given: unknown) =>
    new WrongLine(line, `${key}: must be ${wanted}, not ${briefValue(given)}`);
  const type = EVENT_TYPES.find((known) => known === givenType);
  if (type === undefined) throw wrong("type", EVENT_TYPES.join(", "), givenType);
  if (givenF === "search") return undefined;
  const f = OPERATIONS.find((known) => known === givenF);
  if (f === undefined) throw wrong("f", `${OPERATIONS.join(", ")} or search`, givenF);
  if (typeof process !== "string") throw wrong("process", "text", process);
  if (typeof id !== "string") throw wrong("id", "text", id);
  if (typeof value !== "string" && value !== null) throw wrong("value", "text or null", value);
  // JSON allows 1e999, which JavaScript reads as infinite.
  if (typeof time !== "number" || !Number.isFinite(time)) throw wrong("time", "a number", time);
  return { process, type, f, id, value, time };
}

/** The starts and ends of operations in the text of a file. Throws a {@link WrongLine}. */
export function readOwn(text: string): Lines {
  const lines: Lines[number][] = [];
  const take = (fields: Fields, line: number): void => {
    const event = eventIn(fields, line);
    if (event !== undefined) lines.push({ event, line });
  };
  // Programs save the library's history as one list, or indent it. A line for each object is read much faster.
  if (/^\s*\{[ \t]*"/.test(text)) for (const { content, line } of linesOf(text)) take(objectIn(content, line), line);
  else for (const value of readEdn(text, JSON_NOTATION)) take(fieldsOf(value), value.line);
  return lines;
}
