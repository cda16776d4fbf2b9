// Checks the stories of a sharded cluster against the model's state under random faults.

import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { addTime, millis, seconds } from "../../../../src/base/units.ts";
import { kindOfCluster, type ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER } from "../../../../src/model/protocol/config/defaults.ts";
import { shardNamed } from "../../../../src/model/protocol/shards/shards.ts";
import type { ShardedRun } from "../../../../src/model/shards/shardedRun.ts";
import { narrateShardOverview } from "../../../../src/view/narration/shards/shardedStories.ts";
import type { Story } from "../../../../src/view/narration/storyTypes.ts";
import { aggregateShards } from "../../../../src/view/store/shards/shardTotals.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { ClusterOracle, parseNumberWord } from "../../../support/clusterOracle.ts";
import { areMostClientsStalled } from "../../../support/failingClientClaims.ts";
import { findStyleProblems } from "../../../support/narrationChecker.ts";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  listClientSummaries,
  randomMachineFaults,
  shardedTestConfig,
} from "../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

const NAMES = "m\\d(?:(?:, | and )m\\d)*";
const KINDS: ReadonlySet<string> = new Set(["crash", "restart", "pause", "resume", "partition", "isolate", "heal"]);

/** Answers the stories' claims from the model's own state. */
class ShardedGroundTruth {
  readonly run: ShardedRun;
  readonly shards: readonly ClusterOracle[];

  constructor(run: ShardedRun) {
    this.run = run;
    this.shards = run.shards.map((shard) => new ClusterOracle(shard));
  }

  get stuck(): readonly number[] {
    return this.shards.flatMap((truth, shard) => (truth.clients.some((id) => truth.shopCanSave(id)) ? [] : [shard]));
  }

  /** Whether a client can reach a replica of the shard that could win an election. */
  electsForShops(shard: number): boolean {
    const truth = assertDefined(this.shards[shard], "a shard");
    return truth.members.some(({ id }) => truth.canWin(id) && truth.clients.some((shop) => truth.linked(shop, id)));
  }

  /** Whether the shard could accept writes, but only at replicas that no client reaches. */
  isBeyondShops(shard: number): boolean {
    const truth = assertDefined(this.shards[shard], "a shard");
    const couldSave = truth.someoneSaves || truth.members.some(({ id }) => truth.canWin(id));
    return couldSave && this.stuck.includes(shard) && (truth.unled || !this.electsForShops(shard));
  }

  /** Whether `holds` is true for every replica on machine `m`. */
  each(m: number, holds: (truth: ClusterOracle, copy: number) => boolean): boolean {
    return this.run.sharded.state.table.every((machines, shard) => {
      const slot = machines.map(Number).indexOf(m);
      const truth = this.shards[shard];
      return slot < 0 || truth === undefined || holds(truth, slot + 1);
    });
  }

