// Parses every story shown under random faults and checks it against the model's own state, rather than the view state
// that produced it.
import { beforeAll, describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, majorityOf, nameOf, type ReplicaId, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow } from "../../../../src/base/rng.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { Command, RandomFaultPlan } from "../../../../src/model/protocol/commands.ts";
import type { ReplicationMode, Rules } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD, defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { regionStories } from "../../../../src/view/narration/lazyStories.ts";
import type { Story, StoryButton } from "../../../../src/view/narration/selectStory.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { ClusterOracle } from "../../../support/clusterOracle.ts";
import { LEADER_BASED_CLAIMS } from "../../../support/leaderBasedClaims.ts";
import {
  checkNarrationScenarios,
  findButtonProblem,
  findFalseSentences,
  findStyleProblems,
  type NarrationScenario,
  randomSlowdown,
  type SeededNarrationScenario,
} from "../../../support/narrationChecker.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const MODES: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous"];
const RULES: readonly (keyof Rules)[] = [
  "rejectStaleTerms",
  "keepVoteForTerm",
  "persistTermAndVote",
  "logUpToDateCheck",
];

const setMode = (rng: RngState): Command => ({
  kind: "setMode",
  mode: assertDefined(MODES[randomIntBelow(rng, 3)], "a mode"),
});

function readingOf(
  replicaCount: number,
  mode: ReplicationMode,
  parts: Partial<NarrationScenario> = {},
): NarrationScenario {
  return {
    run: { cluster: { ...DEFAULT_CLUSTER, replicaCount, mode, writeQuorum: majorityOf(replicaCount) } },
    setting: setMode,
    claims: LEADER_BASED_CLAIMS,
    ...parts,
  };
}

/** Changes the write quorum, through either the mode or W. */
function randomQuorumSetting(rng: RngState): Command {
  return nextChance(rng, 0.5)
    ? setMode(rng)
    : { kind: "setQuorum", writeQuorum: 1 + randomIntBelow(rng, 5), readQuorum: 2 };
}

const RANDOM_FAULTS: RandomFaultPlan = { fault: { kind: "crash" }, every: seconds(2), lasts: millis(600) };

/** Promotes a random replica without an election. */
function promoting(rng: RngState): Command {
  return { kind: "promote", replicaId: assertDefined(replicaIds(3)[randomIntBelow(rng, 3)], "a replica") };
}

/** Randomly toggles safety rules, promotes a replica, changes quorums or starts random faults. */
function wildSetting(rng: RngState): Command {
  const choices: readonly Command[] = [
    setMode(rng),
    {
      kind: "setRule",
      rule: assertDefined(RULES[randomIntBelow(rng, RULES.length)], "a rule"),
      on: nextChance(rng, 0.3),
    },
    promoting(rng),
    { kind: "setDegrade", synchronousDegrades: nextChance(rng, 0.5) },
    { kind: "setQuorum", writeQuorum: 1 + randomIntBelow(rng, 4), readQuorum: 2 },
    { kind: "setGameDay", plan: RANDOM_FAULTS },
  ];
  return assertDefined(choices[randomIntBelow(rng, choices.length)], "a setting");
}

beforeAll(regionStories.load);

const regions = [
  { name: "east", replicas: [replicaId(1), replicaId(2)] },
  { name: "west", replicas: [replicaId(3)] },
];

const dying = readingOf(3, "asynchronous", { only: ["partition", "crash", "restart"], obeys: 0.1 });

const asynchronous: Command = { kind: "setMode", mode: "asynchronous" };
const seldomWriting = { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 4, searchesPerSecond: 5 } as const;

const READS: readonly SeededNarrationScenario[] = [
  [readingOf(3, "quorum"), 4],
  [readingOf(5, "asynchronous"), 4, 5],
  [dying, 2, 7],
  [readingOf(3, "quorum", { only: ["corrupt", "crash", "restart"], obeys: 0.4 }), 1, 18],
  [readingOf(3, "asynchronous", { only: ["partition", "heal", "search"], isLate: true }), 3],
  // With few writes, a new leader takes a while to overwrite the entries that it lacks.
  [{ ...dying, run: { ...dying.run, workload: seldomWriting }, setting: () => asynchronous, isLate: true }, 1, 4],
  [readingOf(3, "synchronous", { only: ["partition", "heal", "pause"], obeys: 0 }), 7],
  // The write quorum changes between a crash or acknowledgement and the story about it.
  [
    readingOf(5, "quorum", {
      setting: randomQuorumSetting,
      only: ["crash", "restart", "setMode", "setQuorum"],
      obeys: 0.1,
      isLate: true,
    }),
    3,
  ],
  [readingOf(3, "quorum", { only: ["crash", "pause"], obeys: 0 }), 1, 3],
  [readingOf(3, "quorum", { only: ["heal"], opening: { kind: "setGameDay", plan: RANDOM_FAULTS }, obeys: 0 }), 2],
  [readingOf(4, "quorum", { setting: wildSetting, scriptEnd: seconds(4) }), 1],
  [readingOf(3, "quorum", { setting: randomSlowdown, only: ["slow", "setLink"] }), 1, 3],
  [
    readingOf(3, "quorum", {
      only: ["heal"],
      obeys: 0,
      opening: { kind: "slow", replicaId: replicaId(3), factor: 30 },
    }),
    1,
  ],
  [readingOf(3, "synchronous", { setting: randomSlowdown, only: ["slow"] }), 2],
  [readingOf(1, "quorum"), 1],
  [readingOf(3, "quorum", { run: { cluster: { ...DEFAULT_CLUSTER, regions } }, obeys: 0.8, isLate: true }), 1, 3],
  [readingOf(3, "quorum", { opening: { kind: "reembed", clients: [clientId(2)], perSecond: 12 } }), 2],
];

