/** Measures what a rolling restart cost the clients of a sharded cluster. Nothing here affects the run. */
import type { ClusterState } from "../cluster/state.ts";
import { monitorOf } from "../observers/monitor.ts";
import { sumRequestCounts } from "../observers/requests/requestFigures.ts";
import { computeLosses } from "../observers/writes/lostWrites.ts";
import type { ShardedClusterFrame } from "../protocol/frame.ts";
import { countUnsuccessful } from "../protocol/requests/requests.ts";
import type { WriteLossCounts } from "../protocol/shards/shards.ts";
import type { ShardedWorld } from "./state.ts";

/** The counts since the run began. A run without monitors has no frames, and counts nothing. */
export function countWriteLosses(clusters: readonly ClusterState[]): WriteLossCounts {
  const counts = { failed: 0, lost: 0, lostAfterTimeout: 0 };
  for (const cluster of clusters.filter(({ monitor }) => monitor !== undefined)) {
    const monitor = monitorOf(cluster);
    const losses = computeLosses(cluster, monitor);
    counts.failed += countUnsuccessful(sumRequestCounts(monitor.requests.writes));
    counts.lost += monitor.lostWrites + losses.doomed.size;
    counts.lostAfterTimeout += losses.late;
  }
  return counts;
}

export function summarizeLastRestart({ state, clusters }: ShardedWorld): Pick<ShardedClusterFrame, "lastRestart"> {
  if (state.lastRestart === undefined) return {};
  const { initialLosses, ...span } = state.lastRestart;
  const losses = countWriteLosses(clusters);
  // A count can fall: a doomed write may survive after all, and a failed write may be sent again.
  const countSince = (name: keyof WriteLossCounts): number => Math.max(0, losses[name] - initialLosses[name]);
  return {
    lastRestart: {
      ...span,
      failed: countSince("failed"),
      lost: countSince("lost"),
      lostAfterTimeout: countSince("lostAfterTimeout"),
    },
  };
}
