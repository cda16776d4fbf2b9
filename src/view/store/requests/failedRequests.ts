/** Reads the page's counts of unsuccessful requests from the account of client requests. */
import {
  addFailures,
  type FailureCounts,
  NO_FAILURES,
  type RequestKind,
} from "../../../model/protocol/requests/requests.ts";
import { type RunWithHistory, selectDrillResult } from "../drillResult.ts";
import type { RunState } from "../runState.ts";

export type RequestFacts = RunWithHistory & Pick<RunState, "requests">;

/** A run from the drill leaves out its isolated clients, as the table does. */
export function selectFailures(state: RequestFacts, kind: RequestKind): FailureCounts {
  const excluded = selectDrillResult(state)?.isolatedClients;
  return Object.entries(state.requests?.[kind].failuresByClient ?? {})
    .flatMap(([client, counts]) => (excluded?.includes(client) ? [] : counts))
    .reduce(addFailures, NO_FAILURES);
}
