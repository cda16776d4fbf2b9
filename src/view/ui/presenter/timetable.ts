/** The order of the lessons in a lecture, and the time planned for each. */

import { CONSISTENCY_LECTURE } from "../../../data/lessons/catalog.ts";
import type { Lecture } from "../../store/lectureState.ts";
import type { LessonProgress } from "../../store/lessonProgress.ts";
import { type LoadedLesson, loadBuiltInLessons } from "../lessons/builtInLessons.ts";
import type { LecturePlan, LectureView } from "./windowChannel.ts";

let cachedLessons: readonly LoadedLesson[] | undefined;

/** The lessons are cached, because this is called on every state change. */
function lessons(): readonly LoadedLesson[] {
  cachedLessons ??= loadBuiltInLessons();
  return cachedLessons;
}

function getTimedLessons(): readonly LoadedLesson[] {
  return lessons().filter(({ chapter }) => chapter.facts.lecture !== undefined);
}

function getLessonGroup({ name, chapter }: LoadedLesson): "timetable" | "consistency" | "rest" {
  if (chapter.facts.lecture !== undefined) return "timetable";
  return CONSISTENCY_LECTURE.some((member) => member === name) ? "consistency" : "rest";
}

/**
 * Returns the next lesson in the same group as `name`: the lessons in the timetable, the lecture on consistency, or the
 * rest. Returns undefined after the last one, or for an unknown name.
 */
export function getNextLectureLesson(name: string | undefined): LoadedLesson | undefined {
  const current = lessons().find((lesson) => lesson.name === name);
  if (current === undefined) return undefined;
  const group = lessons().filter((lesson) => getLessonGroup(lesson) === getLessonGroup(current));
  return group[group.indexOf(current) + 1];
}

/** The minute at which the current scene should end, if the lesson takes `minutes`. */
function endOfScene({ chapter, at, step }: LessonProgress, minutes: number): number {
  return step === "over" ? minutes : (minutes * (at + 1)) / chapter.scenes.length;
}

/**
 * Builds the timetable for a lecture that started at minute `joined` of the plan. Undefined for a lesson outside it.
 */
function buildLecturePlan(progress: LessonProgress, joined: number): LecturePlan | undefined {
  const { lecture } = progress.chapter.facts;
  // The lecturer may have gone back to a lesson before the one that started the clock.
  if (lecture === undefined || lecture.low < joined) return undefined;
  const all = getTimedLessons().flatMap(({ chapter: { facts } }) => {
    const until = facts.lecture?.high ?? 0;
    return until <= joined
      ? []
      : [{ say: String(facts.chapter ?? ""), until: until - joined, isOpen: until === lecture.high }];
  });
  return {
    scene: lecture.low - joined + endOfScene(progress, lecture.high - lecture.low),
    whole: Math.max(...all.map(({ until }) => until)),
    chapters: all,
  };
}

/**
 * Returns when the lecturer's clock started (epoch milliseconds), and the timetable for the lecture or single lesson.
 */
export function getLectureTiming(
  { began, chapter, course }: Lecture,
  progress: LessonProgress | undefined,
): Pick<LectureView, "began" | "plan"> {
  if (progress === undefined) return { began, plan: null };
  const plan = course && buildLecturePlan(progress, course.minute);
  if (course !== undefined && plan !== undefined) return { began: course.began, plan };
  const { minutes } = progress.chapter.facts;
  const alone = { scene: endOfScene(progress, minutes), whole: minutes, chapters: [] };
  return { began: chapter?.began ?? began, plan: alone };
}
