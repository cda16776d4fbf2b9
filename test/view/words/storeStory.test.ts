// What the page says of a store of shards under random trouble, checked against the clusters themselves.

import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { after, millis, seconds } from "../../../src/base/units.ts";
import { DEFAULT_CLUSTER, kindOfCluster, type ReplicationMode } from "../../../src/model/protocol/config.ts";
import { shardNamed } from "../../../src/model/protocol/shards.ts";
import type { StoreRun } from "../../../src/model/shards/storeRun.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { factsOfAll } from "../../../src/view/store/wholeStore.ts";
import type { Story } from "../../../src/view/words/shape.ts";
import { storeStory } from "../../../src/view/words/storeStory.ts";
import { ClusterTruth, numberIn } from "../../support/clusterTruth.ts";
import { machineTrouble, pictureOfStore, shopsOf, storeConfig, watchedStore } from "../../support/stores.ts";
import { styleFaults } from "../../support/storyClaims.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const NAMES = "m\\d(?:(?:, | and )m\\d)*";
const KINDS: ReadonlySet<string> = new Set(["crash", "restart", "pause", "resume", "partition", "isolate", "heal"]);

/** The store in the words of its stories, asked of the clusters. */
class StoreTruth {
  readonly run: StoreRun;
  readonly shards: readonly ClusterTruth[];

  constructor(run: StoreRun) {
    this.run = run;
    this.shards = run.shards.map((shard) => new ClusterTruth(shard));
  }

  get stuck(): readonly number[] {
    return this.shards.flatMap((truth, shard) => (truth.clients.some((id) => truth.shopCanSave(id)) ? [] : [shard]));
  }

  /** Whether a copy of the shard can win an election, and a shop reaches it. */
  electsForShops(shard: number): boolean {
    const truth = present(this.shards[shard], "a shard");
    return truth.members.some(({ id }) => truth.canWin(id) && truth.clients.some((shop) => truth.linked(shop, id)));
  }

  /** Whether a copy of the shard saves or can win an election, and no shop reaches such a copy. */
  isBeyondShops(shard: number): boolean {
    const truth = present(this.shards[shard], "a shard");
    const couldSave = truth.someoneSaves || truth.members.some(({ id }) => truth.canWin(id));
    return couldSave && this.stuck.includes(shard) && (truth.unled || !this.electsForShops(shard));
  }

  /** Whether this holds of each copy on machine `m`. */
  each(m: number, holds: (truth: ClusterTruth, copy: number) => boolean): boolean {
    return this.run.store.state.table.every((machines, shard) => {
      const slot = machines.map(Number).indexOf(m);
      const truth = this.shards[shard];
      return slot < 0 || truth === undefined || holds(truth, slot + 1);
    });
  }

  is(m: number, what: string | undefined): boolean {
    const isUp = this.each(m, (truth, copy) => truth.isAlive(replicaId(copy)));
    if (what === "down") return !isUp;
    if (what === "paused") return isUp && this.each(m, (truth, copy) => truth.isPaused(replicaId(copy)));
    const isLinked = (truth: ClusterTruth, copy: number) =>
      truth.members.every(({ id }) => id === copy || truth.linked(id, replicaId(copy)));
    return isUp && !this.each(m, isLinked);
  }
}

function machinesIn(words: string): readonly number[] {
  return [...words.matchAll(/m(\d)/g)].map(([, digit]) => Number(digit));
}

function shardsIn(words: string): readonly number[] {
  return (words.match(/[A-F]/g) ?? []).map(shardNamed);
}

type Claim = readonly [RegExp, (truth: StoreTruth, words: readonly (string | undefined)[]) => boolean];

