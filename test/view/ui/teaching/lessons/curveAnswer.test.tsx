/** Tests answering a question by drawing a curve. */

import { act, screen, within } from "@testing-library/react";
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import {
  createLessonProgress,
  type LessonProgress,
  selectLessonProgress,
  submitGuess,
} from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { getHandleValue } from "../../../../../src/view/ui/teaching/lessons/drawnCurve.ts";
import LessonPlayer from "../../../../../src/view/ui/teaching/lessons/LessonPlayer.tsx";
import { renderPart } from "../../../../support/renderPart.tsx";
import { Shortcuts } from "../../../../support/Shortcuts.tsx";

/** Opens the lag lesson at its question. Between 6 s and 14 s, r3's lag rises to 6 s and then falls from 12 s. */
async function asking() {
  const scenario = loadBuiltInLesson("six-seconds");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const page = await renderPart(<LessonPlayer />, { beside: <Shortcuts /> });
  const curve = [0, 2, 4, 6, 0];
  const plan = [
    { at: seconds(4), answer: undefined },
    { at: seconds(6), answer: { reveal: seconds(14), value: 6, curve, provided: [0] } },
    { at: seconds(14.8), answer: undefined },
  ];
  const lessonProgress: LessonProgress = {
    ...createLessonProgress(scenario.lesson, plan),
    sceneIndex: 1,
    step: "asking",
  };
  await act(async () => page.store.patchState({ scenario, lessonProgress }));
  const play = () => assertDefined(selectLessonProgress(page.store.getState()), "the chapter that is played");
  return { ...page, play };
}

it("accepts a curve drawn with the keyboard, but not an empty one", async () => {
  const { user, play } = await asking();
  const field = within(await screen.findByRole("group", { name: /^Draw r3’s lag.* From 6\.0 s to 14\.0 s$/ }));
  expect(screen.getByRole("button", { name: "Draw your curve first" })).toBeDisabled();
  act(() => field.getByRole("slider", { name: "At 6.0 s" }).focus());
  await user.keyboard("{Enter}");
  expect(play().step).toBe("asking");
  await user.tab();
  await user.keyboard("{ArrowUp}{ArrowUp}{PageUp}");
  expect(field.getByRole("slider", { name: "At 7.0 s" })).toHaveAttribute("aria-valuetext", "2.8 s");
  await user.keyboard("{Enter}");
  expect(play()).toMatchObject({ step: "watching" });
  const guess = play().guesses[1];
  expect(typeof guess === "object" && getHandleValue(guess, 1)).toBeCloseTo(2.8);
});

it("describes the largest error after the reveal", async () => {
  const { store, play } = await asking();
  await act(async () =>
    store.patchState({ lessonProgress: { ...submitGuess(play(), [0, 1, 2, 2, 2]), step: "answered" } }),
  );
  expect(screen.queryByRole("slider", { name: /^At / })).toBeNull();
  const words = "At 12.0 s it was 4.0 s higher than you drew.";
  expect(await screen.findByRole("img", { name: words })).toBeVisible();
  expect(screen.getByText(words)).toBeVisible();
});

it("does not select a replica when a digit is not an answer", async () => {
  const { user, store } = await asking();
  await screen.findByRole("group", { name: /^Draw r3’s lag/ });
  const { selection } = store.getState();
  await user.keyboard("2");
  expect(store.getState().selection).toEqual(selection);
});
