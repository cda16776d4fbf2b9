// Stories about distant replicas are true under random faults in every mode, and report measured latencies.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { majorityOf, type ReplicaId, replicaId } from "../../../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow } from "../../../../src/base/rng.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../../../src/model/protocol/config/defaults.ts";
import { selectStory } from "../../../../src/view/narration/selectStory.ts";
import { createFrameApplier } from "../../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { caseCount } from "../../../support/cases.ts";
import { ClusterOracle } from "../../../support/clusterOracle.ts";
import { DISTANCE_CLAIMS, randomDistanceCommand } from "../../../support/distanceClaims.ts";
import { LEADER_BASED_CLAIMS } from "../../../support/leaderBasedClaims.ts";
import { LEADERLESS_CLAIMS } from "../../../support/leaderlessClaims.ts";
import {
  captureRunFrame,
  checkNarrationScenarios,
  findFalseSentences,
  type NarrationScenario,
  type SeededNarrationScenario,
} from "../../../support/narrationChecker.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const [r1, r3] = [replicaId(1), replicaId(3)];

function setting(rng: RngState, ids: readonly ReplicaId[]): Command {
  if (nextChance(rng, 0.8)) return randomDistanceCommand(rng, ids);
  return { kind: "setQuorum", writeQuorum: 1 + randomIntBelow(rng, ids.length), readQuorum: 2 };
}

function readingOf(
  replicaCount: number,
  mode: ReplicationMode,
  ...others: readonly Command["kind"][]
): NarrationScenario {
  return {
    run: { cluster: { ...DEFAULT_CLUSTER, replicaCount, mode, writeQuorum: majorityOf(replicaCount) } },
    setting,
    claims: [...DISTANCE_CLAIMS, ...(mode === "leaderless" ? LEADERLESS_CLAIMS : LEADER_BASED_CLAIMS)],
    only: ["distance", "setQuorum", ...others],
    opening: { kind: "distance", replicaId: r3, extra: millis(20) },
    obeys: 0.1,
  };
}

/** `test:all` runs the first three, which cover all situations. */
const READS: readonly SeededNarrationScenario[] = [
  [readingOf(3, "quorum"), 2],
  [readingOf(5, "quorum"), 1],
  [readingOf(3, "leaderless"), 1],
  [readingOf(5, "synchronous"), 1],
  [readingOf(3, "quorum", "crash", "restart"), 2],
  [readingOf(5, "asynchronous", "cut", "heal", "pause"), 3],
  [readingOf(5, "leaderless", "crash", "refuseWrites", "acceptWrites"), 5],
];

const SITUATIONS: readonly RegExp[] = [
  /^r# is far away\. Writes don't wait for it/,
  /^r# are far away\. Writes don't wait for them/,
  /^r# is far away, and every write waits for it/,
  /^r# are far away\. Writes need at least # of them/,
  /^r# is far away, and every write goes through it/,
  /^For a nearby client, a write takes #\sms \(was #\sms\)\. For r# client, it takes #\sms \(was #\sms\)/,
];

it("every story about distant replicas is true in each kind of cluster, and every situation is covered", () => {
  const { wrong, missed } = checkNarrationScenarios(READS.slice(0, caseCount(READS.length, 3)), SITUATIONS);
  expect(wrong.slice(0, 3)).toEqual([]);
  expect(missed).toEqual([]);
});

/**
 * A run in which every link takes 10 ms, and a function that tells its story after some commands and this many seconds.
 */
function createStoryRun(mode: ReplicationMode) {
  const network = {
    ...DEFAULT_NETWORK,
    quality: { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(10) } },
  } as const;
  const cluster = { ...DEFAULT_CLUSTER, mode, initialLeader: mode === "leaderless" ? undefined : r1 };
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours" } as const;
  const run = withMonitor(new InlineRun({ seed: 1, cluster, network, workload }, tinyDataset));
  const store = createViewStore();
  const apply = createFrameApplier(store);
  const after = (time: number, ...commands: readonly Command[]) => {
    for (const command of commands) run.command(command);
    run.runFor(seconds(time));
    const frame = captureRunFrame(run);
    apply({ ...frame, frame, branchPoint: undefined });
    return selectStory(store.getState());
  };
  after(3.1);
  return { run, after };
}

const away = (id: ReplicaId, by = 40): Command => ({ kind: "distance", replicaId: id, extra: millis(by) });

it.each([
  ["quorum", r3, "r3 is far away. Writes don't wait for it.", [40, 40, 120, 40]],
  ["synchronous", r3, "r3 is far away, and every write waits for it.", [120, 40, 200, 40]],
  ["quorum", r1, "r1 is far away, and every write goes through it.", [200, 40, 120, 40]],
  ["asynchronous", r1, "r1 is far away, and every write goes through it.", [100, 20, 20, 20]],
  ["leaderless", r3, "r3 is far away. Writes don't wait for it.", [40, 40, 120, 40]],
] as const)("%s, with r%i 40 ms further away: %s", (mode, id, headline, [near, nearWas, own, ownWas]) => {
  const { after } = createStoryRun(mode);
  expect(after(0.001, away(id))).toMatchObject({ headline, reason: "Messages take longer over that distance." });
  const story = after(3);
  expect(story).toMatchObject({
    headline,
    reason:
      `For a nearby client, a write takes ${near} ms (was ${nearWas} ms). For r${id}'s client, it takes ${own} ms (was ${ownWas} ms).`.replaceAll(
        " ms",
        "\u00a0ms",
      ),
  });
  // The text stays the same. In the long suite, this holds even after those writes have left the feed.
  expect(after(caseCount(120, 3))).toEqual(story);
});

it("explains an election stalled by distance, and its button resolves it", () => {
  const { after, run } = createStoryRun("quorum");
  const story = after(3, away(replicaId(2), 80), away(r3, 80), { kind: "crash", replicaId: r1 });
  expect(story.reason).toBe("Votes travel so far that a candidate may time out before they arrive.");
  expect(findFalseSentences([...DISTANCE_CLAIMS, ...LEADER_BASED_CLAIMS], new ClusterOracle(run), story)).toEqual([]);
  const { action } = assertDefined(story.button, "a button");
  after(2, ...(action.kind === "sendCommands" ? action.commands.filter((one) => one.kind !== "nextMessage") : []));
  expect(new ClusterOracle(run).leaders).toHaveLength(1);
});

it("the checker rejects a made-up latency and a false claim about waiting", () => {
  const { after, run } = createStoryRun("quorum");
  after(1, away(r3));
  const story = { headline: "r3 is far away, and every write waits for it.", reason: "A write takes 7 ms." };
  expect(findFalseSentences(DISTANCE_CLAIMS, new ClusterOracle(run), story)).toHaveLength(2);
});
