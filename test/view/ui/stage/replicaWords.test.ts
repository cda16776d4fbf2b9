// The card says what its small log has no room for.
import { expect, it } from "vitest";
import { clusterOf, replicaStory } from "../../../../src/view/ui/draw/replicaStory.ts";
import { plainWords } from "../../../../src/view/ui/draw/replicaWords.ts";
import { aFrame, aReplica, aStrip, calmCounters, leading, r1, r2 } from "../../../support/frameBuilders.ts";

function saidBy(
  parts: Parameters<typeof aReplica>[1],
  { isTerse = false, gone = 0, lostBefore = 0, missing = 0 } = {},
) {
  const frame = aFrame({
    replicas: [aReplica(r1, parts), aReplica(r2, { status: leading([r1]) })],
    counters: { ...calmCounters, acknowledgedWritesLost: lostBefore },
    doomedWrites: parts?.doomedCount ?? 0,
  });
  const [replica] = frame.replicas;
  if (replica === undefined) throw new Error("no replica");
  const story = replicaStory(replica, clusterOf(frame), frame.virtualNow);
  const { lag, queueDepth } = story;
  const { title, note } = plainWords(story, {
    lag,
    queueDepth,
    missing,
    gone,
    isTerse,
    hasGoneLine: gone > 0 && !isTerse,
  });
  return [...title, ...note].flatMap(({ text }) => (text === "" ? [] : [text]));
}

it("calls the crossed-out changes lost only where the counter at the top has the same number", () => {
  const doomed = (alive: boolean) => ({ doomedCount: 14, alive, strip: aStrip("11111", 2) });
  expect(saidBy(doomed(false))).toEqual(["r1 is down", "14 lost"]);
  expect(saidBy(doomed(false), { lostBefore: 3 })).toEqual(["r1 is down", "r2 lacks 14"]);
  // A phone has room for one of them.
  expect(saidBy(doomed(false), { isTerse: true })).toEqual(["14 lost"]);
  expect(saidBy(doomed(true), { lostBefore: 3 })).toEqual(["r2 lacks 14"]);
});

it("still shows what only this server had once that is gone", () => {
  expect(saidBy({}, { gone: 1 })).toEqual(["only r1 had this"]);
  expect(saidBy({}, { gone: 5 })).toEqual(["only r1 had these"]);
  expect(saidBy({}, { gone: 14 })).toEqual(["only r1 had these and 8 more"]);
  expect(saidBy({}, { gone: 14, isTerse: true })).toEqual(["× 14 gone"]);
});

it("counts a queue only where the log cannot show all of it", () => {
  expect(saidBy({ queueDepth: 3 }, { missing: 3 })).toEqual([]);
  expect(saidBy({ queueDepth: 24 }, { missing: 3 })).toEqual(["queue 24"]);
});
