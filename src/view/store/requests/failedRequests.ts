/** Reads the page's counts of failed requests from the account of client requests. */
import {
  addFailures,
  countUnsuccessful,
  type FailureCounts,
  NO_FAILURES,
  type RequestKind,
} from "../../../model/protocol/requests/requests.ts";
import { type RunWithHistory, selectDrillResult } from "../drillResult.ts";
import type { RunState } from "../runState.ts";

export function countFailedWrites({ requests }: Pick<RunState, "requests">): number {
  return requests === undefined ? 0 : countUnsuccessful(requests.writes);
}

/** The failed writes that the page counts. A run from the drill leaves out its isolated clients, as the table does. */
export function selectWriteFailures(state: RunWithHistory & Pick<RunState, "requests">): FailureCounts {
  const excluded = selectDrillResult(state)?.isolatedClients;
  return Object.entries(state.requests?.writes.failuresByClient ?? {})
    .flatMap(([client, counts]) => (excluded?.includes(client) ? [] : counts))
    .reduce(addFailures, NO_FAILURES);
}

/** Includes searches that found nothing, except with shards, where one shard's empty answer is not a failure. */
export function countFailedSearches({
  requests,
  counters,
  sharded,
}: Pick<RunState, "requests" | "counters" | "sharded">): number {
  if (requests === undefined || counters === undefined) return 0;
  return sharded === undefined
    ? counters.searchesEmpty + requests.searches.skipped
    : countUnsuccessful(requests.searches);
}

export type FailedRequests = Readonly<Record<RequestKind, number>>;

export const NO_FAILED_REQUESTS: FailedRequests = { writes: 0, reads: 0, searches: 0 };

export function countFailedRequests(state: Pick<RunState, "requests" | "counters" | "sharded">): FailedRequests {
  if (state.requests === undefined) return NO_FAILED_REQUESTS;
  return {
    writes: countFailedWrites(state),
    reads: countUnsuccessful(state.requests.reads),
    searches: countFailedSearches(state),
  };
}
