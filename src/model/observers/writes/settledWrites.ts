/**
 * Acknowledged writes that every member has stored. There can be millions, so only their log positions are kept, as
 * ranges. They can still be lost later, if disks are wiped or members are removed.
 */
import { logIndex, type Term } from "../../../base/ids.ts";
import { addToRanges, type IntegerRange } from "../../../base/rangeSet.ts";
import type { Version } from "../../protocol/item.ts";

/** Disjoint ranges in ascending order, by term. */
export type SettledWrites = Map<Term, IntegerRange[]>;

/** Tests a log position. Within a term it must hold for a prefix of the indexes, as "some log has this entry" does. */
export type VersionTest = (version: Version) => boolean;

/** Beyond these limits the oldest terms and ranges are forgotten, and losing them is no longer counted. */
const MAX_TERMS = 2_000;
const MAX_RANGES_PER_TERM = 20_000;

export function addSettledWrite(settledWrites: SettledWrites, { term, logIndex: index }: Version): void {
  const ranges = settledWrites.get(term) ?? [];
  if (ranges.length === 0) settledWrites.set(term, ranges);
  if (settledWrites.size > MAX_TERMS) settledWrites.delete(settledWrites.keys().next().value ?? term);
  addToRanges(ranges, index);
  if (ranges.length > MAX_RANGES_PER_TERM) ranges.shift();
}

/** Returns false if the write was not among the settled writes. */
export function removeSettledWrite(settledWrites: SettledWrites, { term, logIndex: index }: Version): boolean {
  const ranges = settledWrites.get(term) ?? [];
  const position = ranges.findLastIndex(({ first }) => first <= index);
  const range = ranges[position];
  if (range === undefined || range.last < index) return false;
  const parts = [
    { first: range.first, last: index - 1 },
    { first: index + 1, last: range.last },
  ];
  ranges.splice(position, 1, ...parts.filter(({ first, last }) => first <= last));
  return true;
}

/** Finds the highest index of a term that passes the test, by binary search. */
function findLastKept(term: Term, ranges: readonly IntegerRange[], isKept: VersionTest): number {
  let [low, high] = [(ranges[0]?.first ?? 1) - 1, ranges.at(-1)?.last ?? 0];
  if (isKept({ term, logIndex: logIndex(high) })) return high;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (isKept({ term, logIndex: logIndex(middle) })) low = middle;
    else high = middle - 1;
  }
  return low;
}

export function countSettledUnless(settledWrites: SettledWrites, isKept: VersionTest): number {
  let count = 0;
  for (const [term, ranges] of settledWrites) {
    const lastKeptIndex = findLastKept(term, ranges, isKept);
    for (const { first, last } of ranges) count += Math.max(0, last - Math.max(lastKeptIndex, first - 1));
  }
  return count;
}

/** Removes the settled writes that fail the test, and returns their number. */
export function dropSettledUnless(settledWrites: SettledWrites, isKept: VersionTest): number {
  const count = countSettledUnless(settledWrites, isKept);
  if (count === 0) return 0;
  for (const [term, ranges] of settledWrites) {
    const lastKeptIndex = findLastKept(term, ranges, isKept);
    const remaining = ranges.filter(({ first }) => first <= lastKeptIndex);
    settledWrites.set(
      term,
      remaining.map(({ first, last }) => ({ first, last: Math.min(last, lastKeptIndex) })),
    );
  }
  return count;
}
