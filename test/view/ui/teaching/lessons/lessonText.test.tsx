// Checks that a premise precedes its question, and that the result list follows a dragged number.
import { act, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { buildWhatIfInputs } from "../../../../../src/data/scenarios/lessons/whatIfInputs.ts";
import { getSceneSentence } from "../../../../../src/view/ui/teaching/lessons/LessonNarration.tsx";
import LessonPlayer from "../../../../../src/view/ui/teaching/lessons/LessonPlayer.tsx";
import { LessonSearchResults } from "../../../../../src/view/ui/teaching/lessons/LessonSearchResults.tsx";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

const scenario = lessonNamed("write-meets-read");
const question = assertDefined(scenario.lesson.scenes[1]?.ask, "the first question");

it("shows the premise before the question", async () => {
  const { lessonProgress, frame } = await (await lessonStops(scenario)).stopAt(1, "asking");
  const { store } = await renderPart(<LessonPlayer />, { frame, shows: "plain" });
  act(() => store.patchState({ scenario, lessonProgress }));
  const heading = await screen.findByRole("heading", { name: question.words });
  expect(heading.previousElementSibling).toHaveTextContent(getSceneSentence(lessonProgress, 1));
});

it("lists the results that the client got with the dragged quorums", async () => {
  const run = await lessonStops(scenario);
  const { lessonProgress, frame } = await run.stopAt(1, "answered");
  const { store } = await renderPart(<LessonSearchResults />, { frame, shows: "plain" });
  const drag = assertDefined(question.drag, "the what-if question");
  for (const [quorums, tag] of [
    [[4, 2], "TH"],
    [[3, 1], "DEL"],
    [[3, 3], "TH"],
  ] as const) {
    const choice = drag.numbers.map(({ values }, index) => values.indexOf(quorums[index] ?? 0));
    const inputs = buildWhatIfInputs(scenario.inputs, drag, choice, scenario.lesson.until);
    await run.session.preparePreview(quorums.join(), inputs, seconds(3));
    await run.session.showPreview(quorums.join());
    const { preview, searches } = await run.session.pull();
    // A preview with a span is drawn as a message diagram, which replaces the search panel.
    const outcomes = {
      [quorums.join()]: { at: seconds(3), values: [], span: { from: seconds(2), to: seconds(3), limit: 1 } },
    };
    const whatIf = { id: 1, question: drag, start: choice, chosen: choice, previous: choice, activeIndex: 0, outcomes };
    act(() => store.patchState({ scenario, lessonProgress, isPresenting: true, whatIf, preview, searches }));
    expect(screen.getByText("Red trail shoe").tagName).toBe(tag);
  }
});
