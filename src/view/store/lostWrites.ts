/**
 * Counts lost acknowledged writes. The total includes doomed writes, which are still in some replica's log but will be
 * overwritten by the leader, so it does not change when they are.
 */
import type { Frame, ShardFrame } from "../../model/protocol/frame.ts";
import { type RunWithHistory, selectDrillResult } from "./drillResult.ts";
import type { RunState } from "./runState.ts";

export interface LossCounts {
  readonly total: number;
  /** The part of `total` that is still on some disk. */
  readonly doomed: number;
}

/** The number of acknowledged writes that are lost or will be, without those that a restore has recovered. */
export function countLostWrites({ counters, doomedWrites }: Pick<RunState, "counters" | "doomedWrites">): LossCounts {
  const { acknowledgedWritesLost = 0, writesRecovered = 0 } = counters ?? {};
  return { total: Math.max(0, acknowledgedWritesLost - writesRecovered) + doomedWrites, doomed: doomedWrites };
}

/** The count that the screen shows as "at risk": pending losses and stranded writes. 0 once some write is lost for good. */
export function countWritesAtRisk(
  facts: Pick<RunState, "counters" | "doomedWrites" | "replicas" | "stranded" | "allShards">,
): number {
  const { total } = countLostWrites(facts);
  return total === 0 || areLossesPending(facts) ? total + (facts.stranded?.count ?? 0) : 0;
}

/**
 * True while the screen calls the losses "at risk": all of them are doomed, or are still in the log of an old leader
 * that has not heard of its successor and so has rolled nothing back.
 */
export function areLossesPending(
  facts: Pick<RunState | Frame, "counters" | "doomedWrites" | "replicas"> & Partial<Pick<RunState, "allShards">>,
): boolean {
  // In the shard overview, the counters are totals, but the replicas belong to one shard.
  if (facts.allShards !== undefined) return facts.allShards.areLossesPending;
  const { total, doomed } = countLostWrites(facts);
  const isWithOldLeader = facts.replicas.some(
    (one) => one.alive && one.doomedCount >= total && ("role" in one ? one : one.status).role === "leader",
  );
  return total > 0 && (doomed === total || isWithOldLeader);
}

/** Like {@link areLossesPending}, for all losses of these shards. */
export function areShardLossesPending(shards: readonly ShardFrame[]): boolean {
  const lossy = shards.map((shard) => ({ ...countLostWrites(shard), shard })).filter(({ total }) => total > 0);
  return (
    lossy.length > 0 && lossy.every(({ total, doomed, shard }) => doomed === total || shard.doomedOnLeader >= total)
  );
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
  const { total } = countLostWrites(state);
  const stranded = state.stranded?.count ?? 0;
  if (areLossesPending(state)) return { lost: 0, omittedLate: 0, atRisk: total + stranded };
  const late = countLateLosses(state);
  const omittedLate = selectDrillResult(state) !== undefined && late < total ? late : 0;
  return { lost: total - omittedLate, omittedLate, atRisk: stranded };
}
