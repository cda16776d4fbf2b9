/**
 * Operations on a user-written lesson: adding scenes, previewing, saving and exporting. Answers are never stored. They
 * are computed from the run each time the lesson is edited or played.
 */

import type { RunContent } from "../../../../data/link/runContent.ts";
import { commandsToActions } from "../../../../data/scenarios/actions/commandsToActions.ts";
import { clearScriptMarks, markAllScripted } from "../../../../data/scenarios/actions/scriptedCommands.ts";
import { inputsDigest } from "../../../../data/scenarios/exportScenario.ts";
import { lessonStartTime, lessonToScenario } from "../../../../data/scenarios/lessons/lessonFile.ts";
import { parseScenarioText } from "../../../../data/scenarios/parsing/scenarioText.ts";
import { whyUnsupported } from "../../../../model/protocol/config/features.ts";
import { type ImportedDataset, isImportedDataset } from "../../../../model/protocol/dataset.ts";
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
import { loadUnfinishedLesson, markUnfinishedLesson } from "../../../storage/unfinishedLesson.ts";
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

/** The text of each lesson as this tab last read or wrote it, by id. Any other stored text is another tab's work. */
const knownTexts = new Map<string, string>();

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

function copyAsDraft(scenario: LoadedScenario): LessonDraft | undefined {
  const draft = toDraft(createRandomId(), scenario);
  return draft && { ...draft, metadata: { ...draft.metadata, chapter: undefined, lecture: undefined } };
}

function createDraft(inputs: RunInputs): LessonDraft {
  const number = loadStoredLessons().length + 1;
  return createLessonDraft(createRandomId(), number === 1 ? "My lesson" : `My lesson ${number}`, inputs);
}

function findStoredText(id: string): string | undefined {
  return loadStoredLessons().find((lesson) => lesson.id === id)?.text;
}

export function readTitle(text: string): string {
  const parsed = parseScenarioText(text);
  return (parsed.ok && parsed.value.title) || "Untitled";
}

function toDraft(id: string, { title, lesson, inputs }: LoadedScenario): LessonDraft | undefined {
  if (lesson === undefined) return undefined;
  const { metadata, scenes, until } = lesson;
  return { id, title, metadata, scenes, until, inputs: clearScriptMarks(inputs), place: 0 };
}

/** The draft of a stored lesson, if the run of `inputs` continues the lesson's run. */
async function restoreDraft({ id, text }: StoredLesson, inputs: RunInputs): Promise<LessonDraft | undefined> {
  await loadWordVectorsIfNeeded(text);
  const data = inputs.config.workload.dataset;
  const plain = parseScenarioRun(text, id);
  const needsOpenData = "problem" in plain && isImportedDataset(data) && plain.requiredDataset?.digest === data.digest;
  const parsed = needsOpenData ? parseScenarioRun(text, id, { data }) : plain;
  if ("problem" in parsed || !continuesRun(parsed.inputs, inputs)) return undefined;
  knownTexts.set(id, text);
  return toDraft(id, parsed);
}

/** Says what becomes of a lesson that the user has stopped writing. */
function describeLeftLesson(lesson: LessonDraft): string {
  const isSaved = knownTexts.get(lesson.id) === draftToScenarioText(lesson);
  return isSaved ? `“${lesson.title}” is saved in Lessons.` : `The latest changes to “${lesson.title}” were not saved.`;
}

/** Lets the next scene start a new lesson. */
export function finishDraft({ store }: AppServices, lesson: LessonDraft): void {
  markUnfinishedLesson(undefined);
  store.getState().closeDialog();
  store.getState().closeDraft();
  store.getState().notify(`${describeLeftLesson(lesson)} Your next scene will start a new lesson.`);
}

/**
 * Adds a scene at the current time. It goes into the current draft if that belongs to this run, otherwise into a copy
 * of the lesson being played, or else into a new lesson. If the lesson of an earlier visit belongs to another run, it
 * adds nothing and resolves to that lesson, so that the user can choose.
 */
export const addScene = intention(async (turn): Promise<StoredLesson | undefined> => {
  const { run, session, store } = turn;
  await run.pause();
  const current = await session.inputs();
  const inputs = clearScriptMarks(current.inputs);
  const { lessonDraft, scenario } = store.getState();
  const unfinished = lessonDraft === undefined ? loadUnfinishedLesson() : undefined;
  const previous = lessonDraft ?? (unfinished && (await restoreDraft(unfinished, inputs)));
  const existing = previous !== undefined && continuesRun(previous.inputs, inputs) ? previous : undefined;
  const draft = existing ?? (scenario && copyAsDraft(scenario));
  if (draft === undefined && unfinished !== undefined) return unfinished;
  const at = roundSceneTime(inputs, current.at);
  store.getState().editDraft(withSceneAt({ ...(draft ?? createDraft(inputs)), inputs }, at));
  if (existing === undefined && lessonDraft !== undefined)
    store.getState().notify(`This run is different, so this is a new lesson. ${describeLeftLesson(lessonDraft)}`);
  store.getState().openDialog({ kind: "ownLesson" });
  return undefined;
});

/** Any commands added to the lesson's run since the editor closed become part of the lesson. */
export const reopenLessonEditor = intention(async (turn): Promise<void> => {
  const { run, session, store } = turn;
  const { lessonDraft, scenario } = store.getState();
  if (lessonDraft !== undefined && scenario?.name === lessonDraft.id) return await leaveLessons(turn);
  const unfinished = loadUnfinishedLesson();
  const inputs = clearScriptMarks((await session.inputs()).inputs);
  const draft = lessonDraft ?? (unfinished && (await restoreDraft(unfinished, inputs)));
  if (draft === undefined)
    return unfinished ? await editSavedLesson(turn, unfinished) : turn.refuse("Add a scene first.");
  await run.pause();
  store.getState().editDraft(continuesRun(draft.inputs, inputs) ? { ...draft, inputs } : draft);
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

/** If saving would overwrite the work of another tab, returns a copy in which this tab can continue. */
export function copyIfChangedElsewhere(lesson: LessonDraft): LessonDraft | undefined {
  const [stored, known] = [findStoredText(lesson.id), knownTexts.get(lesson.id)];
  if (stored === undefined || stored === known || draftToScenarioText(lesson) === known) return undefined;
  const title = lesson.title === readTitle(stored) ? `${lesson.title} (copy)` : lesson.title;
  return { ...lesson, id: createRandomId(), title };
}

/** Saves the lesson in this browser, or deletes it if it has no scenes. Returns an error message on failure. */
export function saveLesson(lesson: LessonDraft): string | undefined {
  const { id, scenes } = lesson;
  if (scenes.length === 0) return void deleteStoredLesson(id);
  const text = draftToScenarioText(lesson);
  const isUnchanged = text === knownTexts.get(id) && findStoredText(id) !== undefined;
  const problem = isUnchanged ? undefined : storeLesson({ id, text });
  if (problem !== undefined) return problem;
  knownTexts.set(id, text);
  markUnfinishedLesson(id);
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
  const { title, at } = parsed;
  const draft = toDraft(id, parsed);
  if (draft === undefined) return notify(`“${title}” has no scenes.`);
  const { inputs } = draft;
  const unsupported = whyUnsupported("lessonEditor", inputs.config);
  if (unsupported !== undefined) return notify(unsupported);
  if (!(await replaceRun(turn, { inputs, at }, `Opened the run for “${title}”. Undo restores your run.`))) return;
  await turn.run.pause();
  knownTexts.set(id, text);
  turn.store.getState().editDraft(draft);
  turn.store.getState().openDialog({ kind: "ownLesson" });
});
