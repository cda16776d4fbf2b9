/** Explains the longest write outage and the lost writes of a run, from what is recorded while it runs. */
import { type ClientId, nameOf } from "../../base/ids.ts";
import type { Run } from "../cluster/run.ts";
import { addObserver } from "../observers/combineObservers.ts";
import { monitorOf } from "../observers/monitor.ts";
import { ObstacleRecorder } from "../observers/requests/obstacleRecorder.ts";
import { findLongestWait, listCountedSpans, measureWait } from "../observers/requests/requestAccount.ts";
import { LossRecorder, mergeLosses } from "../observers/writes/lossRecorder.ts";
import type { LossGroup, OutagePhase, PhaseKind } from "../protocol/requests/causes.ts";

/** The longest wait of one client for an acknowledgement from one shard. */
export interface Outage {
  /** Such as `c2`. */
  readonly client: string;
  /** 0 without shards. */
  readonly shard: number;
  /** They add up to the wait. They leave out the last pause between the client's writes, as the wait does. */
  readonly phases: readonly OutagePhase[];
}

export interface Causes {
  /** Undefined if none of the clients has written. */
  readonly outage: Outage | undefined;
  readonly losses: readonly LossGroup[];
  /** What kept any shard from acknowledging writes at any time, even for a client that does not count. */
  readonly obstacles: readonly PhaseKind[];
}

/** Begins to follow a run that has had no event yet. The function explains the run so far, for the clients that count. */
export function measureCauses(run: Run): (isCounted: (client: ClientId) => boolean) => Causes {
  const shards = run.clusters.map((cluster) => {
    const { state } = cluster;
    const [obstacles, losses] = [new ObstacleRecorder(cluster), new LossRecorder(state)];
    addObserver(state, obstacles.observer, losses.observer);
    return { state, obstacles, losses };
  });
  return (isCounted) => {
    const waits = shards.flatMap(({ state, obstacles }, shard) =>
      monitorOf(state).requests.writes.flatMap((stream) => {
        const wait = isCounted(stream.client) ? findLongestWait(stream, run.at) : undefined;
        return wait ? [{ client: stream.client, shard, obstacles, wait, length: measureWait(wait, wait.endedAt) }] : [];
      }),
    );
    const [longest] = waits.sort((a, b) => b.length - a.length);
    return {
      outage: longest && {
        client: nameOf(longest.client),
        shard: longest.shard,
        phases: listCountedSpans(longest.wait).flatMap((span) => longest.obstacles.split(longest.client, span)),
      },
      losses: mergeLosses(shards.flatMap(({ losses }) => losses.explain())),
      obstacles: [...new Set(shards.flatMap(({ obstacles }) => obstacles.listKinds()))],
    };
  };
}
