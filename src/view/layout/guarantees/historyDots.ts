/** The dots of the history diagram. Each marks when an operation took effect, and together they imply a sequence. */
import { canTakeEffect } from "../../../model/protocol/guarantees/itemHistory.ts";
import type { HistoryBar } from "./historyBars.ts";

/** How far beyond its bar the dot of a write rests if the write never took effect. */
export const NEVER_OFFSET_EM = 1.2;

export interface HistoryDot {
  readonly bar: HistoryBar;
  /** The position in em. Beyond the end of its bar, the dot means that the write never took effect. */
  readonly x: number;
}

/** An operation at its place in the sequence. */
export interface SequenceStep extends HistoryDot {
  /** The value of a single replica after this step. A read is explained if it returned this value. */
  readonly registerValue: number;
}

export function isDotOutsideBar({ bar, x }: HistoryDot): boolean {
  return x > bar.right;
}

export function isUnexplained({ bar, registerValue }: SequenceStep): boolean {
  return bar.operation.value !== registerValue;
}

/** Moves a dot as close to `x` as it may go. Only a write without an outcome can leave its bar. */
export function placeDot(bar: HistoryBar, x: number): HistoryDot {
  if (x > bar.right && bar.operation.endedAt === undefined) return { bar, x: bar.right + NEVER_OFFSET_EM };
  return { bar, x: Math.min(bar.right, Math.max(bar.left, x)) };
}

export function centreDots(bars: readonly HistoryBar[]): readonly HistoryDot[] {
  return bars
    .filter(({ operation }) => canTakeEffect(operation))
    .map((bar) => ({ bar, x: (bar.left + bar.right) / 2 }));
}

/** Applies the operations to a single replica, from the leftmost dot to the rightmost. */
export function applyDots(dots: readonly HistoryDot[], initial: number): readonly SequenceStep[] {
  let registerValue = initial;
  return dots
    .filter((dot) => !isDotOutsideBar(dot))
    .sort((a, b) => a.x - b.x)
    .map((dot) => {
      if (dot.bar.operation.kind === "write") registerValue = dot.bar.operation.value ?? registerValue;
      return { ...dot, registerValue };
    });
}

/** Spreads the dots over their bars in the given sequence of ids. Writes that it omits never took effect. */
export function arrangeDots(bars: readonly HistoryBar[], sequence: readonly number[]): readonly HistoryDot[] {
  const sorted = sequence.flatMap((id) => bars.find(({ operation }) => operation.id === id) ?? []);
  const positions = new Map<HistoryBar, number>();
  let x = 0;
  for (const [index, bar] of sorted.entries()) {
    const earliest = Math.max(x, bar.left);
    // Leave an equal share of the space for each dot that must still fit before the end of a later bar.
    x =
      earliest +
      Math.min(...sorted.slice(index).map(({ right }, stepsBetween) => (right - earliest) / (stepsBetween + 2)));
    positions.set(bar, x);
  }
  return centreDots(bars).map(({ bar }) => placeDot(bar, positions.get(bar) ?? Number.POSITIVE_INFINITY));
}

/** Moves a dot just past the next dot or end of a bar, so that the keyboard can reach every possible sequence. */
export function stepDot({ bar, x }: HistoryDot, dots: readonly HistoryDot[], direction: 1 | -1): HistoryDot {
  const marks = dots
    .flatMap((dot) => [dot.bar.left, dot.bar.right, ...(dot.bar === bar ? [] : [dot.x])])
    .filter((markX) => markX >= bar.left && markX <= bar.right)
    .sort((a, b) => a - b);
  const stops = marks.slice(1).map((markX, index) => (markX + (marks[index] ?? markX)) / 2);
  const next = direction > 0 ? stops.find((stop) => stop > x) : stops.findLast((stop) => stop < x);
  return placeDot(bar, next ?? direction * Number.POSITIVE_INFINITY);
}
