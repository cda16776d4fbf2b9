/**
 * Reads the query in the page's address, such as `?scenario=two-am&seed=7`, `?scenario=files/mine.json`, `?seed=7`,
 * `?data=files/items.jsonl` or `?lesson=who-leads`. If a value is wrong, a sentence gives the reason, and the page
 * opens as if there were no query.
 */

import { errorWords } from "../../../base/wording.ts";
import { builtIn } from "../../../data/scenarios/lessons.ts";
import { usualRun as usualConfig } from "../../../model/protocol/config.ts";
import { startLesson, startRun } from "../../page/runChanges.ts";
import type { Lesson, SavedRun } from "../../store/interfaceState.ts";
import { freshRun, OPENING_INSTANT } from "../../store/runChange.ts";
import type { AppServices } from "../appContext.ts";
import { type ChapterLesson, chapterLesson } from "../course/chapters.ts";
import { startChapter } from "../course/playing.ts";
import { lessonOf } from "../lessons.ts";
import { ownAddress } from "../ownAddress.ts";
import { bringWordsFor, openScenario, runInFile } from "./files.ts";
import { builtInPuzzle, fromFriend, SOLVED_IN } from "./puzzleLessons.ts";

const LARGEST_SEED = 4_294_967_295;

type Problem = { readonly problem: string };

/** The seed in a query, or the problem with it; undefined when there is none. */
function seedIn(parameters: URLSearchParams): number | undefined | Problem {
  const text = parameters.get("seed");
  if (text === null) return undefined;
  if (/^\d+$/.test(text) && Number(text) <= LARGEST_SEED) return Number(text);
  return { problem: `The seed “${text}” is not a whole number from 0 to ${LARGEST_SEED}.` };
}

/** True when a name is the address of a file, because it contains a dot or a slash. */
function isFile(name: string): boolean {
  return /[./]/.test(name);
}

/** The built-in scenario or puzzle in the query, or the problem with it; undefined when the query names none, or a file. */
export function lessonIn(query: string): Lesson | Problem | undefined {
  const parameters = new URLSearchParams(query);
  const name = parameters.get("scenario");
  if (name === null || isFile(name)) return undefined;
  const seed = seedIn(parameters);
  if (typeof seed === "object") return seed;
  const puzzle = builtInPuzzle(name, seed);
  if (puzzle !== undefined) return fromFriend(puzzle, parameters.get(SOLVED_IN));
  const found = builtIn(name, seed);
  return found.ok ? lessonOf(found.value) : { problem: found.problem };
}

/** The text of the scenario file at an address on this site, or the problem with it. */
async function scenarioAt(name: string): Promise<string | Problem> {
  const address = ownAddress(name);
  if (!address.ok) return address;
  try {
    const answer = await fetch(address.url);
    if (!answer.ok) return { problem: `There is no scenario at “${name}” (${answer.status}).` };
    const text = await answer.text();
    await bringWordsFor(text);
    return text;
  } catch (error) {
    return { problem: `The scenario “${name}” cannot be fetched: ${errorWords(error)}` };
  }
}

/** The run that an address asks for, and the notice after it was opened. */
export interface AskedRun {
  readonly run: SavedRun;
  readonly notice: string;
  /** A notice about a fault in the scenario file. It takes the place of the other, and stays. */
  readonly warning?: string | undefined;
}

function usualRun(seed: number): AskedRun {
  return {
    run: { inputs: freshRun(usualConfig(seed)), at: OPENING_INSTANT },
    notice: `The usual run with seed ${seed}.`,
  };
}

function runOf(lesson: Lesson): AskedRun {
  const { inputs, at, title } = lesson;
  return { run: { inputs, at, lesson }, notice: `“${title}” runs.` };
}

/**
 * The chapter of the course in the query. Undefined when there is none, when the query also asks for something else, or
 * when it has an error.
 */
export function chapterInAddress(query: string): ChapterLesson | undefined {
  const parameters = new URLSearchParams(query);
  const [name, seed] = [parameters.get("lesson"), seedIn(parameters)];
  if (name === null || parameters.get("data") !== null || typeof seed === "object") return undefined;
  const lesson = chapterLesson(name, seed);
  return "problem" in lesson ? undefined : lesson;
}

/**
 * The run in the query. Undefined when there is none, when something is wrong or missing, or when it belongs to a
 * lesson with questions.
 */
export async function runInAddress(query: string): Promise<AskedRun | undefined> {
  const parameters = new URLSearchParams(query);
  const name = parameters.get("scenario");
  const seed = seedIn(parameters);
  if (parameters.get("data") !== null || parameters.get("lesson") !== null || typeof seed === "object")
    return undefined;
  if (name === null) return seed === undefined ? undefined : usualRun(seed);
  if (!isFile(name)) {
    const lesson = lessonIn(query);
    return lesson === undefined || "problem" in lesson ? undefined : runOf(lesson);
  }
  const text = await scenarioAt(name);
  const found = typeof text === "string" ? runInFile(text, name, { seed }) : text;
  // A lesson with questions is opened by `openFromAddress`, after the page has loaded.
  return "problem" in found || found.chapter !== undefined ? undefined : { ...runOf(found), warning: found.warning };
}

/** Opens the run, lesson or data that the address asks for, if any. Undo returns to the run that was open. */
export async function openFromAddress(services: AppServices, query: string): Promise<void> {
  const parameters = new URLSearchParams(query);
  const name = parameters.get("scenario");
  const chapter = parameters.get("lesson");
  const data = parameters.get("data");
  const seed = seedIn(parameters);
  if (data !== null) return services.store.getState().openDialog({ kind: "load", request: { from: data } });
  if (typeof seed === "object") return services.store.getState().notify(seed.problem);
  if (chapter !== null) {
    const lesson = chapterLesson(chapter, seed);
    return "problem" in lesson ? services.store.getState().notify(lesson.problem) : startChapter(services, lesson);
  }
  if (name === null) {
    if (seed === undefined) return undefined;
    const { run, notice } = usualRun(seed);
    return startRun(services, run.inputs, run.at, notice);
  }
  if (isFile(name)) {
    const text = await scenarioAt(name);
    if (typeof text !== "string") return services.store.getState().notify(text.problem);
    return openScenario(services, text, name, { seed });
  }
  const lesson = lessonIn(query);
  if (lesson === undefined) return undefined;
  return "problem" in lesson ? services.store.getState().notify(lesson.problem) : startLesson(services, lesson);
}
