/**
 * The state machine of a guided lesson. These pure functions decide where the run stops next; the UI does the playing
 * and seeking.
 */

import { type Micros, minTime, seconds, timeBetween, toSeconds, ZERO } from "../../../base/units.ts";
import { type DiagramName, isDiagramName } from "../../../model/protocol/lessons/diagrams.ts";
import type {
  Guess,
  LessonMetadata,
  PlannedScene,
  Scene,
  SceneAnswer,
  SceneQuestion,
} from "../../../model/protocol/lessons/lessonScenes.ts";
import { selectPreviewSpan } from "./whatIfState.ts";

/** A lesson that pauses at each scene and asks questions. */
export interface GuidedLesson {
  readonly metadata: LessonMetadata;
  readonly scenes: readonly Scene[];
  /** When the lesson's run ends. */
  readonly until: Micros;
}

/**
 * The phases of a lesson:
 * - `coming`: playing up to the scene.
 * - `said`: paused at a scene that has no question.
 * - `asking`: waiting for a guess.
 * - `watching`: playing up to the answer.
 * - `answered`: paused at the answer.
 * - `over`: showing the conclusion.
 */
export const LESSON_PHASES = ["coming", "said", "asking", "watching", "answered", "over"] as const;
export type LessonPhase = (typeof LESSON_PHASES)[number];

export interface LessonProgress {
  readonly lesson: GuidedLesson;
  readonly plan: readonly PlannedScene[];
  readonly sceneIndex: number;
  readonly step: LessonPhase;
  /** The guess for each scene, or the curve drawn so far. Undefined before a guess, and after watching without one. */
  readonly guesses: readonly (Guess | undefined)[];
  /** True once the user has changed the lesson's run. */
  readonly isChanged: boolean;
}

interface OpenLesson {
  readonly scenario: { readonly lesson?: GuidedLesson | undefined } | undefined;
  readonly lessonProgress: LessonProgress | undefined;
}

export function selectLessonProgress({ scenario, lessonProgress }: OpenLesson): LessonProgress | undefined {
  return lessonProgress !== undefined && lessonProgress.lesson === scenario?.lesson ? lessonProgress : undefined;
}

/** True if the current scene of the open or interrupted lesson uses the embedding map. */
export function isSceneOnMap(
  state: OpenLesson & { readonly scenario: { readonly suspendedLesson?: InterruptedLesson | undefined } | undefined },
): boolean {
  const progress = selectLessonProgress(state) ?? state.scenario?.suspendedLesson?.progress;
  return progress?.lesson.scenes[progress.sceneIndex]?.picture === "map";
}

/** The two replicas whose searches the current scene of the open lesson compares, if any. */
export function selectScenePair(state: OpenLesson): Scene["compare"] {
  const progress = selectLessonProgress(state);
  return progress && getCurrentScene(progress)?.compare;
}

/** The diagram that replaces the stage in the current scene of the open lesson, if any. */
export function selectSceneDiagram(state: OpenLesson): DiagramName | undefined {
  const progress = selectLessonProgress(state);
  const view = progress && getCurrentScene(progress)?.picture;
  return isDiagramName(view) ? view : undefined;
}

/** A lesson that the user has suspended to experiment freely. */
interface InterruptedLesson {
  readonly progress?: Pick<LessonProgress, "lesson" | "sceneIndex"> | undefined;
}

/** True while the user experiments in a lesson's run and can still return to the lesson. */
export function isExploringLesson({
  scenario,
}: {
  readonly scenario: { readonly lesson?: unknown; readonly suspendedLesson?: unknown } | undefined;
}): boolean {
  return scenario?.suspendedLesson !== undefined && scenario.lesson === undefined;
}

/** True while the lesson panel is shown, including when the user has suspended the lesson to experiment. */
export function isLessonOpen(state: OpenLesson & Parameters<typeof isExploringLesson>[0]): boolean {
  return selectLessonProgress(state) !== undefined || isExploringLesson(state);
}

/** Explains why the lesson has paused the run and how to continue. Undefined if it has not. */
export function getLessonPauseReason(state: OpenLesson): string | undefined {
  const step = selectLessonProgress(state)?.step;
  if (step === "asking") return "The lesson is waiting for your answer. Answer, or just watch.";
  return step === "said" || step === "answered" ? "The lesson is paused here. Press Next or Enter." : undefined;
}

/** True while a question of the lesson is still to be answered, here or in a later scene. */
export function hasOpenQuestion(state: OpenLesson): boolean {
  return isUnanswered(selectLessonProgress(state));
}

export function isUnanswered(progress: LessonProgress | undefined): boolean {
  if (progress === undefined || progress.step === "over") return false;
  const isAnswered = (index: number) =>
    index < progress.sceneIndex || (index === progress.sceneIndex && progress.step === "answered");
  return progress.plan.some(({ answer }, index) => answer !== undefined && !isAnswered(index));
}

