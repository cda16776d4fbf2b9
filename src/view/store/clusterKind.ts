/** Tells whether the open run is leader-based or leaderless, and names the replication modes. */

import { hasController, hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import { type ClusterKind, kindOfCluster, type ReplicationMode } from "../../model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../model/protocol/config/effectiveConfig.ts";
import type { ConflictRule } from "../../model/protocol/leaderless/leaderless.ts";
import type { RunState } from "./runState.ts";
import { selectEventsAtRisk } from "./timeline/timelineMarks.ts";

/** Defaults to "led" (leader-based) before a run is open. */
export function selectClusterKind({ config }: Partial<Pick<RunState, "config">>): ClusterKind {
  return config === undefined ? "led" : kindOfCluster(config.cluster);
}

export function selectHasController({ config }: Partial<Pick<RunState, "config">>): boolean {
  return config !== undefined && hasController(config.cluster);
}

/** Undefined in a cluster with a leader. */
export function selectConflictRule({ config }: Pick<RunState, "config">): ConflictRule | undefined {
  return config === undefined || hasLeader(config.cluster)
    ? undefined
    : leaderlessConfigOf(config.cluster).conflictRule;
}

/** What the sentence about an event depends on, apart from the names of items. */
export function getEventContext(state: RunState) {
  return {
    leaderships: state.lanes.leaderships,
    eventsAtRisk: selectEventsAtRisk(state),
    kind: selectClusterKind(state),
    hasMachines: state.sharded !== undefined,
    hasController: selectHasController(state),
  };
}

export const MODE_TITLES: Readonly<Record<ReplicationMode, string>> = {
  asynchronous: "Asynchronous",
  quorum: "Quorum",
  synchronous: "Synchronous",
  leaderless: "Leaderless",
};

export const SHORT_MODE_TITLES: typeof MODE_TITLES = { ...MODE_TITLES, asynchronous: "Async", synchronous: "Sync" };
