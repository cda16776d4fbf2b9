// A rolling restart, by machine or by zone, keeps every shard writable.
import { describe, expect, it } from "vitest";
import { replicaId as m } from "../../../src/base/ids.ts";
import { addTime, millis, seconds } from "../../../src/base/units.ts";
import { measureQuorumHealth } from "../../../src/model/cluster/quorumHealth.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config/defaults.ts";
import type { RestartPlan } from "../../../src/model/protocol/membership/membership.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { buildZones, healAndFindViolations } from "../../support/selfHealingFuzzer.ts";
import { createMonitoredShardedRun, shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const CAREFUL = { lasts: millis(400), caughtUp: true, leaderLast: true, handOver: true };

/** Restarts a three-zone cluster and records which machines were down together. */
function restarted(plan: Partial<RestartPlan>, isTakenBack = false) {
  const shards = { count: 3, healAfter: seconds(2), zones: buildZones([1, 2], [3, 4], [5, 6]) };
  const run = createMonitoredShardedRun(
    shardedTestConfig(1, shards, { workload: { searchesPerSecond: 0 } }),
    tinyDataset,
  );
  const { state, clusters } = run.sharded;
  const order = { kind: "restartAll", ...CAREFUL, ...plan } as const;
  run.runUntil(millis(200));
  run.command(order);
  expect(run.sharded.problemOf(order)?.message).toBe("A rolling restart is already in progress.");
  const down = new Set<string>();
  let [fewest, unled] = [3, 0];
  while (state.restarts !== undefined && run.at < seconds(20)) {
    run.runUntil(addTime(run.at, millis(20)));
    const now = state.machines.flatMap(({ id, isUp }) => (isUp ? [] : id));
    if (now.length === 0) continue;
    if (isTakenBack && down.size === 0) run.command({ kind: "cancelOrder" });
    down.add(now.join("+"));
    fewest = Math.min(fewest, ...clusters.map((cluster) => measureQuorumHealth(cluster).connectedVoters));
    unled += clusters.filter(
      ({ replicas }) => !replicas.some((one) => one.alive && one.status.role === "leader"),
    ).length;
  }
  expect(state.machines.every(({ isUp }) => isUp)).toBe(true);
  return { run, down: [...down].sort(), fewest, unled };
}

describe("a restart of all machines", () => {
  it("takes each down once, and leaves no shard without a leader or with a single copy", () => {
    const { run, ...seen } = restarted({});
    expect(seen).toEqual({ down: ["1", "2", "3", "4", "5", "6"], fewest: 2, unled: 0 });
    expect([healAndFindViolations(run), run.sharded.state.repair.rebuilt]).toEqual([[], []]);
  });

  it("goes zone by zone, and costs elections where nobody hands over", () => {
    const { down, fewest, unled } = restarted({ byZone: true, handOver: false });
    expect([down, fewest]).toEqual([["1+2", "3+4", "5+6"], 2]);
    expect(unled).toBeGreaterThan(0);
  });

  /** Requests a rolling restart after `fault`, for one shard on three machines with slow heartbeats. */
  function orderedAfter(fault: Command) {
    const cluster = { heartbeatInterval: millis(500), electionTimeout: { min: seconds(2), max: seconds(3) } };
    const parts = {
      cluster: { ...DEFAULT_CLUSTER, ...cluster, initialLeader: m(1) },
      workload: { writesPerSecond: 0, searchesPerSecond: 0 },
    };
    const run = new ShardedRun(shardedTestConfig(1, { count: 1, machines: 3 }, parts), tinyDataset);
    const told: string[] = [];
    run.sharded.onIgnored = (_, { message }) => told.push(message);
    run.runUntil(seconds(1));
    run.command(fault);
    run.command({ kind: "restartAll", ...CAREFUL });
    const starts = () => run.sharded.clusters[0]?.replicas.map(({ incarnation }) => incarnation);
    return { run, told, starts };
  }

  it("waits for a dead machine rather than break the majority", () => {
    const { run, told, starts } = orderedAfter({ kind: "crash", replicaId: m(3) });
    run.runUntil(seconds(5));
    expect([run.sharded.state.restarts?.phase, starts()]).toEqual(["spares", [1, 1, 1]]);
    run.command({ kind: "restart", replicaId: m(3) });
    run.runUntil(seconds(20));
    expect([run.sharded.state.restarts, starts(), told]).toEqual([undefined, [2, 2, 3], []]);
  });

  it.each([
    [
      "crash",
      "The rolling restart gave up after waiting 30 s, because stopping another machine would leave a shard without a quorum. It did not restart m1, m2 and m3.",
    ],
    [
      "isolate",
      "The rolling restart gave up after waiting 30 s, because m3 did not catch up. It did not restart m1 and m2.",
    ],
  ] as const)("is given up when a machine stays away after a %s", (kind, sentence) => {
    const { run, told } = orderedAfter({ kind, replicaId: m(3) });
    run.runUntil(seconds(30));
    expect(told).toEqual([]);
    run.runUntil(seconds(33));
    expect([run.sharded.state.restarts, told]).toEqual([undefined, [sentence]]);
  });

  it("stops after the current machine when cancelled", () => {
    const { run, down } = restarted({}, true);
    expect(down).toHaveLength(1);
    expect(run.sharded.problemOf({ kind: "cancelOrder" })?.field).toBe("order");
  });
});
