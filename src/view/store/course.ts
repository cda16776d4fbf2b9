/** The progress of a chapter of the course. These functions compute where the run has to stop; the page moves it. */
import { between, earlier, type Micros, seconds, toSeconds, ZERO } from "../../base/units.ts";
import type {
  Guess,
  LessonFacts,
  PlannedScene,
  Scene,
  SceneAnswer,
  SceneQuestion,
} from "../../model/protocol/scene.ts";
import { spanOfPreview } from "./dragging.ts";

/** A lesson of the course, which stops at its scenes and asks questions. */
export interface Chapter {
  readonly facts: LessonFacts;
  readonly scenes: readonly Scene[];
  /** The instant at which the lesson's run ends. */
  readonly until: Micros;
}

/**
 * `coming`: the run is on its way to the scene. `said`: it has stopped, and the scene is only a text. `asking`: the
 * scene waits for a guess. `watching`: the run is on its way to the answer. `answered`: it has stopped there. `over`:
 * the conclusion.
 */
export const COURSE_STEPS = ["coming", "said", "asking", "watching", "answered", "over"] as const;
export type CourseStep = (typeof COURSE_STEPS)[number];

export interface CoursePlay {
  readonly chapter: Chapter;
  readonly plan: readonly PlannedScene[];
  /** Position of the present scene, from 0. */
  readonly at: number;
  readonly step: CourseStep;
  /** The guess for each scene, or the curve drawn so far. Undefined before a guess, and after watching without one. */
  readonly guesses: readonly (Guess | undefined)[];
  /** True when a person has changed the run, so that it differs from that of the lesson. */
  readonly isChanged: boolean;
}

interface LessonState {
  readonly lesson: { readonly chapter?: Chapter | undefined } | undefined;
  readonly course: CoursePlay | undefined;
}

/** The progress of the chapter that is played in the open run; undefined when there is none. */
export function playOf({ lesson, course }: LessonState): CoursePlay | undefined {
  return course !== undefined && course.chapter === lesson?.chapter ? course : undefined;
}

/** True when the present scene is shown on the map: of the open lesson, or of the one that a free run interrupts. */
export function isOnMap(
  state: LessonState & { readonly lesson: { readonly within?: Interrupted | undefined } | undefined },
): boolean {
  const play = playOf(state) ?? state.lesson?.within?.left;
  return play?.chapter.scenes[play.at]?.picture === "map";
}

/** A lesson that a free run interrupts. */
interface Interrupted {
  readonly left?: Pick<CoursePlay, "chapter" | "at"> | undefined;
}

/** True when a person has left a lesson to try something in its run, and can return to it. */
export function isWhatIf({
  lesson,
}: {
  readonly lesson: { readonly chapter?: unknown; readonly within?: unknown } | undefined;
}): boolean {
  return lesson?.within !== undefined && lesson.chapter === undefined;
}

/** True while a lesson is beside the picture: one that is played, or one that a person has left to try something. */
export function isTaught(state: LessonState & Parameters<typeof isWhatIf>[0]): boolean {
  return playOf(state) !== undefined || isWhatIf(state);
}

/** The reason why a lesson holds the run, and what the person can do; undefined when no lesson holds it. */
export function whyHeld(state: LessonState): string | undefined {
  const step = playOf(state)?.step;
  if (step === "asking") return "The run waits for your answer. Answer, or just watch.";
  return step === "said" || step === "answered" ? "The lesson stands here. Press Next, or Enter." : undefined;
}

/** True while a question of the lesson is still to be answered, here or in a later scene. */
export function hasOpenQuestion(state: LessonState): boolean {
  const play = playOf(state);
  if (play === undefined || play.step === "over") return false;
  const isAnswered = (at: number) => at < play.at || (at === play.at && play.step === "answered");
  return play.plan.some(({ answer }, at) => answer !== undefined && !isAnswered(at));
}

