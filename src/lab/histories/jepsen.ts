/**
 * Reads the history of a Jepsen test (github.com/jepsen-io/history), in any notation: a map for each start and end of an
 * operation, in the order in which they happened. Clients have numbers; other processes, such as `:nemesis`, do nothing
 * to registers. With keyed registers (`jepsen.independent`) every value is a pair of key and value. Tests of other data
 * types use the same names with other meanings, so their histories are refused.
 */
import type { HistoryEvent, RegisterValue } from "../../model/verdict/history.ts";
import { brief } from "./brief.ts";
import { type Edn, ednText, type Notation } from "./edn.ts";
import { EVENT_TYPES, type Lines, WrongLine } from "./lines.ts";

/** Jepsen's names of register operations, with our own. */
const OPERATIONS: ReadonlyMap<string, "get" | "put" | "cas"> = new Map([
  ["read", "get"],
  ["write", "put"],
  ["cas", "cas"],
]);

/** Operations of tests that are not about registers, with the words for the error message. */
const OTHERS: ReadonlyMap<string, string> = new Map([
  ["txn", "is a transaction"],
  ["transfer", "is about the balances of a bank"],
  ["add", "is about a set or a counter"],
  ["enqueue", "is about a queue"],
  ["dequeue", "is about a queue"],
  ["acquire", "is about a lock"],
  ["release", "is about a lock"],
]);

/** The first elements of the steps in a transaction. */
const STEPS: ReadonlySet<string> = new Set(["r", "w", "append", "read", "write"]);

/** The start or the end of an operation of a client, from one map of the file. */
interface Operation {
  readonly process: string;
  readonly type: HistoryEvent["type"];
  readonly f: "get" | "put" | "cas";
  readonly value: Edn | undefined;
  /** The name of a register, where a test has it beside the value. */
  readonly key: string | undefined;
  readonly line: number;
}

/** A word without the colon that it has in EDN, and without the quotation marks that it has in JSON. */
function wordIn(text: string): string {
  return text.replace(/^"?:?|"$/g, "");
}

/** The operation in a map of the file; undefined if its process is not a client. */
function operationIn(element: Edn, { name: notation, nothing, spell }: Notation): Operation | undefined {
  const { line } = element;
  if (element.kind !== "map")
    throw new WrongLine(line, `must be the map of an operation, not ${brief(ednText(element))}`);
  const textOf = (key: string): string | undefined => {
    const value = element.entries.get(spell(key));
    const text = value === undefined ? nothing : ednText(value);
    return text === nothing ? undefined : text;
  };
  const process = textOf("process") ?? textOf("client");
  if (process === undefined) {
    const form = `a history in ${notation} is a list of operations, or has one after the other`;
    throw new WrongLine(line, `the operation has no ${spell("process")}: ${form}`);
  }
  const name = textOf("f") ?? nothing;
  const f = OPERATIONS.get(wordIn(name));
  const given = textOf("type") ?? nothing;
  const type = EVENT_TYPES.find((known) => known === wordIn(given));
  // Other harnesses than Jepsen name their clients by texts. A nemesis of any name only informs, and of no register.
  const isNemesis = wordIn(process) === "nemesis" || (f === undefined && type === "info");
  if (!/^\d+$/.test(process) && (isNemesis || !process.startsWith('"'))) return undefined;
  if (type === undefined) {
    throw new WrongLine(line, `${spell("type")} must be ${EVENT_TYPES.map(spell).join(", ")}, not ${brief(given)}`);
  }
  if (f === undefined) {
    const known = [...OPERATIONS.keys()].map(spell).join(", ");
    const why = `${brief(name)} ${OTHERS.get(wordIn(name)) ?? "is none of theirs"}`;
    throw new WrongLine(line, `${spell("f")} must be ${known}: only registers can be checked, and ${why}`);
  }
  const value = element.entries.get(spell("value"));
  if (isTransaction(value) || isTransaction(pairIn(value)?.[1])) {
    throw new WrongLine(line, `the ${name} is a transaction, a list of steps: only registers can be checked`);
  }
  return { process: wordIn(process), type, f, value, key: textOf("key"), line };
}

function isTransaction(value: Edn | undefined): boolean {
  if (value?.kind !== "list" || value.items.length === 0) return false;
  return value.items.every((step) => {
    const first = step.kind === "list" ? step.items[0] : undefined;
    return first?.kind === "atom" && STEPS.has(wordIn(first.text));
  });
}