const CLAIMS: readonly Claim[] = [
  [/^Nobody can save anything now$/, (t) => t.stuck.length === t.shards.length],
  [/^Nobody can save to shards? ([A-F, and]+) now$/, (t, [names = ""]) => String(shardsIn(names)) === String(t.stuck)],
  [/^Nobody can save to (\d) shards now$/, (t, [many]) => t.stuck.length === Number(many)],
  [/^All shards go on(?: without (\d) machines?)?$/, (t) => t.stuck.length === 0],
  [
    /^(?:One other shard goes|(\w+) other shards go) on$/,
    (t, [many = "one"]) => t.shards.length - t.stuck.length === numberIn(many),
  ],
  [
    /^(?:In ([A-F, and]+) no|No) shop reaches a copy that could save$/,
    (t, [names = "ABCDEF"]) => shardsIn(names).every((shard) => t.isBeyondShops(shard)),
  ],
  [/^They have no leader yet$/, (t) => t.stuck.every((shard) => t.shards[shard]?.leaders.length === 0)],
  [/^Its copies vote$|^That takes a moment$/, (t) => t.stuck.every((one) => t.electsForShops(one))],
  [
    new RegExp(`^(?:(?:, | and )?${NAMES} (?:is|are) (?:down|cut off|paused))+$`),
    () => true, // Each clause is looked up by itself.
  ],
  [/^Many machines are away$|^(\d) machines of 6 are away$/, () => true],
  [
    /^(\w+) of six shards ha(?:s|ve) a copy there, and others elsewhere$/,
    (t, [many = ""]) =>
      t.run.store.state.table.filter((machines) =>
        machines.some((m) => ["down", "paused", "cut off"].some((what) => m !== undefined && t.is(m, what))),
      ).length >= numberIn(many),
  ],
  [/^No copy of [A-F, and]+ is with the others$/, () => true],
  [
    /^(?:Shard ([A-F])|(\w+) shards) lost (\d+) saved changes?$/,
    (t, [name, , many]) =>
      t.shards.reduce((sum, { lost }) => sum + lost, 0) === Number(many) &&
      (name === undefined || (t.shards[shardNamed(name)]?.lost ?? 0) > 0),
  ],
  [
    /^(\w+) shards? lost nothing$/,
    (t, [many = ""]) => t.shards.filter(({ lost }) => lost === 0).length === numberIn(many),
  ],
  [/^No shard kept everything$/, (t) => t.shards.every(({ lost }) => lost > 0)],
  [/^Six shards on six machines make one store$|^A search asks every shard$/, (t) => t.shards.length === 6],
  [
    /^Each shard has three copies(?: and a leader of its own|, and any of them can save)$/,
    (t) => t.stuck.length === 0 || t.shards[0]?.unled === true,
  ],
];

function wrongIn({ sentence, reason, note = "" }: Story, truth: StoreTruth): readonly string[] {
  const said = [sentence, reason, note].flatMap((part) => part.split(/(?<=\.) /)).map((one) => one.replace(/\.$/, ""));
  const clauses = said.flatMap((words) => [
    ...words.matchAll(new RegExp(`(${NAMES}) (?:is|are) (down|cut off|paused)`, "g")),
  ]);
  const wrongClauses = clauses.filter(([, who = "", what]) => !machinesIn(who).every((m) => truth.is(m, what)));
  const wrong = said.filter((words) => {
    if (words === "") return false;
    const claim = CLAIMS.find(([form]) => form.test(words));
    return claim === undefined || !claim[1](truth, claim[0].exec(words)?.slice(1) ?? []);
  });
  return [...wrong, ...wrongClauses.map(([words]) => words)];
}

function storyOf(run: StoreRun): Story {
  const facts = createViewStore().getState();
  const frame = pictureOfStore(run);
  const store = present(frame.store, "a store");
  const { cuts } = factsOfAll(frame, store, facts);
  const told = {
    store: { ...store, cuts },
    config: frame.config,
    clients: shopsOf(run),
    lanes: facts.lanes,
    playing: true,
  };
  return present(storeStory(told), "a story");
}

const RUNS: readonly (readonly [ReplicationMode, number])[] = [
  ["quorum", 1],
  ["asynchronous", 2],
  ["synchronous", 3],
  ["leaderless", 4],
];

