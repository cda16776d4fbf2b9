// Checks that a reload resumes a lesson at the same scene, with the same question and guesses.
import { expect, it, onTestFinished, vi } from "vitest";
import { createPausedRunContent } from "../../../../../src/data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../../src/data/link/runDocument.ts";
import { tryCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import {
  answerLessonQuestion,
  goToNextLessonStep,
  leaveSandbox,
  playLesson,
  syncLessonWithRun,
} from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import {
  createLessonProgress,
  getStopTime,
  selectLessonProgress,
} from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { captureOpenRun, openRunContent } from "../../../../../src/view/ui/shell/share/runContent.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { askAboutAnotherRun } from "../../../../../src/view/ui/teaching/lessons/lessonNavigation.ts";
import { getOpenSandbox, tryLessonSuggestion } from "../../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { attachLessonProgress } from "../../../../../src/view/ui/teaching/lessons/savedProgress.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";

async function waitForStep(page: HeadlessPage, expected: object): Promise<void> {
  await vi.waitFor(() => {
    const state = page.store.getState();
    const progress = selectLessonProgress(state);
    expect(progress).toMatchObject(expected);
    expect(state).toMatchObject({ isPlaying: false, virtualNow: progress && getStopTime(progress) });
  });
}

/** Serializes the page's run and opens it in a new page. */
async function reloadPage(page: HeadlessPage): Promise<HeadlessPage> {
  const text = serializeRunDocument(attachLessonProgress(await captureOpenRun(page), page.store.getState()));
  const read = parseRunDocument(text);
  if (!read.ok) throw new Error(read.problem);
  const next = await createHeadlessPage();
  onTestFinished(syncLessonWithRun(next));
  await openRunContent(next, read.content, false);
  return next;
}

it("resumes at a question and at its answer", async () => {
  const page = await createHeadlessPage();
  onTestFinished(syncLessonWithRun(page));
  const scenario = loadBuiltInLesson("far-copy");
  if ("problem" in scenario) throw new Error(scenario.problem);
  await playLesson(page, scenario, { sceneIndex: 1, step: "coming", guesses: [] });
  await waitForStep(page, { sceneIndex: 1, step: "asking" });

  const asking = await reloadPage(page);
  await waitForStep(asking, { sceneIndex: 1, step: "asking", isChanged: false, lesson: scenario.lesson });
  expect(selectLessonProgress(asking.store.getState())?.plan).toEqual(
    selectLessonProgress(page.store.getState())?.plan,
  );
  expect(asking.store.getState().scenario).toMatchObject({ name: "far-copy", title: scenario.title });
  // The question still holds the run.
  await asking.session.play();
  expect((await asking.session.pull()).isPlaying).toBe(false);

  await playLesson(asking, scenario, { sceneIndex: 1, step: "answered", guesses: [undefined, 160] });
  await waitForStep(asking, { step: "answered" });
  await tryCommand(asking, { kind: "setMode", mode: "synchronous" });
  await waitForStep(asking, { step: "answered", isChanged: true });
  await waitForStep(await reloadPage(asking), {
    sceneIndex: 1,
    step: "answered",
    guesses: [undefined, 160],
    isChanged: true,
  });
});

it("returns to the lesson from a practice run after a reload", async () => {
  const page = await createHeadlessPage();
  onTestFinished(syncLessonWithRun(page));
  const scenario = loadBuiltInLesson("one-write");
  if ("problem" in scenario) throw new Error(scenario.problem);
  await playLesson(page, scenario, { sceneIndex: 1, step: "answered", guesses: [undefined, 2] });
  await waitForStep(page, { sceneIndex: 1, step: "answered" });
  await askAboutAnotherRun(page);
  await vi.waitFor(() => expect(page.store.getState().scenario?.name).toBe("again/one-write"));
  await goToNextLessonStep(page);
  await waitForStep(page, { sceneIndex: 0, step: "asking" });

  const next = await reloadPage(page);
  await waitForStep(next, { sceneIndex: 0, step: "asking" });
  await answerLessonQuestion(next, 0);
  await goToNextLessonStep(next);
  await waitForStep(next, { sceneIndex: 0, step: "answered", guesses: [0] });
  await goToNextLessonStep(next);
  await waitForStep(next, { sceneIndex: 2, step: "said", guesses: [undefined, 2, undefined] });
  expect(next.store.getState().scenario?.name).toBe("one-write");
});

it("returns to the lesson from its sandbox after a reload", async () => {
  const page = await createHeadlessPage();
  onTestFinished(syncLessonWithRun(page));
  const scenario = loadBuiltInLesson("far-copy");
  if ("problem" in scenario) throw new Error(scenario.problem);
  await playLesson(page, scenario, { sceneIndex: 1, step: "over", guesses: [undefined, 160] });
  await vi.waitFor(() => expect(selectLessonProgress(page.store.getState())?.step).toBe("over"));
  await tryLessonSuggestion(page);

  const next = await reloadPage(page);
  const { tryThis } = scenario.lesson.metadata;
  await vi.waitFor(() => expect(getOpenSandbox(next.store.getState())).toMatchObject({ about: tryThis }));
  await leaveSandbox(next);
  await vi.waitFor(() => {
    expect(selectLessonProgress(next.store.getState())).toMatchObject({ step: "over", guesses: [undefined, 160] });
  });
});

it("translates the parent lesson's guesses only in a link that was saved with the reversed order of choices", () => {
  const scenario = loadBuiltInLesson("again/leases-and-fencing");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const text = serializeRunDocument({
    ...createPausedRunContent(scenario.inputs, scenario.at),
    parentLesson: {
      lesson: "leases-and-fencing",
      scene: { at: 4, step: "stop", guesses: [undefined, 0, undefined, 2] },
    },
  });
  const withGuesses = (first: number) => ({
    content: { parentLesson: { scene: { guesses: [undefined, first, undefined, 2] } } },
  });
  expect(parseRunDocument(text)).toMatchObject(withGuesses(0));
  expect(parseRunDocument(text.replace(',"choiceOrder":2', ""))).toMatchObject(withGuesses(1));
});

it("saves a guess by today's order of choices, if the lesson came from a link with another order", async () => {
  const page = await createHeadlessPage();
  const scenario = loadBuiltInLesson("leases-and-fencing");
  if ("problem" in scenario) throw new Error(scenario.problem);
  const scenes = scenario.lesson.scenes.map((scene) =>
    scene.ask?.kind === "choose" ? { ...scene, ask: { ...scene.ask, choices: scene.ask.choices.toReversed() } } : scene,
  );
  const lesson = { ...scenario.lesson, scenes };
  const left = { ...createLessonProgress(lesson, []), guesses: [undefined, 0] };
  const side = { ...scenario, suspendedLesson: { scenario: { ...scenario, lesson }, progress: left } };
  const state = { ...page.store.getState(), scenario: side, lessonProgress: createLessonProgress(scenario.lesson, []) };
  expect(attachLessonProgress(await captureOpenRun(page), state).parentLesson?.scene.guesses).toEqual([undefined, 1]);
});

it("resumes from the answer to a retired question without giving its guess to the new question", async () => {
  const page = await createHeadlessPage();
  onTestFinished(syncLessonWithRun(page));
  const scenario = loadBuiltInLesson("index-rebuild");
  if ("problem" in scenario) throw new Error(scenario.problem);
  await playLesson(page, scenario, { sceneIndex: 1, step: "answered", guesses: [undefined, 2] });
  await waitForStep(page, { sceneIndex: 1, step: "said", guesses: [undefined, 2, undefined, undefined] });
});