/** The reason why runs cannot be compared now: that would give away an answer. Undefined when it is allowed. */
export function getCompareBlockedReason(state: OpenLesson): string | undefined {
  return hasOpenQuestion(state)
    ? "That would give away an answer. You can do it after the lesson's last question."
    : undefined;
}

/** True while a question of the lesson is open, so that nothing on the page may give away the answer. */
export function isAwaitingGuess(state: OpenLesson): boolean {
  return selectLessonProgress(state)?.step === "asking";
}

/** True if the user answers the current question by clicking a replica. */
export function asksForReplica(state: OpenLesson): boolean {
  const progress = selectLessonProgress(state);
  return progress?.step === "asking" && getSceneQuestion(progress)?.kind === "pick";
}

/** Returns the initial progress, which plays up to the first scene. */
export function createLessonProgress(lesson: GuidedLesson, plan: readonly PlannedScene[]): LessonProgress {
  return { lesson, plan, sceneIndex: 0, step: "coming", guesses: lesson.scenes.map(() => undefined), isChanged: false };
}

/** Restores saved progress. If the run was still playing up to a stop, it resumes at that scene's question or text. */
export function resumeLessonProgress(
  initial: LessonProgress,
  saved: Pick<LessonProgress, "sceneIndex" | "step" | "guesses">,
): LessonProgress {
  const index = Math.min(saved.sceneIndex, initial.lesson.scenes.length - 1);
  const progress = { ...initial, sceneIndex: index, guesses: initial.guesses.map((_, scene) => saved.guesses[scene]) };
  const isShown = saved.step === "over" || (saved.step === "answered" && hasAnswerableQuestion(progress));
  return isShown ? { ...progress, step: saved.step } : arriveAtStop(progress);
}

export function getCurrentScene({ lesson, sceneIndex }: LessonProgress): Scene | undefined {
  return lesson.scenes[sceneIndex];
}

/** The item that the map points at, until a question of the scene is answered. */
export function selectSceneItem(state: OpenLesson): string | undefined {
  const progress = selectLessonProgress(state);
  return progress?.step === "said" || progress?.step === "asking" ? getCurrentScene(progress)?.item : undefined;
}

/** The question of the current scene, whether it is open or answered; undefined if the scene has none. */
export function getSceneQuestion(progress: LessonProgress): SceneQuestion | undefined {
  return getCurrentScene(progress)?.ask;
}

/** The answer to the scene's question. It must stay hidden until the run reaches its reveal time. */
export function getSceneAnswer({ plan, sceneIndex }: LessonProgress): SceneAnswer | undefined {
  return plan[sceneIndex]?.answer;
}

/** True when the current scene has a question that the run answers. If the awaited event never happens, it has none. */
export function hasAnswerableQuestion(progress: LessonProgress): boolean {
  return getSceneQuestion(progress) !== undefined && getSceneAnswer(progress) !== undefined;
}

/** Returns the time of the current or next stop, or undefined after the last scene. */
export function getStopTime(progress: LessonProgress): Micros | undefined {
  const planned = progress.plan[progress.sceneIndex];
  switch (progress.step) {
    case "coming":
    case "said":
    case "asking":
      return planned?.at;
    case "watching":
    case "answered":
      return planned?.answer?.reveal;
    case "over":
      return undefined;
  }
}

/** Returns the time range to show as a message diagram, or undefined if this phase uses another view. */
export function selectMessageDiagramSpan(
  state: OpenLesson & Parameters<typeof selectPreviewSpan>[0],
): { readonly from: Micros; readonly to: Micros } | undefined {
  if (state.preview !== undefined) return selectPreviewSpan(state);
  const progress = selectLessonProgress(state);
  if (progress === undefined) return undefined;
  const { plan, sceneIndex, step } = progress;
  const isTimed = step === "answered" && getSceneQuestion(progress)?.measure.of === "writeTime";
  if (!isTimed && (step !== "said" || getCurrentScene(progress)?.picture !== "messages")) return undefined;
  const [from, to] = [isTimed ? plan[sceneIndex]?.at : (plan[sceneIndex - 1]?.at ?? ZERO), getStopTime(progress)];
  return from === undefined || to === undefined ? undefined : { from, to };
}

/**
 * Reports the run as still playing until the stop has been drawn, so that the text does not get ahead of the display.
 */
export function getNarratedProgress(progress: LessonProgress, isAwaitingView: boolean): LessonProgress {
  if (!isAwaitingView || !canAdvanceScene(progress)) return progress;
  return { ...progress, step: progress.step === "answered" ? "watching" : "coming" };
}

/** True while the run plays towards the next stop of the lesson. */
export function isPlayingToStop({ step }: LessonProgress): boolean {
  return step === "coming" || step === "watching";
}

