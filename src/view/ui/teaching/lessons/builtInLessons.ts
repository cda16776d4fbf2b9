/** Loads the built-in lessons in the form that the app plays. */

import { lessonNames } from "../../../../data/lessons/catalog.ts";
import { findLessonFile } from "../../../../data/lessons/lessonIndex.ts";
import { markAllScripted } from "../../../../data/scenarios/actions/scriptedCommands.ts";
import { checkScenario, compileScenario } from "../../../../data/scenarios/scenario.ts";
import type { LoadedLesson } from "../../../store/lessons/lessonState.ts";

type LessonFacts = LoadedLesson["lesson"]["metadata"];

/** Returns the lesson, or the reason why it cannot be loaded. `seed` overrides the lesson's seed. */
export function loadBuiltInLesson(name: string, seed?: number): LoadedLesson | { readonly problem: string } {
  const file = findLessonFile(name);
  if (file === undefined) return { problem: `There is no lesson “${name}”. Open Lessons (L) to see them all.` };
  const checkResult = checkScenario(file);
  const compiled = checkResult.ok ? compileScenario(checkResult.value, { seed }) : checkResult;
  if (!compiled.ok) return { problem: compiled.problem };
  const { title, about, config, commands, view, lesson, scenes, until } = compiled.value;
  if (lesson === undefined) return { problem: `“${name}” is a scenario, not a lesson.` };
  const inputs = markAllScripted({ config, commands });
  return { name, title, about, inputs, at: view.at, speed: view.speed, lesson: { metadata: lesson, scenes, until } };
}

/** Returns all built-in lessons in teaching order. */
export function loadBuiltInLessons(): readonly LoadedLesson[] {
  return lessonNames.flatMap((name) => {
    const scenario = loadBuiltInLesson(name);
    return "problem" in scenario ? [] : [scenario];
  });
}

const factsByName = new Map<string, LessonFacts>();

/** Returns the question, length and takeaway of a lesson in the catalog. The result is cached. */
export function getBuiltInLessonFacts(name: string): LessonFacts {
  const cached = factsByName.get(name);
  if (cached !== undefined) return cached;
  const scenario = loadBuiltInLesson(name);
  if ("problem" in scenario) throw new Error(scenario.problem);
  factsByName.set(name, scenario.lesson.metadata);
  return scenario.lesson.metadata;
}
