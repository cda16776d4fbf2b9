/** Converts between a lesson and its scenario file. */
import { type Micros, seconds, timeBetween, ZERO } from "../../../base/units.ts";
import type { LessonMetadata, Scene } from "../../../model/protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { serializeDuration } from "../../formats/duration.ts";
import { clearScriptMarks } from "../actions/scriptedCommands.ts";
import { scenarioEndTime } from "../config/defaults.ts";
import { runToScenario } from "../exportScenario.ts";
import { toMachineName } from "../parsing/modelNames.ts";
import type { ScenarioFile } from "../schema.ts";
import { lessonCodec as lessonForm, type SceneFile, sceneCodec } from "./sceneSchema.ts";

const LEAD_IN = seconds(2);

/** The description and the scenes that make a run a lesson. */
export interface LessonDefinition {
  readonly title: string;
  readonly metadata: LessonMetadata;
  readonly scenes: readonly Scene[];
  /** When the run ends. Events that scenes wait for must happen before this. */
  readonly until: Micros;
}

/** The lesson of a checked file; undefined when the description or the scenes are missing. */
export function decodeLesson({ title = "", lesson, scenes, ...file }: ScenarioFile): LessonDefinition | undefined {
  if (lesson === undefined || scenes === undefined) return undefined;
  return {
    title,
    metadata: lessonForm.read(lesson),
    scenes: scenes.map(sceneCodec.read),
    until: scenarioEndTime(file),
  };
}

function withMachineHighlight<Part extends { readonly look?: string | undefined }>(part: Part): Part {
  return part.look === undefined ? part : { ...part, look: toMachineName(part.look) };
}

function withMachineNames(file: SceneFile): SceneFile {
  const { ask } = file;
  if (ask === undefined) return withMachineHighlight(file);
  const wrong = ask.wrong?.map(withMachineHighlight);
  return {
    ...withMachineHighlight(file),
    ask: { ...withMachineHighlight(ask), ...(wrong === undefined ? {} : { wrong }) },
  };
}

/** Returns the options that turn a run's scenario file into a lesson. */
export function encodeLesson(
  { title, metadata, scenes, until }: LessonDefinition,
  hasShards = false,
): Partial<ScenarioFile> {
  const files = scenes.map(sceneCodec.write);
  return {
    ...(title === "" ? {} : { title }),
    lesson: lessonForm.write(metadata),
    scenes: hasShards ? files.map(withMachineNames) : files,
    until: serializeDuration(until),
  };
}

/** The app opens a lesson shortly before its first scene. */
export function lessonStartTime({ scenes }: Pick<LessonDefinition, "scenes">): Micros {
  const firstTime = scenes[0]?.at;
  return typeof firstTime === "number" && firstTime > LEAD_IN ? timeBetween(LEAD_IN, firstTime) : ZERO;
}

/** The scenario file of a lesson. No command is marked as script: opening the file makes all commands the script. */
export function lessonToScenario(inputs: RunInputs, lesson: LessonDefinition): ScenarioFile {
  return {
    ...runToScenario(clearScriptMarks(inputs), { at: lessonStartTime(lesson), speed: 1 }),
    ...encodeLesson(lesson, inputs.config.shards !== undefined),
  };
}
