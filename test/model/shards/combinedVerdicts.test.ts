// A sharded cluster guarantees only what all its shards guarantee on their current machines and links.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_RULES } from "../../../src/model/protocol/config/defaults.ts";
import { worstVerdict } from "../../../src/model/shards/combinedVerdicts.ts";
import type { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { captureShardedFrame, createMonitoredShardedRun, shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const m = replicaId;

function verdictOn(run: ShardedRun, name: string) {
  return captureShardedFrame(run).sharded?.verdicts.find((verdict) => verdict.name === name);
}

describe("liveness while replicas move", () => {
  const rules = { ...DEFAULT_RULES, preVote: true, checkQuorum: true };
  const cluster = { ...DEFAULT_CLUSTER, replicaCount: 2, writeQuorum: 2, readQuorum: 2, rules };

  /** Moves all replicas from m1 and m2 to two new machines, while the link between `from` and `to` is lossy. */
  const moved = (from: number, to: number, loss: number) => {
    const run = createMonitoredShardedRun(shardedTestConfig(1, { count: 3, machines: 2 }, { cluster }), tinyDataset);
    const lossy = { ...DEFAULT_NETWORK.quality, loss };
    const given = (commands: readonly Command[]) => {
      for (const command of commands) run.command(command);
    };
    run.runUntil(seconds(1));
    given([
      { kind: "addMachine" },
      { kind: "addMachine" },
      { kind: "setLink", from: m(from), to: m(to), quality: lossy },
      { kind: "setLink", from: m(to), to: m(from), quality: lossy },
    ]);
    const before = verdictOn(run, "Liveness");
    run.runUntil(seconds(2));
    given([1, 2].map((machine) => ({ kind: "removeMachine", machine: m(machine) })));
    run.runUntil(seconds(15));
    expect(new Set(run.sharded.state.table.flat())).toEqual(new Set([3, 4]));
    return { before, after: verdictOn(run, "Liveness") };
  };

  it("is no longer guaranteed after they move to a lossy link", () => {
    const { before, after } = moved(3, 4, 0.97);
    expect(before).toMatchObject({ promised: true, count: 0 });
    expect(after).toMatchObject({ promised: false, withdrawnBy: "the network loses messages", brokenPromise: false });
    expect(after?.count).toBeGreaterThan(0);
  });

  it("is guaranteed again after they leave a lossy link", () => {
    const { before, after } = moved(1, 2, 0.2);
    expect(before).toMatchObject({ promised: false, withdrawnBy: "the network loses messages" });
    expect(after).toMatchObject({ promised: true, brokenPromise: false });
  });
});

describe("the combined verdict", () => {
  const held = { promised: true, withdrawnBy: "", brokenPromise: false, count: 0, at: undefined, message: "" };

  it("guarantees what every shard does, and names the first exception", () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    expect(verdictOn(run, "ElectionSafety")).toMatchObject({ promised: true, withdrawnBy: "" });
    run.command({ kind: "wipe", replicaId: m(4) });
    run.runUntil(seconds(2));
    expect(run.sharded.state.table[0]).not.toContain(4);
    expect(verdictOn(run, "ElectionSafety")).toMatchObject({
      promised: false,
      withdrawnBy: "m4 was wiped in shard B",
      count: 0,
    });
    // A setting applies to all shards, so the reason names none.
    expect(verdictOn(run, "LeaderStability")?.withdrawnBy).toBe("the rule preVote is off");
  });

  it("prefers a broken guarantee to an allowed violation, and sums the counts", () => {
    const excused = { ...held, promised: false, withdrawnBy: "W=1", count: 3, at: 10, message: "lost" };
    const broken = { ...held, brokenPromise: true, count: 1, at: 20, message: "gone" };
    expect(worstVerdict([held, excused])).toEqual({ ...excused, message: "shard B: lost" });
    expect(worstVerdict([held, excused, broken])).toEqual({
      ...broken,
      promised: false,
      withdrawnBy: "W=1",
      count: 4,
      message: "shard C: gone",
    });
    expect(worstVerdict([])).toBeUndefined();
  });
});
