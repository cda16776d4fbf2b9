// A store of shards as the page sums it up.
import { describe, expect, it } from "vitest";
import { clientIds, type ReplicaId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { type Micros, seconds } from "../../../src/base/units.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config.ts";
import type { Frame } from "../../../src/model/protocol/frame.ts";
import { machineAt } from "../../../src/model/protocol/shards.ts";
import { factsOfAll, machinesOf, storeSides, withClients } from "../../../src/view/store/wholeStore.ts";
import { machinePlanOf } from "../../../src/view/words/storePlan.ts";
import { pictureOfStore, storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const machines = replicaIds(6);

describe("the sides of a cut store", () => {
  it.each([2, 3, 5])("are the two that a person has made, with %i copies of each shard", (replicaCount) => {
    const cluster = { ...DEFAULT_CLUSTER, replicaCount, writeQuorum: 2 };
    const run = watchedStore(storeConfig(1, {}, { cluster }), tinyDataset);
    const sidesNow = () => {
      const { store } = pictureOfStore(run);
      if (store === undefined) throw new Error("The frame is about no store.");
      return storeSides(store);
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

describe("machines that come and go", () => {
  /** Six machines and a seventh that has just joined. */
  function withSeventh() {
    const run = watchedStore(storeConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    run.command({ kind: "addMachine" });
    const now = () => {
      const { store, config, virtualNow } = pictureOfStore(run);
      if (store === undefined) throw new Error("The frame is about no store.");
      return { store, config, virtualNow };
    };
    return { run, now };
  }

  it("are paused without copies too, and never get a number twice", () => {
    const { run, now } = withSeventh();
    run.command({ kind: "pause", replicaId: replicaId(7) });
    expect(machinesOf(now().store).at(-1)).toMatchObject({ id: 7, shards: [], isPaused: true });
    run.command({ kind: "resume", replicaId: replicaId(7) });
    run.command({ kind: "removeMachine", machine: replicaId(7) });
    run.runUntil(seconds(3));
    const { store, config } = now();
    expect(store.machines.map(({ id }) => id)).toEqual(machines);
    expect(machinePlanOf(store, config, { what: "joins" })?.machine).toBe(8);
  });

  it("leave their shops to the next machine, so that a cut names everybody", () => {
    const { store } = pictureOfStore(watchedStore(storeConfig(1), tinyDataset));
    if (store === undefined) throw new Error("The frame is about no store.");
    const left = { machines: store.machines.slice(1) };
    const shops = clientIds(3);
    const sides = [machines.slice(1, 3), machines.slice(3)].map((side) => withClients(side, shops, left));
    expect(sides).toEqual([
      [2, 3, ...shops],
      [4, 5, 6],
    ]);
  });

  it("are named as they led, at whatever moment one looks", () => {
    const { run, now } = withSeventh();
    const past = now();
    run.runUntil(seconds(3));
    const [moved] = run.store.state.arrived;
    if (moved === undefined) throw new Error("No copy has moved.");
    run.take({ command: { kind: "promote", replicaId: moved.copy }, shard: moved.shard });
    run.runUntil(seconds(4));
    const factsAt = (frame: Frame, end: Micros, before: Parameters<typeof factsOfAll>[2]) => {
      if (frame.store === undefined) throw new Error("The frame is about no store.");
      return factsOfAll({ ...frame, travelled: { ...frame.travelled, end } }, frame.store, before).allShards;
    };
    const newest = pictureOfStore(run);
    const { runId, travelled } = newest;
    const allShards = factsAt(newest, seconds(4), { runId, travelled, allShards: undefined });
    const back = factsAt({ ...newest, ...past }, seconds(4), { runId, travelled, allShards });
    expect(back?.leaders[moved.shard]?.at(-1)).toMatchObject({ replicaId: moved.copy, machine: 7 });
  });

  it("are known by the copies that they had then", () => {
    const { run, now } = withSeventh();
    const before = now().store.shards;
    run.runUntil(seconds(3));
    const { arrived, shards } = now().store;
    expect(arrived).toHaveLength(2);
    for (const [shard, { copies }] of shards.entries()) {
      for (const [slot, { machine = replicaId(50) }] of copies.entries()) {
        const copy = { shard, copy: replicaId(slot + 1) };
        expect(machineAt(arrived, copy, seconds(1), machine)).toBe(before[shard]?.copies[slot]?.machine);
        expect(machineAt(arrived, copy, seconds(3), machine)).toBe(machine);
      }
    }
  });
});
