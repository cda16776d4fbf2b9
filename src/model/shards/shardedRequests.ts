/**
 * The requests of a whole sharded cluster. A write or a read goes to one shard, whose monitor accounts for it. A search
 * is one request to several shards, and ends when their answers are merged.
 */
import { monitorOf } from "../observers/monitor.ts";
import { recordRequestEvent } from "../observers/requests/requestAccount.ts";
import type { RequestStreams } from "../observers/requests/requestFigures.ts";
import type { RequestEvent } from "../protocol/requests/requests.ts";
import type { MergedAnswer } from "../protocol/shards/shards.ts";
import type { ScatterRequest } from "./scatterGather.ts";
import type { ShardedState, ShardedWorld } from "./state.ts";

const STEP_BY_OUTCOME = { whole: "succeeded", partial: "succeeded", none: "failed", skipped: "skipped" } as const;

export function recordSearchStart(
  { mergedRequests, config }: ShardedState,
  { client, startedAt }: ScatterRequest,
): void {
  const event: RequestEvent = { at: startedAt, step: "started", client, kind: "searches", startedAt };
  recordRequestEvent(mergedRequests, event, config.workload);
}

export function recordSearchEnd({ mergedRequests, config }: ShardedState, answer: MergedAnswer): void {
  const { client, startedAt, endedAt: at, outcome } = answer;
  const event: RequestEvent = { at, step: STEP_BY_OUTCOME[outcome], client, kind: "searches", startedAt };
  recordRequestEvent(mergedRequests, event, config.workload);
}

/** The attempts of a search are those in all the shards that it asks. */
export function collectRequestStreams({ state, clusters }: ShardedWorld): RequestStreams {
  const accounts = clusters.map((cluster) => monitorOf(cluster).requests);
  return {
    writes: accounts.flatMap(({ writes }) => writes),
    reads: accounts.flatMap(({ reads }) => reads),
    searches: state.mergedRequests.searches.map((stream, slot) => {
      const attempts = accounts.reduce((sum, { searches }) => sum + (searches[slot]?.counts.attempts ?? 0), 0);
      return { ...stream, counts: { ...stream.counts, attempts } };
    }),
  };
}
