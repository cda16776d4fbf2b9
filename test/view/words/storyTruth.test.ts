// Every story under random trouble, read as a person reads it and checked against the cluster's own state, not against
// the facts that it was made from.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, majorityOf, nameOf, type ReplicaId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { nextBelow, nextChance, type RngState } from "../../../src/base/rng.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import type { Command, GameDay } from "../../../src/model/protocol/commands.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_WORKLOAD,
  defaultRun,
  type ReplicationMode,
  type Rules,
} from "../../../src/model/protocol/config.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import type { Step, Story } from "../../../src/view/words/story.ts";
import { ClusterTruth } from "../../support/clusterTruth.ts";
import { LED_CLAIMS } from "../../support/ledClaims.ts";
import { monitored } from "../../support/monitored.ts";
import {
  type Read,
  type Reading,
  readAll,
  slowing,
  styleFaults,
  wrongClaims,
  wrongStep,
} from "../../support/storyClaims.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const MODES: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous"];
const RULES: readonly (keyof Rules)[] = [
  "rejectStaleTerms",
  "keepVoteForTerm",
  "persistTermAndVote",
  "logUpToDateCheck",
];

const setMode = (rng: RngState): Command => ({ kind: "setMode", mode: present(MODES[nextBelow(rng, 3)], "a mode") });

function readingOf(replicaCount: number, mode: ReplicationMode, parts: Partial<Reading> = {}): Reading {
  return {
    run: { cluster: { ...DEFAULT_CLUSTER, replicaCount, mode, writeQuorum: majorityOf(replicaCount) } },
    setting: setMode,
    claims: LED_CLAIMS,
    ...parts,
  };
}

/** How many copies a change needs, by the mode or by W. */
function needing(rng: RngState): Command {
  return nextChance(rng, 0.5) ? setMode(rng) : { kind: "setQuorum", writeQuorum: 1 + nextBelow(rng, 5), readQuorum: 2 };
}

const GAME_DAY: GameDay = { fault: { kind: "crash" }, every: seconds(2), lasts: millis(600) };

/** A leader that is made by hand. */
function promoting(rng: RngState): Command {
  return { kind: "promote", replicaId: present(replicaIds(3)[nextBelow(rng, 3)], "a server") };
}

/** Rules that go off, leaders that are made by hand, copies that are waited for or not, faults that come by themselves. */
function wildSetting(rng: RngState): Command {
  const choices: readonly Command[] = [
    setMode(rng),
    { kind: "setRule", rule: present(RULES[nextBelow(rng, RULES.length)], "a rule"), on: nextChance(rng, 0.3) },
    promoting(rng),
    { kind: "setDegrade", synchronousDegrades: nextChance(rng, 0.5) },
    { kind: "setQuorum", writeQuorum: 1 + nextBelow(rng, 4), readQuorum: 2 },
    { kind: "setGameDay", plan: GAME_DAY },
  ];
  return present(choices[nextBelow(rng, choices.length)], "a setting");
}

const regions = [
  { name: "east", replicas: [replicaId(1), replicaId(2)] },
  { name: "west", replicas: [replicaId(3)] },
];

const dying = readingOf(3, "asynchronous", { only: ["partition", "crash", "restart"], obeys: 0.1 });

const asynchronous: Command = { kind: "setMode", mode: "asynchronous" };
const seldomWriting = { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 4, searchesPerSecond: 5 } as const;

const READS: readonly Read[] = [
  [readingOf(3, "quorum"), 4],
  [readingOf(5, "asynchronous"), 4],
  [dying, 2],
  [readingOf(3, "asynchronous", { only: ["partition", "heal", "search"], isLate: true }), 3],
  // With few writes a new leader takes a while to put others in the place of those that it lacks.
  [{ ...dying, run: { ...dying.run, workload: seldomWriting }, setting: () => asynchronous, isLate: true }, 1, 4],
  [readingOf(3, "synchronous", { only: ["partition", "heal", "pause"], obeys: 0 }), 7],
  // What a change needed when a leader died, or when it was saved, is another number by the time that somebody reads of it.
  [
    readingOf(5, "quorum", {
      setting: needing,
      only: ["crash", "restart", "setMode", "setQuorum"],
      obeys: 0.1,
      isLate: true,
    }),
    3,
  ],
  [readingOf(3, "quorum", { only: ["crash", "pause"], obeys: 0 }), 1, 3],
  [readingOf(3, "quorum", { only: ["heal"], opening: { kind: "setGameDay", plan: GAME_DAY }, obeys: 0 }), 2],
  [readingOf(4, "quorum", { setting: wildSetting, scriptEnd: seconds(4) }), 1],
  [readingOf(3, "quorum", { setting: slowing, only: ["slow", "setLink"] }), 1, 3],
  [readingOf(3, "synchronous", { setting: slowing, only: ["slow"] }), 2],
  [readingOf(1, "quorum"), 1],
  [readingOf(3, "quorum", { run: { cluster: { ...DEFAULT_CLUSTER, regions } }, obeys: 0.8, isLate: true }), 1, 3],
  [readingOf(3, "quorum", { opening: { kind: "reembed", clients: [clientId(2)], perSecond: 12 } }), 2],
];

