/** Sets of integers that are mostly consecutive, stored as ranges. */

/** Both ends are included. */
export interface IntegerRange {
  first: number;
  last: number;
}

/** Disjoint ranges in ascending order. */
export type RangeSet = readonly Readonly<IntegerRange>[];

/** Adds `value` in place. This is fastest near the end of the set. */
export function addToRanges(ranges: IntegerRange[], value: number): void {
  const position = ranges.findLastIndex(({ first }) => first <= value);
  const [previous, next] = [ranges[position], ranges[position + 1]];
  if (previous !== undefined && value <= previous.last) return;
  const isJoinedToNext = next?.first === value + 1;
  if (isJoinedToNext) ranges.splice(position + 1, 1);
  const last = isJoinedToNext ? next.last : value;
  if (previous?.last === value - 1) previous.last = last;
  else ranges.splice(position + 1, 0, { first: value, last });
}

export function isInRanges(set: RangeSet, value: number): boolean {
  return set.some(({ first, last }) => first <= value && value <= last);
}

export function countInRanges(set: RangeSet): number {
  return set.reduce((count, { first, last }) => count + last - first + 1, 0);
}

export function uniteRanges(sets: readonly RangeSet[]): RangeSet {
  const merged: IntegerRange[] = [];
  for (const { first, last } of sets.flat().sort((a, b) => a.first - b.first)) {
    const previous = merged.at(-1);
    if (previous !== undefined && first <= previous.last + 1) previous.last = Math.max(previous.last, last);
    else merged.push({ first, last });
  }
  return merged;
}

export function subtractRanges(set: RangeSet, removed: RangeSet): RangeSet {
  const remaining: IntegerRange[] = [];
  let next = 0;
  for (let { first, last } of set) {
    for (let gap = removed[next]; gap !== undefined && gap.first <= last; gap = removed[next]) {
      if (gap.first > first) remaining.push({ first, last: gap.first - 1 });
      first = Math.max(first, gap.last + 1);
      if (gap.last > last) break;
      next += 1;
    }
    if (first <= last) remaining.push({ first, last });
  }
  return remaining;
}

export function intersectRanges(a: RangeSet, b: RangeSet): RangeSet {
  return subtractRanges(a, subtractRanges(a, b));
}
