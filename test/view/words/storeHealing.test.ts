// The words on a store that heals are true, and the changes that it shows beforehand are those that come.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { replicaId as m, slotOf } from "../../../src/base/ids.ts";
import { after, seconds } from "../../../src/base/units.ts";
import { membersNow } from "../../../src/model/cluster/group.ts";
import { DEFAULT_CLUSTER } from "../../../src/model/protocol/config.ts";
import { type ShardsConfig, shardName } from "../../../src/model/protocol/shards.ts";
import type { StoreRun } from "../../../src/model/shards/storeRun.ts";
import { metricsOf } from "../../../src/view/store/exportSeries.ts";
import type { Supposed } from "../../../src/view/store/interfaceState.ts";
import { noFacts } from "../../../src/view/store/runFacts.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { healingReason, mendingAfter } from "../../../src/view/words/storeHealing.ts";
import { machinePlanOf } from "../../../src/view/words/storePlan.ts";
import { deathOf } from "../../../src/view/words/storeScene.ts";
import { storeStory, storyInStore } from "../../../src/view/words/storeStory.ts";
import { cases } from "../../support/cases.ts";
import { troubledStore, zonesOf } from "../../support/healingStores.ts";
import { pictureOfStore, shopsOf, storeConfig, watchedStore } from "../../support/stores.ts";
import { styleFaults } from "../../support/storyClaims.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const { lanes } = createViewStore().getState();

function healing(shards: Partial<ShardsConfig> = {}): StoreRun {
  const workload = { writesPerSecond: 1, searchesPerSecond: 0 };
  const run = watchedStore(storeConfig(1, { healAfter: seconds(1), ...shards }, { workload }), tinyDataset);
  run.runUntil(seconds(0.5));
  return run;
}

function seen(run: StoreRun, supposed?: Supposed) {
  const { store, config } = pictureOfStore(run);
  const story = present(
    storeStory({ store, config, clients: shopsOf(run), lanes, playing: true, playbackRate: 0.05, supposed }),
    "a story",
  );
  return { store: present(store, "a store"), config, story, said: `${story.sentence} ${story.reason}` };
}

function kill(run: StoreRun, machines: readonly number[], wait: number): void {
  for (const machine of machines) run.command({ kind: "crash", replicaId: m(machine) });
  run.runUntil(after(run.at, seconds(wait)));
}

const ways = (copies: readonly { shard: number; to: number }[]) =>
  copies.map(({ shard, to }) => `${shardName(shard)} m${to}`).toSorted();

