// Tests where the membership lessons draw their replicas, and which lessons and puzzles keep their logs.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../../src/base/assert.ts";
import { computePartitionBoundary } from "../../../../../../src/view/layout/faults/partitionBoundary.ts";
import { segmentsCross, segmentsOf } from "../../../../../../src/view/layout/geometry.ts";
import { withReservedPlaces } from "../../../../../../src/view/layout/membership/reservedPlaces.ts";
import { buildStageInput } from "../../../../../../src/view/layout/stage/stageInput.ts";
import { computeStageLayout } from "../../../../../../src/view/layout/stage/stageLayout.ts";
import { withCurrentMembers } from "../../../../../../src/view/store/membership/membershipView.ts";
import { describeNonVoter } from "../../../../../../src/view/ui/drawing/figures/membershipIndicators.ts";
import { loadBuiltInPuzzle } from "../../../../../../src/view/ui/teaching/puzzle/puzzleLoading.ts";
import {
  isLessonAboutLogs,
  reserveLessonPlaces,
} from "../../../../../../src/view/ui/views/cluster/stage/lessonPlaces.ts";
import { findLayoutOverlaps } from "../../../../../support/layoutChecks.ts";
import { lessonNamed, lessonStops } from "../../../../../support/lessonStops.ts";

async function layOutStops(name: string) {
  const scenario = lessonNamed(name);
  const { stopAt } = await lessonStops(scenario);
  const stops = [];
  for (const [at, { ask }] of scenario.lesson.scenes.entries()) {
    for (const step of ask ? (["asking", "answered"] as const) : (["said"] as const)) {
      const { lessonProgress, frame } = await stopAt(at, step);
      const reservedPlaces = reserveLessonPlaces({ scenario, lessonProgress }, frame);
      const input = withReservedPlaces(buildStageInput(withCurrentMembers(frame), "plain"), reservedPlaces);
      stops.push({
        step,
        frame,
        layout: computeStageLayout({ width: 1040, height: 400 }, input, computePartitionBoundary),
      });
    }
  }
  return stops;
}

it.each([
  ["add-first", []],
  ["never-starts", [4]],
  ["three-become-five", [4, 5]],
  ["plugged-in-again", []],
])("keeps every replica of %s in one place, and outlines %j at the question", async (name, outlined) => {
  const places = new Map<number, readonly number[]>();
  for (const { step, layout } of await layOutStops(name)) {
    const { replicas, announcedReplicas } = layout;
    expect(findLayoutOverlaps(layout)).toEqual([]);
    if (step === "asking") expect(announcedReplicas.map(({ replicaId }) => replicaId)).toEqual(outlined);
    for (const { replicaId, x, y } of [...replicas, ...announcedReplicas]) {
      expect([x, y]).toEqual(places.get(replicaId) ?? [x, y]);
      places.set(replicaId, [x, y]);
    }
  }
  expect(places.size).toBeGreaterThan(3);
});

it("outlines new replicas on the leader's side, and does not call them removed after a rollback", async () => {
  const stops = await layOutStops("three-become-five");
  const { replicas, announcedReplicas, partitionBoundary } = assertDefined(
    stops.find(({ step }) => step === "asking"),
    "the question",
  ).layout;
  const a = assertDefined(replicas[0], "r1");
  const separated = [...replicas, ...announcedReplicas].filter((b) =>
    partitionBoundary?.lines.flatMap(segmentsOf).some((line) => segmentsCross(line, { a, b })),
  );
  expect(separated.map(({ replicaId }) => replicaId)).toEqual([2, 3]);
  const labels = stops
    .at(-1)
    ?.frame.replicas.slice(3)
    .map((replica) => describeNonVoter(replica, [])?.label);
  expect(labels).toEqual(["not a member", "not a member"]);
});

it.each([
  ["one-write", true],
  ["who-leads", true],
  ["again/who-leads", true],
  ["cut-off-shop", false],
  ["not-yet-searchable", false],
  ["unclean-election", false],
  ["who-can-save", false],
])("prefers the logs to the vectors in the lesson %s: %s", (name, isAboutLogs) => {
  expect(isLessonAboutLogs({ scenario: lessonNamed(name) })).toBe(isAboutLogs);
});

it("prefers the logs in a puzzle whose hints point at them", () => {
  expect(isLessonAboutLogs({ scenario: loadBuiltInPuzzle("save-the-order") })).toBe(true);
  expect(isLessonAboutLogs({ scenario: loadBuiltInPuzzle("lose-ten") })).toBe(false);
});
