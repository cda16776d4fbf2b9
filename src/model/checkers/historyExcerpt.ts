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
  const found = findLinearization(register, String(initial));
  return found === false ? false : found?.map(({ process }) => Number(process));
}

/** The writes that a read may have seen. Showing the read without them would invent a violation. */
function findSources(read: ItemOperation, all: Operations): Operations {
  if (read.kind !== "read") return [];
  const writes = all.filter(
    (write) =>
      write.kind === "write" && canTakeEffect(write) && write.value === read.value && write.startedAt <= endOf(read),
  );
  return writes.filter(
    (write) => !writes.some((later) => endOf(write) < later.startedAt && endOf(later) < read.startedAt),
  );
}

/** Removes every operation that the violation does not need. The newest go first, so the first violation remains. */
function minimiseConflict(all: Operations, initial: number): Operations {
  let conflict = all.filter(canTakeEffect);
  const tryWithout = (operation: ItemOperation): void => {
    const rest = conflict.filter((other) => other !== operation);
    if (solve(rest, initial) === false) conflict = rest;
  };
  for (const operation of conflict.toReversed()) if (operation.kind === "read") tryWithout(operation);
  const sources = new Set(conflict.flatMap((operation) => findSources(operation, all)));
  for (const operation of conflict.toReversed())
    if (operation.kind === "write" && !sources.has(operation)) tryWithout(operation);
  return conflict;
}

/** The first violation, and as many of the newest operations as fit, so that the user sees what they have just done. */
function excerptWithConflict(all: Operations, initial: number): HistoryExcerpt {
  const conflict = minimiseConflict(all, initial);
  let shown = new Set(conflict);
  for (const operation of all.toReversed()) {
    if (shown.size >= MAX_EXCERPT_OPERATIONS) break;
    const more = new Set([...shown, operation, ...findSources(operation, all)]);
    if (more.size <= MAX_EXCERPT_OPERATIONS) shown = more;
  }
  const operations = all.filter((operation) => shown.has(operation));
  return { operations, initial, solution: { kind: "conflict", conflict: conflict.map(({ id }) => id) } };
}

/** The operations that took effect last, starting from the value that the earlier operations left. */
function excerptOfSequence(all: Operations, initial: number, sequence: readonly number[]): HistoryExcerpt {
  const placed = sequence.flatMap((id) => all.find((operation) => operation.id === id) ?? []);
  const times = new Map<ItemOperation, number>();
  let time = 0;
  for (const operation of placed) {
    time = Math.max(time, operation.startedAt);
    times.set(operation, time);
  }
  for (const operation of all) if (!times.has(operation)) times.set(operation, operation.startedAt);
  const newest = [...times].sort(([, a], [, b]) => a - b).slice(-MAX_EXCERPT_OPERATIONS);
  const shown = new Set(newest.map(([{ id }]) => id));
  return {
    operations: all.filter(({ id }) => shown.has(id)),
    initial: placed.findLast(({ id }) => !shown.has(id))?.value ?? initial,
    solution: { kind: "linearizable", sequence: sequence.filter((id) => shown.has(id)) },
  };
}

/** Solves the history of an item whose first value was `initial`. `all` is sorted by start time. */
export function selectExcerpt(all: Operations, initial: number): HistoryExcerpt {
  const sequence = solve(all, initial);
  if (sequence === undefined) return { operations: [], initial, solution: { kind: "undecided" } };
  return sequence === false ? excerptWithConflict(all, initial) : excerptOfSequence(all, initial, sequence);
}
