/**
 * Chooses the log indexes of the strips. A strip is the row of squares that draws a replica's log: its newest entries,
 * and a few places where logs begin to differ or end early.
 */
import { type LogIndex, logIndex, type Term } from "../../../base/ids.ts";
import { type Log, lastLogIndex, lastLogTerm, termAt } from "../../replica/log.ts";

/** Number of squares in a strip. */
export const STRIP_LENGTH = 10;
/** Distances of the log indexes that a strip shows around a place where logs differ: before it, itself, after it. */
const CONTEXT_OFFSETS = [-1, 0, 1];
/** Maximum number of places where logs differ or end in a strip. The remaining squares show the newest entries. */
const MAX_POINTS_OF_INTEREST = 2;

/** The first index at which two logs hold different entries; undefined if one log is the beginning of the other. */
export function firstDifferingIndex(firstLog: Log, secondLog: Log): number | undefined {
  const differsAt = (index: number) => {
    const [a, b] = [termAt(firstLog, index), termAt(secondLog, index)];
    return a !== undefined && b !== undefined && a !== b;
  };
  let differingIndex = Math.min(lastLogIndex(firstLog), lastLogIndex(secondLog));
  if (!differsAt(differingIndex)) return undefined;
  // Logs that agree at an index agree before it (Log Matching), so halving finds where they begin to differ.
  let agreeingIndex = Math.max(firstLog.snapshot.lastIncludedIndex, secondLog.snapshot.lastIncludedIndex) - 1;
  while (differingIndex - agreeingIndex > 1) {
    const middle = Math.floor((agreeingIndex + differingIndex) / 2);
    if (differsAt(middle)) differingIndex = middle;
    else agreeingIndex = middle;
  }
  return differingIndex;
}

/** Log indexes before `start` that are worth showing: where logs begin to differ, then where they end, in order. */
function findNotableIndexes(logs: readonly Log[], reference: Log, start: number): readonly number[] {
  const partings = logs.flatMap((log) => firstDifferingIndex(log, reference) ?? []).sort((a, b) => a - b);
  const logEnds = logs.map((log) => lastLogIndex(log)).sort((a, b) => a - b);
  return [...partings.slice(0, 1), ...logEnds].filter((index) => index < start && index > 0);
}

/** The log indexes that all strips show, the lowest first. `reference` is the log that the other replicas follow. */
export function stripIndices(logs: readonly Log[], reference: Log): readonly LogIndex[] {
  const newest = Math.max(...logs.map((log) => lastLogIndex(log)));
  const last = Math.max(newest + 1, STRIP_LENGTH);
  const indexes = new Set<number>();
  let groupCount = 0;
  for (const index of findNotableIndexes(logs, reference, last - STRIP_LENGTH + 1)) {
    if (groupCount === MAX_POINTS_OF_INTEREST) break;
    if (indexes.has(index)) continue;
    for (const offset of CONTEXT_OFFSETS) if (index + offset > 0) indexes.add(index + offset);
    groupCount += 1;
  }
  for (let index = last; indexes.size < STRIP_LENGTH; index -= 1) indexes.add(index);
  return [...indexes].sort((a, b) => a - b).map((index) => logIndex(index));
}

/** The earliest terms in which the logs end, as many as a strip has places for. */
export function listLogEndTerms(logs: readonly Log[]): readonly Term[] {
  const terms = new Set(logs.map((log) => lastLogTerm(log)).filter((term) => term > 0));
  return [...terms].sort((a, b) => a - b).slice(0, MAX_POINTS_OF_INTEREST);
}
