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
import { intention } from "../../../controllers/intentions/intention.ts";
import { playLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { leaveLessons, replaceRun } from "../../../controllers/runLifecycle.ts";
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
  return commandsToActions(clearScriptMarks({ config, commands }).commands, config).map((action) =>
    JSON.stringify(action),
  );
}

/** True when `current` has the configuration and all commands of `earlier`, so that the scenes still fit. */
function continuesRun(earlier: RunInputs, current: RunInputs): boolean {
  if (inputsDigest({ ...earlier, commands: [] }) !== inputsDigest({ ...current, commands: [] })) return false;
  const expected = serializeCommands(earlier);
  let matched = 0;
  for (const text of serializeCommands(current)) if (text === expected[matched]) matched += 1;
  return matched === expected.length;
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
  const metadata = { ...lesson.metadata, chapter: undefined, lecture: undefined };
  return { id: createRandomId(), title, metadata, scenes, until, inputs, place: 0 };
}

function createDraft(inputs: RunInputs): LessonDraft {
  const number = loadStoredLessons().length + 1;
  return createLessonDraft(createRandomId(), number === 1 ? "My lesson" : `My lesson ${number}`, inputs);
}

/**
 * Adds a scene at the current time. It goes into the current draft if that belongs to this run, otherwise into a copy
 * of the lesson being played, or else into a new lesson.
 */
export const addScene = intention(async (turn): Promise<void> => {
  const { run, session, store } = turn;
  await run.pause();
  const current = await session.inputs();
  const inputs = clearScriptMarks(current.inputs);
  const { lessonDraft, scenario } = store.getState();
  const existing = lessonDraft !== undefined && continuesRun(lessonDraft.inputs, inputs) ? lessonDraft : undefined;
  const draft = existing ?? (scenario && copyAsDraft(scenario, inputs)) ?? createDraft(inputs);
  store.getState().editDraft(withSceneAt({ ...draft, inputs }, roundSceneTime(inputs, current.at)));
  if (existing === undefined && lessonDraft !== undefined) {
    store
      .getState()
      .notify(`“${lessonDraft.title}” uses a different run and is saved in Lessons. This is a new lesson.`);
  }
  store.getState().openDialog({ kind: "ownLesson" });
});

/** Any commands added to the lesson's run since the editor closed become part of the lesson. */
export const reopenLessonEditor = intention(async (turn): Promise<void> => {
  const { run, session, store } = turn;
  const { lessonDraft, scenario } = store.getState();
  if (lessonDraft === undefined) return;
  if (scenario?.name === lessonDraft.id) return await leaveLessons(turn);
  await run.pause();
  const inputs = clearScriptMarks((await session.inputs()).inputs);
  if (continuesRun(lessonDraft.inputs, inputs)) store.getState().editDraft({ ...lessonDraft, inputs });
  store.getState().openDialog({ kind: "ownLesson" });
});

function toPlayableLesson(draft: LessonDraft) {
  const { id, title, metadata, scenes, until, inputs } = draft;
  const lesson = { metadata, scenes, until };
  return {
    name: id,
    title,
    about: metadata.question,
    inputs: markAllScripted(inputs),
    at: lessonStartTime(draft),
    speed: 1,
    lesson,
  };
}

/** Previews the lesson. The editor reopens when the user leaves it. */
export async function playDraft(services: AppServices, draft: LessonDraft): Promise<void> {
  services.store.getState().closeDialog();
  await playLesson(services, toPlayableLesson(draft));
}

export function draftToScenarioText(lesson: LessonDraft): string {
  return `${JSON.stringify(lessonToScenario(lesson.inputs, lesson), undefined, 2)}\n`;
}

/** Converts the draft to the content of a share link. */
export function draftToRunContent(draft: LessonDraft): RunContent {
  const scenario = toPlayableLesson(draft);
  return serializeLesson(scenario, scenario.lesson);
}

/** Saves the lesson in this browser, or deletes it if it has no scenes. Returns an error message on failure. */
export function saveLesson(lesson: LessonDraft): string | undefined {
  if (lesson.scenes.length > 0) return storeLesson({ id: lesson.id, text: draftToScenarioText(lesson) });
  deleteStoredLesson(lesson.id);
  return undefined;
}

/** Opens a saved lesson and its run in the editor. `data` holds its vectors if the user has just imported them. */
export const editSavedLesson = intention(async (turn, stored: StoredLesson, data?: ImportedDataset): Promise<void> => {
  const { id, text } = stored;
  await loadWordVectorsIfNeeded(text);
  const parsed = parseScenarioRun(text, id, data === undefined ? {} : { data });
  const { notify } = turn.store.getState();
  if ("problem" in parsed) {
    if (parsed.requiredDataset === undefined) return notify(parsed.problem);
    const resume = (dataset: ImportedDataset): Promise<void> => editSavedLesson(turn, stored, dataset);
    await openWithVectors(turn, { sourceName: "This lesson", data: parsed.requiredDataset, resume });
    return;
  }
  const { title, lesson, at } = parsed;
  if (lesson === undefined) return notify(`“${title}” has no scenes.`);
  const unsupported = whyUnsupported("lessonEditor", parsed.inputs.config);
  if (unsupported !== undefined) return notify(unsupported);
  const inputs = clearScriptMarks(parsed.inputs);
  if (!(await replaceRun(turn, { inputs, at }, `Opened the run for “${title}”. Undo restores your run.`))) return;
  await turn.run.pause();
  const { metadata, scenes, until } = lesson;
  turn.store.getState().editDraft({ id, title, metadata, scenes, until, inputs, place: 0 });
  turn.store.getState().openDialog({ kind: "ownLesson" });
});
