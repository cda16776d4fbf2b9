/** The lecturer's state for a class exercise, in which each student submits one action and the time to take it. */

import { createHash, feedText, hashText } from "../../../../base/hash.ts";
import type { ExercisePress } from "../../../../data/classroom/classMessages.ts";
import {
  buildPressReplay,
  type ScheduledExercise,
  samplePresses,
  scheduleExercise,
} from "../../../../data/scenarios/lessons/exerciseRuns.ts";
import { playSideRun } from "../../../controllers/lessons/lessonPlayback.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import {
  type ExerciseResponses,
  isLessonLoading,
  NO_RESPONSES,
  type PresenterAction,
} from "../../../store/lessons/lectureState.ts";
import {
  arriveAtStop,
  getCurrentScene,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import type { ViewState, ViewStore } from "../../../store/viewStore.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

/** To compare the actions, the app tries each one at this many different times. */
export const SAMPLES_PER_ACTION = 5;

export interface ClassExercise extends ExerciseResponses {
  /** Unique per lecture, so that a new lecture on the same server starts with no submissions. */
  readonly id: string;
  readonly task: string;
  readonly progress: LessonProgress;
  readonly scheduled: ScheduledExercise;
}

function findExercise(
  { lecture }: ViewState,
  scenario: LoadedScenario,
  progress: LessonProgress | undefined,
): ClassExercise | undefined {
  if (lecture === undefined || progress?.step !== "said") return undefined;
  const [exercise, from] = [getCurrentScene(progress)?.turn, progress.plan[progress.sceneIndex]?.at];
  if (exercise === undefined || from === undefined) return undefined;
  const hash = createHash();
  feedText(hash, JSON.stringify([lecture.id, scenario.name, progress.sceneIndex, from, exercise]));
  const id = hashText(hash);
  const responses = lecture.exercises?.[id] ?? NO_RESPONSES;
  return {
    ...responses,
    id,
    task: exercise.task,
    progress,
    scheduled: scheduleExercise(scenario.inputs, exercise, from),
  };
}

/** Returns the current scene's exercise, if it has one. */
export function getProjectedExercise(state: ViewState): ClassExercise | undefined {
  return state.scenario === undefined || isLessonLoading(state)
    ? undefined
    : findExercise(state, state.scenario, selectLessonProgress(state));
}

/** Returns the exercise on the phones. They keep it while the lecturer is in a sandbox or side run. */
export function getPhoneExercise(state: ViewState): ClassExercise | undefined {
  let exercise = state.scenario && findExercise(state, state.scenario, selectLessonProgress(state));
  for (
    let suspendedLesson = state.scenario?.suspendedLesson;
    suspendedLesson !== undefined;
    suspendedLesson = suspendedLesson.scenario.suspendedLesson
  ) {
    exercise ??= findExercise(state, suspendedLesson.scenario, suspendedLesson.progress);
  }
  return exercise;
}

/** The cache key for a submission's outcome. All submissions without an action share one key. */
export function getSubmissionKey({ action, step }: ExercisePress): string {
  return action === null ? "none" : `${action} ${step}`;
}

export function getSampleSubmissions({ scheduled }: ClassExercise): readonly ExercisePress[] {
  return samplePresses(scheduled, SAMPLES_PER_ACTION);
}

/** Returns the phones' submissions, or sample submissions if there are none. */
export function getShownSubmissions(exercise: ClassExercise): readonly ExercisePress[] {
  const ofPhones = Object.values(exercise.presses);
  return ofPhones.length > 0 ? ofPhones : getSampleSubmissions(exercise);
}

/** Returns the submissions and samples that have not been simulated yet, each with its key. */
export function listPendingSubmissions(exercise: ClassExercise): readonly (readonly [string, ExercisePress])[] {
  const submissions = [...Object.values(exercise.presses), ...getSampleSubmissions(exercise)];
  const distinct = new Map(submissions.map((press) => [getSubmissionKey(press), press]));
  return [...distinct].filter(([key]) => !(key in exercise.outcomes));
}

/**
 * Next reveals the results before leaving the scene, and Back reopens the exercise. Returns true if it handled the
 * input.
 */
export function handleExerciseInput(store: ViewStore, effect: PresenterAction): boolean {
  // "Reveal" is not offered until the scene's view has rendered.
  const exercise = store.getState().isAwaitingView ? undefined : getProjectedExercise(store.getState());
  if (exercise === undefined || effect !== (exercise.isRevealed ? "sceneBefore" : "nextScene")) return false;
  store.getState().revealExercise(exercise.id, !exercise.isRevealed);
  return true;
}

/**
 * Hides the results of the exercise that the run is approaching, so that a replayed lesson does not reveal them early.
 */
export function reopenUpcomingExercise(store: ViewStore): void {
  const state = store.getState();
  const progress = selectLessonProgress(state);
  const exercise =
    progress?.step === "coming" && state.scenario
      ? findExercise(state, state.scenario, arriveAtStop(progress))
      : undefined;
  if (exercise?.isRevealed === true) state.revealExercise(exercise.id, false);
}

/** Plays one submission on the stage, as a side run that returns to the chart. */
export async function playSubmission(
  services: AppServices,
  { scheduled, progress }: ClassExercise,
  press: ExercisePress,
): Promise<void> {
  await notifyOnError(services, () => {
    const run = buildPressReplay(scheduled, press, progress.lesson.until);
    return playSideRun(services, run, run.at);
  });
}