describe("the story of a store that heals", () => {
  it("names the shards in danger until they are whole", () => {
    const run = healing();
    expect(seen(run, { what: "dies", machine: m(1) }).said).toContain(
      "A second death within 1 s stops saves in 4 of 5",
    );
    kill(run, [1], 0.7);
    expect(seen(run).story.reason).toBe("One more death can stop A, E or F. A silent copy is replaced after 1 s.");
    expect(seen(run).story.more?.action).toEqual({ kind: "play", rate: 1 });
    kill(run, [], 1.5);
    expect(seen(run).story.more).toBeUndefined();
    expect(seen(run).story.reason).toBe("Every shard has all its copies. Three copies were made anew.");
  });

  it("counts no pair of machines for shards that have stopped already", () => {
    const run = healing({ healAfter: seconds(60) });
    kill(run, [1, 2], 0.7);
    const { store, config } = seen(run);
    const death = deathOf(store, config.cluster, shopsOf(run), { what: "dies", machine: m(4) });
    // A and F have stopped. C on m3 to m5 and D on m4 to m6 are whole; B needs m3 and m4, and E needs m5 and m6.
    expect(death?.seconds.map(({ stopped }) => stopped.map(shardName).join(""))).toEqual(["BC", "BCDE", "BDE"]);
  });

  it("has series for the shards that lack a copy, those that have stopped, and the new copies", () => {
    const run = healing();
    const series = () =>
      metricsOf({ ...noFacts(), store: seen(run).store }, [])
        .filter(({ name }) => /^shards_|rebuilt/.test(name))
        .map(({ name, values }) => `${name} ${values[0]?.value}`);
    kill(run, [1, 2], 0.2);
    expect(series()).toEqual(["shards_underreplicated 4", "shards_unavailable 2", "replicas_rebuilt_total 0"]);
    kill(run, [], 2);
    expect(series()).toEqual(["shards_underreplicated 2", "shards_unavailable 2", "replicas_rebuilt_total 2"]);
  });

  it("asks for a machine where there is no room, and shows beforehand what that takes", () => {
    const run = healing({ room: 3 });
    kill(run, [1], 1.5);
    const { story, store, config } = seen(run);
    expect([story.reason.split(". ")[1], story.step?.label]).toEqual([
      "No machine can take a new copy.",
      "Add a machine",
    ]);
    expect(seen(run, { what: "joins" }).story.sentence).toBe("If a machine joins, it takes three missing copies.");
    run.command({ kind: "addMachine" });
    kill(run, [], 1.5);
    expect(ways(machinePlanOf(store, config, { what: "joins" })?.takes ?? [])).toEqual(
      ways(run.store.state.healing.rebuilt),
    );
  });

  it("knows which shards stop with a zone, and which make new copies", () => {
    const run = healing({ zones: zonesOf([1, 2, 3], [4, 5, 6]) });
    const { story, store, config } = seen(run, { what: "dark", zone: "a" });
    const mending = mendingAfter(store, config, [m(1), m(2), m(3)]);
    expect(story.sentence).toBe("If zone a goes dark, nobody can save to A, B and F.");
    kill(run, [1, 2, 3], 2.5);
    expect(seen(run).story).toMatchObject({
      sentence: "Nobody can save to shards A, B and F now.",
      note: "A shard without a majority cannot make new copies.",
    });
    expect(mending?.outlooks[0]).toBe("cannot mend");
    expect(ways(mending?.newCopies ?? [])).toEqual(ways(run.store.state.healing.rebuilt));
  });

  it("does not offer to heal a cut that has nothing to do with the shards that cannot save", () => {
    const cluster = { ...DEFAULT_CLUSTER, mode: "synchronous" } as const;
    const run = watchedStore(storeConfig(1, {}, { cluster }), tinyDataset);
    run.runUntil(seconds(1));
    run.command({ kind: "cut", from: m(3), to: m(6) });
    run.command({ kind: "refuseWrites", replicaId: m(2) });
    kill(run, [], 2);
    const { story } = seen(run);
    expect(story.sentence).toMatch(/^Nobody can save to shard/);
    expect(story.step?.label).toMatch(/^Look into shard/);
  });

  it("calls no shard whole that has fewer voters than it should", () => {
    const { store, config } = seen(healing());
    const strength = { voters: 2, together: 2, needed: 2 };
    const shards = store.shards.map((shard, at) => (at === 1 ? { ...shard, strength } : shard));
    expect(healingReason({ ...store, shards }, config, [])).toBe("One more death can stop B.");
  });

  it("blames a death for no shard that has stopped already", () => {
    const run = healing();
    kill(run, [1, 2], 3);
    expect(seen(run).story.sentence).toBe("Nobody can save to shards A and F now.");
    const { story } = seen(run, { what: "dies", machine: m(4) });
    expect(story.sentence).toBe("If m4 dies, no more shards stop.");
    expect(story.reason).toMatch(/^Two shards have stopped already\./);
    expect(story.reason).not.toContain("New copies");
  });

  it("keeps its style among random trouble, and calls no shard whole that lacks a copy", () => {
    let told = 0;
    for (let seed = 1; seed <= cases(20, 2); seed += 1) {
      troubledStore(seed, 12, (run) => {
        const { story } = seen(run);
        const supposed = [{ what: "dies", machine: m(2) }, { what: "joins" }, { what: "dark", zone: "a" }] as const;
        expect([story, ...supposed.map((one) => seen(run, one).story)].flatMap(styleFaults)).toEqual([]);
        const lacking = run.store.clusters.flatMap((cluster, shard) =>
          membersNow(cluster).voters.some((id) => cluster.members[slotOf(id)]?.alive !== true) ? shardName(shard) : [],
        );
        if (story.reason.startsWith("Every shard has all")) expect(lacking).toEqual([]);
        const [, named] = /can stop ([^.]+)\./.exec(story.reason) ?? [];
        if (named === undefined) return;
        told += 1;
        const all = run.store.clusters.map((_, shard) => shardName(shard));
        expect(named === "any shard" ? all : named.split(/, | or /)).toEqual(expect.arrayContaining(lacking));
      });
    }
    expect(told).toBeGreaterThan(0);
  });
});

