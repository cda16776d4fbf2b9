/** Saves the user's progress in a lesson together with the run, and restores it. */

import { deepEqual } from "../../../../base/equality.ts";
import type { RunContent, SavedLessonProgress } from "../../../../data/link/runContent.ts";
import { keepOnlyScripted } from "../../../../data/scenarios/actions/scriptedCommands.ts";
import { lessonStartTime } from "../../../../data/scenarios/lessons/lessonFile.ts";
import { searchTextField } from "../../../../model/protocol/commands.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import type { ResumePoint } from "../../../controllers/lessons/lessonPlayback.ts";
import {
  createLessonProgress,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import type { LoadedLesson, LoadedScenario } from "../../../store/lessons/lessonState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { loadBuiltInLesson } from "./builtInLessons.ts";

function toSavedScene({ sceneIndex, step, guesses }: ResumePoint): SavedLessonProgress {
  return { at: sceneIndex, step: step === "answered" || step === "over" ? step : "stop", guesses };
}

function fromSavedScene({ at, step, guesses }: SavedLessonProgress): ResumePoint {
  return { sceneIndex: at, step: step === "stop" ? "coming" : step === "free" ? "over" : step, guesses };
}

/** A side run saves only the name of its lesson, which may have come from a link with its choices in another order. */
function toBuiltInChoices({ scenario, progress }: NonNullable<LoadedScenario["suspendedLesson"]>): LessonProgress {
  const builtIn = loadBuiltInLesson(scenario.name);
  if ("problem" in builtIn) return progress;
  const guesses = progress.guesses.map((guess, index) => {
    const [savedQuestion, currentQuestion] = [progress.lesson.scenes[index]?.ask, builtIn.lesson.scenes[index]?.ask];
    if (typeof guess !== "number" || savedQuestion?.kind !== "choose" || currentQuestion?.kind !== "choose")
      return guess;
    const position = currentQuestion.choices.findIndex(({ is }) => deepEqual(is, savedQuestion.choices[guess]?.is));
    return position < 0 ? undefined : position;
  });
  return { ...progress, guesses };
}

/** Adds the open puzzle, or the progress in the current lesson, to a run that is about to be saved. */
export function attachLessonProgress(content: RunContent, state: ViewState): RunContent {
  const { scenario } = state;
  const progress = selectLessonProgress(state);
  const suspendedLesson = scenario?.suspendedLesson;
  if (scenario === undefined) return content;
  if (scenario.puzzle !== undefined) return { ...content, puzzle: scenario.puzzle };
  if (progress === undefined) {
    if (suspendedLesson === undefined || scenario.lesson !== undefined) return content;
    const lesson = { ...suspendedLesson.progress.lesson, title: scenario.title };
    return { ...content, lessonDefinition: lesson, scene: { ...toSavedScene(suspendedLesson.progress), step: "free" } };
  }
  const lessonContent = {
    ...content,
    lessonDefinition: { ...progress.lesson, title: scenario.title },
    scene: toSavedScene(progress),
  };
  return suspendedLesson === undefined
    ? lessonContent
    : {
        ...lessonContent,
        parentLesson: { lesson: suspendedLesson.scenario.name, scene: toSavedScene(toBuiltInChoices(suspendedLesson)) },
      };
}

/** A lesson with its saved progress (`left`), which is undefined if the user was in the sandbox. */
export type RestoredLesson =
  | { readonly scenario: LoadedLesson; readonly left: ResumePoint }
  | { readonly scenario: LoadedScenario; readonly left: undefined };

function restorePlayState({ lesson }: LoadedLesson, scene: SavedLessonProgress): LessonProgress {
  return { ...createLessonProgress(lesson, []), ...fromSavedScene(scene) };
}

/** Restores the lesson that this side run belongs to, if that lesson still exists. */
function restoreParentLesson({ parentLesson }: RunContent): Pick<LoadedScenario, "suspendedLesson"> {
  if (parentLesson === undefined) return {};
  const scenario = loadBuiltInLesson(parentLesson.lesson);
  return "problem" in scenario
    ? {}
    : { suspendedLesson: { scenario, progress: restorePlayState(scenario, parentLesson.scene) } };
}

/** Runs saved before model version 6 have no text in their search commands, so copy it from the built-in lesson. */
function restoreSearchTexts(inputs: RunInputs, name: string | undefined): RunInputs {
  const currentLesson = name === undefined ? undefined : loadBuiltInLesson(name);
  if (currentLesson === undefined || "problem" in currentLesson) return inputs;
  const commands = inputs.commands.map((entry) => {
    const { at, command } = entry;
    if (command.kind !== "search" || command.text !== undefined) return entry;
    const [text] = currentLesson.inputs.commands.flatMap(({ at: commandAt, command: original }) =>
      commandAt === at && original.kind === "search" && original.client === command.client ? [original.text] : [],
    );
    return { ...entry, command: { ...command, ...searchTextField(text) } };
  });
  return { ...inputs, commands };
}

/** The lesson that was saved with a run; undefined when there is none. */
export function restoreSavedLesson(content: RunContent): RestoredLesson | undefined {
  const { lessonDefinition: lesson, scene, inputs } = content;
  if (lesson === undefined || scene === undefined) return undefined;
  const { title, metadata } = lesson;
  const scenario = {
    name: content.lesson ?? title,
    title,
    about: metadata.question,
    inputs: restoreSearchTexts(keepOnlyScripted(inputs), content.lesson),
    at: lessonStartTime(lesson),
    speed: 1,
    lesson,
  };
  if (scene.step !== "free")
    return { scenario: { ...scenario, ...restoreParentLesson(content) }, left: fromSavedScene(scene) };
  const sandboxScenario = { ...scenario, about: metadata.tryThis, lesson: undefined };
  return {
    scenario: { ...sandboxScenario, suspendedLesson: { scenario, progress: restorePlayState(scenario, scene) } },
    left: undefined,
  };
}
