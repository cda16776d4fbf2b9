/** Plays a chapter: the run continues to the next stop of the lesson, and waits there until the person goes on. */
import type { Micros } from "../../../base/units.ts";
import { errorWords } from "../../../base/wording.ts";
import { guessWords } from "../../../data/scenarios/answers.ts";
import { inputsDigest } from "../../../data/scenarios/scenarioOf.ts";
import type { ToldRun } from "../../../data/scenarios/trial.ts";
import type { Guess } from "../../../model/protocol/scene.ts";
import { attempt } from "../../page/attempt.ts";
import { startLesson } from "../../page/runChanges.ts";
import { noteChapter } from "../../storage/courseProgress.ts";
import {
  arrived,
  beginCourse,
  type CoursePlay,
  canGoOn,
  goalOf,
  guessed,
  isOnItsWay,
  nextScene,
  playOf,
  replanned,
  resumedPlay,
  sceneBefore,
  timingOfWay,
} from "../../store/course.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { AppServices } from "../appContext.ts";
import type { ChapterLesson } from "./chapters.ts";

function hasChapter(lesson: Lesson | undefined): lesson is ChapterLesson {
  return lesson?.chapter !== undefined;
}

/** The person's answers to the questions of a chapter, as texts. */
function saidIn({ chapter, guesses }: CoursePlay): readonly string[] {
  return chapter.scenes.flatMap(({ ask }, at) => {
    const guess = guesses[at];
    const said = ask === undefined || guess === undefined ? "" : guessWords(ask, guess);
    return said === "" ? [] : [said];
  });
}

/** Shows the step `play`, and moves the run to its stop. */
function take(services: AppServices, play: CoursePlay): Promise<void> {
  const { store } = services;
  // If the event for which a scene waits never happens in this run, only the text of the scene is shown.
  store.setState({ course: goalOf(play) === undefined ? arrived(play) : play });
  if (play.step === "over") noteChapter(store.getState().lesson?.name ?? "", saidIn(play));
  return moveRun(services, play);
}

/** Lets the run continue to the stop of the step `play`, and holds it there. */
async function moveRun({ session, store, frames }: AppServices, play: CoursePlay): Promise<void> {
  const goal = goalOf(play);
  await session.hold(goal);
  if (goal === undefined) return;
  const now = frames.own?.virtualNow ?? store.getState().virtualNow;
  if (!isOnItsWay(play)) {
    // If the run is already at its stop, it is not moved, so that the effect of the last change stays visible.
    if (now !== goal || frames.latest?.playing === true) await session.seek(goal);
    return;
  }
  const { from, rate } = timingOfWay(play, now, goal);
  // A run that plays already, because it has just opened, may have passed the stop since the last frame.
  if (from !== now || frames.latest?.playing === true) await session.seek(from);
  await session.setPlaybackRate(rate);
  await session.play();
}

