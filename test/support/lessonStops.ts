// Helpers for loading a lesson and stepping through it in an in-process session.

import { onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import {
  createLessonProgress,
  getStopTime,
  type LessonPhase,
  type LessonProgress,
} from "../../src/view/store/lessons/lessonProgress.ts";
import type { LoadedLesson } from "../../src/view/store/lessons/lessonState.ts";
import { loadBuiltInLesson } from "../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { InlineHost } from "./inlineHost.ts";
import { planInline } from "./inlineServices.ts";

export function lessonNamed(name: string): LoadedLesson {
  const scenario = loadBuiltInLesson(name);
  if ("problem" in scenario) throw new Error(scenario.problem);
  return scenario;
}

/** A lesson's starting state, with its answers already computed. */
export async function initialLessonProgress({ inputs, lesson }: LoadedLesson): Promise<LessonProgress> {
  return createLessonProgress(lesson, await planInline(inputs, lesson.scenes, lesson.until));
}

/** Opens a lesson's run. `stopAt` seeks to a step and returns the progress and frame there. */
export async function lessonStops(scenario: LoadedLesson) {
  const begun = await initialLessonProgress(scenario);
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(scenario.inputs, scenario.at);
  const stopAt = async (at: number, step: LessonPhase) => {
    const lessonProgress = { ...begun, sceneIndex: at, step };
    await session.seek(assertDefined(getStopTime(lessonProgress), "the instant of a stop"));
    return { lessonProgress, frame: await session.pull() };
  };
  return { session, stopAt };
}
