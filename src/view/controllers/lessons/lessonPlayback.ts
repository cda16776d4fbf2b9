/** Plays a lesson. The run advances to each scene's stop time and waits there until the user continues. */

import { errorMessage } from "../../../base/formatText.ts";
import type { Micros } from "../../../base/units.ts";
import { inputsDigest } from "../../../data/scenarios/exportScenario.ts";
import type { NarratedRun } from "../../../data/scenarios/lessons/guessTrial.ts";
import { formatGuess } from "../../../data/scenarios/lessons/lessonAnswers.ts";
import type { Guess } from "../../../model/protocol/lessons/lessonScenes.ts";
import { saveCompletedLesson } from "../../storage/completedLessons.ts";
import { isLessonLoading } from "../../store/lessons/lectureState.ts";
import {
  applyNewPlan,
  canAdvanceScene,
  createLessonProgress,
  getStopTime,
  isExploringLesson,
  isPlayingToStop,
  type LessonProgress,
  nextScene,
  planPlaybackToStop,
  previousScene,
  resumeLessonProgress,
  selectLessonProgress,
  submitGuess,
} from "../../store/lessons/lessonProgress.ts";
import type { LoadedLesson, LoadedScenario } from "../../store/lessons/lessonState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { intention } from "../intentions/intention.ts";
import { startLesson } from "../runLifecycle.ts";
import type { AppServices, Turn } from "../services.ts";
import { pauseRun } from "../timeline/playback.ts";

function hasScenes(scenario: LoadedScenario | undefined): scenario is LoadedLesson {
  return scenario?.lesson !== undefined;
}

function formatGuesses({ lesson, guesses }: LessonProgress): readonly string[] {
  return lesson.scenes.flatMap(({ ask }, index) => {
    const guess = guesses[index];
    const guessText = ask === undefined || guess === undefined ? "" : formatGuess(ask, guess);
    return guessText === "" ? [] : [guessText];
  });
}

/** Shows a step and moves the run to its stop time. */
function showStep(turn: Turn, progress: LessonProgress): Promise<void> {
  const { store } = turn;
  store.getState().showLessonStep(progress);
  if (progress.step === "over" && !saveCompletedLesson(store.getState().scenario?.name ?? "", formatGuesses(progress)))
    store.getState().notify("This browser could not mark the lesson as done.");
  return moveRun(turn, progress);
}

/** Plays or seeks to the step's stop time, and holds the run there. */
const moveRun = intention(async ({ run, store }, progress: LessonProgress) => {
  const { virtualNow: now, isPlaying } = store.getState();
  const goal = getStopTime(progress);
  await run.holdAt(goal);
  if (goal === undefined) return;
  if (!isPlayingToStop(progress)) {
    // If the run is already at its stop, it is not moved, so that the effect of the last change stays visible.
    if (now !== goal || isPlaying) await run.seek(goal);
    return;
  }
  const { from, rate } = planPlaybackToStop(progress, now, goal);
  if (from !== now && !(await run.seek(from))) return;
  await run.setPlaybackRate(rate);
  await run.play();
});

