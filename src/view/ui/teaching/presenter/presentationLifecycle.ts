/** Starts or resumes a presentation, and manages full screen and the lecturer's window. */

import { playLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { claimTabId, createRandomId } from "../../../storage/tabId.ts";
import { isLectureId, type Lecture, type LectureId } from "../../../store/lessons/lectureState.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { enterFullscreen } from "../../shared/actions/fullscreen.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { followLecture } from "../lessons/followedLecture.ts";
import {
  getRequestedLectureId,
  loadInterruptedLecture,
  restoreExercises,
  restoreLectureLesson,
  restoreVotes,
  type SavedLecture,
} from "./savedLecture.ts";

const STORAGE_KEY = "replicascope-lecture";

/** True while full screen is exiting to show the lecturer's window, which must not end the presentation. */
let leavesForWindow = false;

/** The id of this tab's lecture. It survives a reload, so that the lecturer's window stays connected. */
async function claimLecture(): Promise<LectureId> {
  const requestedId = getRequestedLectureId();
  const storage = {
    getItem: () => requestedId ?? sessionStorage.getItem(STORAGE_KEY),
    setItem: (_: string, id: string) => sessionStorage.setItem(STORAGE_KEY, id),
  };
  const id = await claimTabId({ storage, locks: globalThis.navigator?.locks, freshId: createRandomId }, true);
  if (!isLectureId(id)) throw new Error(`“${id}” is not a valid lecture id.`);
  return id;
}

/** Reopens an interrupted lecture's lesson at its saved scene, and returns the lesson with its start time. */
async function reopenLesson(services: AppServices, { place }: SavedLecture): Promise<Lecture["timedLesson"]> {
  if (place === null) return undefined;
  const scenario = restoreLectureLesson(place);
  if ("problem" in scenario) {
    services.store.getState().notify(scenario.problem);
    return undefined;
  }
  await playLesson(services, scenario, {
    ...place,
    sceneIndex: place.at,
    guesses: place.guesses.map((guess) => guess ?? undefined),
  });
  const lesson = selectLessonProgress(services.store.getState())?.lesson;
  return lesson && { lesson, began: place.began };
}

async function begin(services: AppServices): Promise<void> {
  const interrupted = loadInterruptedLecture();
  const lecture = await claimLecture();
  if (interrupted !== undefined) followLecture(services, interrupted.followedLecture ?? undefined);
  const timedLesson = interrupted && (await reopenLesson(services, interrupted));
  const clocks = {
    beganAt: interrupted?.began ?? Date.now(),
    timedLesson,
    timetableStart: interrupted?.course ?? undefined,
  };
  const counts = {
    votes: interrupted ? restoreVotes(interrupted) : {},
    exercises: interrupted && restoreExercises(interrupted),
  };
  services.store.getState().lectureBegan({ id: lecture, isBlack: false, ...counts, ...clocks });
  // A notice about the run does not fit the lecture, but one about a missing lesson must stay.
  if (interrupted === undefined && services.store.getState().scenario !== undefined)
    services.store.getState().clearTemporaryNotice();
}

/** Lectures that have started, by the store of their page. */
const startedLectures = new WeakMap<AppServices["store"], Promise<void>>();

/** Starts a lecture, or continues an interrupted one. */
export async function startPresenting(services: AppServices): Promise<void> {
  enterFullscreen();
  const { store } = services;
  const started = startedLectures.get(store) ?? begin(services);
  startedLectures.set(store, started);
  // After a failure, the next call tries again.
  started.catch(() => startedLectures.delete(store));
  await started;
}

/** Opens the presentation and continues the lecture that was interrupted in this tab. */
export async function resumePresenting(services: AppServices): Promise<void> {
  services.store.getState().startPresenting();
  await startPresenting(services);
}

export async function leaveFullscreen(): Promise<void> {
  if (document.fullscreenElement) await document.exitFullscreen();
}

/** Call this before any `await`, or the popup may be blocked. It leaves full screen, which F restores. */
export async function openLecturerWindow(lecture: LectureId): Promise<void> {
  leavesForWindow = document.fullscreenElement !== null;
  const address = new URL(location.pathname, location.href);
  address.searchParams.set("lecturer", lecture);
  // The window is named, so a second call brings the existing window to the front.
  window.open(address, `lecturer-${lecture}`, "popup,width=1200,height=800")?.focus();
  await leaveFullscreen();
}

/** Calls `onLeft` when the user leaves full screen. Returns an unsubscribe function. */
export function onFullscreenExit(onLeft: () => void): () => void {
  const changed = () => {
    if (document.fullscreenElement !== null) return;
    if (!leavesForWindow) onLeft();
    leavesForWindow = false;
  };
  document.addEventListener("fullscreenchange", changed);
  return () => document.removeEventListener("fullscreenchange", changed);
}