describe("the story of a restart of all machines", () => {
  const RESTART = { kind: "restartAll", lasts: seconds(1), caughtUp: true, leaderLast: true, handOver: true } as const;
  const CALL_OFF = { kind: "give", commands: [{ kind: "cancelOrder" }] };

  it("says whose turn it is, and offers to call it off until that is done", () => {
    const run = healing({ healAfter: seconds(10) });
    expect(seen(run).store).not.toHaveProperty("restarts");
    run.command(RESTART);
    kill(run, [], 0.8);
    const { story, said } = seen(run);
    expect(said).toMatch(/^The machines restart in turns\. (m\d) is down\. The restart has come to \1\.$/);
    expect(story.more).toEqual({ label: "Call off", action: CALL_OFF });
    expect(styleFaults(story)).toEqual([]);
    const opened = storyInStore({ ...createViewStore().getState(), ...seen(run), shard: 0 });
    expect(opened).toMatchObject({ sentence: expect.stringMatching(/^Shard A/), more: { action: CALL_OFF } });
    expect(opened?.note).toMatch(/^The restart has come to m\d\.$/);
    run.command({ kind: "cancelOrder" });
    expect(seen(run).story.reason).toContain("The restart ends with");
    expect(seen(run).story.more).toBeUndefined();
    kill(run, [], 1);
    expect(seen(run).store).not.toHaveProperty("restarts");
  });

  it("says that it waits for a machine that is cut off", () => {
    const run = healing({ healAfter: seconds(60) });
    run.command({ kind: "isolate", replicaId: m(1) });
    kill(run, [], 1);
    run.command(RESTART);
    kill(run, [], 4);
    expect(seen(run).story).toMatchObject({
      sentence: "The restart of all machines is held up.",
      reason: "m1 is cut off. The restart waits until m1 has caught up.",
      more: { action: CALL_OFF },
      step: { label: "Heal the network" },
    });
  });

  /** A run in which links are cut both ways during the turn of m1, at the moment at which m1 has started again. */
  function cutInFirstTurn(from: number, others: readonly number[]): StoreRun {
    const run = healing({ healAfter: seconds(60) });
    run.command({ ...RESTART, leaderLast: false });
    kill(run, [], 0.8);
    for (const other of others) {
      run.command({ kind: "cut", from: m(from), to: m(other) });
      run.command({ kind: "cut", from: m(other), to: m(from) });
    }
    return untilCatchingUp(run);
  }

  function untilCatchingUp(run: StoreRun): StoreRun {
    while (present(run.store.state.restarts, "a restart").phase !== "catchesUp") kill(run, [], 0.001);
    return run;
  }

  it("is not held up by a cut elsewhere", () => {
    expect(seen(cutInFirstTurn(3, [6])).said).toBe(
      "The machines restart in turns. The restart waits until m1 has caught up.",
    );
  });

  it("is held up only by a cut between the restarted machine and a leader", () => {
    const run = cutInFirstTurn(1, []);
    const { store, config } = seen(run);
    const links = store.shards.flatMap(({ copies, leader }) => {
      const machines = copies.flatMap(({ machine }) => machine ?? []);
      const leads = leader && copies[slotOf(leader)]?.machine;
      return machines.flatMap((from) => machines.map((to) => ({ from, to, isNeeded: from === leads && to === m(1) })));
    });
    const told = links
      .filter(({ from, to }) => from !== to && from !== m(1))
      .map(({ from, to }) => {
        const cuts = [
          { from, to },
          { from: to, to: from },
        ];
        const story = storeStory({ store: { ...store, cuts }, config, clients: shopsOf(run), lanes, playing: true });
        const isNeeded = links.some((link) => link.from === from && link.to === to && link.isNeeded);
        expect(story?.sentence === "The restart of all machines is held up.", `m${from} and m${to}`).toBe(isNeeded);
        return isNeeded;
      });
    expect(new Set(told)).toEqual(new Set([true, false]));
  });

  it("is held up without a leader by a machine that is cut off with writes for the restarted one", () => {
    const cluster = { ...DEFAULT_CLUSTER, mode: "leaderless" } as const;
    const workload = { writesPerSecond: 60, searchesPerSecond: 0 };
    const run = watchedStore(storeConfig(1, {}, { cluster, workload }), tinyDataset);
    run.command({ ...RESTART, leaderLast: false });
    kill(run, [], 0.5);
    untilCatchingUp(run).command({ kind: "isolate", replicaId: m(2) });
    kill(run, [], 3);
    expect(seen(run).story).toMatchObject({
      sentence: "The restart of all machines is held up.",
      reason: "m2 is cut off. The restart waits until m1 has caught up.",
      step: { label: "Heal the network" },
    });
  });

  it("is held up by cut links that keep a machine from a leader", () => {
    const run = cutInFirstTurn(1, [2, 3]);
    kill(run, [], 4);
    expect(seen(run).story).toMatchObject({
      sentence: "The restart of all machines is held up.",
      reason: "The restart waits until m1 has caught up.",
      step: { label: "Heal the network" },
    });
  });

  it("says that it waits while shards have no majority, and can be called off then", () => {
    const run = healing();
    kill(run, [1, 2], 0.7);
    run.command(RESTART);
    kill(run, [], 0.2);
    const { story } = seen(run);
    expect(story.note).toMatch(/The restart waits: a further turn would stop a shard\.$/);
    expect(story.more?.action).toEqual(CALL_OFF);
    expect(styleFaults(story)).toEqual([]);
    run.command({ kind: "cancelOrder" });
    kill(run, [], 0.2);
    expect(seen(run).store).not.toHaveProperty("restarts");
  });
});
