/**
 * Chooses the few operations that the history diagram shows. Cutting a history at an arbitrary point could hide a
 * violation or invent one, so the whole history is solved first and the excerpt is derived from the solution.
 */
import { canTakeEffect, type HistoryExcerpt, type ItemOperation } from "../protocol/guarantees/itemHistory.ts";
import { findLinearization } from "./offlineLinearizability.ts";
import type { HistoryOperation } from "./operationHistory.ts";

/** An excerpt is longer only if its conflict alone has more operations. */
export const MAX_EXCERPT_OPERATIONS = 8;

type Operations = readonly ItemOperation[];

const endOf = ({ endedAt }: ItemOperation): number => endedAt ?? Number.POSITIVE_INFINITY;

/** Returns ids in a sequence that explains every read; false if there is none, and undefined if that is undecided. */
function solve(operations: Operations, initial: number): readonly number[] | false | undefined {
  const register = operations.filter(canTakeEffect).map(
    (operation): HistoryOperation => ({
      process: String(operation.id),
      kind: operation.kind === "read" ? "get" : "put",
      id: "",
      value: String(operation.value),
      startedAt: operation.startedAt,
      endedAt: endOf(operation),
    }),
  );
  const linearization = findLinearization(register, String(initial));
  return linearization === false ? false : linearization?.map(({ process }) => Number(process));
}

/** The writes that a read may have seen. Showing the read without them would invent a violation. */
function findSources(read: ItemOperation, operations: Operations): Operations {
  if (read.kind !== "read") return [];
  const writes = operations.filter(
    (write) =>
      write.kind === "write" && canTakeEffect(write) && write.value === read.value && write.startedAt <= endOf(read),
  );
  return writes.filter(
    (write) => !writes.some((laterWrite) => endOf(write) < laterWrite.startedAt && endOf(laterWrite) < read.startedAt),
  );
}

/** Removes every operation that the violation does not need. The newest go first, so the first violation remains. */
function minimiseConflict(operations: Operations, initial: number): Operations {
  let conflict = operations.filter(canTakeEffect);
  const tryWithout = (operation: ItemOperation): void => {
    const remaining = conflict.filter((otherOperation) => otherOperation !== operation);
    if (solve(remaining, initial) === false) conflict = remaining;
  };
  for (const operation of conflict.toReversed()) if (operation.kind === "read") tryWithout(operation);
  const sources = new Set(conflict.flatMap((operation) => findSources(operation, operations)));
  for (const operation of conflict.toReversed())
    if (operation.kind === "write" && !sources.has(operation)) tryWithout(operation);
  return conflict;
}

/** The first violation, and as many of the newest operations as fit, so that the user sees what they have just done. */
function excerptWithConflict(allOperations: Operations, initial: number): HistoryExcerpt {
  const conflict = minimiseConflict(allOperations, initial);
  let excerpt = new Set(conflict);
  for (const operation of allOperations.toReversed()) {
    if (excerpt.size >= MAX_EXCERPT_OPERATIONS) break;
    const extendedExcerpt = new Set([...excerpt, operation, ...findSources(operation, allOperations)]);
    if (extendedExcerpt.size <= MAX_EXCERPT_OPERATIONS) excerpt = extendedExcerpt;
  }
  const operations = allOperations.filter((operation) => excerpt.has(operation));
  return { operations, initial, solution: { kind: "conflict", conflict: conflict.map(({ id }) => id) } };
}

/** The operations that took effect last, starting from the value that the earlier operations left. */
function excerptOfSequence(operations: Operations, initial: number, sequence: readonly number[]): HistoryExcerpt {
  const orderedOperations = sequence.flatMap((id) => operations.find((operation) => operation.id === id) ?? []);
  const timeByOperation = new Map<ItemOperation, number>();
  let time = 0;
  for (const operation of orderedOperations) {
    time = Math.max(time, operation.startedAt);
    timeByOperation.set(operation, time);
  }
  for (const operation of operations)
    if (!timeByOperation.has(operation)) timeByOperation.set(operation, operation.startedAt);
  const newest = [...timeByOperation].sort(([, a], [, b]) => a - b).slice(-MAX_EXCERPT_OPERATIONS);
  const includedIds = new Set(newest.map(([{ id }]) => id));
  return {
    operations: operations.filter(({ id }) => includedIds.has(id)),
    initial: orderedOperations.findLast(({ id }) => !includedIds.has(id))?.value ?? initial,
    solution: { kind: "linearizable", sequence: sequence.filter((id) => includedIds.has(id)) },
  };
}

/** Solves the history of an item whose first value was `initial`. `operations` is sorted by start time. */
export function selectExcerpt(operations: Operations, initial: number): HistoryExcerpt {
  const sequence = solve(operations, initial);
  if (sequence === undefined) return { operations: [], initial, solution: { kind: "undecided" } };
  return sequence === false
    ? excerptWithConflict(operations, initial)
    : excerptOfSequence(operations, initial, sequence);
}