  is(m: number, what: string | undefined): boolean {
    const isUp = this.each(m, (truth, copy) => truth.isAlive(replicaId(copy)));
    if (what === "down") return !isUp;
    if (what === "paused") return isUp && this.each(m, (truth, copy) => truth.isPaused(replicaId(copy)));
    const isLinked = (truth: ClusterOracle, copy: number) =>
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

function countPartlyReachable({ shards }: ShardedGroundTruth): number {
  return shards.filter((truth) => new Set(truth.clients.map((id) => truth.shopCanSave(id))).size === 2).length;
}

type Claim = readonly [RegExp, (truth: ShardedGroundTruth, words: readonly (string | undefined)[]) => boolean];

const CLAIMS: readonly Claim[] = [
  [
    /^(?:Some )?(?:writes|searches| and )+ are (?:failing|unsuccessful)(?: in at least one shard)?$|^A partition separates at least one client from the replicas that could serve it$/i,
    (t) => t.shards.some((truth) => truth.clients.some((id) => !truth.shopCanSave(id))),
  ],
  [/^No shard can accept writes$/, (t) => t.stuck.length === t.shards.length],
  [/^Shards? ([A-F, and]+) cannot accept writes$/, (t, [names = ""]) => String(shardsIn(names)) === String(t.stuck)],
  [/^(\d) shards cannot accept writes$/, (t, [many]) => t.stuck.length === Number(many)],
  [/^All shards are available(?: without (\d) machines?)?$/, (t) => t.stuck.length + countPartlyReachable(t) === 0],
  [/^Some clients cannot write$/, (t) => countPartlyReachable(t) > 0],
  [/^Most clients are stalled$/, (t) => areMostClientsStalled(t.shards)],
  [
    /^(?:Only .* can write|New writes) to (?:shard ([A-F])|(\d) shards)(?:, and (?:its|their) writes)? are at risk$/,
    (t, [name, many = "1"]) => {
      const risky = t.shards.map((truth) => truth.hasCut && truth.someoneSaves && truth.required < truth.majority);
      return name === undefined ? risky.filter(Boolean).length >= Number(many) : risky[shardNamed(name)] === true;
    },
  ],
  [/^No replica that could take over receives these writes$/, (t) => t.shards.some(({ hasCut }) => hasCut)],
  [
    /^(?:One other shard is|(\w+) other shards are) still available$/,
    (t, [many = "one"]) => t.shards.length - t.stuck.length === parseNumberWord(many) && countPartlyReachable(t) === 0,
  ],
  [
    /^Only some clients can write to (\w+) other shards?$/,
    (t, [many = ""]) => countPartlyReachable(t) === parseNumberWord(many),
  ],
  [
    /^(?:In ([A-F, and]+), no|No) client can reach a replica that accepts writes$/,
    (t, [names = "ABCDEF"]) => shardsIn(names).every((shard) => t.isBeyondShops(shard)),
  ],
  [/^They have no leader yet$/, (t) => t.stuck.every((shard) => t.shards[shard]?.leaders.length === 0)],
  [/^The replicas are holding an election$/, (t) => t.stuck.every((one) => t.electsForShops(one))],
  [
    new RegExp(`^(?:(?:, | and )?${NAMES} (?:is|are) (?:down|isolated|paused))+$`),
    () => true, // Each clause is looked up by itself.
  ],
  [/^Several machines are unavailable$|^(\d) machines of 6 are away$/, () => true],
  [
    /^(\w+) of six shards ha(?:s|ve) a replica there, and others elsewhere$/,
    (t, [many = ""]) =>
      t.run.sharded.state.table.filter((machines) =>
        machines.some((m) => ["down", "paused", "isolated"].some((what) => m !== undefined && t.is(m, what))),
      ).length >= parseNumberWord(many),
  ],
  [/^Every replica of [A-F, and]+ is separated from the other machines$/, () => true],
  [
    /^(?:Shard ([A-F])|(\w+) shards)(?: lost|:) (\d+) acknowledged writes?(?: (?:is|are) at risk)?$/,
    (t, [name, , many]) =>
      t.shards.reduce((sum, { gone }) => sum + gone, 0) === Number(many) &&
      (name === undefined || (t.shards[shardNamed(name)]?.gone ?? 0) > 0),
  ],
  [
    /^(\w+) shards? lost nothing$/,
    (t, [many = ""]) => t.shards.filter(({ gone }) => gone === 0).length === parseNumberWord(many),
  ],
  [/^Every shard (?:lost writes|has writes at risk)$/, (t) => t.shards.every(({ gone }) => gone > 0)],
  [/^The data is split into six shards on six machines$|^A search queries every shard$/, (t) => t.shards.length === 6],
  [
    /^Each shard has three replicas and (?:its own|no) leader$/,
    (t) => t.stuck.length === 0 || t.shards[0]?.unled === true,
  ],
];

function wrongIn({ headline, reason, note = "" }: Story, truth: ShardedGroundTruth): readonly string[] {
  const said = [headline, reason, note].flatMap((part) => part.split(/(?<=\.) /)).map((one) => one.replace(/\.$/, ""));
  const clauses = said.flatMap((words) => [
    ...words.matchAll(new RegExp(`(${NAMES}) (?:is|are) (down|isolated|paused)`, "g")),
  ]);
  const wrongClauses = clauses.filter(([, who = "", what]) => !machinesIn(who).every((m) => truth.is(m, what)));
  const wrong = said.filter((words) => {
    if (words === "") return false;
    const claim = CLAIMS.find(([form]) => form.test(words));
    return claim === undefined || !claim[1](truth, claim[0].exec(words)?.slice(1) ?? []);
  });
  return [...wrong, ...wrongClauses.map(([words]) => words)];
}

function storyOf(run: ShardedRun): Story {
  const facts = createViewStore().getState();
  const frame = captureShardedFrame(run);
  const sharded = assertDefined(frame.sharded, "a store");
  const { disconnectedLinks } = aggregateShards(frame, sharded, facts);
  const told = {
    sharded: { ...sharded, disconnectedLinks },
    config: frame.config,
    clients: listClientSummaries(run),
    lanes: facts.lanes,
    isPlaying: true,
    virtualNow: run.at,
  };
  return assertDefined(narrateShardOverview(told), "a story");
}

const RUNS: readonly (readonly [ReplicationMode, number])[] = [
  ["quorum", 1],
  ["asynchronous", 2],
  ["synchronous", 3],
  ["leaderless", 4],
];

describe("the story of a sharded cluster", () => {
  it("is rejected by the checker when it is false", () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const untrue = { headline: "m2 is down. All shards are available.", reason: "Shard D cannot accept writes." };
    const wrong = ["Shard D cannot accept writes", "m2 is down"];
    expect(wrongIn(untrue, new ShardedGroundTruth(run))).toEqual(wrong);
  });

  it("says when a crashed machine hosted no replica", () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1, { count: 1 }), tinyDataset);
    run.runUntil(seconds(1));
    const [empty] = replicaIds(6).filter((machine) => !run.sharded.state.table.flat().includes(machine));
    run.command({ kind: "crash", replicaId: assertDefined(empty, "a machine without a copy") });
    expect(storyOf(run).reason).toBe("No shard has a replica there.");
  });

  it.each([
    ["half of the machines", "quorum", [1, 2, 3], "Shards C, D and E cannot accept writes."],
    ["half of the machines", "leaderless", [1, 2, 3], "Shards C, D and E cannot accept writes."],
    ["no machine", "quorum", [], "No shard can accept writes."],
  ] as const)("reports unreachable shards as unavailable: clients with %s, %s", (_, mode, machines, headline) => {
    const run = createMonitoredShardedRun(
      shardedTestConfig(1, {}, { cluster: { ...DEFAULT_CLUSTER, mode } }),
      tinyDataset,
    );
    run.runUntil(seconds(1));
    const shops = captureShardedFrame(run).clients.map(({ clientId }) => clientId);
    run.command({ kind: "partition", groups: [[...machines.map(replicaId), ...shops]] });
    for (const second of [1.01, 1.2, 1.5, 4]) {
      run.runUntil(seconds(second));
      expect(wrongIn(storyOf(run), new ShardedGroundTruth(run)), `${second} s`).toEqual([]);
    }
    expect(storyOf(run)).toMatchObject({
      headline,
      reason: expect.stringMatching(/no client can reach a replica/i),
      button: { label: "Heal the network" },
    });
  });

  it("blames the partition only for shards that have enough replicas", () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    const shops = listClientSummaries(run).map(({ clientId }) => clientId);
    run.command({ kind: "partition", groups: [[...replicaIds(3), ...shops]] });
    for (const machine of replicaIds(2)) run.command({ kind: "crash", replicaId: machine });
    run.runUntil(seconds(3));
    expect(storyOf(run).reason).toContain("In C, D and E, no client can reach a replica that accepts writes.");
  });

  it("offers to heal links that stop a shard although no machine is isolated", () => {
    const run = createMonitoredShardedRun(
      shardedTestConfig(1, {}, { cluster: { ...DEFAULT_CLUSTER, mode: "synchronous" } }),
      tinyDataset,
    );
    run.runUntil(seconds(1));
    for (const to of [replicaId(2), replicaId(3)]) run.command({ kind: "cut", from: replicaId(1), to });
    run.runUntil(seconds(3));
    expect(storyOf(run)).toMatchObject({
      headline: "Shard A cannot accept writes.",
      button: { label: "Heal the network" },
    });
  });

  it.each(RUNS)("is true under random machine faults, %s, seed %i", (mode, seed) => {
    const run = createMonitoredShardedRun(
      shardedTestConfig(seed, {}, { cluster: { ...DEFAULT_CLUSTER, mode } }),
      tinyDataset,
    );
    const trouble = randomMachineFaults(seed, 6, seconds(10)).filter(({ command }) => KINDS.has(command.kind));
    const told = new Set<string>();
    for (let at = millis(500); at < seconds(11); at = addTime(at, millis(430))) {
      for (const due of trouble.filter((timed) => timed.at < at && timed.at >= run.at)) {
        if (
          due.command.kind !== "aimed" &&
          due.command.kind !== "leftOut" &&
          run.sharded.problemOf(due.command) === undefined
        )
          run.command(due.command);
      }
      run.runUntil(at);
      const story = storyOf(run);
      expect(
        [...findStyleProblems(story), ...wrongIn(story, new ShardedGroundTruth(run))],
        JSON.stringify(story),
      ).toEqual([]);
      told.add(story.headline);
    }
    expect(told.size).toBeGreaterThan(kindOfCluster({ mode }) === "leaderless" ? 2 : 3);
  });
});
