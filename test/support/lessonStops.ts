// Helpers for loading a lesson and stepping through it in an in-process session.
import { onTestFinished } from "vitest";
import { present } from "../../src/base/assert.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import {
  createLessonProgress,
  getStopTime,
  type LessonPhase,
  type LessonProgress,
} from "../../src/view/store/lessons/lessonProgress.ts";
import { type LoadedLesson, loadBuiltInLesson } from "../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { InlineHost } from "./inlineHost.ts";
import { planInline } from "./inlineServices.ts";

export function lessonNamed(name: string): LoadedLesson {
  const lesson = loadBuiltInLesson(name);
  if ("problem" in lesson) throw new Error(lesson.problem);
  return lesson;
}

/** A lesson's starting state, with its answers already computed. */
export async function initialLessonProgress({ inputs, chapter }: LoadedLesson): Promise<LessonProgress> {
  return createLessonProgress(chapter, await planInline(inputs, chapter.scenes, chapter.until));
}

/** Opens a lesson's run. `stopAt` seeks to a step and returns the progress and frame there. */
export async function lessonStops(lesson: LoadedLesson) {
  const begun = await initialLessonProgress(lesson);
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(lesson.inputs, lesson.at);
  const stopAt = async (at: number, step: LessonPhase) => {
    const course = { ...begun, at, step };
    await session.seek(present(getStopTime(course), "the instant of a stop"));
    return { course, frame: await session.pull() };
  };
  return { session, stopAt };
}
