// The predicted replica moves match what happens when a machine joins or leaves.

import { describe, expect, it } from "vitest";
import { replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import type { MachineId } from "../../../../src/model/protocol/shards/shards.ts";
import { listPendingMoves } from "../../../../src/model/shards/rebalancing.ts";
import { canAddMachine, planRebalance } from "../../../../src/view/narration/shards/rebalancePlan.ts";
import { describeMoveProgress } from "../../../../src/view/narration/shards/replicaMoveText.ts";
import type { HypotheticalChange } from "../../../../src/view/store/selection/selectionState.ts";
import { caseCount } from "../../../support/cases.ts";
import { changeMachinesAtRandom } from "../../../support/machineChanges.ts";
import { captureShardedFrame, createMonitoredShardedRun, shardedTestConfig } from "../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

const m3 = replicaId(3);
const CHANGES: readonly HypotheticalChange[] = [{ kind: "joins" }, { kind: "leaves", machine: m3 }];

describe("adding or removing a machine", () => {
  it.each(["emptiest", "ring", "modulo"] as const)("moves the predicted replicas, %s", (placement) => {
    for (const previewedChange of CHANGES) {
      const run = createMonitoredShardedRun(shardedTestConfig(2, { placement }), tinyDataset);
      run.runUntil(seconds(1));
      const before = captureShardedFrame(run);
      const plan = before.sharded && planRebalance(before.sharded, before.config, previewedChange);
      expect(plan?.moves.length).toBe(plan?.movesByStrategy[placement]);
      run.command(previewedChange.kind === "joins" ? { kind: "addMachine" } : { kind: "removeMachine", machine: m3 });
      const ways = captureShardedFrame(run).sharded?.moves.map(({ shard, replica, from, to }) => ({
        shard,
        copy: replica,
        from,
        to,
      }));
      expect(plan?.moves.map(({ shard, replica, from, to }) => ({ shard, copy: replica, from, to }))).toEqual(ways);
    }
  });

  it("matches the prediction during crashes and partitions, and avoids crashed targets", () => {
    const placements = ["emptiest", "ring", "modulo"] as const;
    let predicted = 0;
    for (let seed = 1; seed <= caseCount(600, 10); seed += 1) {
      const placement = placements[seed % 3] ?? "emptiest";
      const run = createMonitoredShardedRun(shardedTestConfig(seed, { placement, count: 3, machines: 4 }), tinyDataset);
      const waysNow = () =>
        listPendingMoves(run.sharded.state).map(({ shard, replica, from, to }) => [shard, replica, from, to].join(" "));
      changeMachinesAtRandom(
        run,
        seed,
        seconds(1.2),
        () => true,
        (command) => {
          const { sharded, config } = captureShardedFrame(run);
          const before = waysNow();
          const previewedChange: HypotheticalChange | undefined =
            command.kind === "addMachine"
              ? { kind: "joins" }
              : command.kind === "removeMachine"
                ? { kind: "leaves", machine: command.machine }
                : undefined;
          const isShown = sharded !== undefined && (command.kind !== "addMachine" || canAddMachine(sharded));
          const plan = isShown ? planRebalance(sharded, config, previewedChange) : undefined;
          run.command(command);
          const { machines, targetTable } = run.sharded.state;
          const isUp = (id: MachineId) => machines.some((machine) => machine.id === id && machine.isUp);
          for (const { shard, to } of listPendingMoves(run.sharded.state)) {
            const free = machines.filter(
              ({ id, isLeaving }) => !isLeaving && targetTable[shard]?.includes(id) !== true,
            );
            if (!isUp(to))
              expect(
                free.filter(({ id }) => isUp(id)),
                `seed ${seed}`,
              ).toEqual([]);
          }
          if (previewedChange === undefined || !isShown) return;
          const told = plan?.moves.map(({ shard, replica, from, to }) => [shard, replica, from, to].join(" "));
          expect(told, `seed ${seed}`).toEqual(waysNow().filter((way) => !before.includes(way)));
          predicted += told?.length ?? 0;
        },
      );
    }
    expect(predicted).toBeGreaterThan(50);
  });

  it("names the machine that a move waits for", () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const halves = [replicaIds(3), [4, 5, 6].map(replicaId)];
    run.command({ kind: "partition", groups: halves });
    run.runUntil(seconds(2));
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(4));
    const { sharded } = captureShardedFrame(run);
    // The shard also has a replica on m3, which is partitioned and missing recent writes.
    expect(sharded?.moves.map((move) => describeMoveProgress(sharded, move))).toEqual(["waiting for m3"]);
    run.command({ kind: "heal" });
    run.runUntil(seconds(6));
    expect(captureShardedFrame(run).sharded?.moves).toEqual([]);
  });

  it("is not planned if fewer machines than replicas would remain", () => {
    const { sharded, config } = captureShardedFrame(
      createMonitoredShardedRun(shardedTestConfig(1, { machines: 3 }), tinyDataset),
    );
    expect(sharded && planRebalance(sharded, config, { kind: "leaves", machine: m3 })).toBeUndefined();
  });
});
