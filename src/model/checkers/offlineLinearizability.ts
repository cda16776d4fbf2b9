/**
 * Checks whether a complete history is linearizable. The method is from Wing and Gong, "Testing and verifying
 * concurrent objects" (JPDC 17, 1993), with Lowe's memory of the configurations that have been tried ("Testing for
 * linearizability", CCPE 29, 2017). It searches for an order of each register's operations, so several writes may have
 * the same value, and may take exponential time. The checker that works during a run is tested against it.
 */
import { assertDefined } from "../../base/assert.ts";
import { findImpossibleRead } from "./impossibleRead.ts";
import type { HistoryOperation, RegisterValue } from "./operationHistory.ts";

export type HistoryVerdict =
  | { readonly linearizable: true }
  | NonLinearizableResult
  /** The search for this register was given up, because too many operations overlap. */
  | { readonly linearizable: undefined; readonly key: string };

/**
 * A history that no order of its operations explains. There is an order for all that happened before the end of
 * `answer`, and none that includes this end. If no search has shown that, `answer` is impossible in every order.
 */
interface NonLinearizableResult {
  readonly linearizable: false;
  readonly answer: HistoryOperation;
  /** Values that the register may have had when that operation ended; empty if these were not searched for. */
  readonly possibleValues: readonly RegisterValue[];
}

export interface HistoryOptions {
  /** Returns a register's value before its first operation; undefined if unknown, as for all without this function. */
  readonly initially?: (id: string) => RegisterValue | undefined;
  /** True if the unknown first value of a register may have been `value`. Without this function, any may. */
  readonly mayBegin?: (id: string, value: RegisterValue) => boolean;
  /** Maximum number of configurations for each register; then the search is given up. */
  readonly limit?: number;
  /** Called every now and then; the search ends if it returns true. */
  readonly isOver?: () => boolean;
}

const DEFAULT_LIMIT = 5_000_000;
/** The typical length of a configuration's cache key, in characters. At the default limit, the keys take 500 MB. */
const TYPICAL_KEY_LENGTH = 100;
/** The configuration limit of the first pass, so that a slow register does not hide a violation in another register. */
const FIRST_PASS_LIMIT = 10_000;
/** Steps of a search between two calls of `isOver`. */
const STEPS_PER_ABORT_CHECK = 1_024;

/** Stands for a register's first value as long as it is unknown. The first read tells the value. */
const UNKNOWN = Symbol("unknown");
type State = RegisterValue | typeof UNKNOWN;

interface InitialValue {
  readonly initial: RegisterValue | undefined;
  readonly mayBegin: (value: RegisterValue) => boolean;
}

/** The start or the end of an operation, in a linked list without the operations that the order contains. */
interface Point {
  readonly operation: IndexedOperation;
  readonly isEnd: boolean;
  previous: Point | undefined;
  next: Point | undefined;
}

interface IndexedOperation extends HistoryOperation {
  readonly index: number;
  start: Point | undefined;
  end: Point | undefined;
}

function timeOf({ operation, isEnd }: Point): number {
  return isEnd ? operation.endedAt : operation.startedAt;
}

/** The order of two points in time. Starts come first at the same instant, since such operations are concurrent. */
function comparePoints(a: Point, b: Point): number {
  return timeOf(a) - timeOf(b) || Number(a.isEnd) - Number(b.isEnd) || a.operation.index - b.operation.index;
}

/** Omits writes without an outcome whose value nobody has read, since they may never have taken effect. */
function dropUnobservedWrites(operations: readonly HistoryOperation[]): readonly HistoryOperation[] {
  const observedValues = new Set<RegisterValue | undefined>(
    operations.map(({ kind, value, expected }) => (kind === "get" ? value : expected)),
  );
  return operations.filter(({ endedAt, value }) => Number.isFinite(endedAt) || observedValues.has(value));
}

/** True for a read of the current value. If any order continues from here, one continues with this read. */
function readsCurrentValue(state: State, { kind, value }: HistoryOperation): boolean {
  return kind === "get" && state === value;
}

/** An operation in the order found so far, with the state before it. */
interface LinearizedOperation {
  readonly operation: IndexedOperation;
  readonly state: State;
  readonly orderedEnd: number;
}

/** The search for an order of one register's operations. */
class Search {
  readonly #head: { next: Point | undefined };
  readonly #stack: LinearizedOperation[] = [];
  readonly #isOver: () => boolean;
  readonly #mayBegin: InitialValue["mayBegin"];
  readonly #limit: number;
  /** The configurations that have been tried: the operations in the order, and the value that they leave. */
  readonly #visitedConfigurations = new Set<string>();
  #keyCharacters = 0;
  readonly #numbers = new Map<State, number>();
  #state: State;
  /** Number of operations with an end that are not in the order yet. */
  #unorderedCount: number;
  /** One past the index of the last operation in the linearization. */
  #orderedEnd = 0;
  /** The latest end of an operation that no order could include, and the values that the register may have had then. */
  #blockingEnd: Point | undefined;
  readonly #valuesAtBlockingEnd = new Set<State>();