export function arriveAtStop(progress: LessonProgress): LessonProgress {
  if (progress.step === "watching") return { ...progress, step: "answered" };
  if (progress.step !== "coming") return progress;
  return { ...progress, step: hasAnswerableQuestion(progress) ? "asking" : "said" };
}

/** Updates the progress after the user changes the run. Questions about later times are asked again. */
export function applyNewPlan(
  progress: LessonProgress,
  { plan, isChanged }: Pick<LessonProgress, "plan" | "isChanged">,
  now: Micros,
): LessonProgress {
  const next = { ...progress, plan, isChanged };
  const [first, planned] = [plan[0]?.at, plan[progress.sceneIndex]];
  const isBefore = planned?.at === undefined || now < planned.at;
  if (isBefore && first !== undefined && now < first)
    return { ...createLessonProgress(progress.lesson, plan), isChanged };
  if (isBefore) {
    return { ...withGuess(next, undefined), step: "coming" };
  }
  if (progress.step === "said" || progress.step === "asking")
    return { ...next, step: hasAnswerableQuestion(next) ? "asking" : "said" };
  const reveal = planned.answer?.reveal;
  if (reveal === undefined && progress.step === "watching") return { ...next, step: "said" };
  const isShown = progress.step === "answered" || progress.step === "over";
  return isShown && reveal !== undefined && now < reveal ? { ...next, step: "watching" } : next;
}

function withGuess(progress: LessonProgress, guess: Guess | undefined): LessonProgress {
  return { ...progress, guesses: progress.guesses.map((old, index) => (index === progress.sceneIndex ? guess : old)) };
}

/** The progress after a curve was drawn that is not yet submitted as the answer. */
export function saveSketch(progress: LessonProgress, curve: Guess): LessonProgress {
  return progress.step === "asking" ? withGuess(progress, curve) : progress;
}

/** The progress after a guess, or after the decision to watch without one. The run continues to the answer. */
export function submitGuess(progress: LessonProgress, guess: Guess | undefined): LessonProgress {
  return progress.step === "asking" ? { ...withGuess(progress, guess), step: "watching" } : progress;
}

/** True when the button "next" has an effect. An open question must be answered first. */
export function canAdvanceScene({ step }: LessonProgress): boolean {
  return step === "said" || step === "answered";
}

/** The progress after the button "next": the next scene, or the conclusion after the last one. */
export function nextScene(progress: LessonProgress): LessonProgress {
  if (!canAdvanceScene(progress)) return progress;
  const isLast = progress.sceneIndex + 1 >= progress.lesson.scenes.length;
  return isLast ? { ...progress, step: "over" } : { ...progress, sceneIndex: progress.sceneIndex + 1, step: "coming" };
}

/** The progress after the button "back": from an answer to its question, otherwise to the previous scene. */
export function previousScene(progress: LessonProgress): LessonProgress {
  if (progress.step === "over") return { ...progress, step: hasAnswerableQuestion(progress) ? "answered" : "said" };
  if (progress.step === "watching" || progress.step === "answered") return { ...progress, step: "asking" };
  if (progress.sceneIndex === 0) return { ...progress, step: hasAnswerableQuestion(progress) ? "asking" : "said" };
  const before = { ...progress, sceneIndex: progress.sceneIndex - 1 };
  return { ...before, step: hasAnswerableQuestion(before) ? "answered" : "said" };
}

/** The longest that the user waits for the next stop, in wall-clock seconds, whatever speed the lesson sets. */
const MAX_PLAYBACK_SECONDS = 12;
/** The load diagram gets longer, because the time that a recovery takes is what it teaches. */
const MAX_LOAD_PLAYBACK_SECONDS = 24;
const MAX_PLAYBACK_RATE = 100;

/** Chooses the start time and playback rate for reaching `goal`. A long stretch is sped up, or its start is skipped. */
export function planPlaybackToStop(
  progress: LessonProgress,
  now: Micros,
  goal: Micros,
): { readonly from: Micros; readonly rate: number } {
  const { scenes } = progress.lesson;
  const sceneIndex = progress.step === "watching" ? progress.sceneIndex : Math.max(0, progress.sceneIndex - 1);
  const distance = Math.max(0, toSeconds(goal) - toSeconds(now));
  const limit = scenes[sceneIndex]?.picture === "load" ? MAX_LOAD_PLAYBACK_SECONDS : MAX_PLAYBACK_SECONDS;
  const rate = Math.min(MAX_PLAYBACK_RATE, Math.max(scenes[sceneIndex]?.speed ?? 1, distance / limit));
  const longest = seconds(rate * limit);
  // A scene can be earlier in the run than the previous scene.
  return { from: goal > now + longest ? timeBetween(longest, goal) : minTime(now, goal), rate };
}
