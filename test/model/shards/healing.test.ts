// A store replaces lost copies by changes of members, and spreads copies over zones.
import { describe, expect, it } from "vitest";
import { replicaId as m } from "../../../src/base/ids.ts";
import { after, millis, seconds } from "../../../src/base/units.ts";
import { membersNow } from "../../../src/model/cluster/group.ts";
import { copyRun } from "../../../src/model/history/sharing.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK } from "../../../src/model/protocol/config.ts";
import type { RebuildNews } from "../../../src/model/protocol/healing.ts";
import { placementTable } from "../../../src/model/protocol/placement.ts";
import { DEFAULT_SHARDS, type ShardsConfig, shardName, zoneOf } from "../../../src/model/protocol/shards.ts";
import { missingCopies } from "../../../src/model/shards/missing.ts";
import { StoreRun } from "../../../src/model/shards/storeRun.ts";
import { cases } from "../../support/cases.ts";
import { faultsOfMended, healingConfig, troubledStore, zonesOf } from "../../support/healingStores.ts";
import { storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const quiet = { workload: { writesPerSecond: 5, searchesPerSecond: 0 } };
/** Lines on which a copy takes several looks of the store. */
const thin = { network: { ...DEFAULT_NETWORK, quality: { ...DEFAULT_NETWORK.quality, bandwidth: 4_000 } } };

/** Six shards on six machines that heal after a second, one second after their start. */
function healing(shards: Partial<ShardsConfig> = {}, parts: Parameters<typeof storeConfig>[2] = {}) {
  const run = watchedStore(storeConfig(1, { healAfter: seconds(1), ...shards }, { ...quiet, ...parts }), tinyDataset);
  const news: RebuildNews[] = [];
  run.store.onRebuild = (one) => news.push(one);
  run.runUntil(seconds(1));
  const told = (what: RebuildNews["what"]) =>
    news.filter((one) => one.what === what).map(({ shard, to }) => `${shardName(shard)} m${to}`);
  const runToFirst = () => {
    while (news.length === 0) run.runUntil(after(run.at, millis(1)));
  };
  return { run, news, told, runToFirst };
}

const obstacles = ({ store }: StoreRun) =>
  missingCopies(store).map(({ shard, obstacle }) => `${shardName(shard)} ${obstacle}`);

describe("a store that heals", () => {
  it("has the history of one that does not, as long as every copy is heard in time", () => {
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

  it("gives a dead machine's copies up after its time, and has new members with the next numbers in their place", () => {
    const { run, news, told } = healing();
    run.command({ kind: "crash", replicaId: m(1) });
    run.runUntil(seconds(1.85));
    expect(news).toEqual([]);
    run.runUntil(seconds(3));
    expect(told("rebuilt").toSorted()).toEqual(["A m4", "E m2", "F m3"]);
    expect(run.store.state.table[0]).toEqual([undefined, 2, 3, 4]);
    expect(run.store.clusters.map((cluster) => `${membersNow(cluster).voters}`)[0]).toBe("2,3,4");
    // The machine comes back empty, and takes its share of the copies.
    expect(faultsOfMended(run)).toEqual([]);
    expect(run.store.state.table.flat().filter((machine) => machine === 1)).toHaveLength(3);
  });

  it("calls a new copy off if the lost one is heard first", () => {
    const { run, told, runToFirst } = healing({}, thin);
    run.command({ kind: "isolate", replicaId: m(3) });
    runToFirst();
    expect(faultsOfMended(run)).toEqual([]);
    expect(told("calledOff").toSorted()).toEqual(told("begun").toSorted());
    expect(told("rebuilt")).toEqual([]);
  });

  it("lets a replaced copy behind a cut run on, and ends it with the cut", () => {
    const { run } = healing();
    const [first] = run.store.clusters;
    run.command({ kind: "isolate", replicaId: m(3) });
    run.runUntil(seconds(3));
    const leaders = first?.counters.leaderChanges;
    expect(first?.members.map(({ alive }) => alive)).toEqual([true, true, true, true]);
    run.command({ kind: "heal" });
    run.runUntil(seconds(3.01));
    expect(first?.members.map(({ alive }) => alive)).toEqual([true, true, false, true]);
    expect(first?.counters.leaderChanges).toBe(leaders);
  });

  it("begins again on another machine if the new copy's machine dies", () => {
    const { run, news, told, runToFirst } = healing({ count: 1, machines: 5 }, thin);
    run.command({ kind: "crash", replicaId: m(3) });
    runToFirst();
    run.command({ kind: "crash", replicaId: m(4) });
    run.runUntil(seconds(12));
    expect([told("calledOff"), told("rebuilt"), news.at(-1)?.copy]).toEqual([["A m4"], ["A m5"], 5]);
  });

  it("cannot mend a shard without a majority until a second copy is back", () => {
    const { run } = healing();
    for (const machine of [1, 2]) run.command({ kind: "crash", replicaId: m(machine) });
    run.runUntil(seconds(4));
    expect(obstacles(run)).toEqual(["A majority", "A majority", "F majority", "F majority"]);
    run.command({ kind: "restart", replicaId: m(2) });
    run.runUntil(seconds(6));
    expect(obstacles(run)).toEqual([]);
  });

  it("waits for room, and a machine that joins takes the missing copies one at a time", () => {
    const { run, news, told } = healing({ room: 3 });
    run.command({ kind: "crash", replicaId: m(1) });
    run.runUntil(seconds(3));
    expect(obstacles(run)).toEqual(["A room", "E room", "F room"]);
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(5));
    expect(told("rebuilt")).toEqual(["A m7", "E m7", "F m7"]);
    expect(news.map(({ what }) => what).join()).toBe("begun,rebuilt,begun,rebuilt,begun,rebuilt");
  });

  it("keeps a machine that joins for copies that are not given up yet", () => {
    const { run, told } = healing();
    run.command({ kind: "crash", replicaId: m(1) });
    run.command({ kind: "addMachine" });
    run.runUntil(seconds(4));
    expect([told("rebuilt"), run.store.state.movesBegun]).toEqual([["A m7", "E m7", "F m7"], 0]);
  });

  it("ends the blocking of synchronous shards, and leaves those without a leader alone", () => {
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
  const zones = zonesOf([1, 2], [3, 4], [5, 6]);
  const spread = ({ store: { state } }: StoreRun) =>
    state.table.map((places) => new Set(places.flatMap((id) => (id && zoneOf(state.config.shards, id)) ?? [])).size);

  it.each(["emptiest", "ring", "modulo"] as const)("have a copy of each shard each, by %s", (placement) => {
    for (const seed of [1, 2, 3]) {
      const placing = { ...DEFAULT_SHARDS, count: 12, placement, zones, seed, copies: 3 };
      const named = placementTable(placing).map((copies) => copies.map((id) => zoneOf(placing, id)?.name).toSorted());
      expect(new Set(named.map(String))).toEqual(new Set(["a,b,c"]));
    }
  });

  it("count before emptiness: all lost copies go to the machine that is left in their zone", () => {
    const { run, news } = healing({ zones });
    run.command({ kind: "crash", replicaId: m(1) });
    run.runUntil(seconds(4));
    expect(new Set(news.map(({ to }) => to))).toEqual(new Set([2]));
    expect(spread(run)).toEqual([3, 3, 3, 3, 3, 3]);
    run.command({ kind: "addMachine" });
    expect(zoneOf(run.store.state.config.shards, m(7))?.name).toBe("a");
  });

  it("get their copies back after they were dark for long", () => {
    const { run } = healing({ zones });
    for (const machine of [1, 2]) run.command({ kind: "crash", replicaId: m(machine) });
    run.runUntil(seconds(4));
    expect(spread(run)).toEqual([2, 2, 2, 2, 2, 2]);
    expect(faultsOfMended(run)).toEqual([]);
    expect(spread(run)).toEqual([3, 3, 3, 3, 3, 3]);
  });
});

describe("random deaths, cuts and joins in stores that heal", () => {
  const seeds = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

  it("lose nothing that is promised, and end with three equal copies of each shard", () => {
    let rebuilt = 0;
    const runs = seeds(cases(100, 2));
    const faults = runs.flatMap((seed) => {
      const run = troubledStore(seed, cases(20, 10));
      rebuilt += run.store.state.healing.rebuilt.length;
      return faultsOfMended(run).map((fault) => `seed ${seed}, ${fault}`);
    });
    expect(faults).toEqual([]);
    expect(rebuilt).toBeGreaterThan(runs.length);
  });

  // In 24 the entry that names a learner is wiped from all disks. In 55 an election undoes the vote of a new copy.
  it.each([24, 55])("end with three copies of each shard though wipes have lost writes: seed %i", (seed) => {
    const faults = faultsOfMended(troubledStore(seed, 20, undefined, true));
    expect(faults).toEqual([expect.stringContaining("a saved write is lost")]);
  });

  it("give one hash in a copy that is made while a lost copy is replaced", () => {
    let copied = 0;
    for (const seed of seeds(cases(20, 1))) {
      const run = troubledStore(seed, 12);
      let again: Pick<StoreRun, "runUntil" | "take" | "hash"> = new StoreRun(healingConfig(seed), tinyDataset);
      for (const { at, ...next } of run.commands) {
        again.runUntil(at);
        again.take(next);
        if (!(again instanceof StoreRun) || again.store.state.healing.rebuilds.length === 0) continue;
        again = copyRun(again, tinyDataset);
        copied += 1;
      }
      again.runUntil(run.at);
      expect(again.hash(), `seed ${seed}`).toBe(run.hash());
    }
    expect(copied).toBeGreaterThan(0);
  });
});
