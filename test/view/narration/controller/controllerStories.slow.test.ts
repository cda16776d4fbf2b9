// Breaks clusters with a controller, and judges each story by the model's state and by what the run does next.

import { beforeAll, describe, expect, it } from "vitest";
import { CONTROLLER, clientId, controllerMemberId } from "../../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../../src/base/units.ts";
import { type Command, createKillCommand as kill } from "../../../../src/model/protocol/commands.ts";
import { controllerStories } from "../../../../src/view/narration/lazyStories.ts";
import { caseCount } from "../../../support/cases.ts";
import { createPicker } from "../../../support/seededPicker.ts";
import { LIKE_OPENSEARCH, LIKE_PATRONI, type Options, r1, r2, separate, start } from "./controllerStoriesHelpers.ts";

const LEASE: Options = { lease: millis(400) };

const FAULTS: readonly Command[] = [
  ...[r1, r2].flatMap((id): Command[] => [
    kill(id),
    ...(["crash", "pause", "isolate", "wipe", "refuseWrites", "removeReplica", "replaceReplica"] as const).map(
      (kind) => ({ kind, replicaId: id }),
    ),
    { kind: "slow", replicaId: id, factor: 20 },
    separate(id, clientId(id)),
    separate(id, CONTROLLER),
    { kind: "cut", from: id, to: CONTROLLER },
    { kind: "cut", from: CONTROLLER, to: id },
  ]),
  { kind: "cut", from: r1, to: r2 },
  { kind: "crashController" },
  { kind: "pauseController" },
  separate(CONTROLLER),
  { kind: "transfer", replicaId: r2 },
  { kind: "promote", replicaId: r2 },
  { kind: "addReplica" },
  { kind: "restartAll", lasts: millis(800), caughtUp: true, leaderLast: true, handOver: false },
];
const OWN = { zone: undefined };
const OWN_MEMBER_FAULTS = [1, 2].flatMap((member): Command[] => [
  { kind: "crashController", member },
  { kind: "pauseController", member },
  separate(controllerMemberId(member)),
]);
const MEMBER_FAULTS = [
  ...FAULTS.filter(({ kind }) => kind !== "slow" && kind !== "removeReplica"),
  ...OWN_MEMBER_FAULTS,
];
const CLUSTERS = [2, 5].flatMap((replicaCount) =>
  (["synchronous", "quorum", "asynchronous"] as const).map((mode) => ({ replicaCount, mode })),
);

beforeAll(controllerStories.load);

describe("stories with a controller", () => {
  const singleFaults = CLUSTERS.flatMap((cluster) =>
    [{}, LEASE].flatMap((options) => FAULTS.map((fault) => ({ cluster, options, fault }))),
  );

  it.each(singleFaults.filter((_, index) => index % caseCount(1, 13) === 0))(
    "are true after a fault and the suggested step: %j",
    ({ cluster, options, fault }) => {
      const { give, press, watch, story } = start(options, cluster);
      give(fault, ZERO);
      expect(watch()).toEqual([]);
      if (story().button !== undefined) press(story().button, ZERO);
      expect(watch()).toEqual([]);
    },
  );

  it.each(Array.from({ length: caseCount(150, 1) }, (_, index) => index + 1))(
    "are true under combined faults, with seed %i",
    (seed) => {
      const pick = createPicker(seed, 30);
      const options = {
        ...pick({}, LEASE, { demoteAfter: seconds(2) }, { maxLag: seconds(2) }, LIKE_OPENSEARCH, LIKE_PATRONI),
        ...pick<Options>({}, { minInSync: 2 }, { uncleanElection: true }, { uncleanElection: false }),
      };
      const cluster = pick(...CLUSTERS);
      const { run, give, press, watch, story } = start(options, cluster, seed);
      for (let round = 0; round < 4; round += 1) {
        const { button } = story();
        if (round > 1 && button?.action.kind === "sendCommands") press(button, ZERO);
        else give(pick(...FAULTS), ZERO);
        expect(watch(), JSON.stringify([cluster, options, run.state.commands])).toEqual([]);
      }
    },
  );

  it.each(Array.from({ length: caseCount(150, 1) }, (_, index) => index + 1))(
    "are true with members, promotion and sticky clients, with seed %i",
    (seed) => {
      const pick = createPicker(seed, 31);
      const options = {
        ...pick<Options>(
          {},
          LEASE,
          LIKE_PATRONI,
          { ...LIKE_PATRONI, failsafe: true },
          { ...LIKE_PATRONI, inSyncChanges: "nextLoop" },
        ),
        ...pick<Options>({ members: "shared" }, { members: "shared", minMembers: 3 }, { members: [OWN, OWN, OWN] }),
        ...pick<Options>({}, { promotionTime: seconds(1) }),
        ...pick<Options>({}, { client: "sticky", silenceFrom: "missedPing" }, { minFollowers: 1 }),
      };
      const cluster = { ...pick(...CLUSTERS), replicaCount: pick(2, 3) };
      const { run, give, press, watch, story } = start(options, cluster, seed);
      for (let round = 0; round < 4; round += 1) {
        const { button } = story();
        if (round > 1 && button?.action.kind === "sendCommands") press(button, ZERO);
        else give(pick(...MEMBER_FAULTS), ZERO);
        expect(watch(), JSON.stringify([cluster, options, run.state.commands])).toEqual([]);
      }
    },
  );

  it.each(
    FAULTS.flatMap((fault) => [2, 3].map((replicaCount) => ({ fault, replicaCount }))).filter(
      (_, index) => index % caseCount(1, 13) === 0,
    ),
  )("are true if the leader may drop followers: %j", ({ fault, replicaCount }) => {
    const options: Options = {
      dropFollowerAfter: millis(400 * (replicaCount - 1)),
      members: "shared",
      minMembers: 3,
      keepsTimers: true,
    };
    const { give, press, watch, story } = start(options, { replicaCount });
    give(fault, ZERO);
    expect(watch()).toEqual([]);
    if (story().button !== undefined) press(story().button, ZERO);
    expect(watch()).toEqual([]);
  });
});
