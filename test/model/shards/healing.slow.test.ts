// A sharded cluster replaces lost replicas through membership changes and spreads replicas across zones.
import { describe, expect, it } from "vitest";
import { replicaId as m } from "../../../src/base/ids.ts";
import type { RngState } from "../../../src/base/rng.ts";
import { addTime, millis, seconds } from "../../../src/base/units.ts";
import { committedMembers } from "../../../src/model/cluster/membership.ts";
import { copyRun } from "../../../src/model/history/copyRun.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import type { RebuildEvent } from "../../../src/model/protocol/shards/healing.ts";
import { computePlacement } from "../../../src/model/protocol/shards/placement.ts";
import { DEFAULT_SHARDS, type ShardsConfig, shardName, zoneOf } from "../../../src/model/protocol/shards/shards.ts";
import { findMissingReplicas } from "../../../src/model/shards/failureDetection.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { caseCount } from "../../support/cases.ts";
import { pick } from "../../support/chaos.ts";
import {
  buildZones,
  healAndFindViolations,
  healingConfig,
  runSelfHealingFuzz,
} from "../../support/selfHealingFuzzer.ts";
import { createMonitoredShardedRun, shardedTestConfig } from "../../support/shardedClusters.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const quiet = { workload: { writesPerSecond: 5, searchesPerSecond: 0 } };
/** Links so slow that rebuilding a replica spans several polls. */
const thin = { network: { ...DEFAULT_NETWORK, quality: { ...DEFAULT_NETWORK.quality, bandwidth: 4_000 } } };

/** Six shards on six machines with a heal delay of one second, advanced to 1 s. */
function healing(shards: Partial<ShardsConfig> = {}, parts: Parameters<typeof shardedTestConfig>[2] = {}) {
  const run = createMonitoredShardedRun(
    shardedTestConfig(1, { healAfter: seconds(1), ...shards }, { ...quiet, ...parts }),
    tinyDataset,
  );
  const news: RebuildEvent[] = [];
  run.sharded.onRebuild = (one) => news.push(one);
  run.runUntil(seconds(1));
  const told = (what: RebuildEvent["stage"]) =>
    news.filter((one) => one.stage === what).map(({ shard, to }) => `${shardName(shard)} m${to}`);
  const runToFirst = () => {
    while (news.length === 0) run.runUntil(addTime(run.at, millis(1)));
  };
  return { run, news, told, runToFirst };
}

const obstacles = ({ sharded }: ShardedRun) =>
  findMissingReplicas(sharded).map(({ shard, obstacle }) => `${shardName(shard)} ${obstacle}`);

