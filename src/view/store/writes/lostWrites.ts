/** Counts the acknowledged writes that the screen calls lost (red), and those that it calls at risk (amber). */

import type { ModeCounts } from "../../../model/protocol/writes/modeCounts.ts";
import { type RunWithHistory, selectDrillResult } from "../drillResult.ts";
import type { RunState } from "../runState.ts";

export interface LossCounts {
  readonly total: number;
  /** The part of `total` that is still on some disk. */
  readonly doomed: number;
}

/** The number of acknowledged writes that are lost or will be, without those that a restore has recovered. */
export function countLostWrites({
  counters,
  doomedWrites,
}: Pick<RunState | ModeCounts, "counters" | "doomedWrites">): LossCounts {
  const { acknowledgedWritesLost = 0, writesRecovered = 0 } = counters ?? {};
  return { total: Math.max(0, acknowledgedWritesLost - writesRecovered) + doomedWrites, doomed: doomedWrites };
}

/** Disjoint counts of a run, a shard or a mode. */
export function countLossFigures(
  facts: Pick<RunState | ModeCounts, "counters" | "doomedWrites" | "pendingLosses"> & {
    readonly stranded?: { readonly count: number } | undefined;
  },
): Omit<LossFigures, "omittedLate"> {
  const { total } = countLostWrites(facts);
  const pending = Math.min(total, facts.pendingLosses);
  return { lost: total - pending, atRisk: pending + (facts.stranded?.count ?? 0) };
}

/** Disjoint counts, which every counter and the list of writes share. */
export interface LossFigures {
  readonly lost: number;
  /** Lost writes that were acknowledged late, if the drill's table counts them separately for this run. */
  readonly omittedLate: number;
  readonly atRisk: number;
}

/** After a recovery, it is unknown how many of the writes that are still lost were acknowledged late. */
export function countLateLosses({ requests, counters }: Pick<RunState, "requests" | "counters">): number {
  return counters?.writesRecovered === undefined ? (requests?.lostAfterTimeout ?? 0) : 0;
}

export function selectLossFigures(state: RunState & RunWithHistory): LossFigures {
  const { lost, atRisk } = countLossFigures(state);
  const lateLosses = countLateLosses(state);
  const omittedLate = selectDrillResult(state) !== undefined && lateLosses < lost ? lateLosses : 0;
  return { lost: lost - omittedLate, omittedLate, atRisk };
}
