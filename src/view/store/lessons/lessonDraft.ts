/** The lesson that a user is writing in the editor, with immutable operations on its scenes. */
import { addTime, type Micros, maxTime, micros, seconds } from "../../../base/units.ts";
import type { LessonMetadata, Scene } from "../../../model/protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";

export interface LessonDraft {
  /** Unique name of the lesson in the list of lessons. */
  readonly id: string;
  readonly title: string;
  readonly metadata: LessonMetadata;
  readonly scenes: readonly Scene[];
  readonly inputs: RunInputs;
  /** When the lesson's run ends. */
  readonly until: Micros;
  /** Position of the scene that is open in the editor, from 0. */
  readonly place: number;
}

/** How far past a scene to look for the event that it waits for. */
const EVENT_LOOKAHEAD = seconds(10);

export function createLessonDraft(id: string, title: string, inputs: RunInputs): LessonDraft {
  const metadata = { chapter: undefined, question: "", minutes: 5, lecture: undefined, takeHome: "", tryThis: "" };
  return { id, title, metadata, scenes: [], inputs, until: micros(0), place: 0 };
}

/** Rounds a scene's time to whole milliseconds, keeping it after any commands already executed at `at`. */
export function roundSceneTime({ commands }: RunInputs, at: Micros): Micros {
  const isDone = commands.some((timed) => timed.at === at);
  const next = Math.ceil(at / 1_000);
  return micros(Math.max(0, isDone ? next : next - 1) * 1_000);
}

/** Inserts a scene at time `at`, in chronological order, and selects it. */
export function withSceneAt(lesson: LessonDraft, at: Micros): LessonDraft {
  const scene: Scene = { at, say: "", look: undefined, speed: 1, figure: undefined, notes: "", ask: undefined };
  const place = lesson.scenes.findLastIndex((other) => typeof other.at !== "number" || other.at <= at) + 1;
  const scenes = lesson.scenes.toSpliced(place, 0, scene);
  return { ...lesson, scenes, place, until: maxTime(lesson.until, addTime(at, EVENT_LOOKAHEAD)) };
}

export function withScene(lesson: LessonDraft, index: number, scene: Scene): LessonDraft {
  return { ...lesson, scenes: lesson.scenes.with(index, scene) };
}

export function withoutScene(lesson: LessonDraft, index: number): LessonDraft {
  const scenes = lesson.scenes.toSpliced(index, 1);
  const openIndex = lesson.place > index ? lesson.place - 1 : lesson.place;
  return { ...lesson, scenes, place: Math.max(0, Math.min(openIndex, scenes.length - 1)) };
}

/** The lesson with the scene at position `index` moved up or down by one. The editor opens that scene. */
export function withSceneMoved(lesson: LessonDraft, index: number, offset: -1 | 1): LessonDraft {
  const [scene, neighbour] = [lesson.scenes[index], lesson.scenes[index + offset]];
  if (scene === undefined || neighbour === undefined) return lesson;
  return { ...withScene(withScene(lesson, index + offset, scene), index, neighbour), place: index + offset };
}

/** Moves a scene to another time. A fixed reveal time shifts by the same amount. */
export function retimeScene(scene: Scene, from: Micros, at: Micros): Scene {
  const { ask } = scene;
  const until = ask?.until;
  if (ask === undefined || typeof until !== "number") return { ...scene, at };
  return { ...scene, at, ask: { ...ask, until: micros(Math.max(at, until + at - from)) } };
}

/** Lists the required texts that the author has not filled in yet. */
export function listMissingTexts({ metadata, scenes }: LessonDraft): readonly string[] {
  const sceneGaps = scenes.flatMap(({ say, ask }, index) => {
    const sceneName = `Scene ${index + 1}`;
    const missing = [
      say === "" ? "its sentence" : "",
      ask?.words === "" ? "its question" : "",
      ask?.because === "" ? "why people give the tempting answer" : "",
      ask?.wrong?.some(({ fact }) => fact === "") ? "the fact that rules out a guess" : "",
      ask?.wrong?.some(({ trial }) => trial?.say === "") ? "the label of the link that tries a guess" : "",
      ask?.after === "" ? "the sentence after the answer" : "",
      ask?.kind === "choose" && ask.choices.some((choice) => choice.say === "") ? "the text of a choice" : "",
    ].filter((part) => part !== "");
    return missing.length === 0 ? [] : [`${sceneName} is missing ${missing.join(", ")}.`];
  });
  const missingFacts = [
    metadata.question === "" ? "the question for the catalog" : "",
    metadata.takeHome === "" ? "the takeaway" : "",
    metadata.tryThis === "" ? "something to try" : "",
  ].filter((part) => part !== "");
  return missingFacts.length === 0 ? sceneGaps : [...sceneGaps, `The lesson is missing ${missingFacts.join(", ")}.`];
}
