/** A person's own lesson: adding scenes, trying the lesson, saving and sharing it. */
import type { RunContent } from "../../../data/link/content.ts";
import { actionsOf } from "../../../data/scenarios/actionsOf.ts";
import { inputsDigest } from "../../../data/scenarios/scenarioOf.ts";
import { beginningOf, lessonScenario } from "../../../data/scenarios/scenesFile.ts";
import { asScript, withoutMarks } from "../../../data/scenarios/script.ts";
import type { LoadedData } from "../../../model/protocol/dataset.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { leaveLessons, startRun } from "../../page/runChanges.ts";
import { dropLesson, type StoredLesson, storedLessons, storeLesson } from "../../storage/lessonStorage.ts";
import { freshId } from "../../storage/tab.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import { emptyLesson, type OwnLesson, stopAt, withSceneAt } from "../../store/ownLesson.ts";
import type { AppServices } from "../appContext.ts";
import { contentOfLesson } from "../course/lessonContent.ts";
import { startChapter } from "../course/playing.ts";
import { openWithVectors } from "../load/storedVectors.ts";
import { bringWordsFor, runInFile } from "../share/files.ts";

/** The commands of a run as texts, which can be compared with those of another run. */
function textsOf({ commands, config }: RunInputs): readonly string[] {
  return actionsOf(withoutMarks({ modelVersion: 0, config, commands }).commands, config).map((one) =>
    JSON.stringify(one),
  );
}

/** True when `now` has the configuration and all commands of `earlier`, so that the scenes still fit. */
function continuesRun(earlier: RunInputs, now: RunInputs): boolean {
  if (inputsDigest({ ...earlier, commands: [] }) !== inputsDigest({ ...now, commands: [] })) return false;
  const wanted = textsOf(earlier);
  let found = 0;
  for (const text of textsOf(now)) if (text === wanted[found]) found += 1;
  return found === wanted.length;
}

/** The inputs of the open run; undefined when it is the run of `lesson`. */
export async function otherRun({ session }: AppServices, lesson: OwnLesson): Promise<RunInputs | undefined> {
  const { inputs } = await session.inputs();
  return inputsDigest(inputs) === inputsDigest(lesson.inputs) ? undefined : withoutMarks(inputs);
}

function copyOf({ title, chapter }: Lesson, inputs: RunInputs): OwnLesson | undefined {
  if (chapter === undefined) return undefined;
  const { scenes, until } = chapter;
  const facts = { ...chapter.facts, chapter: undefined, lecture: undefined };
  return { id: freshId(), title, facts, scenes, until, inputs, place: 0 };
}

function freshLesson(inputs: RunInputs): OwnLesson {
  const number = storedLessons().length + 1;
  return emptyLesson(freshId(), number === 1 ? "My lesson" : `My lesson ${number}`, inputs);
}

/**
 * Adds a scene at the present instant: to the lesson in the editor if it belongs to this run, otherwise to a copy of
 * the lesson that is being played, or to a new one.
 */
export async function addScene({ session, store }: AppServices): Promise<void> {
  await session.pause();
  const open = await session.inputs();
  const inputs = withoutMarks(open.inputs);
  const { ownLesson, lesson } = store.getState();
  const made = ownLesson !== undefined && continuesRun(ownLesson.inputs, inputs) ? ownLesson : undefined;
  const begun = made ?? (lesson && copyOf(lesson, inputs)) ?? freshLesson(inputs);
  store.setState({ ownLesson: withSceneAt({ ...begun, inputs }, stopAt(inputs, open.at)) });
  if (made === undefined && ownLesson !== undefined) {
    store.getState().notify(`“${ownLesson.title}” is of another run and is kept under Lessons. This is a new lesson.`);
  }
  store.getState().openDialog({ kind: "ownLesson" });
}

/** Opens the editor again. Commands that were given to the lesson's run become part of the lesson. */
export async function takeRun(services: AppServices): Promise<void> {
  const { session, store } = services;
  const { ownLesson, lesson } = store.getState();
  if (ownLesson === undefined) return;
  if (lesson?.name === ownLesson.id) return await leaveLessons(services);
  await session.pause();
  const inputs = withoutMarks((await session.inputs()).inputs);
  if (continuesRun(ownLesson.inputs, inputs)) store.setState({ ownLesson: { ...ownLesson, inputs } });
  store.getState().openDialog({ kind: "ownLesson" });
}

/** A lesson of the editor in the form that the page plays. */
function playable(own: OwnLesson) {
  const { id, title, facts, scenes, until, inputs } = own;
  const chapter = { facts, scenes, until };
  return { name: id, title, about: facts.question, inputs: asScript(inputs), at: beginningOf(own), speed: 1, chapter };
}

/** Plays the lesson. The editor opens again when the person leaves it. */
export async function playDraft(services: AppServices, own: OwnLesson): Promise<void> {
  services.store.getState().closeDialog();
  await startChapter(services, playable(own));
}

/** The lesson as the text of a scenario file. */
export function lessonText(lesson: OwnLesson): string {
  return `${JSON.stringify(lessonScenario(lesson.inputs, lesson), undefined, 2)}\n`;
}

/** The lesson in the form that a link contains. */
export function lessonContent(own: OwnLesson): RunContent {
  const lesson = playable(own);
  return contentOfLesson(lesson, lesson.chapter);
}

/** Saves the lesson in this browser, or deletes it if it has no scenes. Returns a sentence if saving fails. */
export function saveLesson(lesson: OwnLesson): string | undefined {
  if (lesson.scenes.length > 0) return storeLesson({ id: lesson.id, text: lessonText(lesson) });
  dropLesson(lesson.id);
  return undefined;
}

/** Opens a stored lesson and its run in the editor. `data` are its vectors, if the person has just loaded them. */
export async function editStored(services: AppServices, kept: StoredLesson, data?: LoadedData): Promise<void> {
  const { id, text } = kept;
  await bringWordsFor(text);
  const found = runInFile(text, id, data === undefined ? {} : { data });
  const { notify, openDialog } = services.store.getState();
  if ("problem" in found) {
    if (found.wanted === undefined) return notify(found.problem);
    const goOn = (loaded: LoadedData) => editStored(services, kept, loaded);
    await openWithVectors(services, { by: "This lesson", data: found.wanted, goOn });
    return;
  }
  const { title, chapter, at } = found;
  if (chapter === undefined) return notify(`“${title}” has no scenes.`);
  const inputs = withoutMarks(found.inputs);
  await startRun(services, inputs, at, `The run of “${title}”. Your run is kept.`);
  await services.session.pause();
  const { facts, scenes, until } = chapter;
  services.store.setState({ ownLesson: { id, title, facts, scenes, until, inputs, place: 0 } });
  openDialog({ kind: "ownLesson" });
}
