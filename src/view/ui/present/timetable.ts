/** The order of the chapters in a lecture, and the planned time for each. */
import type { CoursePlay } from "../../store/course.ts";
import type { Presenting } from "../../store/presenting.ts";
import { allChapters, type ChapterLesson } from "../course/chapters.ts";
import type { LecturePlan, LectureView } from "./messages.ts";

let known: readonly ChapterLesson[] | undefined;

/** All chapters. They are read only once, because this function is called after every change on the page. */
function chapters(): readonly ChapterLesson[] {
  known ??= allChapters();
  return known;
}

function lectureChapters(): readonly ChapterLesson[] {
  return chapters().filter(({ chapter }) => chapter.facts.lecture !== undefined);
}

/**
 * The chapter after the one called `name`. If that chapter has a place in the timetable of the lecture, this is the
 * next one with such a place, otherwise the next one without. Undefined after the last one, and for an unknown name.
 */
export function chapterAfter(name: string | undefined): ChapterLesson | undefined {
  const row = lectureChapters().some((lesson) => lesson.name === name)
    ? lectureChapters()
    : chapters().filter(({ chapter }) => chapter.facts.lecture === undefined);
  const at = row.findIndex((lesson) => lesson.name === name);
  return at < 0 ? undefined : row[at + 1];
}

/** The minute of the chapter at which the scene of `play` should end, if the whole chapter takes `minutes`. */
function endOfScene({ chapter, at, step }: CoursePlay, minutes: number): number {
  return step === "over" ? minutes : (minutes * (at + 1)) / chapter.scenes.length;
}

/** The timetable of a lecture that began at its minute `joined`; undefined for a chapter that is not part of it. */
function lecturePlan(play: CoursePlay, joined: number): LecturePlan | undefined {
  const { lecture } = play.chapter.facts;
  // The lecturer has returned to a chapter before the one with which the clock started.
  if (lecture === undefined || lecture.low < joined) return undefined;
  const all = lectureChapters().flatMap(({ chapter: { facts } }) => {
    const until = facts.lecture?.high ?? 0;
    return until <= joined
      ? []
      : [{ say: String(facts.chapter ?? ""), until: until - joined, isOpen: until === lecture.high }];
  });
  return {
    scene: lecture.low - joined + endOfScene(play, lecture.high - lecture.low),
    whole: Math.max(...all.map(({ until }) => until)),
    chapters: all,
  };
}

/** The start of the lecturer's clock, in real milliseconds since 1970, and the timetable of the lecture or chapter. */
export function timesOf(
  { began, chapter, course }: Presenting,
  play: CoursePlay | undefined,
): Pick<LectureView, "began" | "plan"> {
  if (play === undefined) return { began, plan: null };
  const plan = course && lecturePlan(play, course.minute);
  if (course !== undefined && plan !== undefined) return { began: course.began, plan };
  const { minutes } = play.chapter.facts;
  const alone = { scene: endOfScene(play, minutes), whole: minutes, chapters: [] };
  return { began: chapter?.began ?? began, plan: alone };
}