/** The situations that the runs must cover, with names and numbers masked as #. */
const SITUATIONS: readonly RegExp[] = [
  /^Writes have stopped: all # replicas are down/,
  /^Writes have stopped: the only replica is down/,
  /^Writes have stopped: # of # replicas are down/,
  /^Writes have stopped: r# cannot vote/,
  /^Writes have stopped: no side has a majority/,
  /^The replicas are electing their first leader/,
  /^The replicas are electing a new leader/,
  /^r# is down\. The followers hold an election/,
  /^An election has started although r# is still leader/,
  /^Writes have stopped: the leader r# is paused/,
  /^r# is paused, and r# took over/,
  /^r# is isolated but still acknowledges writes/,
  /^r# is isolated and cannot acknowledge writes/,
  /^Nothing is lost, but r# clients? must wait/,
  /^Nothing is lost, but r# cannot acknowledge writes/,
  /^r# both act as leader\. Neither has a quorum/,
  /^r# was elected, but r# still acts as leader/,
  /^Writes wait while r# transfers leadership to r#/,
  /^r# rejected the write/,
  /^The search (?:did not find|still found|found a stale) “/,
  /^Only r# had (?:it|them), and the new leader's log wins/,
  /^The new leader r# is missing # acknowledged writes?/,
  /^r# is the new leader\. Nothing was lost/,
  /^That was luck: r# acknowledged writes before (?:any follower|a majority) had them/,
  /^r# is down\. Writes continue/,
  /^r# is isolated\. Writes continue/,
  /^r# is paused\. Writes continue/,
  /^r# rejects writes\. Writes continue/,
  /^r# is corrupted\. Writes continue/,
  /^Writes have stopped: r# (?:is|are) down/,
  /^r# client cannot find its own write/,
  /^# replicas hold the same vectors/,
  /^# replica holds all the data/,
  /^r# is back and catching up/,
  /^r# is back and has caught up/,
  /^The partition has healed. Nothing was lost/,
  /^r# now acknowledges writes immediately/,
  /^Every write waits for all # replicas/,
  /^Every write waits # ms for east/,
  /^r# is the leader in east/,
  /^The items are being re-embedded/,
  /^The clients use # different embedding models/,
  /^r# is slow, and so are writes/,
  /^r# (?:is|are) slow\. Writes continue without/,
  /^r# (?:is|are) slow, but fast enough to keep up/,
  /^The link between r# is slow/,
  /^The link between r# and its client is slow/,
  /^# links are slow/,
  /^Some replicas and links are slow/,
  /^Random faults are being injected/,
  /^A script is running/,
];

describe("under random faults", () => {
  it("every story is true, every button is valid, and every situation is covered", () => {
    const { wrong, missed } = checkNarrationScenarios(READS, SITUATIONS);
    expect(wrong.slice(0, 3)).toEqual([]);
    expect(missed).toEqual([]);
  });
  it("the checker detects false stories", () => {
    const run = withMonitor(
      new InlineRun({ ...defaultRun(1), workload: { ...DEFAULT_WORKLOAD, dataset: "colours" } }, tinyDataset),
    );
    run.runUntil(seconds(2));
    const truth = new ClusterOracle(run);
    const [leader = replicaId(1)] = truth.leaders;
    const state = createViewStore().getState();
    const story: Story = {
      headline: "Four replicas hold the same vectors.",
      reason: "The write was saved. Nothing was lost.",
      question: "What is lost if one dies?",
    };
    expect(findFalseSentences(LEADER_BASED_CLAIMS, truth, story)).toEqual([
      "Four replicas hold the same vectors",
      "The write was saved",
    ]);
    expect(findStyleProblems(story)).toEqual([
      "“saved” in: The write was saved. Nothing was lost.",
      "neither a button nor why not: Four replicas hold the same vectors.",
    ]);
    const kill = (label: string, replica: ReplicaId): StoryButton => ({
      label,
      action: { kind: "sendCommands", commands: [{ kind: "crash", replicaId: replica }] },
    });
    const other = assertDefined(
      replicaIds(3).find((id) => id !== leader),
      "a follower",
    );
    expect(findButtonProblem(kill("Kill the leader", leader), truth, state)).toBeUndefined();
    expect(findButtonProblem(kill("Kill the leader", other), truth, state)).toMatch(/^“Kill the leader” orders/);
    run.command({ kind: "crash", replicaId: other });
    expect(findButtonProblem(kill(`Kill ${nameOf(other)}`, other), truth, state)).toMatch(/is already down/);
  });
});
