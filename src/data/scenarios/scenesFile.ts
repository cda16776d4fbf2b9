import { between, type Micros, seconds, ZERO } from "../../base/units.ts";
import type { LessonFacts, Scene } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { untilOf } from "./defaults.ts";
import { durationText } from "./duration.ts";
import { asMachine } from "./names.ts";
import { scenarioOf } from "./scenarioOf.ts";
import { lesson as lessonForm, type SceneFile, scene } from "./sceneSchema.ts";
import type { ScenarioFile } from "./schema.ts";
import { withoutMarks } from "./script.ts";

const LEAD_IN = seconds(2);

/** The description and the scenes that make a run a lesson. */
export interface LessonPart {
  readonly title: string;
  readonly facts: LessonFacts;
  readonly scenes: readonly Scene[];
  /** The instant at which the lesson's run ends. Events that a scene waits for have to happen before it. */
  readonly until: Micros;
}

/** The lesson of a checked file; undefined when the description or the scenes are missing. */
export function lessonPartOf({ title = "", lesson, scenes, ...file }: ScenarioFile): LessonPart | undefined {
  if (lesson === undefined || scenes === undefined) return undefined;
  return { title, facts: lessonForm.read(lesson), scenes: scenes.map(scene.read), until: untilOf(file) };
}

function lookingAtMachine<Part extends { readonly look?: string | undefined }>(part: Part): Part {
  return part.look === undefined ? part : { ...part, look: asMachine(part.look) };
}

function ofMachines(file: SceneFile): SceneFile {
  const { ask } = file;
  if (ask === undefined) return lookingAtMachine(file);
  const wrong = ask.wrong?.map(lookingAtMachine);
  return { ...lookingAtMachine(file), ask: { ...lookingAtMachine(ask), ...(wrong === undefined ? {} : { wrong }) } };
}

/** The keys that turn the scenario file of a run into a lesson. `hasShards` is true for a store of shards. */
export function lessonKeys({ title, facts, scenes, until }: LessonPart, hasShards = false): Partial<ScenarioFile> {
  const files = scenes.map(scene.write);
  return {
    ...(title === "" ? {} : { title }),
    lesson: lessonForm.write(facts),
    scenes: hasShards ? files.map(ofMachines) : files,
    until: durationText(until),
  };
}

/** The instant at which the app opens a lesson: shortly before its first scene. */
export function beginningOf({ scenes }: Pick<LessonPart, "scenes">): Micros {
  const first = scenes[0]?.at;
  return typeof first === "number" && first > LEAD_IN ? between(LEAD_IN, first) : ZERO;
}

/** The scenario file of a lesson. No command is marked as script: opening the file makes all commands the script. */
export function lessonScenario(inputs: RunInputs, lesson: LessonPart): ScenarioFile {
  return {
    ...scenarioOf(withoutMarks(inputs), { at: beginningOf(lesson), speed: 1 }),
    ...lessonKeys(lesson, inputs.config.shards !== undefined),
  };
}
