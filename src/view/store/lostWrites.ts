/**
 * Counts lost acknowledged writes. The total includes doomed writes, which are still in some replica's log but will be
 * overwritten by the leader, so it does not change when they are.
 */
import type { Frame } from "../../model/protocol/frame.ts";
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
  facts: Pick<RunState, "counters" | "doomedWrites" | "replicas" | "stranded">,
): number {
  const { total } = countLostWrites(facts);
  return total === 0 || areLossesPending(facts) ? total + (facts.stranded?.count ?? 0) : 0;
}

/**
 * True while the screen calls the losses "at risk": all of them are doomed, or are still in the log of an old leader
 * that has not heard of its successor and so has rolled nothing back.
 */
export function areLossesPending(facts: Pick<RunState | Frame, "counters" | "doomedWrites" | "replicas">): boolean {
  const { total, doomed } = countLostWrites(facts);
  const isWithOldLeader = facts.replicas.some(
    (one) => one.alive && one.doomedCount >= total && ("role" in one ? one : one.status).role === "leader",
  );
  return total > 0 && (doomed === total || isWithOldLeader);
}
