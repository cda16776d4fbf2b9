/** The time planned for each lesson and scene of a lecture. */

import { findSuggestedLecture } from "../../../../data/lessons/suggestedLectures.ts";
import { isLessonLoading, type Lecture } from "../../../store/lessons/lectureState.ts";
import { type LessonProgress, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../store/uiState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { type ScheduledLesson, scheduleLecture } from "../lessons/lectureSchedule.ts";
import type { LectureView } from "./windowChannel.ts";

/** A side run or an experiment takes its time from the lesson that it was opened from. */
function selectTimedProgress(state: ViewState): LessonProgress | undefined {
  return state.lesson?.within?.left ?? selectLessonProgress(state);
}

/** A user's lesson file may state its own minutes in a lecture. */
function scheduleFromFile({ name, title, chapter }: LoadedScenario): readonly ScheduledLesson[] {
  if (chapter?.facts.lecture === undefined) return [];
  const { low, high } = chapter.facts.lecture;
  return [{ name, title, number: chapter.facts.chapter, startMinute: low, endMinute: high }];
}

interface Timetable {
  readonly lessons: readonly ScheduledLesson[];
  readonly current: ScheduledLesson;
}

/** Undefined if the open lesson is not part of a lecture. */
function findTimetable(state: ViewState): Timetable | undefined {
  const lesson = state.lesson?.within?.lesson ?? state.lesson;
  if (lesson === undefined) return undefined;
  const lecture = findSuggestedLecture(state.followedLecture);
  const lessons = lecture?.lessons.includes(lesson.name) ? scheduleLecture(lecture) : scheduleFromFile(lesson);
  const current = lessons.find(({ name }) => name === lesson.name);
  return current && { lessons, current };
}

/**
 * Starts the clock of a newly opened lesson at `realNow` (Unix milliseconds). The timetable's clock starts with the
 * first lesson that is presented, and again if the lecturer opens a lesson that comes before the first.
 */
export function startLectureClocks(state: ViewState, realNow: number): Lecture | undefined {
  const { presenting } = state;
  const chapter = selectTimedProgress(state)?.chapter;
  if (presenting === undefined || isLessonLoading(state) || presenting.chapter?.chapter === chapter) return presenting;
  const minute = findTimetable(state)?.current.startMinute;
  const startsTimetable = minute !== undefined && minute < (presenting.course?.minute ?? Number.POSITIVE_INFINITY);
  const course = startsTimetable ? { began: realNow, minute } : presenting.course;
  return { ...presenting, chapter: chapter && { chapter, began: realNow }, course };
}

/** The minute at which the current scene should end, if the lesson takes `minutes`. */
function endOfScene({ chapter, at, step }: LessonProgress, minutes: number): number {
  return step === "over" ? minutes : (minutes * (at + 1)) / chapter.scenes.length;
}

/**
 * Returns when the lecturer's clock started (epoch milliseconds), and the timetable for the lecture or single lesson.
 */
export function getLectureTiming(
  state: ViewState,
  { began, chapter, course }: Lecture,
): Pick<LectureView, "began" | "plan"> {
  const progress = selectTimedProgress(state);
  if (progress === undefined) return { began, plan: null };
  const timetable = findTimetable(state);
  if (course === undefined || timetable === undefined || timetable.current.startMinute < course.minute) {
    const { minutes } = progress.chapter.facts;
    return {
      began: chapter?.began ?? began,
      plan: { scene: endOfScene(progress, minutes), whole: minutes, chapters: [] },
    };
  }
  const { lessons, current } = timetable;
  const chapters = lessons
    .filter(({ startMinute }) => startMinute >= course.minute)
    .map((lesson) => ({
      say: String(lesson.number ?? ""),
      until: lesson.endMinute - course.minute,
      isOpen: lesson === current,
    }));
  const scene = current.startMinute - course.minute + endOfScene(progress, current.endMinute - current.startMinute);
  return { began: course.began, plan: { scene, whole: Math.max(...chapters.map(({ until }) => until)), chapters } };
}
