/** Saves the user's progress in a lesson together with the run, and restores it. */
import { deepEqual } from "../../../../base/equality.ts";
import type { RunContent, SavedLessonProgress } from "../../../../data/link/runContent.ts";
import { keepOnlyScripted } from "../../../../data/scenarios/actions/scriptedCommands.ts";
import { lessonStartTime } from "../../../../data/scenarios/lessons/lessonFile.ts";
import { searchTextField } from "../../../../model/protocol/commands.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import {
  createLessonProgress,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../store/uiState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { type LoadedLesson, loadBuiltInLesson } from "./builtInLessons.ts";
import type { ResumePoint } from "./lessonPlayback.ts";

function toSavedScene({ at, step, guesses }: ResumePoint): SavedLessonProgress {
  return { at, step: step === "answered" || step === "over" ? step : "stop", guesses };
}

function fromSavedScene({ at, step, guesses }: SavedLessonProgress): ResumePoint {
  return { at, step: step === "stop" ? "coming" : step === "free" ? "over" : step, guesses };
}

/** A side run saves only the name of its lesson, which may have come from a link with its choices in another order. */
function toBuiltInChoices({ lesson, left }: NonNullable<LoadedScenario["within"]>): LessonProgress {
  const builtIn = loadBuiltInLesson(lesson.name);
  if ("problem" in builtIn) return left;
  const guesses = left.guesses.map((guess, at) => {
    const [asked, today] = [left.chapter.scenes[at]?.ask, builtIn.chapter.scenes[at]?.ask];
    if (typeof guess !== "number" || asked?.kind !== "choose" || today?.kind !== "choose") return guess;
    const position = today.choices.findIndex(({ is }) => deepEqual(is, asked.choices[guess]?.is));
    return position < 0 ? undefined : position;
  });
  return { ...left, guesses };
}

/** Adds the open puzzle, or the progress in the current lesson, to a run that is about to be saved. */
export function attachLessonProgress(content: RunContent, state: ViewState): RunContent {
  const { lesson } = state;
  const progress = selectLessonProgress(state);
  const within = lesson?.within;
  if (lesson === undefined) return content;
  if (lesson.puzzle !== undefined) return { ...content, puzzle: lesson.puzzle };
  if (progress === undefined) {
    if (within === undefined || lesson.chapter !== undefined) return content;
    const chapter = { ...within.left.chapter, title: lesson.title };
    return { ...content, chapter, scene: { ...toSavedScene(within.left), step: "free" } };
  }
  const own = { ...content, chapter: { ...progress.chapter, title: lesson.title }, scene: toSavedScene(progress) };
  return within === undefined
    ? own
    : { ...own, within: { lesson: within.lesson.name, scene: toSavedScene(toBuiltInChoices(within)) } };
}

/** A lesson with its saved progress (`left`), which is undefined if the user was in the sandbox. */
export type RestoredLesson =
  | { readonly lesson: LoadedLesson; readonly left: ResumePoint }
  | { readonly lesson: LoadedScenario; readonly left: undefined };

function restorePlayState({ chapter }: LoadedLesson, scene: SavedLessonProgress): LessonProgress {
  return { ...createLessonProgress(chapter, []), ...fromSavedScene(scene) };
}

/** Restores the lesson that this side run belongs to, if that lesson still exists. */
function restoreParentLesson({ within }: RunContent): Pick<LoadedScenario, "within"> {
  if (within === undefined) return {};
  const lesson = loadBuiltInLesson(within.lesson);
  return "problem" in lesson ? {} : { within: { lesson, left: restorePlayState(lesson, within.scene) } };
}

/** Runs saved before model version 6 have no text in their search commands, so copy it from the built-in lesson. */
function restoreSearchTexts(inputs: RunInputs, name: string | undefined): RunInputs {
  const today = name === undefined ? undefined : loadBuiltInLesson(name);
  if (today === undefined || "problem" in today) return inputs;
  const commands = inputs.commands.map((timed) => {
    const { at, command } = timed;
    if (command.kind !== "search" || command.text !== undefined) return timed;
    const [text] = today.inputs.commands.flatMap(({ at: then, command: known }) =>
      then === at && known.kind === "search" && known.client === command.client ? [known.text] : [],
    );
    return { ...timed, command: { ...command, ...searchTextField(text) } };
  });
  return { ...inputs, commands };
}

/** The lesson that was saved with a run; undefined when there is none. */
export function restoreSavedLesson(content: RunContent): RestoredLesson | undefined {
  const { chapter, scene, inputs } = content;
  if (chapter === undefined || scene === undefined) return undefined;
  const { title, facts } = chapter;
  const lesson = {
    name: content.lesson ?? title,
    title,
    about: facts.question,
    inputs: restoreSearchTexts(keepOnlyScripted(inputs), content.lesson),
    at: lessonStartTime(chapter),
    speed: 1,
    chapter,
  };
  if (scene.step !== "free")
    return { lesson: { ...lesson, ...restoreParentLesson(content) }, left: fromSavedScene(scene) };
  const free = { ...lesson, about: facts.tryThis, chapter: undefined };
  return { lesson: { ...free, within: { lesson, left: restorePlayState(lesson, scene) } }, left: undefined };
}
