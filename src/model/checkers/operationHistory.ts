/**
 * Operations as clients saw them, for history files. A process does one operation at a time, and starts none after an
 * operation with an unknown outcome.
 */

/** Content of a register: the name of the write that put it there; null if the register is empty. */
export type RegisterValue = string | null;

/** The start or the outcome of an operation in a history file. Searches are omitted: they concern many registers. */
export interface HistoryEvent {
  readonly process: string;
  /** `fail`: the operation certainly had no effect. `info`: its outcome is unknown. */
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly f: "get" | "put" | "delete" | "cas";
  readonly id: string;
  /** The value that a put or cas writes, in both its events, or that a successful get has read; null otherwise. */
  readonly value: RegisterValue;
  /** The value that a register must have for a compare-and-set (cas) to write; undefined for other operations. */
  readonly expected?: RegisterValue;
  /** Virtual time in microseconds. A history of Jepsen has the position of the event in the file instead. */
  readonly time: number;
}

export interface HistoryOperation {
  readonly process: string;
  readonly kind: "get" | "put" | "delete" | "cas";
  readonly id: string;
  readonly value: RegisterValue;
  /** The value that a compare-and-set found; undefined for other operations. */
  readonly expected?: RegisterValue;
  readonly startedAt: number;
  /**
   * Time of the end, in the unit of {@link HistoryEvent.time}. Infinity if the outcome is unknown: the operation may
   * take effect at any time, or never.
   */
  readonly endedAt: number;
  /** Number of the event in the history file that ended the operation, counted from 0. */
  readonly event?: number;
}

/** An event that contradicts earlier events of its process, so that the list of events is not a history. */
interface HistoryProblem {
  /** Number of the contradicting event, counted from 0. */
  readonly event: number;
  readonly message: string;
}

/** The operation between two events; undefined if it failed, or is a read without an answer. `event` numbers `end`. */
function operationOf(invoke: HistoryEvent, end?: HistoryEvent, event = 0): HistoryOperation | undefined {
  const { process, f: kind, id, time: startedAt } = invoke;
  const hasSucceeded = end?.type === "ok";
  if (end?.type === "fail" || (kind === "get" && !hasSucceeded)) return undefined;
  const value = kind === "get" && hasSucceeded ? end.value : invoke.value;
  const expectedField = invoke.expected === undefined ? {} : { expected: invoke.expected };
  const operation = { process, kind, id, value, ...expectedField, startedAt };
  return hasSucceeded
    ? { ...operation, endedAt: end.time, event }
    : { ...operation, endedAt: Number.POSITIVE_INFINITY };
}

/**
 * Makes operations from events, or returns the first event that contradicts earlier ones. Failed operations and reads
 * without an answer are omitted.
 */
export function pairHistoryEvents(events: readonly HistoryEvent[]): readonly HistoryOperation[] | HistoryProblem {
  const operations: (HistoryOperation | undefined)[] = [];
  const openInvocations = new Map<string, HistoryEvent>();
  for (const [position, event] of events.entries()) {
    const { process, type, f, id, time } = event;
    const invoke = openInvocations.get(process);
    const problem = (text: string) => ({ event: position, message: `process ${process} ${text}` });
    if (type === "invoke") {
      if (invoke !== undefined) return problem("invokes an operation before its previous operation has completed");
      if (f === "put" && event.value === null) return problem("invokes a put without a value");
      openInvocations.set(process, event);
      continue;
    }
    if (invoke === undefined) return problem("completes an operation that it never invoked");
    if (invoke.f !== f || invoke.id !== id) return problem(`invoked ${invoke.f} ${invoke.id} but completes ${f} ${id}`);
    if (time < invoke.time) return problem("completes an operation at an earlier time than it was invoked");
    openInvocations.delete(process);
    operations.push(operationOf(invoke, event, position));
  }
  for (const invoke of openInvocations.values()) operations.push(operationOf(invoke));
  return operations.filter((operation) => operation !== undefined);
}
