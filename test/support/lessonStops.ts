// A chapter with its answers, and a session in this thread that goes from stop to stop.
import { onTestFinished } from "vitest";
import { present } from "../../src/base/assert.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import { beginCourse, type CoursePlay, type CourseStep, goalOf } from "../../src/view/store/course.ts";
import { type ChapterLesson, chapterLesson } from "../../src/view/ui/course/chapters.ts";
import { InlineHost } from "./inlineHost.ts";
import { planHere } from "./planHere.ts";

export function lessonNamed(name: string): ChapterLesson {
  const lesson = chapterLesson(name);
  if ("problem" in lesson) throw new Error(lesson.problem);
  return lesson;
}

/** The progress of a chapter at its beginning, with the answers of its run. */
export async function begunChapter({ inputs, chapter }: ChapterLesson): Promise<CoursePlay> {
  return beginCourse(chapter, await planHere(inputs, chapter.scenes, chapter.until));
}

/** Opens the run of a chapter. `stopAt` moves it to a step, and gives the progress and the frame there. */
export async function lessonStops(lesson: ChapterLesson) {
  const begun = await begunChapter(lesson);
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(lesson.inputs, lesson.at);
  const stopAt = async (at: number, step: CourseStep) => {
    const course = { ...begun, at, step };
    await session.seek(present(goalOf(course), "the instant of a stop"));
    return { course, frame: await session.pull() };
  };
  return { session, stopAt };
}
