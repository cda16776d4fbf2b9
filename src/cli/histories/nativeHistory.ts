/** Parses the history files that `sim --history` writes. */
import type { HistoryEvent, RegisterValue } from "../../model/checkers/operationHistory.ts";
import { abbreviateValue } from "./abbreviate.ts";
import { type Edn, JSON_NOTATION, readEdn } from "./edn.ts";
import { EVENT_TYPES, HistoryParseError, iterateNonEmptyLines, type ParsedHistoryLines } from "./lines.ts";

/** The possible first values of an item: its value in the dataset, or no value. */
export const NATIVE_INITIAL_VALUES: readonly RegisterValue[] = ["initial", null];

const OPERATIONS = ["get", "put", "delete"] as const satisfies readonly HistoryEvent["f"][];

type Fields = Readonly<Record<string, unknown>>;

/** True for JSON whose first operation has none of Jepsen's names. */
export function isNativeHistory(text: string): boolean {
  const [, operation = "search"] = /"f"\s*:\s*"([^"]*)"/.exec(text) ?? [];
  return operation === "search" || OPERATIONS.some((candidate) => candidate === operation);
}

function toPlainValue(value: Edn): unknown {
  if (value.kind === "atom") return Number.isNaN(Number(value.text)) ? JSON.parse(value.text) : Number(value.text);
  return value.kind === "list" ? value.items.map(toPlainValue) : fieldsOf(value);
}

function fieldsOf(value: Edn): Fields {
  if (value.kind !== "map") throw new HistoryParseError(value.line, "expected a JSON object");
  return Object.fromEntries([...value.entries].map(([key, child]) => [key.slice(1, -1), toPlainValue(child)]));
}

function parseObject(text: string, line: number): Fields {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new HistoryParseError(line, "invalid JSON. Each line must be one JSON object");
  }
  if (typeof value !== "object" || value === null) throw new HistoryParseError(line, "expected a JSON object");
  return Object.fromEntries(Object.entries(value));
}

/** The start or end of an operation in a line; undefined for a search, since that is not about a single item. */
function parseEvent(fields: Fields, line: number): HistoryEvent | undefined {
  const { process, type: givenType, f: givenF, id, value, time, restores = 0 } = fields;
  const describeWrongField = (key: string, expected: string, actual: unknown) =>
    new HistoryParseError(line, `${key}: must be ${expected}, not ${abbreviateValue(actual)}`);
  const type = EVENT_TYPES.find((candidate) => candidate === givenType);
  if (type === undefined) throw describeWrongField("type", EVENT_TYPES.join(", "), givenType);
  if (givenF === "search") return undefined;
  const f = OPERATIONS.find((candidate) => candidate === givenF);
  if (f === undefined) throw describeWrongField("f", `${OPERATIONS.join(", ")} or search`, givenF);
  if (typeof process !== "string") throw describeWrongField("process", "a string", process);
  if (typeof id !== "string") throw describeWrongField("id", "a string", id);
  if (typeof value !== "string" && value !== null) throw describeWrongField("value", "a string or null", value);
  // JSON allows 1e999, which JavaScript reads as infinite.
  if (typeof time !== "number" || !Number.isFinite(time)) throw describeWrongField("time", "a number", time);
  if (typeof restores !== "number") throw describeWrongField("restores", "a number", restores);
  // A restore starts a new cluster, in which every item is a new register.
  return { process, type, f, id: restores === 0 ? id : `${id} (after restore ${restores})`, value, time };
}

/** Parses the invocations and completions in a file. Throws a {@link HistoryParseError}. */
export function readNativeHistory(text: string): ParsedHistoryLines {
  const lines: ParsedHistoryLines[number][] = [];
  const addEvent = (fields: Fields, line: number): void => {
    const event = parseEvent(fields, line);
    if (event !== undefined) lines.push({ event, line });
  };
  // JSON Lines takes the fast path. Library users may instead save an array or indented JSON.
  if (/^\s*\{[ \t]*"/.test(text))
    for (const { content, line } of iterateNonEmptyLines(text)) addEvent(parseObject(content, line), line);
  else for (const value of readEdn(text, JSON_NOTATION)) addEvent(fieldsOf(value), value.line);
  return lines;
}