/** Removes the focus from a button, which Enter would press instead of continuing the lesson. */
function blurActiveElement(): void {
  if (typeof document !== "undefined" && document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

/** Where the user left a lesson. `plan` caches the computed answers, and is reused only if the run was unchanged. */
export type ResumePoint = Parameters<typeof resumeLessonProgress>[1] &
  Partial<Pick<LessonProgress, "plan" | "isChanged">>;

/** Marks `scenario` as loading until `load` finishes or the user opens another lesson. */
async function withLoadingState(
  { store }: AppServices,
  scenario: LoadedScenario,
  load: () => Promise<void>,
): Promise<void> {
  store.getState().lessonLoadStarted(scenario);
  try {
    await load();
  } finally {
    store.getState().lessonLoadEnded(scenario);
  }
}

/** Saves the current run and opens a lesson in its place. `resume` is the progress to resume from. */
export function playLesson(services: AppServices, scenario: LoadedScenario, resume?: ResumePoint): Promise<void> {
  return withLoadingState(services, scenario, () => loadAndPlay(services, scenario, resume));
}

/** A distinct name keeps a side run separate from its lesson in links and vote counts. */
const SIDE_RUN_SUFFIX = "/changed";

export const REPLAY_LOADING_TEXT = "Preparing the replay…";

export function isReplayLoading({ loadingScenario }: ViewState): boolean {
  return loadingScenario?.name.endsWith(SIDE_RUN_SUFFIX) === true;
}

/** Shows progress while `load` prepares a variant of the lesson's run. Further calls are ignored meanwhile. */
export async function prepareReplay(services: AppServices, load: () => Promise<void>): Promise<void> {
  const { scenario } = services.store.getState();
  if (!hasScenes(scenario) || isLessonLoading(services.store.getState())) return;
  // A scenario counts as loading only while its lesson is another object than the open lesson.
  const replay = { ...scenario, name: scenario.name + SIDE_RUN_SUFFIX, lesson: { ...scenario.lesson } };
  await withLoadingState(services, replay, load);
}

/** Plays a variant of the lesson's run from time `at`. Its last scene returns to the current step. */
export async function playSideRun(
  services: AppServices,
  { inputs, scenes, until }: NarratedRun,
  at: Micros,
): Promise<void> {
  const { scenario } = services.store.getState();
  const progress = selectLessonProgress(services.store.getState());
  if (scenario === undefined || progress === undefined) return;
  const lesson = { metadata: { ...progress.lesson.metadata, another: undefined }, scenes, until };
  await playLesson(services, {
    ...scenario,
    name: scenario.name + SIDE_RUN_SUFFIX,
    inputs,
    at,
    lesson,
    suspendedLesson: { scenario, progress },
  });
}

const loadAndPlay = intention(async (turn, scenario: LoadedScenario, resume: ResumePoint | undefined) => {
  const { lesson, inputs } = scenario;
  if (lesson === undefined) return void (await startLesson(turn, scenario));
  // Reuse the cached answers if they belong to the unchanged run, so that returning is instant.
  const savedPlan =
    resume?.isChanged === false && resume.plan?.length === lesson.scenes.length ? resume.plan : undefined;
  const plan = savedPlan ?? (await turn.planScenes(inputs, lesson.scenes, lesson.until));
  if (!(await startLesson(turn, scenario))) return;
  blurActiveElement();
  turn.store.getState().clearTemporaryNotice();
  await continueFrom(turn, createLessonProgress(lesson, plan), resume);
});

/** Moves to the scene where the user left off, or to the first scene. */
async function continueFrom(turn: Turn, initial: LessonProgress, resume: ResumePoint | undefined): Promise<void> {
  const progress = resume === undefined ? initial : resumeLessonProgress(initial, resume);
  // Move the run first, or the step would show metrics from time zero. A finished lesson stays at its last stop.
  if (resume !== undefined) await moveRun(turn, progress.step === "over" ? previousScene(progress) : progress);
  await showStep(turn, progress);
}

/** Computes the answers for the current run, including the user's changes. */
async function planCurrentRun(
  { session, planScenes }: AppServices,
  { lesson, inputs: lessonInputs }: LoadedLesson,
  abortSignal?: AbortSignal,
) {
  const { inputs, at } = await session.inputs();
  const plan = await planScenes(inputs, lesson.scenes, lesson.until, abortSignal);
  return { plan, isChanged: inputsDigest(inputs) !== inputsDigest(lessonInputs), at };
}

/** Resumes a lesson whose run is already open. Without `resume`, it starts from the first scene. */
export function resumeOpenLesson(turn: Turn, scenario: LoadedLesson, resume?: ResumePoint): Promise<void> {
  turn.store.getState().openScenario(scenario);
  return withLoadingState(turn, scenario, async () => {
    const { plan, isChanged } = await planCurrentRun(turn, scenario);
    await continueFrom(turn, { ...createLessonProgress(scenario.lesson, plan), isChanged }, resume);
  });
}

/** Applies `planned`, or gives up the questions if there is only an error. A further change has made either obsolete. */
const applyAnswers = intention(
  async (turn, isNewest: () => boolean, planned: Awaited<ReturnType<typeof planCurrentRun>> | string) => {
    const { run, store } = turn;
    const progress = selectLessonProgress(store.getState());
    if (progress === undefined || !isNewest()) return;
    if (typeof planned !== "string") return await showStep(turn, applyNewPlan(progress, planned, planned.at));
    await run.holdAt(undefined);
    store.getState().abandonQuestions();
    store.getState().notify(`This lesson’s questions do not apply to this run: ${planned}`, "undo");
  },
);

/** Computes the answers of a changed run, outside the queue. The run is paused, so that it cannot pass the next stop. */
async function recomputeAnswers(services: AppServices, abortSignal: AbortSignal): Promise<void> {
  const { store } = services;
  const { scenario, undoRuns } = store.getState();
  if (!hasScenes(scenario)) return;
  const isNewest = (): boolean => store.getState().undoRuns === undoRuns && store.getState().scenario === scenario;
  await pauseRun(services);
  const planned = await planCurrentRun(services, scenario, abortSignal).catch(errorMessage);
  if (isNewest()) await applyAnswers(services, isNewest, planned);
}

/** Discards the user's changes and returns to the lesson's original run, at the same scene. */
export async function restoreLessonRun(services: AppServices): Promise<void> {
  const { scenario, lessonProgress } = services.store.getState();
  if (!hasScenes(scenario) || lessonProgress === undefined) return;
  // A new object identity signals that the lesson has restarted.
  await playLesson(services, { ...scenario, lesson: { ...scenario.lesson } }, lessonProgress);
}

/** Returns to the lesson's original run, at the step where the user left it. */
export async function leaveSandbox(services: AppServices): Promise<void> {
  const state = services.store.getState();
  const suspendedLesson = isExploringLesson(state) ? state.scenario?.suspendedLesson : undefined;
  if (suspendedLesson === undefined) return;
  const { scenario, progress } = suspendedLesson;
  await playLesson(services, { ...scenario, lesson: { ...progress.lesson } }, progress);
}

/** Applies a state transition to the current lesson. */
const step = intention(
  async (turn, move: (progress: LessonProgress) => LessonProgress) => {
    const progress = selectLessonProgress(turn.store.getState());
    const next = progress && move(progress);
    if (next === undefined || next === progress) return;
    turn.store.getState().clearTemporaryNotice();
    await showStep(turn, next);
  },
  { isBlind: true },
);

/** Returns the parent lesson once a side run has reached its last step. */
export function getLessonToReturnTo(state: ViewState): LoadedScenario["suspendedLesson"] {
  const progress = selectLessonProgress(state);
  const isAtEnd = progress !== undefined && canAdvanceScene(progress) && nextScene(progress).step === "over";
  return isAtEnd ? state.scenario?.suspendedLesson : undefined;
}

const jumpToStop = intention(async ({ run }, goal: Micros) => {
  await run.seek(goal);
  // The lesson arrives at its stop when the store shows the run there.
  await run.refresh();
});

/** Advances the lesson, but never past an unanswered question. If the run is playing towards a stop, seeks there. */
export const goToNextLessonStep = intention(
  async (turn) => {
    const state = turn.store.getState();
    // The current step's view has not rendered yet.
    if (state.isAwaitingView) return;
    const progress = selectLessonProgress(state);
    const left = getLessonToReturnTo(state);
    if (left !== undefined)
      return await playLesson(turn, { ...left.scenario, lesson: left.progress.lesson }, left.progress);
    const goal = progress && isPlayingToStop(progress) ? getStopTime(progress) : undefined;
    await (goal === undefined ? step(turn, nextScene) : jumpToStop(turn, goal));
  },
  { isBlind: true },
);

export function goToPreviousLessonStep(services: AppServices): Promise<void> {
  return step(services, previousScene);
}

/** Answers the question with `guess`; undefined skips the question. */
export function answerLessonQuestion(services: AppServices, guess: Guess | undefined): Promise<void> {
  return step(services, (progress) => submitGuess(progress, guess));
}

/**
 * Advances the lesson when the run reaches a stop, and recomputes the answers when the run changes. Returns an
 * unsubscribe function.
 */
export function syncLessonWithRun(services: AppServices): () => void {
  const { store } = services;
  let planAbort: AbortController | undefined;
  return store.subscribe((state, before) => {
    const progress = selectLessonProgress(state);
    if (progress === undefined) return;
    // Every change to a run is undoable, so watching the undo stack detects them all.
    if (state.undoRuns !== before.undoRuns && selectLessonProgress(before)?.lesson === progress.lesson) {
      planAbort?.abort();
      planAbort = new AbortController();
      const { signal } = planAbort;
      void recomputeAnswers(services, signal);
    }
    if (!isPlayingToStop(progress) || state.preview !== undefined) return;
    const goal = getStopTime(progress);
    if (goal !== undefined && state.virtualNow >= goal && !state.isPlaying) store.getState().lessonStopReached();
  });
}
