// Checks the predicted effect of machine failures by killing those machines.
import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { addTime, seconds } from "../../../../src/base/units.ts";
import { kindOfCluster, type ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER } from "../../../../src/model/protocol/config/defaults.ts";
import { shardName } from "../../../../src/model/protocol/shards/shards.ts";
import type { ShardedRun } from "../../../../src/model/shards/shardedRun.ts";
import { predictOutage } from "../../../../src/view/narration/shards/shardAvailability.ts";
import { narrateShardOverview } from "../../../../src/view/narration/shards/shardedStories.ts";
import { diagnoseShards } from "../../../../src/view/narration/shards/shardProblemLabels.ts";
import { formatList } from "../../../../src/view/store/format.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { ClusterOracle } from "../../../support/clusterOracle.ts";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  listClientSummaries,
  shardedTestConfig,
} from "../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

/** The shards that accept no writes, according to the model's own state. */
function stuckIn({ shards }: ShardedRun): readonly number[] {
  return shards.flatMap((run, shard) => (new ClusterOracle(run).someoneSaves ? [] : [shard]));
}

const MODES: readonly ReplicationMode[] = ["quorum", "asynchronous", "synchronous", "leaderless"];

describe("a machine failure", () => {
  it("stops some shard for 12 of the 15 pairs of six machines", () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const { sharded, config } = captureShardedFrame(run);
    if (sharded === undefined) throw new Error("The frame is about no store.");
    expect(
      predictOutage(sharded, config.cluster, listClientSummaries(run), { kind: "dies", machine: replicaId(1) })?.pairs,
    ).toEqual({
      total: 15,
      fatal: 12,
    });
  });

  it("counts a shard that no client reaches as stopped, and labels the cause", () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const shops = listClientSummaries(run);
    run.command({
      kind: "partition",
      groups: [[...[1, 2, 3].map(replicaId), ...shops.map(({ clientId }) => clientId)]],
    });
    run.runUntil(seconds(3));
    const { sharded, config } = captureShardedFrame(run);
    if (sharded === undefined) throw new Error("The frame is about no store.");
    const { impacts } = predictOutage(sharded, config.cluster, shops, { kind: "dies", machine: replicaId(6) }) ?? {};
    expect(impacts).toEqual(["same", "same", "stuck", "stuck", "stuck", "same"]);
    const troubles = diagnoseShards(sharded, config.cluster, shops);
    expect(troubles.map(({ blockedReason = "" }) => blockedReason)).toEqual([
      "",
      "",
      "no client",
      "no client",
      "no client",
      "",
    ]);
    expect(troubles.every(({ canCompleteWrites }) => canCompleteWrites)).toBe(true);
  });

  it("stops a shard whose third replica is partitioned, and the story says why", () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const clients = listClientSummaries(run);
    run.command({ kind: "partition", groups: [[replicaId(6)]] });
    run.runUntil(seconds(3));
    expect(stuckIn(run)).toEqual([]);
    const { sharded, config } = captureShardedFrame(run);
    const { lanes } = createViewStore().getState();
    const previewedChange = { kind: "dies", machine: replicaId(5) } as const;
    const story = narrateShardOverview({
      sharded,
      config,
      clients,
      lanes,
      isPlaying: true,
      virtualNow: run.at,
      previewedChange,
    });
    run.command({ kind: "crash", replicaId: previewedChange.machine });
    run.runUntil(seconds(5));
    const stopped = formatList(stuckIn(run).map(shardName));
    expect(story?.headline).toBe(`If m5 dies, writes to ${stopped} stop.`);
    expect(story?.reason).toBe("Too few replicas would be reachable.");
  });

  it("does not report a missing leader when clients merely cannot reach it", () => {
    const run = createMonitoredShardedRun(
      shardedTestConfig(1, {}, { cluster: { ...DEFAULT_CLUSTER, mode: "asynchronous" } }),
      tinyDataset,
    );
    run.runUntil(seconds(1));
    const shops = listClientSummaries(run);
    run.command({ kind: "partition", groups: [[...replicaIds(3), ...shops.map(({ clientId }) => clientId)]] });
    const { sharded, config } = captureShardedFrame(run);
    const troubles = sharded && diagnoseShards(sharded, config.cluster, shops);
    expect(troubles?.at(-1)).toMatchObject({ blockedReason: "no client", canCompleteWrites: true });
  });

  it.each(MODES)("is predicted correctly, as is a second failure, %s", (mode) => {
    const run = createMonitoredShardedRun(
      shardedTestConfig(3, {}, { cluster: { ...DEFAULT_CLUSTER, mode } }),
      tinyDataset,
    );
    run.runUntil(seconds(1));
    for (const [one, other] of [
      [1, 2],
      [4, 1],
    ]) {
      const [first, second] = [replicaId(one ?? 0), replicaId(other ?? 0)];
      const { sharded, config } = captureShardedFrame(run);
      const death =
        sharded && predictOutage(sharded, config.cluster, listClientSummaries(run), { kind: "dies", machine: first });
      run.command({ kind: "crash", replicaId: first });
      run.runUntil(addTime(run.at, seconds(2)));
      const stopped = death?.impacts.flatMap((fate, shard) => (fate === "stuck" || fate === "silent" ? [shard] : []));
      expect(stuckIn(run)).toEqual(stopped);
      run.command({ kind: "crash", replicaId: second });
      run.runUntil(addTime(run.at, seconds(2)));
      expect(stuckIn(run)).toEqual(death?.secondFailures.find(({ machine }) => machine === second)?.stoppedShards);
      for (const id of [first, second]) run.command({ kind: "restart", replicaId: id });
      run.runUntil(addTime(run.at, seconds(2)));
      expect(kindOfCluster({ mode }) === "leaderless" || stuckIn(run).length === 0).toBe(true);
    }
  });
});
