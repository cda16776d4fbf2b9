/**
 * Reads the history of a Jepsen test (github.com/jepsen-io/history), in any notation: a map for each start and end of an
 * operation, in the order in which they happened. Clients have numbers; other processes, such as `:nemesis`, do nothing
 * to registers. With keyed registers (`jepsen.independent`) every value is a pair of key and value. Tests of other data
 * types use the same names with other meanings, so their histories are refused.
 */
import type { HistoryEvent, RegisterValue } from "../../model/checkers/operationHistory.ts";
import { abbreviateText } from "./abbreviate.ts";
import { type Edn, formatEdn, type Notation } from "./edn.ts";
import { EVENT_TYPES, HistoryParseError, type ParsedHistoryLines } from "./lines.ts";

/** Maps Jepsen's register operations to the checker's. */
const OPERATIONS: ReadonlyMap<string, "get" | "put" | "cas"> = new Map([
  ["read", "get"],
  ["write", "put"],
  ["cas", "cas"],
]);

/** Operations of tests that are not about registers, with the words for the error message. */
const UNSUPPORTED_OPERATIONS: ReadonlyMap<string, string> = new Map([
  ["txn", "is a transaction"],
  ["transfer", "is a bank operation"],
  ["add", "is a set or counter operation"],
  ["enqueue", "is a queue operation"],
  ["dequeue", "is a queue operation"],
  ["acquire", "is a lock operation"],
  ["release", "is a lock operation"],
]);

/** The first elements of the steps in a transaction. */
const TRANSACTION_STEPS: ReadonlySet<string> = new Set(["r", "w", "append", "read", "write"]);

/** The start or the end of an operation of a client, from one map of the file. */
interface Operation {
  readonly process: string;
  readonly type: HistoryEvent["type"];
  readonly f: "get" | "put" | "cas";
  readonly value: Edn | undefined;
  /** The register's name, for tests that store it outside the value. */
  readonly key: string | undefined;
  readonly line: number;
}

/** A word without the colon that it has in EDN, and without the quotation marks that it has in JSON. */
function stripKeyword(text: string): string {
  return text.replace(/^"?:?|"$/g, "");
}

/** The operation in a map of the file; undefined if its process is not a client. */
function parseOperation(element: Edn, { name: notation, nullLiteral, spell }: Notation): Operation | undefined {
  const { line } = element;
  if (element.kind !== "map")
    throw new HistoryParseError(
      line,
      `expected a map that describes an operation, not ${abbreviateText(formatEdn(element))}`,
    );
  const textOf = (key: string): string | undefined => {
    const value = element.entries.get(spell(key));
    const text = value === undefined ? nullLiteral : formatEdn(value);
    return text === nullLiteral ? undefined : text;
  };
  const process = textOf("process") ?? textOf("client");
  if (process === undefined) {
    const form = `a history in ${notation} must be a list or a sequence of operations`;
    throw new HistoryParseError(line, `the operation has no ${spell("process")}: ${form}`);
  }
  const name = textOf("f") ?? nullLiteral;
  const f = OPERATIONS.get(stripKeyword(name));
  const typeText = textOf("type") ?? nullLiteral;
  const type = EVENT_TYPES.find((candidate) => candidate === stripKeyword(typeText));
  // Other harnesses name their clients with strings. A nemesis, whatever its name, logs only non-register `info`
  // events.
  const isNemesis = stripKeyword(process) === "nemesis" || (f === undefined && type === "info");
  if (!/^\d+$/.test(process) && (isNemesis || !process.startsWith('"'))) return undefined;
  if (type === undefined) {
    throw new HistoryParseError(
      line,
      `${spell("type")} must be one of ${EVENT_TYPES.map(spell).join(", ")}, not ${abbreviateText(typeText)}`,
    );
  }
  if (f === undefined) {
    const operationNames = [...OPERATIONS.keys()].map(spell).join(", ");
    const reason = `${abbreviateText(name)} ${UNSUPPORTED_OPERATIONS.get(stripKeyword(name)) ?? "is not a register operation"}`;
    throw new HistoryParseError(
      line,
      `${spell("f")} must be one of ${operationNames}: only registers can be checked, and ${reason}`,
    );
  }
  const value = element.entries.get(spell("value"));
  if (isTransaction(value) || isTransaction(asPair(value)?.[1])) {
    throw new HistoryParseError(
      line,
      `the ${name} is a transaction (a list of steps), but only registers can be checked`,
    );
  }
  return { process: stripKeyword(process), type, f, value, key: textOf("key"), line };
}

function isTransaction(value: Edn | undefined): boolean {
  if (value?.kind !== "list" || value.items.length === 0) return false;
  return value.items.every((step) => {
    const firstItem = step.kind === "list" ? step.items[0] : undefined;
    return firstItem?.kind === "atom" && TRANSACTION_STEPS.has(stripKeyword(firstItem.text));
  });
}