describe("a self-healing cluster", () => {
  it("has the same hash as without healing if every replica returns in time", () => {
    const hashes = [undefined, seconds(1)].map((healAfter) => {
      const { run } = healing({ healAfter });
      run.command({ kind: "crash", replicaId: m(1) });
      run.runUntil(seconds(1.7));
      run.command({ kind: "restart", replicaId: m(1) });
      run.runUntil(seconds(3));
      return run.hash();
    });
    expect(hashes[1]).toBe(hashes[0]);
  });

  it("replaces a dead machine's replicas with new members after the delay", () => {
    const { run, news, told } = healing();
    run.command({ kind: "crash", replicaId: m(1) });
    run.runUntil(seconds(1.85));
    expect(news).toEqual([]);
    run.runUntil(seconds(3));
    expect(told("rebuilt").toSorted()).toEqual(["A m4", "E m2", "F m3"]);
    expect(run.sharded.state.table[0]).toEqual([undefined, 2, 3, 4]);
    expect(run.sharded.clusters.map((cluster) => `${committedMembers(cluster).voters}`)[0]).toBe("2,3,4");
    // The machine returns empty and takes its share of the replicas.
    expect(healAndFindViolations(run)).toEqual([]);
    expect(run.sharded.state.table.flat().filter((machine) => machine === 1)).toHaveLength(3);
  });

  it("cancels a rebuild if the lost replica returns first", () => {
    const { run, told, runToFirst } = healing({}, thin);
    run.command({ kind: "isolate", replicaId: m(3) });
    runToFirst();
    expect(healAndFindViolations(run)).toEqual([]);
    expect(told("calledOff").toSorted()).toEqual(told("begun").toSorted());
    expect(told("rebuilt")).toEqual([]);
  });

  it("shuts down an isolated, replaced replica only when the partition heals", () => {
    const { run } = healing();
    const [first] = run.sharded.clusters;
    run.command({ kind: "isolate", replicaId: m(3) });
    run.runUntil(seconds(3));
    const leaders = first?.counters.leaderChanges;
    expect(first?.replicas.map(({ alive }) => alive)).toEqual([true, true, true, true]);
    run.command({ kind: "heal" });
    run.runUntil(seconds(3.01));
    expect(first?.replicas.map(({ alive }) => alive)).toEqual([true, true, false, true]);
    expect(first?.counters.leaderChanges).toBe(leaders);
  });

  it("restarts a rebuild elsewhere if its target machine dies", () => {
    const { run, news, told, runToFirst } = healing({ count: 1, machines: 5 }, thin);
    run.command({ kind: "crash", replicaId: m(3) });
    runToFirst();
    run.command({ kind: "crash", replicaId: m(4) });
    run.runUntil(seconds(12));
    expect([told("calledOff"), told("rebuilt"), news.at(-1)?.replica]).toEqual([["A m4"], ["A m5"], 5]);
  });

  it("cannot heal a shard until it has a majority again", () => {
    const { run } = healing();
    for (const machine of [1, 2]) run.command({ kind: "crash", replicaId: m(machine) });
    run.runUntil(seconds(4));
    expect(obstacles(run)).toEqual(["A majority", "A majority", "F majority", "F majority"]);
    run.command({ kind: "restart", replicaId: m(2) });
    run.runUntil(seconds(6));
    expect(obstacles(run)).toEqual([]);
  });

  it("waits for capacity, then rebuilds on a new machine one replica at a time", () => {
    const { run, news, told } = healing({ room: 3 });
    run.command({ kind: "crash", replicaId: m(1) });
    run.runUntil(seconds(3));
    expect(obstacles(run)).toEqual(["A room", "E room", "F room"]);
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(5));
    expect(told("rebuilt")).toEqual(["A m7", "E m7", "F m7"]);
    expect(news.map(({ stage }) => stage).join()).toBe("begun,rebuilt,begun,rebuilt,begun,rebuilt");
  });

  it("reserves a new machine for replicas that are about to be replaced", () => {
    const { run, told } = healing();
    run.command({ kind: "crash", replicaId: m(1) });
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(4));
    expect([told("rebuilt").toSorted(), run.sharded.state.movesBegun]).toEqual([["A m7", "E m7", "F m7"], 0]);
  });

  it("unblocks synchronous shards and leaves leaderless shards alone", () => {
    const saves = (["synchronous", "leaderless"] as const).map((mode) => {
      const { run, news } = healing({ count: 1 }, { cluster: { ...DEFAULT_CLUSTER, mode } });
      run.command({ kind: "crash", replicaId: m(3) });
      const before = run.state.counters.writesAcknowledged;
      run.runUntil(seconds(5));
      return [run.state.counters.writesAcknowledged - before > 5, news.length];
    });
    expect(saves).toEqual([
      [true, 2],
      [true, 0],
    ]);
  });

  it("ends a single step where all machines are dead", () => {
    const { run } = healing({ count: 1, machines: 3 }, { workload: { writesPerSecond: 0, searchesPerSecond: 0 } });
    for (const machine of [1, 2, 3]) run.command({ kind: "crash", replicaId: m(machine) });
    run.runUntil(seconds(2));
    expect(run.step()).toBe(true);
  });
});

