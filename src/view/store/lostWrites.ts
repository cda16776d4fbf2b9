/** Decides which acknowledged writes the screen calls lost (red), and which it calls at risk (amber). */

import type { Frame, ShardFrame } from "../../model/protocol/frame.ts";
import type { ModeCounts } from "../../model/protocol/modeCounts.ts";
import { type RunWithHistory, selectDrillResult } from "./drillResult.ts";
import type { RunState } from "./runState.ts";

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

/** The two parts of {@link LossCounts.total}. */
export interface LossSplit {
  readonly lost: number;
  /** Writes that await their rollback. Like stranded writes, they are shown as at risk. */
  readonly pending: number;
}

type LossFacts =
  | Pick<ShardFrame | ModeCounts, "counters" | "doomedWrites" | "doomedOnLeader">
  | (Pick<RunState | Frame, "counters" | "doomedWrites" | "replicas"> & Partial<Pick<RunState, "allShards">>);

function countDoomedOnLeader(facts: LossFacts): number {
  if ("doomedOnLeader" in facts) return facts.doomedOnLeader;
  const counts = facts.replicas.map((one) =>
    one.alive && ("role" in one ? one : one.status).role === "leader" ? one.doomedCount : 0,
  );
  return Math.max(0, ...counts);
}

/**
 * A write is only at risk while it is doomed, or while it is in the log of an old leader that has not heard of its
 * successor and so has rolled nothing back. Writes that were lost earlier in the run do not change this.
 */
export function classifyLosses(facts: LossFacts): LossSplit {
  // In the shard overview, the counters are totals, but the replicas belong to one shard.
  if ("allShards" in facts && facts.allShards !== undefined) return facts.allShards.losses;
  const { total, doomed } = countLostWrites(facts);
  const pending = Math.min(total, Math.max(doomed, countDoomedOnLeader(facts)));
  return { lost: total - pending, pending };
}

export function sumShardLosses(shards: readonly ShardFrame[]): LossSplit {
  return shards
    .map(classifyLosses)
    .reduce((sum, one) => ({ lost: sum.lost + one.lost, pending: sum.pending + one.pending }), { lost: 0, pending: 0 });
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
  const { lost, pending } = classifyLosses(state);
  const late = countLateLosses(state);
  const omittedLate = selectDrillResult(state) !== undefined && late < lost ? late : 0;
  return { lost: lost - omittedLate, omittedLate, atRisk: pending + (state.stranded?.count ?? 0) };
}
