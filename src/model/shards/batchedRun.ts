/**
 * Advances a sharded run with the same history as `ShardedRun.runUntil`, but lets each shard process many events in a
 * row. Switching shards after every event misses the processor's cache once there are dozens of them. Observers see
 * the events of each shard in order, but not the events of different shards.
 */

import { assertDefined } from "../../base/assert.ts";
import { clientIds } from "../../base/ids.ts";
import { addTime, type Micros, maxTime, micros, minTime, NEVER, seconds } from "../../base/units.ts";
import { nextReadAt } from "../client/workload.ts";
import { dispatchNextRequest } from "./requestDispatch.ts";
import type { ScatterRequest } from "./scatterGather.ts";
import type { ShardedRun } from "./shardedRun.ts";
import type { ShardedState } from "./state.ts";

/** How long a run goes event by event before it tries a batch again. */
const UNBATCHED_TIME = seconds(1);

/**
 * How many writes can be dispatched before their time. Other shards affect a write only through its client's limit of
 * open requests, so no client may get near that limit. Retries count towards it too, but the router does not see them.
 */
function countIndependentWrites({ router, config: { workload } }: ShardedState): number {
  if ((workload.retries ?? 0) > 0) return 0;
  const openCounts = clientIds(workload.clients).map(
    (id) => router.openRequests.filter(({ client }) => client === id).length,
  );
  return workload.maxOpen - Math.max(...openCounts);
}

/** Processes the events up to the next decision that depends on several shards, but not beyond `limit`. */
function runBatch({ sharded, shards }: ShardedRun, limit: Micros, maxWrites: number): void {
  const { state } = sharded;
  // Hedges share a budget, so their instant is a batch of its own, in which the lowest shard goes first as usual.
  const mayHedge = state.router.openRequests.some(({ isRead }) => isRead);
  const nextHedgeAt = mayHedge ? maxTime(sharded.nextSecondAt, addTime(state.now, micros(1))) : NEVER;
  const batchEnd = [sharded.nextMoveAt, nextReadAt(state.workload), nextHedgeAt].reduce(minTime, limit);
  const writes: ScatterRequest[] = [];
  while (sharded.nextAskAt < batchEnd && writes.length < maxWrites) writes.push(dispatchNextRequest(sharded));
  const end = minTime(batchEnd, sharded.nextAskAt);
  const needsStatuses = end === sharded.nextMoveAt;
  for (const shard of shards) {
    shard.processEventsBefore(end);
    // This refreshes the statuses for `advanceMoves` while the shard is still in the cache.
    if (needsStatuses) shard.runUntil(end);
  }
  state.now = end;
  sharded.settle(writes);
}

function advanceShards(run: ShardedRun, limit: Micros): void {
  const { hasWork, state } = run.sharded;
  // Work on a shared machine can delay other shards at any time.
  const maxWrites = hasWork ? 0 : countIndependentWrites(state);
  if (maxWrites > 0) runBatch(run, limit, maxWrites);
  else run.runUntil(minTime(limit, addTime(state.now, UNBATCHED_TIME)));
}

export function runInBatches(run: ShardedRun, until: Micros): void {
  const { sharded, shards } = run;
  const { state } = sharded;
  let areStatusesCurrent = false;
  while (state.now < until) {
    if (sharded.nextMoveAt <= state.now) {
      if (!areStatusesCurrent) for (const shard of shards) shard.runUntil(state.now);
      for (const { shard, requests } of sharded.advanceMoves())
        assertDefined(shards[shard], "a shard").applyLifecycleRequests(requests);
      areStatusesCurrent = false;
    } else if (sharded.nextAskAt <= state.now) {
      sharded.dispatchRequest();
    } else {
      const moveAt = sharded.nextMoveAt;
      advanceShards(run, until);
      areStatusesCurrent = state.now === moveAt;
    }
  }
  run.runUntil(until);
}