function pairIn(value: Edn | undefined): readonly [Edn, Edn] | undefined {
  if (value?.kind !== "list") return undefined;
  const [first, second, surplus] = value.items;
  return first === undefined || second === undefined || surplus !== undefined ? undefined : [first, second];
}

/** True if every operation names its register first. A read of a single register has the value `nil` instead. */
function isKeyed(operations: readonly Operation[]): boolean {
  const asked = operations.filter(({ type }) => type === "invoke");
  const named = asked.filter(({ f, value }) => {
    const pair = pairIn(value);
    return pair !== undefined && (f !== "cas" || pairIn(pair[1]) !== undefined);
  });
  return asked.length > 0 && named.length === asked.length;
}

/** An operation with the name of its register, and with a value that no longer has that name in it. */
type Placed = Omit<Operation, "key"> & { readonly id: string };

/** Returns a function that finds the register of each operation, when it is called for them in their order. */
function placer(operations: readonly Operation[], { spell }: Notation): (operation: Operation) => Placed {
  const inPairs = isKeyed(operations);
  const keys = new Set(operations.flatMap(({ type, key }) => (type === "invoke" ? (key ?? []) : [])));
  if (!inPairs && keys.size < 2)
    return ({ process, type, f, value, line }) => ({ process, type, f, value, line, id: "the register" });
  const asked = new Map<string, string>();
  return (operation) => {
    const { process, type, f, value, line } = operation;
    const pair = inPairs ? pairIn(value) : undefined;
    const own = inPairs ? pair && ednText(pair[0]) : operation.key;
    // An end need not name the register again, and a failure may have its reason in place of the pair.
    const mayLack = inPairs ? type === "fail" || type === "info" : type !== "invoke";
    const key = own ?? (mayLack ? asked.get(process) : undefined);
    if (key === undefined) {
      const what = inPairs ? `${spell("value")} must be a key and a value` : `${spell("key")} must name a register`;
      throw new WrongLine(line, `${what}, as in the other lines`);
    }
    asked.set(process, key);
    return { process, type, f, value: pair === undefined ? value : pair[1], line, id: `register ${key}` };
  };
}

function eventOf(
  { process, type, f, id, value, line }: Placed,
  { nothing, spell }: Notation,
  time: number,
): HistoryEvent {
  const event = { process, type, f, id, time };
  if (f !== "cas") {
    // A read that ended without a value tells nothing, unlike a read that ended with `nil`.
    const unknown = f === "get" && type === "ok" && value === undefined;
    return { ...event, type: unknown ? "info" : type, value: value === undefined ? nothing : ednText(value) };
  }
  const change = pairIn(value);
  if (change !== undefined) return { ...event, expected: ednText(change[0]), value: ednText(change[1]) };
  // The end of a write needs no value, since its start has given it.
  if (type !== "invoke") return { ...event, value: null };
  throw new WrongLine(
    line,
    `${spell("value")} of a ${spell("cas")} must be what it expects and what it writes, as in [1 2]`,
  );
}

function isCollection(value: RegisterValue | undefined): boolean {
  return value !== undefined && value !== null && /^(\[|\{|#\{)/.test(value);
}

/** Refuses histories of other tests, such as bank balances: there, reads return a collection that nobody writes. */
function refuseOtherReads(
  lines: Lines,
  { nothing, spell }: Notation,
  beginnings: readonly RegisterValue[] | undefined,
): void {
  const answers = lines.filter(({ event: { f, type, value } }) => f === "get" && type === "ok" && value !== nothing);
  const [first] = answers;
  if (first === undefined || answers.some(({ event }) => !isCollection(event.value))) return;
  if (beginnings?.some(isCollection) || lines.some(({ event: { f, value } }) => f !== "get" && isCollection(value)))
    return;
  const what = `every ${spell("read")} answers with a collection, here ${brief(first.event.value ?? nothing)}, and nobody writes one`;
  throw new WrongLine(first.line, `${what}: only registers can be checked, and this is about something else`);
}

/** Reads the maps of a history. `beginnings` are the possible first values of registers. Throws a {@link WrongLine}. */
export function readJepsen(
  maps: Iterable<Edn>,
  notation: Notation,
  beginnings: readonly RegisterValue[] | undefined,
): Lines {
  const operations: Operation[] = [];
  for (const element of maps) {
    const operation = operationIn(element, notation);
    if (operation !== undefined) operations.push(operation);
  }
  const place = placer(operations, notation);
  const lines = operations.map((operation, order) => ({
    event: eventOf(place(operation), notation, order),
    line: operation.line,
  }));
  refuseOtherReads(lines, notation, beginnings);
  return lines;
}
