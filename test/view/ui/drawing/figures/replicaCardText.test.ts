// Tests the text about lost and queued writes on a replica's card.
import { expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { detailedCardText, simpleCardText } from "../../../../../src/view/ui/drawing/figures/replicaCardText.ts";
import {
  buildClusterContext,
  buildReplicaViewModel,
} from "../../../../../src/view/ui/drawing/figures/replicaViewModel.ts";
import { aFrame, aReplica, aStrip, calmCounters, leading, r1, r2 } from "../../../../support/frameBuilders.ts";

function cardTexts(
  parts: Parameters<typeof aReplica>[1],
  { isTerse = false, lostCount = 0, lostBefore = 0, missingCount = 0, textSize = 15, namesFollower = true } = {},
) {
  const frame = aFrame({
    replicas: [aReplica(r1, parts), aReplica(r2, { status: leading([r1]) })],
    counters: { ...calmCounters, acknowledgedWritesLost: lostBefore },
    doomedWrites: parts?.doomedCount ?? 0,
  });
  const [replica] = frame.replicas;
  if (replica === undefined) throw new Error("no replica");
  const story = buildReplicaViewModel(replica, buildClusterContext(frame), frame.virtualNow);
  const { lag, queueDepth } = story;
  const {
    title,
    backlog = [],
    note,
  } = simpleCardText(story, {
    lag,
    queueDepth,
    missingCount: missingCount,
    backlogLines: 1,
    textSize,
    namesFollower,
    lostCount: lostCount,
    isTerse,
    hasLossLine: lostCount > 0 && !isTerse,
  });
  return [...title, ...backlog, ...note].flatMap(({ text }) => (text === "" ? [] : [text]));
}

it("calls writes at risk even after earlier losses", () => {
  const doomed = (alive: boolean) => ({ doomedCount: 14, alive, logCells: aStrip("11111", 2) });
  expect(cardTexts(doomed(false))).toEqual(["r1 is down", "14 at risk"]);
  expect(cardTexts(doomed(false), { lostBefore: 3 })).toEqual(["r1 is down", "14 at risk"]);
  // A phone fits only one of the two.
  expect(cardTexts(doomed(false), { isTerse: true })).toEqual(["14 at risk"]);
  expect(cardTexts(doomed(true), { lostBefore: 3 })).toEqual(["follower", "14 at risk"]);
});

it("reports the lost writes that only this replica had", () => {
  expect(cardTexts({}, { lostCount: 1 })).toEqual(["follower", "only r1 had this"]);
  expect(cardTexts({}, { lostCount: 5 })).toEqual(["follower", "only r1 had these"]);
  expect(cardTexts({}, { lostCount: 14 })).toEqual(["follower", "only r1 had these 14 writes"]);
  expect(cardTexts({}, { lostCount: 14, isTerse: true })).toEqual(["× 14 lost"]);
});

it("counts a queue beside a follower's role", () => {
  expect(cardTexts({ queueDepth: 3 }, { missingCount: 3 })).toEqual(["follower", "queue 3"]);
  expect(cardTexts({ queueDepth: 24 }, { missingCount: 3 })).toEqual(["follower", "queue 24"]);
});

it("shows lag and queue in every role, and instead of the role on a small card", () => {
  const behind = { lag: seconds(3), queueDepth: 11 };
  const backlog = ["lag 3 s", "queue 11"];
  for (const role of ["follower", "candidate", "leader"] as const) {
    const parts = { ...behind, status: { role } };
    expect(cardTexts(parts)).toEqual([expect.any(String), ...backlog]);
    expect(cardTexts(parts, { isTerse: true })).toEqual(backlog);
  }
  expect(cardTexts({ ...behind, doomedCount: 6 })).toEqual(["follower", "6 at risk", ...backlog]);
});

it("joins lag and queue in one label on a phone", () => {
  expect(cardTexts({ lag: seconds(3), queueDepth: 11 }, { textSize: 13 })).toEqual(["follower", "lag 3 s, queue 11"]);
});

it("does not name the followers of a large cluster", () => {
  expect(cardTexts({}, { namesFollower: false })).toEqual([]);
  expect(cardTexts({ alive: false }, { namesFollower: false })).toEqual(["r1 is down"]);
});

it.each([
  [3, 3],
  [11, 11],
  [480, 10],
])("draws a queue of %i entries as %i blocks on a large card", (queueDepth, blocks) => {
  const replica = aReplica(r1, { lag: seconds(3), queueDepth });
  const frame = aFrame({ replicas: [replica, aReplica(r2, { status: leading([r1]) })] });
  const story = buildReplicaViewModel(replica, buildClusterContext(frame), frame.virtualNow);
  const space = { isTerse: false, backlogLines: 2, textSize: 17, hasLossLine: false, namesFollower: true } as const;
  const { backlog = [] } = simpleCardText(story, { ...story, ...space, missingCount: 0, lostCount: 0 });
  expect(backlog.map(({ text }) => text)).toEqual([`queue ${queueDepth}`, "lag 3 s"]);
  expect(backlog[0]?.icons?.filled.match(/M/g)).toHaveLength(blocks);
});

it("keeps the role, lag and queue on the smallest detailed card", () => {
  const replicas = [
    aReplica(r2, { status: leading([r1]) }),
    aReplica(r1, {}),
    aReplica(r1, { lag: seconds(6), queueDepth: 28 }),
    aReplica(r1, { alive: false }),
  ];
  const frame = aFrame({ replicas });
  const titles = replicas.map((replica) => {
    const story = buildReplicaViewModel(replica, buildClusterContext(frame), frame.virtualNow);
    const { title } = detailedCardText(story, { ...story, isTerse: true, isFull: false, hasNote: false });
    return title.flatMap(({ text }) => text || []);
  });
  expect(titles).toEqual([["leader"], ["follower"], ["6 s", "■ 28"], ["r1", "down"]]);
});

it("keeps the title of a lagging leader only if the leader still has a majority", () => {
  const replica = aReplica(r1, { lag: seconds(3), queueDepth: 11, status: { role: "leader" } });
  const frame = aFrame({ replicas: [replica, aReplica(r2, { status: leading([r1]) })] });
  const story = buildReplicaViewModel(replica, buildClusterContext(frame), frame.virtualNow);
  const space = { isTerse: false, backlogLines: 0, textSize: 13, hasLossLine: false, namesFollower: true } as const;
  const titles = [2, 3].map((responding) => {
    const voterTallies = [{ responding, needed: 3, voters: 5 }];
    return simpleCardText({ ...story, voterTallies }, { ...story, ...space, missingCount: 0, lostCount: 0 }).title[0]
      ?.text;
  });
  expect(titles).toEqual([undefined, "leader"]);
});
