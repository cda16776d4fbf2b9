// The stories of servers that are far away: true under random trouble in every mode, and with the times that a run has.
import { expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { majorityOf, type ReplicaId, replicaId } from "../../../src/base/ids.ts";
import { nextBelow, nextChance, type RngState } from "../../../src/base/rng.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  type ReplicationMode,
} from "../../../src/model/protocol/config.ts";
import { frameApplier } from "../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { storyOf } from "../../../src/view/words/story.ts";
import { cases } from "../../support/cases.ts";
import { ClusterTruth } from "../../support/clusterTruth.ts";
import { FAR_CLAIMS, moving } from "../../support/farClaims.ts";
import { LED_CLAIMS } from "../../support/ledClaims.ts";
import { monitored } from "../../support/monitored.ts";
import { pictureOf, type Read, type Reading, readAll, wrongClaims } from "../../support/storyClaims.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { UNLED_CLAIMS } from "../../support/unledClaims.ts";

const [r1, r3] = [replicaId(1), replicaId(3)];

function setting(rng: RngState, ids: readonly ReplicaId[]): Command {
  if (nextChance(rng, 0.8)) return moving(rng, ids);
  return { kind: "setQuorum", writeQuorum: 1 + nextBelow(rng, ids.length), readQuorum: 2 };
}

function readingOf(replicaCount: number, mode: ReplicationMode, ...others: readonly Command["kind"][]): Reading {
  return {
    run: { cluster: { ...DEFAULT_CLUSTER, replicaCount, mode, writeQuorum: majorityOf(replicaCount) } },
    setting,
    claims: [...FAR_CLAIMS, ...(mode === "leaderless" ? UNLED_CLAIMS : LED_CLAIMS)],
    only: ["distance", "setQuorum", ...others],
    opening: { kind: "distance", replicaId: r3, extra: millis(20) },
    obeys: 0.1,
  };
}

/** Every commit reads the first three, which meet all situations. */
const READS: readonly Read[] = [
  [readingOf(3, "quorum"), 2],
  [readingOf(5, "quorum"), 1],
  [readingOf(3, "leaderless"), 1],
  [readingOf(5, "synchronous"), 1],
  [readingOf(3, "quorum", "crash", "restart"), 2],
  [readingOf(5, "asynchronous", "cut", "heal", "pause"), 3],
  [readingOf(5, "leaderless", "crash", "refuseWrites", "acceptWrites"), 5],
];

const SITUATIONS: readonly RegExp[] = [
  /^r# is far away\. The others save without it/,
  /^r# are far away\. The others save without them/,
  /^r# is far away, and every save waits for it/,
  /^r# are far away\. No save is done without them/,
  /^r# is far away, and every save goes through it/,
  /^At a near shop a save takes #\sms, was #\sms\. At r# shop it takes #\sms, was #\sms/,
];

it("every story of far servers is true, with a leader and without, and every situation is met", () => {
  const { wrong, missed } = readAll(READS.slice(0, cases(READS.length, 3)), SITUATIONS);
  expect(wrong.slice(0, 3)).toEqual([]);
  expect(missed).toEqual([]);
});

/** A run in which every link takes 10 ms, and a function that tells its story after some commands and so many seconds. */
function told(mode: ReplicationMode) {
  const network = {
    ...DEFAULT_NETWORK,
    quality: { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(10) } },
  } as const;
  const cluster = { ...DEFAULT_CLUSTER, mode, initialLeader: mode === "leaderless" ? undefined : r1 };
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours" } as const;
  const run = monitored(new InlineRun({ seed: 1, cluster, network, workload }, tinyDataset));
  const store = createViewStore();
  const apply = frameApplier(store);
  const after = (time: number, ...commands: readonly Command[]) => {
    for (const command of commands) run.command(command);
    run.runFor(seconds(time));
    const frame = pictureOf(run);
    apply({ ...frame, frame, cut: undefined });
    return storyOf(store.getState());
  };
  after(3.1);
  return { run, after };
}

const away = (id: ReplicaId, by = 40): Command => ({ kind: "distance", replicaId: id, extra: millis(by) });

it.each([
  ["quorum", r3, "r3 is far away. The others save without it.", [40, 40, 120, 40]],
  ["synchronous", r3, "r3 is far away, and every save waits for it.", [120, 40, 200, 40]],
  ["quorum", r1, "r1 is far away, and every save goes through it.", [200, 40, 120, 40]],
  ["asynchronous", r1, "r1 is far away, and every save goes through it.", [100, 20, 20, 20]],
  ["leaderless", r3, "r3 is far away. The others save without it.", [40, 40, 120, 40]],
] as const)("%s, with r%i 40 ms further away: %s", (mode, id, sentence, [near, nearWas, own, ownWas]) => {
  const { after } = told(mode);
  expect(after(0.001, away(id))).toMatchObject({ sentence, reason: "Messages to and from there take longer." });
  const story = after(3);
  expect(story).toMatchObject({
    sentence,
    reason:
      `At a near shop a save takes ${near} ms, was ${nearWas} ms. At r${id}'s shop it takes ${own} ms, was ${ownWas} ms.`.replaceAll(
        " ms",
        "\u00a0ms",
      ),
  });
  // The words stand still, in the long run also when the list of events no longer has those saves.
  expect(after(cases(120, 3))).toEqual(story);
});

it("an election that distance keeps from ending says so, and its button ends it", () => {
  const { after, run } = told("quorum");
  const story = after(3, away(replicaId(2), 80), away(r3, 80), { kind: "crash", replicaId: r1 });
  expect(story.reason).toBe("Votes travel far, so a server may give up before they are back.");
  expect(wrongClaims([...FAR_CLAIMS, ...LED_CLAIMS], new ClusterTruth(run), story)).toEqual([]);
  const { action } = present(story.step, "a button");
  after(2, ...(action.kind === "give" ? action.commands.filter((one) => one.kind !== "nextMessage") : []));
  expect(new ClusterTruth(run).leaders).toHaveLength(1);
});

it("the claims refuse a time that no save took, and a wait that there is not", () => {
  const { after, run } = told("quorum");
  after(1, away(r3));
  const story = { sentence: "r3 is far away, and every save waits for it.", reason: "A save takes 7 ms." };
  expect(wrongClaims(FAR_CLAIMS, new ClusterTruth(run), story)).toHaveLength(2);
});
