import { createLessonProgress } from "../../src/view/store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../src/view/store/lessons/lessonState.ts";
import { lessonNamed } from "./lessonStops.ts";

/** The store's `lesson` while the user experiments with a lesson's run. */
export function createSandboxScenario(): LoadedScenario {
  const scenario = lessonNamed("just-saved");
  return {
    ...scenario,
    lesson: undefined,
    suspendedLesson: { scenario, progress: createLessonProgress(scenario.lesson, []) },
  };
}
