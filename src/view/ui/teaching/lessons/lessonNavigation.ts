/** Opens the first lesson, the next lesson, or a practice run that repeats the current question. */
import { lessonNames } from "../../../../data/lessons/catalog.ts";
import { getLessonNameAfter } from "../../../../data/lessons/suggestedLectures.ts";
import { playLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { nextScene, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { UiState } from "../../../store/uiState.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { loadBuiltInLesson } from "./builtInLessons.ts";
import { followLecture } from "./followedLecture.ts";

/** Returns undefined after the last lesson. A sandbox counts as the lesson it was opened from. */
export function getNextLessonName({
  scenario,
  followedLecture,
}: Pick<UiState, "scenario" | "followedLecture">): string | undefined {
  return scenario && getLessonNameAfter(scenario.name, followedLecture);
}

/** Opens the lesson list if `name` is undefined. */
export async function openLessonByName(services: AppServices, name: string | undefined): Promise<void> {
  const { openDialog, notify } = services.store.getState();
  const lesson = name === undefined ? undefined : loadBuiltInLesson(name);
  if (lesson === undefined) openDialog({ kind: "lessons" });
  else if ("problem" in lesson) notify(lesson.problem);
  else await playLesson(services, lesson);
}

export function startFirstLesson(services: AppServices): void {
  followLecture(services, undefined);
  void openLessonByName(services, lessonNames[0]);
}

/** After the last lesson, opens the lesson list. */
export function openNextLesson(services: AppServices): void {
  void openLessonByName(services, getNextLessonName(services.store.getState()));
}

/** Repeats the current question on a different run, and then resumes the lesson at its next scene. */
export async function askAboutAnotherRun(services: AppServices): Promise<void> {
  const state = services.store.getState();
  const [{ scenario }, progress] = [state, selectLessonProgress(state)];
  const name = progress?.lesson.metadata.another;
  if (scenario === undefined || progress === undefined || name === undefined) return;
  const otherLesson = loadBuiltInLesson(name);
  if ("problem" in otherLesson) return state.notify(otherLesson.problem);
  await playLesson(services, { ...otherLesson, suspendedLesson: { scenario, progress: nextScene(progress) } });
}
