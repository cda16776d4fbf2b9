// Checks that a lesson's answers stay true when the user changes its run.
import { expect, it, onTestFinished, vi } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { toMillis } from "../../../../../src/base/units.ts";
import { explanationHolds, formatSceneAnswer } from "../../../../../src/data/scenarios/lessons/lessonAnswers.ts";
import { tryCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import {
  answerLessonQuestion,
  goToNextLessonStep,
  playLesson,
  restoreLessonRun,
  syncLessonWithRun,
} from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import {
  getSceneAnswer,
  getSceneQuestion,
  getStopTime,
  selectLessonProgress,
} from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { describeLessonStep } from "../../../../../src/view/ui/teaching/lessons/LessonNarration.tsx";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";

const play = ({ store }: HeadlessPage) => selectLessonProgress(store.getState());

async function waitForStep(page: HeadlessPage, step: string, isChanged = false) {
  await vi.waitFor(() => {
    const state = page.store.getState();
    expect(selectLessonProgress(state)).toMatchObject({ step, isChanged });
    const there = selectLessonProgress(state);
    expect(state).toMatchObject({ isPlaying: false, virtualNow: there && getStopTime(there) });
  });
}

async function playToQuestion(name: string): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  const scenario = loadBuiltInLesson(name);
  if ("problem" in scenario) throw new Error(scenario.problem);
  onTestFinished(syncLessonWithRun(page));
  await playLesson(page, scenario);
  while (play(page)?.step !== "asking") {
    if (play(page)?.step === "coming") await goToNextLessonStep(page);
    await vi.waitFor(() => expect(play(page)?.step).toMatch(/^(said|asking)$/));
    if (play(page)?.step === "said") await goToNextLessonStep(page);
  }
  await waitForStep(page, "asking");
  return page;
}

function truthOf(page: HeadlessPage) {
  const there = play(page);
  const [question, truth] = [there && getSceneQuestion(there), there && getSceneAnswer(there)];
  if (there === undefined || question === undefined || truth === undefined) throw new Error("There is no question.");
  return { there, question, truth };
}

it("recomputes the answer when the mode is changed during a question", async () => {
  const page = await playToQuestion("far-copy");
  const before = truthOf(page).truth.value;
  await tryCommand(page, { kind: "setMode", mode: "synchronous" });
  await waitForStep(page, "asking", true);
  await answerLessonQuestion(page, before);
  await vi.waitFor(() => expect(play(page)?.step).toBe("watching"));
  await goToNextLessonStep(page);
  await waitForStep(page, "answered", true);
  const { there, question, truth } = truthOf(page);
  expect(truth.value).toBeGreaterThan(before + 100);
  const [write] = page.store.getState().lanes.writes;
  expect(write && toMillis(write.latency)).toBe(truth.value);
  // The lesson's written explanation assumes that two replicas were enough.
  expect(explanationHolds(question, truth)).toBe(false);
  expect(describeLessonStep(there).title).toBe(`In this run the answer is: ${formatSceneAnswer(question, truth)}.`);
});

it("skips a question that no longer has an answer, and asks it again once the run is restored", async () => {
  const page = await playToQuestion("who-leads");
  const before = truthOf(page).truth;
  const kill = () => tryCommand(page, { kind: "crash", replicaId: replicaId(before.value) });
  await kill();
  // No leader can be elected any more.
  await waitForStep(page, "said", true);
  const isAlive = () => page.store.getState().replicas.find((one) => one.replicaId === before.value)?.alive;
  await expect.poll(isAlive).toBe(false);
  await undoRun(page);
  await waitForStep(page, "asking");
  expect(truthOf(page).truth).toEqual(before);
  // The reopened run must still be held at the question.
  await page.session.play();
  expect((await page.session.pull()).isPlaying).toBe(false);

  await kill();
  // No leader can be elected any more.
  await waitForStep(page, "said", true);
  await restoreLessonRun(page);
  await waitForStep(page, "asking");
  expect(truthOf(page).truth).toEqual(before);
});