describe("zones", () => {
  const zones = buildZones([1, 2], [3, 4], [5, 6]);
  const spread = ({ sharded: { state } }: ShardedRun) =>
    state.table.map((places) => new Set(places.flatMap((id) => (id && zoneOf(state.config.shards, id)) ?? [])).size);

  it.each(["emptiest", "ring", "modulo"] as const)(
    "each host one replica of every shard with %s placement",
    (placement) => {
      for (const seed of [1, 2, 3]) {
        const placing = { ...DEFAULT_SHARDS, count: 12, placement, zones, seed, replicaCount: 3 };
        const named = computePlacement(placing).map((copies) =>
          copies.map((id) => zoneOf(placing, id)?.name).toSorted(),
        );
        expect(new Set(named.map(String))).toEqual(new Set(["a,b,c"]));
      }
    },
  );

  it("take priority over load when placing a replacement", () => {
    const { run, news } = healing({ zones });
    run.command({ kind: "crash", replicaId: m(1) });
    run.runUntil(seconds(4));
    expect(new Set(news.map(({ to }) => to))).toEqual(new Set([2]));
    expect(spread(run)).toEqual([3, 3, 3, 3, 3, 3]);
    run.command({ kind: "addMachine" });
    expect(zoneOf(run.sharded.state.config.shards, m(7))?.name).toBe("a");
  });

  it("regain their replicas after a long outage", () => {
    const { run } = healing({ zones });
    for (const machine of [1, 2]) run.command({ kind: "crash", replicaId: m(machine) });
    run.runUntil(seconds(4));
    expect(spread(run)).toEqual([2, 2, 2, 2, 2, 2]);
    expect(healAndFindViolations(run)).toEqual([]);
    expect(spread(run)).toEqual([3, 3, 3, 3, 3, 3]);
  });
});

describe("random crashes, partitions and joins with healing enabled", () => {
  const seeds = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

  it("keep all guarantees and end with three equal replicas per shard", () => {
    let rebuilt = 0;
    const runs = seeds(caseCount(100, 2));
    const faults = runs.flatMap((seed) => {
      const run = runSelfHealingFuzz(seed, caseCount(20, 10));
      rebuilt += run.sharded.state.repair.rebuilt.length;
      return healAndFindViolations(run).map((fault) => `seed ${seed}, ${fault}`);
    });
    expect(faults).toEqual([]);
    expect(rebuilt).toBeGreaterThan(runs.length);
  });

  // Seed 24 wipes the entry that adds a learner from all disks. In seed 55 an election rolls back a promotion.
  it.each([24, 55])("end with three replicas of each shard though wipes have lost writes: seed %i", (seed) => {
    const drawShortWait = (rng: RngState) => millis(pick(rng, [30, 300, 810, 1_500]));
    const run = runSelfHealingFuzz(seed, 20, undefined, true, healingConfig(seed), drawShortWait);
    const faults = healAndFindViolations(run);
    expect(faults).toEqual([expect.stringContaining("a saved write is lost")]);
  });

  it("give the same hash in a run copied during a rebuild", () => {
    let copied = 0;
    for (const seed of seeds(caseCount(20, 2))) {
      const run = runSelfHealingFuzz(seed, 12);
      let again: Pick<ShardedRun, "runUntil" | "applyCommand" | "hash"> = new ShardedRun(
        healingConfig(seed),
        tinyDataset,
      );
      for (const { at, ...next } of run.commands) {
        again.runUntil(at);
        again.applyCommand(next);
        if (!(again instanceof ShardedRun) || again.sharded.state.repair.rebuilds.length === 0) continue;
        again = copyRun(again, tinyDataset);
        copied += 1;
      }
      again.runUntil(run.at);
      expect(again.hash(), `seed ${seed}`).toBe(run.hash());
    }
    expect(copied).toBeGreaterThan(0);
  });
});
