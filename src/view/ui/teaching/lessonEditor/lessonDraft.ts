/**
 * Operations on a user-written lesson: adding scenes, previewing, saving and exporting. Answers are never stored. They
 * are computed from the run each time the lesson is edited or played.
 */

import type { RunContent } from "../../../../data/link/runContent.ts";
import { commandsToActions } from "../../../../data/scenarios/actions/commandsToActions.ts";
import { clearScriptMarks, markAllScripted } from "../../../../data/scenarios/actions/scriptedCommands.ts";
import { inputsDigest } from "../../../../data/scenarios/exportScenario.ts";
import { lessonStartTime, lessonToScenario } from "../../../../data/scenarios/lessons/lessonFile.ts";
import { whyUnsupported } from "../../../../model/protocol/config/features.ts";
import type { ImportedDataset } from "../../../../model/protocol/dataset.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import { playLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { leaveLessons, startRun } from "../../../controllers/runLifecycle.ts";
import {
  deleteStoredLesson,
  loadStoredLessons,
  type StoredLesson,
  storeLesson,
} from "../../../storage/lessonStorage.ts";
import { createRandomId } from "../../../storage/tabId.ts";
import {
  createLessonDraft,
  type LessonDraft,
  roundSceneTime,
  withSceneAt,
} from "../../../store/lessons/lessonDraft.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import { openWithVectors } from "../../files/importVectors/storedVectors.ts";
import { loadWordVectorsIfNeeded, parseScenarioRun } from "../../files/scenarios/scenarioFiles.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { serializeLesson } from "../lessons/lessonSerialization.ts";

/** The commands of a run as texts, which can be compared with another run's commands. */
function serializeCommands({ commands, config }: RunInputs): readonly string[] {
  return commandsToActions(clearScriptMarks({ modelVersion: 0, config, commands }).commands, config).map((one) =>
    JSON.stringify(one),
  );
}

/** True when `now` has the configuration and all commands of `earlier`, so that the scenes still fit. */
function continuesRun(earlier: RunInputs, now: RunInputs): boolean {
  if (inputsDigest({ ...earlier, commands: [] }) !== inputsDigest({ ...now, commands: [] })) return false;
  const wanted = serializeCommands(earlier);
  let found = 0;
  for (const text of serializeCommands(now)) if (text === wanted[found]) found += 1;
  return found === wanted.length;
}

/** Returns the open run's inputs, or undefined if they match the lesson's. */
export async function getInputsIfDifferent(
  { session }: AppServices,
  lesson: LessonDraft,
): Promise<RunInputs | undefined> {
  const { inputs } = await session.inputs();
  return inputsDigest(inputs) === inputsDigest(lesson.inputs) ? undefined : clearScriptMarks(inputs);
}

function copyAsDraft({ title, lesson }: LoadedScenario, inputs: RunInputs): LessonDraft | undefined {
  if (lesson === undefined) return undefined;
  const { scenes, until } = lesson;
  const facts = { ...lesson.facts, chapter: undefined, lecture: undefined };
  return { id: createRandomId(), title, facts, scenes, until, inputs, place: 0 };
}

function createDraft(inputs: RunInputs): LessonDraft {
  const number = loadStoredLessons().length + 1;
  return createLessonDraft(createRandomId(), number === 1 ? "My lesson" : `My lesson ${number}`, inputs);
}

/**
 * Adds a scene at the current time. It goes into the current draft if that belongs to this run, otherwise into a copy
 * of the lesson being played, or else into a new lesson.
 */
export async function addScene({ session, store }: AppServices): Promise<void> {
  await session.pause();
  const open = await session.inputs();
  const inputs = clearScriptMarks(open.inputs);
  const { lessonDraft, scenario } = store.getState();
  const made = lessonDraft !== undefined && continuesRun(lessonDraft.inputs, inputs) ? lessonDraft : undefined;
  const begun = made ?? (scenario && copyAsDraft(scenario, inputs)) ?? createDraft(inputs);
  store.getState().editDraft(withSceneAt({ ...begun, inputs }, roundSceneTime(inputs, open.at)));
  if (made === undefined && lessonDraft !== undefined) {
    store
      .getState()
      .notify(`“${lessonDraft.title}” uses a different run and is saved in Lessons. This is a new lesson.`);
  }
  store.getState().openDialog({ kind: "ownLesson" });
}

/** Any commands added to the lesson's run since the editor closed become part of the lesson. */
export async function reopenLessonEditor(services: AppServices): Promise<void> {
  const { session, store } = services;
  const { lessonDraft, scenario } = store.getState();
  if (lessonDraft === undefined) return;
  if (scenario?.name === lessonDraft.id) return await leaveLessons(services);
  await session.pause();
  const inputs = clearScriptMarks((await session.inputs()).inputs);
  if (continuesRun(lessonDraft.inputs, inputs)) store.getState().editDraft({ ...lessonDraft, inputs });
  store.getState().openDialog({ kind: "ownLesson" });
}

function toPlayableLesson(own: LessonDraft) {
  const { id, title, facts, scenes, until, inputs } = own;
  const lesson = { facts, scenes, until };
  return {
    name: id,
    title,
    about: facts.question,
    inputs: markAllScripted(inputs),
    at: lessonStartTime(own),
    speed: 1,
    lesson,
  };
}

/** Previews the lesson. The editor reopens when the user leaves it. */
export async function playDraft(services: AppServices, own: LessonDraft): Promise<void> {
  services.store.getState().closeDialog();
  await playLesson(services, toPlayableLesson(own));
}

export function draftToScenarioText(lesson: LessonDraft): string {
  return `${JSON.stringify(lessonToScenario(lesson.inputs, lesson), undefined, 2)}\n`;
}

/** Converts the draft to the content of a share link. */
export function draftToRunContent(own: LessonDraft): RunContent {
  const scenario = toPlayableLesson(own);
  return serializeLesson(scenario, scenario.lesson);
}

/** Saves the lesson in this browser, or deletes it if it has no scenes. Returns an error message on failure. */
export function saveLesson(lesson: LessonDraft): string | undefined {
  if (lesson.scenes.length > 0) return storeLesson({ id: lesson.id, text: draftToScenarioText(lesson) });
  deleteStoredLesson(lesson.id);
  return undefined;
}

/** Opens a saved lesson and its run in the editor. `data` holds its vectors if the user has just imported them. */
export async function editSavedLesson(
  services: AppServices,
  kept: StoredLesson,
  data?: ImportedDataset,
): Promise<void> {
  const { id, text } = kept;
  await loadWordVectorsIfNeeded(text);
  const found = parseScenarioRun(text, id, data === undefined ? {} : { data });
  const { notify } = services.store.getState();
  if ("problem" in found) {
    if (found.wanted === undefined) return notify(found.problem);
    const goOn = (loaded: ImportedDataset) => editSavedLesson(services, kept, loaded);
    await openWithVectors(services, { by: "This lesson", data: found.wanted, goOn });
    return;
  }
  const { title, lesson, at } = found;
  if (lesson === undefined) return notify(`“${title}” has no scenes.`);
  const unsupported = whyUnsupported("lessonEditor", found.inputs.config);
  if (unsupported !== undefined) return notify(unsupported);
  const inputs = clearScriptMarks(found.inputs);
  await startRun(services, inputs, at, `Opened the run for “${title}”. Undo restores your run.`);
  await services.session.pause();
  const { facts, scenes, until } = lesson;
  services.store.getState().openDraftInEditor({ id, title, facts, scenes, until, inputs, place: 0 });
}