/** Removes the focus from a button, which Enter would press instead of continuing the lesson. */
function freeEnter(): void {
  if (typeof document !== "undefined" && document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

/**
 * The progress with which a person has left a chapter. `plan` has the computed answers to its questions. They are used
 * again only if the person had not changed the run (`isChanged`).
 */
export type CourseLeft = Parameters<typeof resumedPlay>[1] & Partial<Pick<CoursePlay, "plan" | "isChanged">>;

/** Shows that `lesson` opens for as long as `open` takes, unless the person opens another one meanwhile. */
async function whileItOpens({ store }: AppServices, lesson: Lesson, open: () => Promise<void>): Promise<void> {
  store.setState({ opensLesson: lesson });
  try {
    await open();
  } finally {
    store.setState(({ opensLesson }) => (opensLesson === lesson ? { opensLesson: undefined } : {}));
  }
}

/** Opens a chapter in place of the open run, which is saved first. `left` is the progress to continue from. */
export function startChapter(services: AppServices, lesson: Lesson, left?: CourseLeft): Promise<void> {
  return whileItOpens(services, lesson, () => openChapter(services, lesson, left));
}

/** Plays another run of the open chapter from the instant `at`. Its last scene leads back to the present step. */
export async function playAside(services: AppServices, { inputs, scenes, until }: ToldRun, at: Micros): Promise<void> {
  const { lesson } = services.store.getState();
  const left = playOf(services.store.getState());
  if (lesson === undefined || left === undefined) return;
  const chapter = { facts: { ...left.chapter.facts, another: undefined }, scenes, until };
  // Its own name keeps it apart from the chapter in links, and in the counts of raised hands.
  await startChapter(services, {
    ...lesson,
    name: `${lesson.name}/changed`,
    inputs,
    at,
    chapter,
    within: { lesson, left },
  });
}

async function openChapter(services: AppServices, lesson: Lesson, left: CourseLeft | undefined): Promise<void> {
  const { chapter, inputs } = lesson;
  if (chapter === undefined) return await startLesson(services, lesson);
  // The answers from before the person left the chapter make the return immediate, if they fit the chapter's own run.
  const known = left?.isChanged === false && left.plan?.length === chapter.scenes.length ? left.plan : undefined;
  const plan = known ?? (await attempt(services, () => services.planScenes(inputs, chapter.scenes, chapter.until)));
  if (plan === undefined) return;
  await startLesson(services, lesson);
  if (services.store.getState().lesson?.chapter !== chapter) return;
  freeEnter();
  services.store.getState().leaveNotice();
  await goOnFrom(services, beginCourse(chapter, plan), left);
}

/** Moves the run to the scene at which the chapter was left; without `left`, to the first scene. */
async function goOnFrom(services: AppServices, begun: CoursePlay, left: CourseLeft | undefined): Promise<void> {
  const play = left === undefined ? begun : resumedPlay(begun, left);
  await attempt(services, async () => {
    // The run goes first, or the step would show the figures of its beginning. After the end it stays at the last stop.
    if (left !== undefined) await moveRun(services, play.step === "over" ? sceneBefore(play) : play);
    if (services.store.getState().lesson?.chapter === play.chapter) await take(services, play);
  });
}

/** The answers of the open run, with all changes that a person has made in it. */
async function planOfOpenRun(
  { session, planScenes }: AppServices,
  { chapter, inputs: own }: ChapterLesson,
  givenUp?: AbortSignal,
) {
  const { inputs, at } = await session.inputs();
  const plan = await planScenes(inputs, chapter.scenes, chapter.until, givenUp);
  return { plan, isChanged: inputsDigest(inputs) !== inputsDigest(own), at };
}

/** Continues a chapter whose run is already open. Without `left`, the chapter starts from the beginning. */
export function resumeChapter(services: AppServices, lesson: ChapterLesson, left?: CourseLeft): Promise<void> {
  const { store } = services;
  store.setState({ lesson, hidesLesson: false });
  return whileItOpens(services, lesson, async () => {
    const { plan, isChanged } = await planOfOpenRun(services, lesson);
    if (store.getState().lesson === lesson)
      await goOnFrom(services, { ...beginCourse(lesson.chapter, plan), isChanged }, left);
  });
}

/** Computes the answers of a changed run. It is paused meanwhile, so that it cannot pass the next stop. */
async function planAgain(services: AppServices, givenUp: AbortSignal): Promise<void> {
  const { session, store } = services;
  const { lesson, undoRuns } = store.getState();
  if (!hasChapter(lesson)) return;
  await session.pause();
  // A further change starts another computation, which makes this one obsolete.
  const isNewest = () => store.getState().undoRuns === undoRuns && store.getState().lesson === lesson;
  try {
    const { at, ...found } = await planOfOpenRun(services, lesson, givenUp);
    const play = playOf(store.getState());
    if (play !== undefined && isNewest()) await take(services, replanned(play, found, at));
  } catch (error) {
    if (!isNewest()) return;
    await session.hold(undefined);
    store.setState({ course: undefined });
    store.getState().notify(`The questions of this lesson do not fit this run: ${errorWords(error)}`, "undo");
  }
}

/** Replaces the run that a person has changed by the lesson's original one, at the same scene. */
export async function restoreRun(services: AppServices): Promise<void> {
  const { lesson, course } = services.store.getState();
  if (!hasChapter(lesson) || course === undefined) return;
  // The new object tells the page that the chapter has started again.
  await startChapter(services, { ...lesson, chapter: { ...lesson.chapter } }, course);
}

/** Replaces the progress in the open chapter by what `move` makes of it. */
function step(services: AppServices, move: (play: CoursePlay) => CoursePlay): void {
  const play = playOf(services.store.getState());
  const next = play && move(play);
  if (next === undefined || next === play) return;
  services.store.getState().leaveNotice();
  void attempt(services, () => take(services, next));
}

/** The chapter to return to after a question about another run; undefined until that question is answered. */
export function returnOf(state: ViewState): Lesson["within"] {
  const play = playOf(state);
  const isAtEnd = play !== undefined && canGoOn(play) && nextScene(play).step === "over";
  return isAtEnd ? state.lesson?.within : undefined;
}

/** The stop to which each session is jumping now, so that a second press does not start the jump again. */
const jumps = new WeakMap<AppServices["session"], number>();

async function jumpTo({ session }: AppServices, goal: Micros): Promise<void> {
  if (jumps.get(session) === goal) return;
  jumps.set(session, goal);
  try {
    await session.seek(goal);
  } finally {
    if (jumps.get(session) === goal) jumps.delete(session);
  }
}

/** Opens the next step of the lesson, but not past an open question. A run on its way to a stop jumps there. */
export function goOn(services: AppServices): void {
  // The step has not been seen yet.
  if (services.store.getState().awaitsPicture) return;
  const play = playOf(services.store.getState());
  const within = returnOf(services.store.getState());
  if (within !== undefined) {
    void startChapter(services, { ...within.lesson, chapter: within.left.chapter }, within.left);
    return;
  }
  const goal = play && isOnItsWay(play) ? goalOf(play) : undefined;
  if (goal === undefined) step(services, nextScene);
  else void attempt(services, () => jumpTo(services, goal));
}

/** Returns to the previous step of the chapter. */
export function goBack(services: AppServices): void {
  step(services, sceneBefore);
}

/** Answers the question with `guess`; undefined skips the question. */
export function giveAnswer(services: AppServices, guess: Guess | undefined): void {
  step(services, (play) => guessed(play, guess));
}

/** Follows the run to its stops, and computes the answers of a changed run, until the returned function is called. */
export function followRun(services: AppServices): () => void {
  const { store } = services;
  let planning: AbortController | undefined;
  return store.subscribe((state, before) => {
    const play = playOf(state);
    if (play === undefined) return;
    // Every change of a run can be undone, so the list of changes to undo shows all of them.
    if (state.undoRuns !== before.undoRuns && playOf(before)?.chapter === play.chapter) {
      planning?.abort();
      planning = new AbortController();
      const { signal } = planning;
      void attempt(services, () => planAgain(services, signal));
    }
    if (!isOnItsWay(play) || state.preview !== undefined) return;
    const goal = goalOf(play);
    if (goal !== undefined && state.virtualNow >= goal && !state.playing) store.setState({ course: arrived(play) });
  });
}
