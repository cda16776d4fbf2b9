// After a wrong guess, a student can try the same question on another run and then resume the lesson.
import { expect, it, onTestFinished, vi } from "vitest";
import {
  answerLessonQuestion,
  goToNextLessonStep,
  playLesson,
  syncLessonWithRun,
} from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import {
  getSceneAnswer,
  getSceneQuestion,
  type LessonProgress,
  selectLessonProgress,
} from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { askAboutAnotherRun } from "../../../../../src/view/ui/teaching/lessons/lessonNavigation.ts";
import { tryGuess } from "../../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";

it("asks about another run, then resumes the lesson at its next scene", async () => {
  const page = await createHeadlessPage();
  onTestFinished(syncLessonWithRun(page));
  const scenario = loadBuiltInLesson("one-write");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const play = () => selectLessonProgress(page.store.getState());
  const stands = (expected: Partial<LessonProgress>) => vi.waitFor(() => expect(play()).toMatchObject(expected));
  await playLesson(page, scenario, { sceneIndex: 1, step: "answered", guesses: [undefined, 2] });
  await stands({ sceneIndex: 1, step: "answered" });
  const before = play();

  await askAboutAnotherRun(page);
  await vi.waitFor(() => expect(page.store.getState().scenario?.name).toBe("again/one-write"));
  await goToNextLessonStep(page);
  await stands({ sceneIndex: 0, step: "asking" });
  await answerLessonQuestion(page, 0);
  await stands({ step: "watching" });
  await goToNextLessonStep(page);
  await stands({ sceneIndex: 0, step: "answered" });
  const other = play();
  expect(other && getSceneAnswer(other)?.value).not.toBe(before && getSceneAnswer(before)?.value);

  // Side runs nest: trying the guess returns to this answer, which still returns to the lesson.
  const trial = other && getSceneQuestion(other)?.wrong?.[0]?.trial;
  if (trial === undefined) throw new Error("The wrong guess has no run.");
  await tryGuess(page, trial);
  for (const sceneIndex of [0, 1]) {
    await stands({ sceneIndex });
    if (play()?.step === "coming") await goToNextLessonStep(page);
    await stands({ sceneIndex, step: "said" });
    await goToNextLessonStep(page);
  }
  await stands({ sceneIndex: 0, step: "answered", guesses: [0] });

  await goToNextLessonStep(page);
  await stands({ sceneIndex: 2, step: "said", guesses: [undefined, 2, undefined] });
  expect(page.store.getState().scenario?.name).toBe("one-write");
});
