/** Saves the progress in a lesson together with the run, and reads it again. */
import type { KeptScene, RunContent } from "../../../data/link/content.ts";
import { beginningOf } from "../../../data/scenarios/scenesFile.ts";
import { scriptAlone } from "../../../data/scenarios/script.ts";
import { keptWords } from "../../../model/protocol/commands.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { beginCourse, type CoursePlay, playOf } from "../../store/course.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { type ChapterLesson, chapterLesson } from "./chapters.ts";
import type { CourseLeft } from "./playing.ts";

/** The progress in a lesson in the form in which it is saved. */
function keptScene({ at, step, guesses }: CourseLeft): KeptScene {
  return { at, step: step === "answered" || step === "over" ? step : "stop", guesses };
}

/** The saved progress in the form in which the lesson continues. */
function leftAt({ at, step, guesses }: KeptScene): CourseLeft {
  return { at, step: step === "stop" ? "coming" : step === "free" ? "over" : step, guesses };
}

/** The saved run `content` with its puzzle, or the progress in the open lesson or in the lesson that a free run interrupts. */
export function withPlace(content: RunContent, state: ViewState): RunContent {
  const { lesson } = state;
  const play = playOf(state);
  const within = lesson?.within;
  if (lesson === undefined) return content;
  if (lesson.puzzle !== undefined) return { ...content, puzzle: lesson.puzzle };
  if (play === undefined) {
    if (within === undefined || lesson.chapter !== undefined) return content;
    const chapter = { ...within.left.chapter, title: lesson.title };
    return { ...content, chapter, scene: { ...keptScene(within.left), step: "free" } };
  }
  const own = { ...content, chapter: { ...play.chapter, title: lesson.title }, scene: keptScene(play) };
  return within === undefined ? own : { ...own, within: { lesson: within.lesson.name, scene: keptScene(within.left) } };
}

/** A lesson and the saved progress in it. `left` is undefined when the person was in a free run. */
export type LessonLeft =
  | { readonly lesson: ChapterLesson; readonly left: CourseLeft }
  | { readonly lesson: Lesson; readonly left: undefined };

function playLeft({ chapter }: ChapterLesson, scene: KeptScene): CoursePlay {
  return { ...beginCourse(chapter, []), ...leftAt(scene) };
}

/** The chapter that was interrupted to ask its question about this run, if that chapter still exists. */
function withinOf({ within }: RunContent): Pick<Lesson, "within"> {
  if (within === undefined) return {};
  const lesson = chapterLesson(within.lesson);
  return "problem" in lesson ? {} : { within: { lesson, left: playLeft(lesson, within.scene) } };
}

/** The searches of a kept chapter with their words. Versions before model 6 kept none, and took them from the chapter. */
function withWords(inputs: RunInputs, name: string | undefined): RunInputs {
  const today = name === undefined ? undefined : chapterLesson(name);
  if (today === undefined || "problem" in today) return inputs;
  const commands = inputs.commands.map((timed) => {
    const { at, command } = timed;
    if (command.kind !== "search" || command.text !== undefined) return timed;
    const [text] = today.inputs.commands.flatMap(({ at: then, command: known }) =>
      then === at && known.kind === "search" && known.client === command.client ? [known.text] : [],
    );
    return { ...timed, command: { ...command, ...keptWords(text) } };
  });
  return { ...inputs, commands };
}

/** The lesson that was saved with a run; undefined when there is none. */
export function lessonLeftIn(content: RunContent): LessonLeft | undefined {
  const { chapter, scene, inputs } = content;
  if (chapter === undefined || scene === undefined) return undefined;
  const { title, facts } = chapter;
  const lesson = {
    name: content.lesson ?? title,
    title,
    about: facts.question,
    inputs: withWords(scriptAlone(inputs), content.lesson),
    at: beginningOf(chapter),
    speed: 1,
    chapter,
  };
  if (scene.step !== "free") return { lesson: { ...lesson, ...withinOf(content) }, left: leftAt(scene) };
  const free = { ...lesson, about: facts.tryThis, chapter: undefined };
  return { lesson: { ...free, within: { lesson, left: playLeft(lesson, scene) } }, left: undefined };
}
