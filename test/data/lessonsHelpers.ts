import { lessonNames } from "../../src/data/lessons/catalog.ts";
import { findLessonFile } from "../../src/data/lessons/lessonIndex.ts";
import { checkScenario, compileScenario, type Scenario } from "../../src/data/scenarios/scenario.ts";

/** Throws if the lesson's file is invalid. */
export function compileLesson(
  name: string,
  seed?: number,
  change: (file: object) => object = (file) => file,
): Scenario {
  const file = findLessonFile(name);
  const checked = checkScenario(change(typeof file === "object" && file !== null ? file : {}));
  const made = checked.ok ? compileScenario(checked.value, { seed }) : checked;
  if (!made.ok) throw new Error(`${name}: ${made.problem}`);
  return made.value;
}

/** Every lesson and its follow-up. */
export const ALL = lessonNames.flatMap((name) => [name, `again/${name}`]);