/** The reason why runs cannot be compared now: that would give away an answer. Undefined when it is allowed. */
export function whyNotCompared(state: LessonState): string | undefined {
  return hasOpenQuestion(state)
    ? "That would answer a question of this lesson. It is possible behind the last one."
    : undefined;
}

/** True while a question of the lesson is open, so that nothing on the page may give away the answer. */
export function isAsking(state: LessonState): boolean {
  return playOf(state)?.step === "asking";
}

/** True when the open question is answered by choosing a replica in the picture. */
export function asksForReplica(state: LessonState): boolean {
  const play = playOf(state);
  return play?.step === "asking" && sceneQuestion(play)?.kind === "pick";
}

/** The progress at the start of a chapter: the run is on its way to the first scene. */
export function beginCourse(chapter: Chapter, plan: readonly PlannedScene[]): CoursePlay {
  return { chapter, plan, at: 0, step: "coming", guesses: chapter.scenes.map(() => undefined), isChanged: false };
}

/** The progress of a chapter that is opened again where it was left; on the way to an answer, at its question. */
export function resumedPlay(begun: CoursePlay, left: Pick<CoursePlay, "at" | "step" | "guesses">): CoursePlay {
  const at = Math.min(left.at, begun.chapter.scenes.length - 1);
  const play = { ...begun, at, guesses: begun.guesses.map((_, scene) => left.guesses[scene]) };
  const isShown = left.step === "over" || (left.step === "answered" && asks(play));
  return isShown ? { ...play, step: left.step } : arrived(play);
}

export function sceneOf({ chapter, at }: CoursePlay): Scene | undefined {
  return chapter.scenes[at];
}

/** The item that the map points at, until a question of the scene is answered. */
export function itemToLookAt(state: LessonState): string | undefined {
  const play = playOf(state);
  return play?.step === "said" || play?.step === "asking" ? sceneOf(play)?.item : undefined;
}

/** The question of the present scene, whether it is open or answered; undefined if the scene has none. */
export function sceneQuestion(play: CoursePlay): SceneQuestion | undefined {
  return sceneOf(play)?.ask;
}

/** The run's answer to the scene's question. It must not be shown before the run has reached the answer's instant. */
export function answerOf({ plan, at }: CoursePlay): SceneAnswer | undefined {
  return plan[at]?.answer;
}

/** True when the present scene has a question that the run answers. If the awaited event never happens, it has none. */
export function asks(play: CoursePlay): boolean {
  return sceneQuestion(play) !== undefined && answerOf(play) !== undefined;
}