describe("the story of a store of shards", () => {
  it("is caught when it is untrue", () => {
    const run = watchedStore(storeConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const untrue = { sentence: "m2 is down. All shards go on.", reason: "Nobody can save to shard D now." };
    const wrong = ["Nobody can save to shard D now", "m2 is down"];
    expect(wrongIn(untrue, new StoreTruth(run))).toEqual(wrong);
  });

  it("says so when a dead machine had no copy", () => {
    const run = watchedStore(storeConfig(1, { count: 1 }), tinyDataset);
    run.runUntil(seconds(1));
    const [empty] = replicaIds(6).filter((machine) => !run.store.state.table.flat().includes(machine));
    run.command({ kind: "crash", replicaId: present(empty, "a machine without a copy") });
    expect(storyOf(run).reason).toBe("No shard has a copy there.");
  });

  it.each([
    ["half of the machines", "quorum", [1, 2, 3], "Nobody can save to shards C, D and E now."],
    ["half of the machines", "leaderless", [1, 2, 3], "Nobody can save to shards C, D and E now."],
    ["no machine", "quorum", [], "Nobody can save anything now."],
  ] as const)("does not let shards go on that no shop reaches: shops beside %s, %s", (_, mode, machines, sentence) => {
    const run = watchedStore(storeConfig(1, {}, { cluster: { ...DEFAULT_CLUSTER, mode } }), tinyDataset);
    run.runUntil(seconds(1));
    const shops = pictureOfStore(run).clients.map(({ clientId }) => clientId);
    run.command({ kind: "partition", groups: [[...machines.map(replicaId), ...shops]] });
    for (const second of [1.01, 1.2, 1.5, 4]) {
      run.runUntil(seconds(second));
      expect(wrongIn(storyOf(run), new StoreTruth(run)), `${second} s`).toEqual([]);
    }
    expect(storyOf(run)).toMatchObject({
      sentence,
      reason: expect.stringMatching(/no shop reaches a copy/i),
      step: { label: "Heal the network" },
    });
  });

  it("blames the cut only for the shards that have copies enough", () => {
    const run = watchedStore(storeConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const shops = shopsOf(run).map(({ clientId }) => clientId);
    run.command({ kind: "partition", groups: [[...replicaIds(3), ...shops]] });
    for (const machine of replicaIds(2)) run.command({ kind: "crash", replicaId: machine });
    run.runUntil(seconds(3));
    expect(storyOf(run).reason).toContain("In C, D and E no shop reaches a copy that could save.");
  });

  it("offers to heal cut links that stop a shard although no machine is cut off", () => {
    const run = watchedStore(storeConfig(1, {}, { cluster: { ...DEFAULT_CLUSTER, mode: "synchronous" } }), tinyDataset);
    run.runUntil(seconds(1));
    for (const to of [replicaId(2), replicaId(3)]) run.command({ kind: "cut", from: replicaId(1), to });
    run.runUntil(seconds(3));
    expect(storyOf(run)).toMatchObject({
      sentence: "Nobody can save to shard A now.",
      step: { label: "Heal the network" },
    });
  });

  it.each(RUNS)("is true whatever happens to its machines, %s, seed %i", (mode, seed) => {
    const run = watchedStore(storeConfig(seed, {}, { cluster: { ...DEFAULT_CLUSTER, mode } }), tinyDataset);
    const trouble = machineTrouble(seed, 6, seconds(10)).filter(({ command }) => KINDS.has(command.kind));
    const told = new Set<string>();
    for (let at = millis(500); at < seconds(11); at = after(at, millis(430))) {
      for (const due of trouble.filter((timed) => timed.at < at && timed.at >= run.at)) {
        if (
          due.command.kind !== "aimed" &&
          due.command.kind !== "leftOut" &&
          run.store.problemOf(due.command) === undefined
        )
          run.command(due.command);
      }
      run.runUntil(at);
      const story = storyOf(run);
      expect([...styleFaults(story), ...wrongIn(story, new StoreTruth(run))], JSON.stringify(story)).toEqual([]);
      told.add(story.sentence);
    }
    expect(told.size).toBeGreaterThan(kindOfCluster({ mode }) === "leaderless" ? 2 : 3);
  });
});