  constructor(
    operations: readonly HistoryOperation[],
    { initial, mayBegin }: InitialValue,
    limit: number,
    isOver: () => boolean,
  ) {
    const indexedOperations: IndexedOperation[] = [...operations]
      .sort((a, b) => a.startedAt - b.startedAt)
      .map((operation, index) => ({ ...operation, index, start: undefined, end: undefined }));
    this.#head = { next: linkPoints(indexedOperations) };
    this.#unorderedCount = indexedOperations.filter(({ end }) => end !== undefined).length;
    this.#state = initial === undefined ? UNKNOWN : initial;
    this.#mayBegin = mayBegin;
    this.#limit = limit;
    this.#isOver = isOver;
  }

  /** Searches for an order. Returns true if there is one, and undefined if the search was given up. */
  run(): boolean | undefined {
    let point = this.#firstToTry();
    for (let step = 1; this.#unorderedCount > 0; step += 1) {
      if (this.#isFull() || (step % STEPS_PER_ABORT_CHECK === 0 && this.#isOver())) return undefined;
      if (point !== undefined && !point.isEnd) {
        const { operation } = point;
        if (this.#tryToPlace(operation)) point = this.#firstToTry();
        else point = readsCurrentValue(this.#state, operation) ? undefined : point.next;
        continue;
      }
      // An operation has ended that is not in the order, so the last decision was wrong.
      if (point !== undefined) this.#noteBlocked(point);
      const last = this.#stack.pop();
      if (last === undefined) return false;
      this.#backtrack(last);
      point = readsCurrentValue(last.state, last.operation) ? undefined : last.operation.start?.next;
    }
    return true;
  }

  #isFull(): boolean {
    return this.#visitedConfigurations.size > this.#limit || this.#keyCharacters > this.#limit * TYPICAL_KEY_LENGTH;
  }

  /** The order that {@link run} has found. */
  linearization(): readonly HistoryOperation[] {
    return this.#stack.map(({ operation }) => operation);
  }

  /** The result after {@link run} has found no order. */
  describeFailure(): NonLinearizableResult {
    const {
      index: _,
      start: _start,
      end: _end,
      ...answer
    } = assertDefined(this.#blockingEnd, "an end in the way").operation;
    const possibleValues = [...this.#valuesAtBlockingEnd].filter((state) => state !== UNKNOWN);
    return { linearizable: false, answer, possibleValues };
  }

  /** The next operation to try: a read of the current value if there is one, else the first. */
  #firstToTry(): Point | undefined {
    for (let point = this.#head.next; point !== undefined && !point.isEnd; point = point.next) {
      if (readsCurrentValue(this.#state, point.operation)) return point;
    }
    return this.#head.next;
  }

  /** True if `operation` can happen with the register's present value. */
  #matchesValue({ kind, value, expected }: HistoryOperation): boolean {
    const requiredValue = kind === "get" ? value : expected;
    if (requiredValue === undefined || this.#state === requiredValue) return true;
    return this.#state === UNKNOWN && this.#mayBegin(requiredValue);
  }

  #tryToPlace(operation: IndexedOperation): boolean {
    if (!this.#matchesValue(operation)) return false;
    const orderedEnd = Math.max(this.#orderedEnd, operation.index + 1);
    if (!this.#isNew(operation.value, operation, orderedEnd)) return false;
    this.#stack.push({ operation, state: this.#state, orderedEnd: this.#orderedEnd });
    this.#state = operation.value;
    this.#orderedEnd = orderedEnd;
    for (const point of [operation.start, operation.end]) if (point !== undefined) this.#unlink(point);
    if (operation.end !== undefined) this.#unorderedCount -= 1;
    return true;
  }

  /** Remembers the configuration after `next` by the operations that are left. Returns false if it was tried before. */
  #isNew(state: State, next: IndexedOperation, orderedEnd: number): boolean {
    let key = `${this.#numberOf(state)}:${orderedEnd}`;
    for (let point = this.#head.next; point !== undefined; point = point.next) {
      const { isEnd, operation } = point;
      if (isEnd || operation === next) continue;
      if (operation.index >= orderedEnd) break;
      key += `,${operation.index}`;
    }
    this.#keyCharacters += key.length;
    const previousSize = this.#visitedConfigurations.size;
    return this.#visitedConfigurations.add(key).size > previousSize;
  }

  #numberOf(state: State): number {
    const stateNumber = this.#numbers.get(state);
    if (stateNumber !== undefined) return stateNumber;
    this.#numbers.set(state, this.#numbers.size);
    return this.#numbers.size - 1;
  }

  #backtrack({ operation, state, orderedEnd }: LinearizedOperation): void {
    this.#state = state;
    this.#orderedEnd = orderedEnd;
    for (const point of [operation.end, operation.start]) if (point !== undefined) this.#relink(point);
    if (operation.end !== undefined) this.#unorderedCount += 1;
  }

  #unlink(point: Point): void {
    if (point.previous === undefined) this.#head.next = point.next;
    else point.previous.next = point.next;
    if (point.next !== undefined) point.next.previous = point.previous;
  }

  #relink(point: Point): void {
    if (point.previous === undefined) this.#head.next = point;
    else point.previous.next = point;
    if (point.next !== undefined) point.next.previous = point;
  }

  #noteBlocked(end: Point): void {
    const comparison = this.#blockingEnd === undefined ? 1 : comparePoints(end, this.#blockingEnd);
    if (comparison < 0) return;
    if (comparison > 0) this.#valuesAtBlockingEnd.clear();
    this.#blockingEnd = end;
    this.#valuesAtBlockingEnd.add(this.#state);
  }
}

/** Links all starts and ends in the order of time, and returns the first. */
function linkPoints(operations: readonly IndexedOperation[]): Point | undefined {
  const points: Point[] = [];
  for (const operation of operations) {
    operation.start = { operation, isEnd: false, previous: undefined, next: undefined };
    points.push(operation.start);
    if (!Number.isFinite(operation.endedAt)) continue;
    operation.end = { operation, isEnd: true, previous: undefined, next: undefined };
    points.push(operation.end);
  }
  points.sort(comparePoints);
  for (const [position, point] of points.entries()) {
    point.previous = points[position - 1];
    point.next = points[position + 1];
  }
  return points[0];
}

/**
 * Returns one register's operations in an order that explains every read, without the writes that need not have taken
 * effect. Returns false if there is no such order, and undefined if a short search did not decide that.
 */
export function findLinearization(
  operations: readonly HistoryOperation[],
  initial: RegisterValue,
): readonly HistoryOperation[] | false | undefined {
  const search = new Search(
    dropUnobservedWrites(operations),
    { initial, mayBegin: () => true },
    FIRST_PASS_LIMIT,
    () => false,
  );
  return search.run() && search.linearization();
}

function byKey(operations: readonly HistoryOperation[]): ReadonlyMap<string, readonly HistoryOperation[]> {
  const keys = new Map<string, HistoryOperation[]>();
  for (const operation of operations) {
    const keyOperations = keys.get(operation.id);
    if (keyOperations === undefined) keys.set(operation.id, [operation]);
    else keyOperations.push(operation);
  }
  return keys;
}

/** The operations as far as they are known just before the time `end`. */
function operationsBefore(end: number, operations: readonly HistoryOperation[]): readonly HistoryOperation[] {
  return operations.flatMap((operation) => {
    if (operation.endedAt < end) return [operation];
    const isOpen = operation.kind !== "get" && operation.startedAt <= end;
    return isOpen ? [{ ...operation, endedAt: Number.POSITIVE_INFINITY }] : [];
  });
}

/**
 * Searches for an order of the operations that explains every answer, separately for each register. Each operation
 * takes effect between its start and its end.
 */
export function checkHistory(operations: readonly HistoryOperation[], options: HistoryOptions = {}): HistoryVerdict {
  const { initially, mayBegin = () => true, limit = DEFAULT_LIMIT, isOver = () => false } = options;
  /** Returns true if there is an order, and undefined if the search was given up. */
  const search = (keyOperations: readonly HistoryOperation[], initialValue: InitialValue, maxSteps = limit) => {
    const searcher = new Search(dropUnobservedWrites(keyOperations), initialValue, maxSteps, isOver);
    const isLinearizable = searcher.run();
    return isLinearizable === false ? searcher.describeFailure() : isLinearizable;
  };
  /** Searches for a short time. If that decides nothing, it looks for an impossible answer, and searches up to that. */
  const decideSoon = (keyOperations: readonly HistoryOperation[], initialValue: InitialValue) => {
    const result = search(keyOperations, initialValue, Math.min(FIRST_PASS_LIMIT, limit));
    const answer =
      result === undefined ? findImpossibleRead(keyOperations, initialValue.initial, initialValue.mayBegin) : undefined;
    if (answer === undefined) return result;
    const prefixResult = search(operationsBefore(answer.endedAt, keyOperations), initialValue);
    return typeof prefixResult === "object"
      ? prefixResult
      : ({ linearizable: false, answer, possibleValues: [] } as const);
  };
  let first: NonLinearizableResult | undefined;
  let undecidedKeys = [...byKey(operations)];
  for (const decide of [decideSoon, search]) {
    undecidedKeys = undecidedKeys.filter(([key, keyOperations]) => {
      const result = decide(keyOperations, { initial: initially?.(key), mayBegin: (value) => mayBegin(key, value) });
      if (typeof result === "object" && !(first !== undefined && first.answer.endedAt <= result.answer.endedAt)) {
        first = result;
      }
      return result === undefined;
    });
    if (first !== undefined) return first;
  }
  const [undecided] = undecidedKeys;
  return undecided === undefined ? { linearizable: true } : { linearizable: undefined, key: undecided[0] };
}