/** The instant at which the lesson stops the run next, or has stopped it; undefined after the last scene. */
export function goalOf(play: CoursePlay): Micros | undefined {
  const planned = play.plan[play.at];
  switch (play.step) {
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

/** The part of the run whose messages are the picture of the present step; undefined while the step has another. */
export function spanOfMessages(
  state: LessonState & Parameters<typeof spanOfPreview>[0],
): { readonly from: Micros; readonly to: Micros } | undefined {
  if (state.preview !== undefined) return spanOfPreview(state);
  const play = playOf(state);
  if (play === undefined) return undefined;
  const { plan, at, step } = play;
  const isTimed = step === "answered" && sceneQuestion(play)?.measure.of === "writeTime";
  if (!isTimed && (step !== "said" || sceneOf(play)?.picture !== "messages")) return undefined;
  const [from, to] = [isTimed ? plan[at]?.at : (plan[at - 1]?.at ?? ZERO), goalOf(play)];
  return from === undefined || to === undefined ? undefined : { from, to };
}

/** The progress as its words tell it: until the picture of a stop stands, the run is still on its way there. */
export function toldPlay(play: CoursePlay, awaitsPicture: boolean): CoursePlay {
  if (!awaitsPicture || !canGoOn(play)) return play;
  return { ...play, step: play.step === "answered" ? "watching" : "coming" };
}

/** True while the run plays towards the next stop of the lesson. */
export function isOnItsWay({ step }: CoursePlay): boolean {
  return step === "coming" || step === "watching";
}

/** The progress after the run has reached its stop. */
export function arrived(play: CoursePlay): CoursePlay {
  if (play.step === "watching") return { ...play, step: "answered" };
  if (play.step !== "coming") return play;
  return { ...play, step: asks(play) ? "asking" : "said" };
}

/** The progress after a person changed the lesson's run. Questions about later instants are asked again. */
export function replanned(
  play: CoursePlay,
  { plan, isChanged }: Pick<CoursePlay, "plan" | "isChanged">,
  now: Micros,
): CoursePlay {
  const next = { ...play, plan, isChanged };
  const [first, planned] = [plan[0]?.at, plan[play.at]];
  const isBefore = planned?.at === undefined || now < planned.at;
  if (isBefore && first !== undefined && now < first) return { ...beginCourse(play.chapter, plan), isChanged };
  if (isBefore) {
    return { ...withGuess(next, undefined), step: "coming" };
  }
  if (play.step === "said" || play.step === "asking") return { ...next, step: asks(next) ? "asking" : "said" };
  const reveal = planned.answer?.reveal;
  if (reveal === undefined && play.step === "watching") return { ...next, step: "said" };
  const isShown = play.step === "answered" || play.step === "over";
  return isShown && reveal !== undefined && now < reveal ? { ...next, step: "watching" } : next;
}

function withGuess(play: CoursePlay, guess: Guess | undefined): CoursePlay {
  return { ...play, guesses: play.guesses.map((known, at) => (at === play.at ? guess : known)) };
}

/** The progress after a curve was drawn that is not yet submitted as the answer. */
export function sketched(play: CoursePlay, curve: Guess): CoursePlay {
  return play.step === "asking" ? withGuess(play, curve) : play;
}

/** The progress after a guess, or after the decision to watch without one. The run continues to the answer. */
export function guessed(play: CoursePlay, guess: Guess | undefined): CoursePlay {
  return play.step === "asking" ? { ...withGuess(play, guess), step: "watching" } : play;
}

/** True when the button "next" has an effect. An open question must be answered first. */
export function canGoOn({ step }: CoursePlay): boolean {
  return step === "said" || step === "answered";
}

/** The progress after the button "next": the next scene, or the conclusion after the last one. */
export function nextScene(play: CoursePlay): CoursePlay {
  if (!canGoOn(play)) return play;
  const isLast = play.at + 1 >= play.chapter.scenes.length;
  return isLast ? { ...play, step: "over" } : { ...play, at: play.at + 1, step: "coming" };
}

/** The progress after the button "back": from an answer to its question, otherwise to the previous scene. */
export function sceneBefore(play: CoursePlay): CoursePlay {
  if (play.step === "over") return { ...play, step: asks(play) ? "answered" : "said" };
  if (play.step === "watching" || play.step === "answered") return { ...play, step: "asking" };
  if (play.at === 0) return { ...play, step: asks(play) ? "asking" : "said" };
  const before = { ...play, at: play.at - 1 };
  return { ...before, step: asks(before) ? "answered" : "said" };
}

/** Longest time in real seconds on the way to a stop, whatever playback speed the lesson chooses. */
const LONGEST_WAY = 12;
const FASTEST = 100;

/** The start and the playback speed of the way to `goal`. A long way is played faster, or only its last part. */
export function timingOfWay(
  play: CoursePlay,
  now: Micros,
  goal: Micros,
): { readonly from: Micros; readonly rate: number } {
  const { scenes } = play.chapter;
  const left = play.step === "watching" ? play.at : Math.max(0, play.at - 1);
  const distance = Math.max(0, toSeconds(goal) - toSeconds(now));
  const rate = Math.min(FASTEST, Math.max(scenes[left]?.speed ?? 1, distance / LONGEST_WAY));
  const longest = seconds(rate * LONGEST_WAY);
  // A scene may be at an earlier instant than the previous one.
  return { from: goal > now + longest ? between(longest, goal) : earlier(now, goal), rate };
}
