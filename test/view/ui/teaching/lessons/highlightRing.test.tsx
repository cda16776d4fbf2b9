// Checks that a lesson's outline and answer pins leave the boxes on the stage readable.
import { act, cleanup } from "@testing-library/react";
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { type Box, contains, encloses, overlapArea } from "../../../../../src/view/layout/geometry.ts";
import { computeStageLayout } from "../../../../../src/view/layout/stage/stageLayout.ts";
import { getSceneAnswer } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import LessonMarkers, { getHighlightedMember } from "../../../../../src/view/ui/teaching/lessons/LessonMarkers.tsx";
import { buildLayoutInput } from "../../../../support/layoutChecks.ts";
import { initialLessonProgress, lessonNamed } from "../../../../support/lessonStops.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

/** Reads a position in stage units, such as `left: calc(12px * var(--grow))`. */
function readBox(element: Element): Box {
  const style = element.getAttribute("style") ?? "";
  const read = (name: string) => Number(new RegExp(`${name}: calc\\((-?[\\d.]+)px`).exec(style)?.[1]);
  return { x: read("left"), y: read("top"), width: read("width"), height: read("height") };
}

it.each([
  ["a phone", 390, 386],
  ["a phone over a tall panel", 390, 270],
  ["a laptop while a curve is drawn", 964, 356],
  ["a projector", 964, 516],
  ["a large screen", 1604, 830],
])("marks the answer and the guess without touching another box on %s", async (_name, width, height) => {
  const scenario = lessonNamed("who-leads");
  const sceneIndex = scenario.lesson.scenes.findIndex(({ ask }) => ask?.kind === "pick");
  const answered = { ...(await initialLessonProgress(scenario)), sceneIndex, step: "answered" } as const;
  const answer = assertDefined(getSceneAnswer(answered), "the answer").value;
  const guess = answer === 1 ? 2 : 1;
  const lessonProgress = { ...answered, guesses: scenario.lesson.scenes.map(() => guess) };
  for (const replicaCount of [3, 4, 5].filter((count) => count >= answer)) {
    const layout = computeStageLayout({ width, height }, buildLayoutInput(replicaCount, 3, "plain"));
    const { store } = await renderPart(<LessonMarkers layout={layout} />, { shows: "plain" });
    act(() => store.patchState({ scenario, lessonProgress }));
    const ring = readBox(assertDefined(document.querySelector(".lesson-highlight"), "the outline"));
    const touched = layout.replicas.filter(({ box }) => overlapArea(ring, box) > 0);
    expect(touched.map(({ replicaId }) => replicaId)).toEqual([getHighlightedMember(lessonProgress)]);
    expect(touched.map(({ box }) => encloses(ring, box))).toEqual([true]);
    const pinned = [...document.querySelectorAll(".lesson-pin")].map(
      (pin) => layout.replicas.find(({ box }) => contains(box, readBox(pin)))?.replicaId,
    );
    expect(pinned).toEqual([answer, guess]);
    cleanup();
  }
});