function asPair(value: Edn | undefined): readonly [Edn, Edn] | undefined {
  if (value?.kind !== "list") return undefined;
  const [firstItem, secondItem, extraValue] = value.items;
  return firstItem === undefined || secondItem === undefined || extraValue !== undefined
    ? undefined
    : [firstItem, secondItem];
}

/** True if every operation names its register first. A read of a single register has the value `nil` instead. */
function isKeyed(operations: readonly Operation[]): boolean {
  const invocations = operations.filter(({ type }) => type === "invoke");
  const pairedInvocations = invocations.filter(({ f, value }) => {
    const pair = asPair(value);
    return pair !== undefined && (f !== "cas" || asPair(pair[1]) !== undefined);
  });
  return invocations.length > 0 && pairedInvocations.length === invocations.length;
}

/** An operation whose register name has been separated from its value. */
type KeyedOperation = Omit<Operation, "key"> & { readonly id: string };

/** Returns a function that determines each operation's register. Call it in history order. */
function createRegisterResolver(
  operations: readonly Operation[],
  { spell }: Notation,
): (operation: Operation) => KeyedOperation {
  const usesKeyPairs = isKeyed(operations);
  const keys = new Set(operations.flatMap(({ type, key }) => (type === "invoke" ? (key ?? []) : [])));
  if (!usesKeyPairs && keys.size < 2)
    return ({ process, type, f, value, line }) => ({ process, type, f, value, line, id: "the register" });
  const keyByProcess = new Map<string, string>();
  return (operation) => {
    const { process, type, f, value, line } = operation;
    const pair = usesKeyPairs ? asPair(value) : undefined;
    const registerKey = usesKeyPairs ? pair && formatEdn(pair[0]) : operation.key;
    // A completion may omit the register, and a failure may carry its reason instead of the pair.
    const mayLackKey = usesKeyPairs ? type === "fail" || type === "info" : type !== "invoke";
    const key = registerKey ?? (mayLackKey ? keyByProcess.get(process) : undefined);
    if (key === undefined) {
      const message = usesKeyPairs
        ? `${spell("value")} must be a [key value] pair`
        : `${spell("key")} must name a register`;
      throw new HistoryParseError(line, `${message}, as in the other lines`);
    }
    keyByProcess.set(process, key);
    return { process, type, f, value: pair === undefined ? value : pair[1], line, id: `register ${key}` };
  };
}

function toHistoryEvent(
  { process, type, f, id, value, line }: KeyedOperation,
  { nullLiteral, spell }: Notation,
  time: number,
): HistoryEvent {
  const event = { process, type, f, id, time };
  if (f !== "cas") {
    // A read that ended without a value tells nothing, unlike a read that ended with `nil`.
    const isValueUnknown = f === "get" && type === "ok" && value === undefined;
    return {
      ...event,
      type: isValueUnknown ? "info" : type,
      value: value === undefined ? nullLiteral : formatEdn(value),
    };
  }
  const change = asPair(value);
  if (change !== undefined) return { ...event, expected: formatEdn(change[0]), value: formatEdn(change[1]) };
  // A completion needs no value, because the invocation supplied it.
  if (type !== "invoke") return { ...event, value: null };
  throw new HistoryParseError(
    line,
    `${spell("value")} of a ${spell("cas")} must be the expected value and the new value, such as [1 2]`,
  );
}

function isCollection(value: RegisterValue | undefined): boolean {
  return value !== undefined && value !== null && /^(\[|\{|#\{)/.test(value);
}

/** Refuses histories of other tests, such as bank balances: there, reads return a collection that nobody writes. */
function rejectNonRegisterReads(
  lines: ParsedHistoryLines,
  { nullLiteral, spell }: Notation,
  initialValues: readonly RegisterValue[] | undefined,
): void {
  const answers = lines.filter(
    ({ event: { f, type, value } }) => f === "get" && type === "ok" && value !== nullLiteral,
  );
  const [firstAnswer] = answers;
  if (firstAnswer === undefined || answers.some(({ event }) => !isCollection(event.value))) return;
  if (initialValues?.some(isCollection) || lines.some(({ event: { f, value } }) => f !== "get" && isCollection(value)))
    return;
  const message = `every ${spell("read")} returns a collection, such as ${abbreviateText(firstAnswer.event.value ?? nullLiteral)}, but no operation writes one`;
  throw new HistoryParseError(
    firstAnswer.line,
    `${message}. This looks like another data type, and only registers can be checked`,
  );
}

/** Converts Jepsen's operation maps to history events. Throws a {@link HistoryParseError}. */
export function readJepsen(
  maps: Iterable<Edn>,
  notation: Notation,
  initialValues: readonly RegisterValue[] | undefined,
): ParsedHistoryLines {
  const operations: Operation[] = [];
  for (const element of maps) {
    const operation = parseOperation(element, notation);
    if (operation !== undefined) operations.push(operation);
  }
  const resolveRegister = createRegisterResolver(operations, notation);
  const lines = operations.map((operation, position) => ({
    event: toHistoryEvent(resolveRegister(operation), notation, position),
    line: operation.line,
  }));
  rejectNonRegisterReads(lines, notation, initialValues);
  return lines;
}
