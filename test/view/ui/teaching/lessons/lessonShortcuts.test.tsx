// With "Single keys" off, speech input that types a letter or a digit neither answers a question nor goes back.

import { act, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { ZERO } from "../../../../../src/base/units.ts";
import { createLessonProgress, selectLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import LessonPlayer from "../../../../../src/view/ui/teaching/lessons/LessonPlayer.tsx";
import { lessonNamed } from "../../../../support/lessonStops.ts";
import { renderPart } from "../../../../support/renderPart.tsx";
import { Shortcuts } from "../../../../support/Shortcuts.tsx";

it("handles B and digits in a lesson only while single-key shortcuts are enabled", async () => {
  const { store, user } = await renderPart(<LessonPlayer />, { beside: <Shortcuts /> });
  const scenario = lessonNamed("who-leads");
  const { scenes } = scenario.lesson;
  const plan = scenes.map(() => ({ at: ZERO, answer: { reveal: ZERO, value: 3, curve: [], provided: [] } }));
  const at = scenes.findIndex(({ ask }) => ask !== undefined);
  const lessonProgress = { ...createLessonProgress(scenario.lesson, plan), sceneIndex: at, step: "asking" as const };
  act(() => store.patchState({ scenario, lessonProgress, hasSingleKeyShortcuts: false }));
  await screen.findByRole("button", { name: /nobody/ });
  await user.keyboard("b2");
  expect(selectLessonProgress(store.getState())).toBe(lessonProgress);
  act(() => store.patchState({ hasSingleKeyShortcuts: true }));
  await user.keyboard("2");
  expect(selectLessonProgress(store.getState())?.guesses[at]).toBe(2);
});
