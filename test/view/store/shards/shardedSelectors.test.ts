// Selectors that summarize a sharded cluster.
import { describe, expect, it } from "vitest";
import { clientIds, type ReplicaId, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { type Micros, seconds } from "../../../../src/base/units.ts";
import { DEFAULT_CLUSTER } from "../../../../src/model/protocol/config/defaults.ts";
import type { Frame } from "../../../../src/model/protocol/frame.ts";
import { machineAt } from "../../../../src/model/protocol/shards/shards.ts";
import { planRebalance } from "../../../../src/view/narration/shards/rebalancePlan.ts";
import {
  findPartitionSides,
  summarizeMachines,
  withAttachedClients,
} from "../../../../src/view/store/shards/shardedSelectors.ts";
import { aggregateShards } from "../../../../src/view/store/shards/shardTotals.ts";
import { captureShardedFrame, createMonitoredShardedRun, shardedTestConfig } from "../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

const machines = replicaIds(6);

describe("the sides of a partitioned cluster", () => {
  it.each([2, 3, 5])("match the requested partition with %i replicas per shard", (replicaCount) => {
    const cluster = { ...DEFAULT_CLUSTER, replicaCount, writeQuorum: 2 };
    const run = createMonitoredShardedRun(shardedTestConfig(1, {}, { cluster }), tinyDataset);
    const sidesNow = () => {
      const { sharded } = captureShardedFrame(run);
      if (sharded === undefined) throw new Error("The frame is about no store.");
      return findPartitionSides(sharded);
    };
    expect(sidesNow()).toEqual([machines]);
    for (let chosen = 1; chosen < 2 ** 5; chosen += 1) {
      const isOff = (id: ReplicaId) => ((chosen >> (id - 1)) & 1) === 1;
      const groups = [machines.filter(isOff), machines.filter((id) => !isOff(id))];
      run.command({ kind: "partition", groups });
      const sides = sidesNow();
      expect(sides).toHaveLength(2);
      expect(groups).toEqual(expect.arrayContaining([...sides]));
    }
  });
});

describe("machines that join and leave", () => {
  /** Six machines and a seventh that has just joined. */
  function withSeventh() {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    run.command({ kind: "addMachine" });
    const now = () => {
      const { sharded, config, virtualNow } = captureShardedFrame(run);
      if (sharded === undefined) throw new Error("The frame is about no store.");
      return { sharded, config, virtualNow };
    };
    return { run, now };
  }

  it("can be paused while empty, and never reuse an id", () => {
    const { run, now } = withSeventh();
    run.command({ kind: "pause", replicaId: replicaId(7) });
    expect(summarizeMachines(now().sharded).at(-1)).toMatchObject({ id: 7, shards: [], isPaused: true });
    run.command({ kind: "resume", replicaId: replicaId(7) });
    run.command({ kind: "removeMachine", machine: replicaId(7) });
    run.runUntil(seconds(3));
    const { sharded, config } = now();
    expect(sharded.machines.map(({ id }) => id)).toEqual(machines);
    expect(planRebalance(sharded, config, { kind: "joins" })?.machine).toBe(8);
  });

  it("pass their clients to the next machine, so that a partition includes every client", () => {
    const { sharded } = captureShardedFrame(createMonitoredShardedRun(shardedTestConfig(1), tinyDataset));
    if (sharded === undefined) throw new Error("The frame is about no store.");
    const left = { machines: sharded.machines.slice(1) };
    const shops = clientIds(3);
    const sides = [machines.slice(1, 3), machines.slice(3)].map((side) => withAttachedClients(side, shops, left));
    expect(sides).toEqual([
      [2, 3, ...shops],
      [4, 5, 6],
    ]);
  });

  it("keep their leadership history after rewinding", () => {
    const { run, now } = withSeventh();
    const past = now();
    run.runUntil(seconds(3));
    const [moved] = run.sharded.state.completedMoves;
    if (moved === undefined) throw new Error("No copy has moved.");
    run.applyCommand({ command: { kind: "promote", replicaId: moved.replica }, shard: moved.shard });
    run.runUntil(seconds(4));
    const factsAt = (frame: Frame, end: Micros, before: Parameters<typeof aggregateShards>[2]) => {
      if (frame.sharded === undefined) throw new Error("The frame is about no store.");
      return aggregateShards({ ...frame, extent: { ...frame.extent, end } }, frame.sharded, before).allShards;
    };
    const newest = captureShardedFrame(run);
    const { runId, extent } = newest;
    const allShards = factsAt(newest, seconds(4), { runId, extent, allShards: undefined });
    const back = factsAt({ ...newest, ...past }, seconds(4), { runId, extent, allShards });
    expect(back?.leaders[moved.shard]?.at(-1)).toMatchObject({ replicaId: moved.replica, machine: 7 });
  });

  it("are resolved correctly for a replica before and after it moves", () => {
    const { run, now } = withSeventh();
    const before = now().sharded.shards;
    run.runUntil(seconds(3));
    const { completedMoves, shards } = now().sharded;
    expect(completedMoves).toHaveLength(2);
    for (const [shard, { replicas }] of shards.entries()) {
      for (const [slot, { machine = replicaId(50) }] of replicas.entries()) {
        const copy = { shard, replica: replicaId(slot + 1) };
        expect(machineAt(completedMoves, copy, seconds(1), machine)).toBe(before[shard]?.replicas[slot]?.machine);
        expect(machineAt(completedMoves, copy, seconds(3), machine)).toBe(machine);
      }
    }
  });
});

it("calls the machine without clients the isolated one, if the sides are otherwise equal", () => {
  const machines = [{ id: 1 }, { id: 2 }];
  const disconnectedLinks = [
    { from: 1, to: 2 },
    { from: 2, to: 1 },
    { from: 101, to: 1 },
  ];
  expect(findPartitionSides({ machines, disconnectedLinks } as never)).toEqual([[2], [1]]);
});
