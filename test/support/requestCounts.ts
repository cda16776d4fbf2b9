import type { ClusterState } from "../../src/model/cluster/state.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { countWriteOutcomes, summarizeRequests } from "../../src/model/observers/requests/requestFigures.ts";

/** What the clients of a cluster or shard have experienced so far. */
export function clientFiguresOf(state: ClusterState) {
  return summarizeRequests(monitorOf(state).requests, state.now);
}

/** The writes that timed out without an answer, whether or not they were acknowledged later. */
export function countTimedOutWrites(state: ClusterState): number {
  return countWriteOutcomes(monitorOf(state).requests).unknown + clientFiguresOf(state).writes.succeededLate;
}
