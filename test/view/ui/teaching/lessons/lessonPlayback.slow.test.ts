// Plays a lesson on a real run, and checks that it stops as planned and reveals nothing before the guess.
import { expect, it, onTestFinished, vi } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import {
  answerLessonQuestion,
  goToNextLessonStep,
  goToPreviousLessonStep,
  playLesson,
  syncLessonWithRun,
} from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { currentLeader } from "../../../../../src/view/store/clusterSelectors.ts";
import {
  getCurrentScene,
  getSceneAnswer,
  getStopTime,
  type LessonPhase,
  selectLessonProgress,
} from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { actionById } from "../../../../../src/view/ui/shared/actions/actions.ts";
import { performAction } from "../../../../../src/view/ui/shared/actions/performAction.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { createHeadlessPage, createStallingClock, type HeadlessPage } from "../../../../support/headlessPage.ts";

async function begun(): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  const scenario = loadBuiltInLesson("who-leads");
  if ("problem" in scenario) throw new Error(scenario.problem);
  onTestFinished(syncLessonWithRun(page));
  const scenes = scenario.lesson.scenes.map((scene) => ({ ...scene, speed: 100 }));
  await playLesson(page, { ...scenario, speed: 100, lesson: { ...scenario.lesson, scenes } });
  return page;
}

/** Waits until the lesson reaches this step and the run is paused at its stop. */
async function waitForStep({ store }: HeadlessPage, scene: number, step: LessonPhase) {
  return await vi.waitFor(() => {
    const state = store.getState();
    const progress = selectLessonProgress(state);
    expect(progress).toMatchObject({ sceneIndex: scene, step });
    expect(state).toMatchObject({ isPlaying: false, virtualNow: progress && getStopTime(progress) });
    return progress;
  });
}

it("narrates, asks, reveals the answer and ends with the takeaway", async () => {
  const page = await begun();
  const first = await waitForStep(page, 0, "said");
  const asked = first?.lesson.scenes.findIndex(({ ask }) => ask !== undefined) ?? 0;
  for (let scene = 0; scene < asked; scene += 1) {
    const progress = await waitForStep(page, scene, "said");
    expect(progress && getCurrentScene(progress)?.ask).toBeUndefined();
    await goToNextLessonStep(page);
  }
  const asking = await waitForStep(page, asked, "asking");
  // Neither Next nor Play gets past the question.
  await goToNextLessonStep(page);
  await page.session.play();
  expect((await page.session.pull()).isPlaying).toBe(false);
  await performAction(actionById("view-compare"), page);
  expect(page.store.getState()).toMatchObject({
    dialog: undefined,
    notice: { text: expect.stringMatching(/^That would give away an answer/) },
  });
  await answerLessonQuestion(page, 2);
  const answered = await waitForStep(page, asked, "answered");
  await performAction(actionById("view-compare"), page);
  expect(page.store.getState().view).toBe("compare");
  expect(answered?.guesses[asked]).toBe(2);
  const truth = answered && getSceneAnswer(answered);
  expect(currentLeader(page.store.getState().replicas)?.replicaId).toBe(truth?.value);

  await goToPreviousLessonStep(page);
  await waitForStep(page, asked, "asking");
  expect(asking && getStopTime(asking)).toBe(page.store.getState().virtualNow);
  await answerLessonQuestion(page, undefined);
  await waitForStep(page, asked, "answered");
  await goToNextLessonStep(page);
  await waitForStep(page, asked + 1, "said");
  await goToNextLessonStep(page);
  await vi.waitFor(() => expect(selectLessonProgress(page.store.getState())?.step).toBe("over"));
});

it("rewinds when the next scene is earlier than the current one", async () => {
  const page = await createHeadlessPage();
  const scenario = loadBuiltInLesson("who-leads");
  if ("problem" in scenario) throw new Error(scenario.problem);
  onTestFinished(syncLessonWithRun(page));
  const [scene] = scenario.lesson.scenes;
  if (scene === undefined) throw new Error("It has no scene.");
  const scenes = [seconds(6), seconds(3)].map((at) => ({ ...scene, at, speed: 100 }));
  await playLesson(page, { ...scenario, speed: 100, lesson: { ...scenario.lesson, scenes } });
  await waitForStep(page, 0, "said");
  await goToNextLessonStep(page);
  await waitForStep(page, 1, "said");
});

it("seeks to the stop only once, however often Next is pressed", async () => {
  const page = await begun();
  await waitForStep(page, 0, "said");
  await goToNextLessonStep(page);
  await vi.waitFor(() => expect(selectLessonProgress(page.store.getState())?.step).toBe("coming"));
  const seek = vi.spyOn(page.session, "seek");
  for (let press = 0; press < 5; press += 1) void goToNextLessonStep(page);
  await waitForStep(page, 1, "asking");
  expect(seek.mock.calls.length).toBeLessThanOrEqual(1);
});

it("stops at the first scene even if the machine stalls before the stop is set", async () => {
  const clock = createStallingClock();
  const page = await createHeadlessPage(clock);
  const scenario = loadBuiltInLesson("one-write");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const hold = page.session.holdAt.bind(page.session);
  vi.spyOn(page.session, "holdAt").mockImplementationOnce(async (at) => {
    clock.stall(600_000);
    expect((await page.session.pull()).virtualNow).toBeLessThanOrEqual(seconds(1));
    await hold(at);
  });
  await playLesson(page, scenario);
  expect(selectLessonProgress(page.store.getState())?.sceneIndex).toBe(0);
  await vi.waitFor(async () => {
    clock.stall(1_000);
    expect(await page.session.pull()).toMatchObject({ isPlaying: false, virtualNow: seconds(1) });
  });
});