/** What can happen to a cluster with a leader, as `situationIn` spells it. */
const SITUATIONS: readonly RegExp[] = [
  /^All # servers are down/,
  /^The only server is down/,
  /^# of # servers are down/,
  /^r# cannot vote: nobody can save/,
  /^No side of the cut has enough votes/,
  /^The servers choose their first leader/,
  /^The servers choose a new leader/,
  /^r# is down\. The others choose a new leader/,
  /^The servers vote anew, though r# leads/,
  /^The leader r# is paused/,
  /^r# is paused, and r# took over/,
  /^r# is cut off, and still says “saved”/,
  /^r# is cut off, and cannot say “saved”/,
  /^Nothing is lost\. r# shops? ha(?:s|ve) to wait/,
  /^Nothing is lost\. r# cannot say “saved”/,
  /^r# both lead\. Neither can say “saved”/,
  /^r# leads\. r# does not know it yet/,
  /^r# hands over to r#/,
  /^r# takes no changes/,
  /^The search (?:did not find|still found|found an old) “/,
  /^# saved changes? (?:is|are) gone: only r# had/,
  /^r# leads now, and lacks # saved changes?/,
  /^r# took over\. Nothing is lost/,
  /^That was luck: r# said “saved” before (?:others|most) had a copy/,
  /^r# is down\. Saving goes on/,
  /^r# is cut off\. Saving goes on/,
  /^r# is paused\. Saving goes on/,
  /^r# refuses copies\. Saving goes on/,
  /^r# is damaged\. Saving goes on/,
  /^r# (?:is|are) down: nobody can save/,
  /^r# shop does not find what it saved/,
  /^# servers keep the same data/,
  /^# server keeps everything/,
  /^r# is back, and gets what it missed/,
  /^The network is whole, and nothing is lost/,
  /^r# says “saved” before others have a copy/,
  /^Every change waits for all # servers/,
  /^Every change waits # ms for east/,
  /^r# leads from east/,
  /^Every product gets a new embedding/,
  /^The shops use # different embedding models/,
  /^r# is slow, and so is saving/,
  /^r# (?:is|are) slow\. Saving does not wait for/,
  /^The link between r# is slow/,
  /^The link between r# and its shop is slow/,
  /^# links are slow/,
  /^Servers and links are slow/,
  /^Something breaks again and again/,
  /^A story runs here/,
];

describe("under random trouble", () => {
  it("every story is true of the cluster as it stands, every button is allowed, and every situation is met", () => {
    const { wrong, missed } = readAll(READS, SITUATIONS);
    expect(wrong.slice(0, 3)).toEqual([]);
    expect(missed).toEqual([]);
  });
  it("is what the reader would find out otherwise", () => {
    const run = monitored(
      new InlineRun({ ...defaultRun(1), workload: { ...DEFAULT_WORKLOAD, dataset: "colours" } }, tinyDataset),
    );
    run.runUntil(seconds(2));
    const truth = new ClusterTruth(run);
    const [leader = replicaId(1)] = truth.leaders;
    const state = createViewStore().getState();
    const story: Story = {
      sentence: "Four servers keep the same data.",
      reason: "A follower has a term. Nothing is lost.",
      question: "What is lost if one dies?",
    };
    expect(wrongClaims(LED_CLAIMS, truth, story)).toEqual(["Four servers keep the same data", "A follower has a term"]);
    expect(styleFaults(story)).toEqual([
      "“term” in: A follower has a term. Nothing is lost.",
      "neither a button nor why not: Four servers keep the same data.",
    ]);
    const kill = (label: string, replica: ReplicaId): Step => ({
      label,
      action: { kind: "give", commands: [{ kind: "crash", replicaId: replica }] },
    });
    const other = present(
      replicaIds(3).find((id) => id !== leader),
      "a follower",
    );
    expect(wrongStep(kill("Kill the leader", leader), truth, state)).toBeUndefined();
    expect(wrongStep(kill("Kill the leader", other), truth, state)).toMatch(/^“Kill the leader” orders/);
    run.command({ kind: "crash", replicaId: other });
    expect(wrongStep(kill(`Kill ${nameOf(other)}`, other), truth, state)).toMatch(/is down/);
  });
});
