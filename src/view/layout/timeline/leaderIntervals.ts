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
  readonly begins: boolean;
}

/** The parts of the run with their leaders, from its beginning on, without gaps or overlaps. */
export function buildLeaderIntervals(leaderships: readonly Leadership[]): readonly LeaderInterval[] {
  const pieces: LeaderInterval[] = [];
  const leading = new Set<Leadership>();
  let from = 0;
  const close = (to: number) => {
    if (to > from) pieces.push({ from, to, leaderships: [...leading].sort((a, b) => b.term - a.term) });
    from = to;
  };
  for (const turn of listChanges(leaderships)) {
    close(turn.at);
    if (turn.begins) leading.add(turn.leadership);
    else leading.delete(turn.leadership);
  }
  close(Number.POSITIVE_INFINITY);
  return pieces;
}

/** Beginnings and ends of leaderships in order of time. At the same instant, ends come first. */
function listChanges(leaderships: readonly Leadership[]): readonly LeadershipChange[] {
  const turns: LeadershipChange[] = [];
  for (const leadership of leaderships) {
    if (leadership.to !== undefined && leadership.to <= leadership.from) continue;
    turns.push({ at: leadership.from, leadership, begins: true });
    if (leadership.to !== undefined) turns.push({ at: leadership.to, leadership, begins: false });
  }
  return turns.sort((a, b) => a.at - b.at || Number(a.begins) - Number(b.begins));
}

/** `at` is in virtual microseconds. */
export function leaderIntervalAt(pieces: readonly LeaderInterval[], at: number): LeaderInterval | undefined {
  return pieces.find((piece) => piece.from <= at && at < piece.to);
}

/** Returns the intervals that overlap a range of virtual time. */
export function leaderIntervalsBetween(
  pieces: readonly LeaderInterval[],
  from: number,
  to: number,
): readonly LeaderInterval[] {
  return pieces.filter((piece) => piece.to > from && piece.from < to);
}

/** Gives each term the first row that is free when its leader takes over, so that its bar stays level. */
export function assignLeaderRows(pieces: readonly LeaderInterval[]): ReadonlyMap<number, number> {
  const rows = new Map<number, number>();
  for (const { leaderships } of pieces) {
    for (const { term } of leaderships) {
      if (rows.has(term)) continue;
      const taken = leaderships.map((other) => rows.get(other.term));
      rows.set(
        term,
        taken.findIndex((_, row) => !taken.includes(row)),
      );
    }
  }
  return rows;
}
