// Tests a lesson's sandbox: faults work only there, and leaving it restores the lesson.
import { expect, it, onTestFinished, vi } from "vitest";
import { seconds, ZERO } from "../../../../../src/base/units.ts";
import { lessonNames } from "../../../../../src/data/lessons/catalog.ts";
import { getLessonNameAfter } from "../../../../../src/data/lessons/suggestedLectures.ts";
import { inputsDigest } from "../../../../../src/data/scenarios/exportScenario.ts";
import {
  answerLessonQuestion,
  goToNextLessonStep,
  leaveSandbox,
  playLesson,
  syncLessonWithRun,
} from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { playRun } from "../../../../../src/view/controllers/timeline/playback.ts";
import { planPlaybackToStop, selectLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { createViewStore } from "../../../../../src/view/store/viewStore.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { describeLessonStep } from "../../../../../src/view/ui/teaching/lessons/LessonNarration.tsx";
import { getNextLessonName } from "../../../../../src/view/ui/teaching/lessons/lessonNavigation.ts";
import { getVisibleMetric } from "../../../../../src/view/ui/teaching/lessons/SceneMetricDisplay.tsx";
import {
  areClientsIdle,
  findMentionedPanel,
  getOpenSandbox,
  handleSandboxKey,
  openSandbox,
  startClientWrites,
  tryGuess,
  tryLessonSuggestion,
} from "../../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { createHeadlessPage, fastClock, type HeadlessPage } from "../../../../support/headlessPage.ts";
import { initialLessonProgress, lessonNamed } from "../../../../support/lessonStops.ts";

const play = ({ store }: HeadlessPage) => selectLessonProgress(store.getState());

/** Plays a lesson until it first reaches the `wanted` step. */
async function playedTo(name: string, wanted: "asking" | "over"): Promise<HeadlessPage> {
  const page = await createHeadlessPage(fastClock);
  const scenario = loadBuiltInLesson(name);
  if ("problem" in scenario) throw new Error(scenario.problem);
  onTestFinished(syncLessonWithRun(page));
  await playLesson(page, scenario);
  while (play(page)?.step !== wanted) {
    const step = play(page)?.step;
    if (step === "asking") await answerLessonQuestion(page, undefined);
    else await goToNextLessonStep(page);
    await vi.waitFor(() => expect(play(page)?.step).not.toBe(step));
  }
  return page;
}

const leaders = ({ store }: HeadlessPage) => store.getState().lanes.leaderships.map(({ replicaId }) => replicaId);

it("performs the closing suggestion, then returns to the lesson", async () => {
  const page = await playedTo("who-leads", "over");
  const tryThis = play(page)?.lesson.metadata.tryThis;
  await tryLessonSuggestion(page);
  expect(play(page)).toBeUndefined();
  expect(getOpenSandbox(page.store.getState())?.about).toBe(tryThis);
  // Voters no longer compare logs, so the first candidate wins. The lesson no longer holds the run.
  await vi.waitFor(() => expect(leaders(page).at(-1)).toBe(2));
  await leaveSandbox(page);
  await vi.waitFor(() => expect(play(page)).toMatchObject({ step: "over", isChanged: false }));
});

it("blocks fault shortcuts during a question, and allows them after X", async () => {
  const page = await playedTo("one-write", "asking");
  const before = await page.session.inputs();
  for (const key of ["k", "p", "h", "g"]) expect(handleSandboxKey(page, key)).toBe(true);
  expect(page.store.getState().notice?.text).toMatch(/Press X to experiment/);
  expect(await page.session.inputs()).toEqual(before);

  handleSandboxKey(page, "x");
  await vi.waitFor(() => expect(getOpenSandbox(page.store.getState())).toBeDefined());
  await page.intentions.track(() => handleSandboxKey(page, "k"));
  expect(page.store.getState().isPlaying).toBe(false);
  await playRun(page);
  await vi.waitFor(() => expect(leaders(page).length).toBeGreaterThan(1));

  handleSandboxKey(page, "x");
  await vi.waitFor(() => expect(play(page)).toMatchObject({ step: "asking", isChanged: false }));
  expect((await page.session.inputs()).at).toBe(before.at);
  // The question can still be answered.
  await answerLessonQuestion(page, 1);
  await vi.waitFor(() => expect(play(page)).toMatchObject({ step: "answered", guesses: [undefined, 1, undefined] }));
});

it("applies K and a second X in order when they follow X at once", async () => {
  const page = await playedTo("one-write", "asking");
  const command = vi.spyOn(page.session, "command");
  await page.intentions.track(() => {
    for (const key of ["x", "k", "x"]) handleSandboxKey(page, key);
  });
  expect(command).toHaveBeenCalledOnce();
  expect(play(page)).toMatchObject({ step: "asking", isChanged: false });
});

it("starts idle clients writing, and shows the lesson again only once its run is back at the stop", async () => {
  const page = await playedTo("one-write", "over");
  const { session, store } = page;
  const own = store.getState().scenario?.inputs;
  await openSandbox(page);
  expect(areClientsIdle({ ...store.getState(), virtualNow: ZERO })).toBe(false);
  expect(areClientsIdle(store.getState())).toBe(true);
  await startClientWrites(page);
  await session.seek(seconds(4));
  await vi.waitFor(() => expect(store.getState().counters?.writesAcknowledged).toBeGreaterThan(3));
  expect(areClientsIdle(store.getState())).toBe(false);

  const shownAt: Promise<unknown>[] = [];
  onTestFinished(
    store.subscribe((state) => selectLessonProgress(state) && shownAt.push(session.inputs().then(({ at }) => at))),
  );
  await leaveSandbox(page);
  const { at, inputs } = await session.inputs();
  expect(await shownAt[0]).toBe(at);
  expect(inputsDigest(inputs)).toBe(own && inputsDigest(own));
});

it("blocks fault shortcuts while returning to the lesson", async () => {
  const page = await playedTo("one-write", "over");
  await openSandbox(page);
  const taken = new Set<boolean>();
  const leaving = leaveSandbox(page);
  const stop = page.store.subscribe((state, before) => {
    // A press changes the state too, by waiting.
    if (state.waitingCount === before.waitingCount && selectLessonProgress(state) === undefined)
      taken.add(handleSandboxKey(page, "k"));
  });
  await leaving;
  stop();
  await vi.waitFor(() => expect(page.intentions.isBusy).toBe(false));
  expect(page.store.getState().notice?.text).toMatch(/^This key is disabled during a lesson/);
  expect([...taken]).toEqual([true]);
  const { inputs } = await page.session.inputs();
  expect(inputsDigest(inputs)).toBe(inputsDigest(lessonNamed("one-write").inputs));
});

it("hides a scene's metric until the view state has reached the scene", async () => {
  const scenario = lessonNamed("forty-orders");
  const lessonProgress = { ...(await initialLessonProgress(scenario)), sceneIndex: 3, step: "said" as const };
  const state = { ...createViewStore().getState(), scenario, lessonProgress };
  const figureUpTo = (end: number) => getVisibleMetric({ ...state, extent: { ...state.extent, end: seconds(end) } });
  expect([figureUpTo(0.6), figureUpTo(11)?.of]).toEqual([undefined, "lost"]);
});

function trialsOf(page: HeadlessPage) {
  const left = play(page);
  return left?.lesson.scenes[left.sceneIndex]?.ask?.wrong?.flatMap(({ trial }) => trial ?? []) ?? [];
}

it("plays out a wrong guess, describes the result and returns to the lesson", async () => {
  const page = await playedTo("far-copy", "asking");
  const [asked, [trial]] = [play(page), trialsOf(page)];
  if (trial === undefined) throw new Error("Nothing can be tried.");
  const said = (at: number) =>
    vi.waitFor(() => {
      const now = play(page);
      expect(now).toMatchObject({ sceneIndex: at, step: "said" });
      return now && describeLessonStep(now).title;
    });
  await tryGuess(page, trial);
  expect(await said(0)).toBe("Back to the question, with a change: wait for r3 too.");
  await goToNextLessonStep(page);
  await goToNextLessonStep(page);
  expect(await said(1)).toMatch(/^Now the client waits 18\d ms/);
  expect(page.store.getState().config?.cluster.mode).toBe("synchronous");
  await goToNextLessonStep(page);
  await vi.waitFor(() => {
    expect(play(page)).toMatchObject({ lesson: asked?.lesson, step: "asking" });
    expect(page.store.getState().config?.cluster.mode).toBe("quorum");
  });
});

it("tries a guess in the sandbox if the lesson does not describe its outcome", async () => {
  const page = await playedTo("one-write", "asking");
  const trials = trialsOf(page);
  expect(trials.length).toBeGreaterThan(0);
  for (const { say, actions } of trials) {
    await tryGuess(page, { say, actions });
    expect(getOpenSandbox(page.store.getState())?.about).toBe(say);
    expect(page.store.getState().undoRuns.length).toBeGreaterThan(0);
    expect(page.store.getState().notice).toBeUndefined();
    await leaveSandbox(page);
    await vi.waitFor(() => expect(play(page)?.step).toBe("asking"));
  }
});

it("finds the next lesson, and none after the last", () => {
  expect(lessonNames.map((name) => getLessonNameAfter(name))).toEqual([...lessonNames.slice(1), undefined]);
  expect(getLessonNameAfter("a lesson of one's own")).toBeUndefined();
  expect(getNextLessonName({ scenario: undefined, followedLecture: undefined })).toBeUndefined();
});

it("finds the panel that a lesson's text mentions", () => {
  expect(findMentionedPanel("Save an item under Write, and see who has it.")).toBe("write");
  expect(findMentionedPanel("Look for it in the Search panel.")).toBe("search");
  expect(findMentionedPanel("Kill r2.")).toBeUndefined();
});

it.each([openSandbox, tryLessonSuggestion])("plays the load diagram at real speed after $name", async (open) => {
  const page = await playedTo("retry-storm", "asking");
  await open(page);
  expect(getOpenSandbox(page.store.getState())?.speed).toBe(1);
});

it("plays every answer of the overload lesson at real speed", async () => {
  const progress = await initialLessonProgress(lessonNamed("retry-storm"));
  const rates = progress.plan.flatMap(({ at: from, answer }, at) =>
    answer === undefined || from === undefined
      ? []
      : planPlaybackToStop({ ...progress, sceneIndex: at, step: "watching" }, from, answer.reveal).rate,
  );
  expect(rates).toEqual([1, 1, 1]);
});
