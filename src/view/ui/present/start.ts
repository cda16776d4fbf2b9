/** Starts and ends a presentation, and controls the browser's full screen. */
import { claimTab, freshId } from "../../storage/tab.ts";
import { playOf } from "../../store/course.ts";
import { isLectureId, type LectureId, type Presenting } from "../../store/presenting.ts";
import type { AppServices } from "../appContext.ts";
import { startChapter } from "../course/playing.ts";
import { askedLecture, type KeptLecture, leftLecture, lessonOfLecture, turnsIn, votesIn } from "./keptLecture.ts";

const KEY = "replicascope-lecture";

/** True while the full screen ends because the lecturer's window opens. The presentation does not end with it. */
let leavesForWindow = false;

/** The id of this tab's lecture. It survives a reload, so that the lecturer's window stays connected. */
async function claimLecture(): Promise<LectureId> {
  const asked = askedLecture();
  const storage = {
    getItem: () => asked ?? sessionStorage.getItem(KEY),
    setItem: (_: string, id: string) => sessionStorage.setItem(KEY, id),
  };
  const id = await claimTab({ storage, locks: globalThis.navigator?.locks, freshId }, true);
  if (!isLectureId(id)) throw new Error(`“${id}” cannot name a lecture.`);
  return id;
}

/** Opens the chapter of an interrupted lecture at its scene, if possible, and returns it with its clock. */
async function reopenChapter(services: AppServices, { place }: KeptLecture): Promise<Presenting["chapter"]> {
  if (place === null) return undefined;
  const lesson = lessonOfLecture(place);
  if ("problem" in lesson) {
    services.store.getState().notify(lesson.problem);
    return undefined;
  }
  await startChapter(services, lesson, { ...place, guesses: place.guesses.map((guess) => guess ?? undefined) });
  const chapter = playOf(services.store.getState())?.chapter;
  return chapter && { chapter, began: place.began };
}

async function begin(services: AppServices): Promise<void> {
  const left = leftLecture();
  const lecture = await claimLecture();
  const chapter = left && (await reopenChapter(services, left));
  const clocks = { began: left?.began ?? Date.now(), chapter, course: left?.course ?? undefined };
  const counts = { votes: left ? votesIn(left) : {}, turns: left && turnsIn(left) };
  services.store.setState({ presenting: { lecture, isBlack: false, ...counts, ...clocks } });
  // A notice about the run does not fit the lecture, but one about a missing lesson must stay.
  if (left === undefined && services.store.getState().lesson !== undefined) services.store.getState().leaveNotice();
}

/** Lectures that have started, by the store of their page. */
const begun = new WeakMap<AppServices["store"], Promise<void>>();

/** Starts a lecture, or continues an interrupted one. */
export async function startPresenting(services: AppServices): Promise<void> {
  fillScreen();
  const { store } = services;
  const beginning = begun.get(store) ?? begin(services);
  begun.set(store, beginning);
  // After a failure, the next call tries again.
  beginning.catch(() => begun.delete(store));
  await beginning;
}

/** Opens the presentation and continues the lecture that was interrupted in this tab. */
export async function goOnPresenting(services: AppServices): Promise<void> {
  services.store.setState({ presents: true });
  await startPresenting(services);
}

/** Asks the browser for the full screen. Some browsers refuse without a key press, and the key F asks again. */
export function fillScreen(): void {
  if (document.fullscreenElement === null) document.documentElement.requestFullscreen?.().catch(() => undefined);
}

/** Ends the browser's full screen, if the page is in it. */
export async function leaveScreen(): Promise<void> {
  if (document.fullscreenElement) await document.exitFullscreen();
}

/** Opens the lecturer's window. Browsers may block it after an `await`. The full screen ends; F brings it back. */
export async function openLecturerWindow(lecture: LectureId): Promise<void> {
  leavesForWindow = document.fullscreenElement !== null;
  const address = new URL(location.pathname, location.href);
  address.searchParams.set("lecturer", lecture);
  // The second press does not open another window, but brings the open one to the front.
  window.open(address, `lecturer-${lecture}`, "popup,width=1200,height=800")?.focus();
  await leaveScreen();
}

/** Calls `onLeft` when a person leaves the full screen, until the returned function is called. */
export function listenToScreen(onLeft: () => void): () => void {
  const changed = () => {
    if (document.fullscreenElement !== null) return;
    if (!leavesForWindow) onLeft();
    leavesForWindow = false;
  };
  document.addEventListener("fullscreenchange", changed);
  return () => document.removeEventListener("fullscreenchange", changed);
}
