/** The time planned for each lesson and scene of a lecture. */

import { findSuggestedLecture } from "../../../../data/lessons/suggestedLectures.ts";
import { isLessonLoading, type Lecture } from "../../../store/lessons/lectureState.ts";
import { type LessonProgress, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { type ScheduledLesson, scheduleLecture } from "../lessons/lectureSchedule.ts";
import type { LectureView } from "./windowChannel.ts";

/** A side run or an experiment takes its time from the lesson that it was opened from. */
function selectTimedProgress(state: ViewState): LessonProgress | undefined {
  return state.scenario?.suspendedLesson?.progress ?? selectLessonProgress(state);
}

/** A user's lesson file may state its own minutes in a lecture. */
function scheduleFromFile({ name, title, lesson }: LoadedScenario): readonly ScheduledLesson[] {
  if (lesson?.metadata.lecture === undefined) return [];
  const { low, high } = lesson.metadata.lecture;
  return [{ name, title, number: lesson.metadata.chapter, startMinute: low, endMinute: high }];
}

interface Timetable {
  readonly lessons: readonly ScheduledLesson[];
  readonly current: ScheduledLesson;
}

/** Undefined if the open lesson is not part of a lecture. */
function findTimetable(state: ViewState): Timetable | undefined {
  const scenario = state.scenario?.suspendedLesson?.scenario ?? state.scenario;
  if (scenario === undefined) return undefined;
  const lecture = findSuggestedLecture(state.followedLecture);
  const lessons = lecture?.lessons.includes(scenario.name) ? scheduleLecture(lecture) : scheduleFromFile(scenario);
  const current = lessons.find(({ name }) => name === scenario.name);
  return current && { lessons, current };
}

/**
 * Starts the clock of a newly opened lesson at `realNow` (Unix milliseconds). The timetable's clock starts with the
 * first lesson that is presented, and again if the lecturer opens a lesson that comes before the first.
 */
export function startLectureClocks(state: ViewState, realNow: number): Lecture | undefined {
  const { lecture } = state;
  const lesson = selectTimedProgress(state)?.lesson;
  if (lecture === undefined || isLessonLoading(state) || lecture.timedLesson?.lesson === lesson) return lecture;
  const minute = findTimetable(state)?.current.startMinute;
  const startsTimetable = minute !== undefined && minute < (lecture.timetableStart?.minute ?? Number.POSITIVE_INFINITY);
  const timetableStart = startsTimetable ? { began: realNow, minute } : lecture.timetableStart;
  return { ...lecture, timedLesson: lesson && { lesson, began: realNow }, timetableStart };
}

/** The minute at which the current scene should end, if the lesson takes `minutes`. */
function endOfScene({ lesson, sceneIndex, step }: LessonProgress, minutes: number): number {
  return step === "over" ? minutes : (minutes * (sceneIndex + 1)) / lesson.scenes.length;
}

/**
 * Returns when the lecturer's clock started (epoch milliseconds), and the timetable for the lecture or single lesson.
 */
export function getLectureTiming(
  state: ViewState,
  { beganAt, timedLesson, timetableStart }: Lecture,
): Pick<LectureView, "began" | "plan"> {
  const progress = selectTimedProgress(state);
  if (progress === undefined) return { began: beganAt, plan: null };
  const timetable = findTimetable(state);
  if (
    timetableStart === undefined ||
    timetable === undefined ||
    timetable.current.startMinute < timetableStart.minute
  ) {
    const { minutes } = progress.lesson.metadata;
    return {
      began: timedLesson?.began ?? beganAt,
      plan: { scene: endOfScene(progress, minutes), whole: minutes, lessons: [] },
    };
  }
  const { lessons, current } = timetable;
  const scheduledLessons = lessons
    .filter(({ startMinute }) => startMinute >= timetableStart.minute)
    .map((lesson) => ({
      say: String(lesson.number ?? ""),
      until: lesson.endMinute - timetableStart.minute,
      isOpen: lesson === current,
    }));
  const scene =
    current.startMinute - timetableStart.minute + endOfScene(progress, current.endMinute - current.startMinute);
  return {
    began: timetableStart.began,
    plan: { scene, whole: Math.max(...scheduledLessons.map(({ until }) => until)), lessons: scheduledLessons },
  };
}
