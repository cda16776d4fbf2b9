/**
 * Splits a run into intervals by who is leader: one replica, none during an election, or several during split brain.
 */
import type { Leadership } from "../../../model/protocol/frame.ts";

/** An interval with a constant set of leaders, in virtual microseconds. `to` is infinite for the last interval. */
export interface LeaderInterval {
  readonly from: number;
  readonly to: number;
  /** Leaders in this part of the run, the one with the highest term first; empty when nobody led. */
  readonly leaderships: readonly Leadership[];
}

interface LeadershipChange {
  readonly at: number;
  readonly leadership: Leadership;
  readonly isStart: boolean;
}

/** The parts of the run with their leaders, from its beginning on, without gaps or overlaps. */
export function buildLeaderIntervals(leaderships: readonly Leadership[]): readonly LeaderInterval[] {
  const intervals: LeaderInterval[] = [];
  const activeLeaderships = new Set<Leadership>();
  let from = 0;
  const closeInterval = (to: number) => {
    if (to > from) intervals.push({ from, to, leaderships: [...activeLeaderships].sort((a, b) => b.term - a.term) });
    from = to;
  };
  for (const change of listChanges(leaderships)) {
    closeInterval(change.at);
    if (change.isStart) activeLeaderships.add(change.leadership);
    else activeLeaderships.delete(change.leadership);
  }
  closeInterval(Number.POSITIVE_INFINITY);
  return intervals;
}

/** Beginnings and ends of leaderships in order of time. At the same instant, ends come first. */
function listChanges(leaderships: readonly Leadership[]): readonly LeadershipChange[] {
  const changes: LeadershipChange[] = [];
  for (const leadership of leaderships) {
    if (leadership.to !== undefined && leadership.to <= leadership.from) continue;
    changes.push({ at: leadership.from, leadership, isStart: true });
    if (leadership.to !== undefined) changes.push({ at: leadership.to, leadership, isStart: false });
  }
  return changes.sort((a, b) => a.at - b.at || Number(a.isStart) - Number(b.isStart));
}

/** `at` is in virtual microseconds. */
export function leaderIntervalAt(intervals: readonly LeaderInterval[], at: number): LeaderInterval | undefined {
  return intervals.find((interval) => interval.from <= at && at < interval.to);
}

/** Returns the intervals that overlap a range of virtual time. */
export function leaderIntervalsBetween(
  intervals: readonly LeaderInterval[],
  from: number,
  to: number,
): readonly LeaderInterval[] {
  return intervals.filter((interval) => interval.to > from && interval.from < to);
}

/** Gives each term the first row that is free when its leader takes over, so that its bar stays level. */
export function assignLeaderRows(intervals: readonly LeaderInterval[]): ReadonlyMap<number, number> {
  const rows = new Map<number, number>();
  for (const { leaderships } of intervals) {
    for (const { term } of leaderships) {
      if (rows.has(term)) continue;
      const takenRows = leaderships.map((leadership) => rows.get(leadership.term));
      rows.set(
        term,
        takenRows.findIndex((_, row) => !takenRows.includes(row)),
      );
    }
  }
  return rows;
}
