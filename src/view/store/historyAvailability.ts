/** Decides whether the open run can have a history diagram. */
import { leaderlessConfigOf } from "../../model/protocol/effectiveConfig.ts";
import { selectClusterKind } from "./clusterKind.ts";
import type { RunState } from "./runState.ts";

export function getHistoryUnavailableReason(state: Pick<RunState, "config" | "sharded">): string | undefined {
  if (state.sharded !== undefined)
    return "A sharded cluster does not record product histories. Turn sharding off first.";
  if (state.config === undefined || selectClusterKind(state) !== "leaderless") return undefined;
  return leaderlessConfigOf(state.config.cluster).conflictRule === "lastWrite"
    ? undefined
    : "The history needs last write wins. Under other conflict rules, a read need not return a single written value.";
}
