/**
 * A quick test for an answer that is wrong in every order of the operations: nobody wrote its value, or another value
 * had replaced it before the read began. It takes one pass, while a search for an order may take exponential time. A
 * history without such an answer may still be wrong.
 */
import type { HistoryOperation, RegisterValue } from "./operationHistory.ts";

/** The observation that the register had `value` at some time after `since`, before the operations that follow. */
interface ObservedValue {
  readonly value: RegisterValue;
  readonly since: number;
}

/** The two latest observations of different values: at least one of them differs from any value that is read later. */
function keepLatestTwo(latestValues: readonly ObservedValue[], next: ObservedValue): readonly ObservedValue[] {
  const latest = new Map<RegisterValue, ObservedValue>();
  for (const observed of [...latestValues, next].sort((a, b) => b.since - a.since)) {
    if (!latest.has(observed.value)) latest.set(observed.value, observed);
  }
  return [...latest.values()].slice(0, 2);
}

/**
 * The first impossible answer among `operations`, which are all on one register. `initial` is the register's first
 * value. If that is undefined, the first value is unknown, and `mayBegin` tells if it may have been a certain value.
 */
export function findImpossibleRead(
  operations: readonly HistoryOperation[],
  initial: RegisterValue | undefined,
  mayBegin: (value: RegisterValue) => boolean = () => true,
): HistoryOperation | undefined {
  const byStartTime = [...operations].sort((a, b) => a.startedAt - b.startedAt).values();
  const byEndTime = operations.filter(({ endedAt }) => Number.isFinite(endedAt)).sort((a, b) => a.endedAt - b.endedAt);
  const start = Number.NEGATIVE_INFINITY;
  let latestValues: readonly ObservedValue[] = initial === undefined ? [] : [{ value: initial, since: start }];
  /** For each value, the last time at which an operation may have written it. */
  const writeTimes = new Map<RegisterValue, number>(initial === undefined ? [] : [[initial, start]]);
  const seenBefore = new Map<HistoryOperation, readonly ObservedValue[]>();
  let next = byStartTime.next();
  for (const operation of byEndTime) {
    // An operation that starts at the time at which another ends overlaps it.
    for (; next.done !== true && next.value.startedAt <= operation.endedAt; next = byStartTime.next()) {
      const { kind, value, expected, endedAt } = next.value;
      seenBefore.set(next.value, latestValues);
      // A compare-and-set that writes the value that it expects needs another operation that wrote the value before.
      if (kind !== "get" && value !== expected)
        writeTimes.set(value, Math.max(writeTimes.get(value) ?? start, endedAt));
    }
    const observedValue = operation.kind === "get" ? operation.value : operation.expected;
    if (observedValue !== undefined) {
      const until = writeTimes.get(observedValue);
      if (until === undefined && initial === undefined && !mayBegin(observedValue)) return operation;
      const isOther = ({ value, since }: ObservedValue) =>
        value !== observedValue && (until === undefined || since > until);
      if (seenBefore.get(operation)?.some(isOther)) return operation;
    }
    seenBefore.delete(operation);
    latestValues = keepLatestTwo(latestValues, { value: operation.value, since: operation.startedAt });
  }
  return undefined;
}
