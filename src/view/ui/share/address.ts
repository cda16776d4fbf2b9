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

/** The thing that a query asks for: a file of vectors, a chapter, a built-in run, a scenario file, or only a seed. */
type AddressRequest =
  | { readonly kind: "data"; readonly from: string }
  | { readonly kind: "chapter"; readonly lesson: ChapterLesson }
  | { readonly kind: "builtIn"; readonly lesson: Lesson }
  | { readonly kind: "file"; readonly name: string; readonly seed: number | undefined }
  | { readonly kind: "seed"; readonly seed: number }
  | { readonly kind: "wrong"; readonly problem: string };

/** The request in a query; undefined when there is none. Of several, the first one that is read here counts. */
export function requestIn(query: string): AddressRequest | undefined {
  const parameters = new URLSearchParams(query);
  const from = parameters.get("data");
  if (from !== null) return { kind: "data", from };
  const seed = seedIn(parameters);
  if (typeof seed === "object") return { kind: "wrong", problem: seed.problem };
  const chapter = parameters.get("lesson");
  if (chapter !== null) {
    const lesson = chapterLesson(chapter, seed);
    return "problem" in lesson ? { kind: "wrong", problem: lesson.problem } : { kind: "chapter", lesson };
  }
  const name = parameters.get("scenario");
  if (name === null) return seed === undefined ? undefined : { kind: "seed", seed };
  if (isFile(name)) return { kind: "file", name, seed };
  const puzzle = builtInPuzzle(name, seed);
  if (puzzle !== undefined) return { kind: "builtIn", lesson: fromFriend(puzzle, parameters.get(SOLVED_IN)) };
  const found = builtIn(name, seed);
  return found.ok ? { kind: "builtIn", lesson: lessonOf(found.value) } : { kind: "wrong", problem: found.problem };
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

/** The run of a request. Undefined when something is wrong or missing, or when it belongs to a lesson with questions. */
export async function runAskedBy(request: AddressRequest | undefined): Promise<AskedRun | undefined> {
  if (request?.kind === "seed") return usualRun(request.seed);
  if (request?.kind === "builtIn") return runOf(request.lesson);
  if (request?.kind !== "file") return undefined;
  const { name, seed } = request;
  const text = await scenarioAt(name);
  const found = typeof text === "string" ? runInFile(text, name, { seed }) : text;
  // A lesson with questions is opened by `openFromAddress`, after the page has loaded.
  return "problem" in found || found.chapter !== undefined ? undefined : { ...runOf(found), warning: found.warning };
}

/** Opens the run, lesson or data that the address asks for, if any. Undo returns to the run that was open. */
export async function openFromAddress(services: AppServices, query: string): Promise<void> {
  const { openDialog, notify } = services.store.getState();
  const request = requestIn(query);
  switch (request?.kind) {
    case "data":
      return openDialog({ kind: "load", request: { from: request.from } });
    case "chapter":
      return startChapter(services, request.lesson);
    case "builtIn":
      return startLesson(services, request.lesson);
    case "file": {
      const { name, seed } = request;
      const text = await scenarioAt(name);
      return typeof text === "string" ? openScenario(services, text, name, { seed }) : notify(text.problem);
    }
    case "seed": {
      const { run, notice } = usualRun(request.seed);
      return startRun(services, run.inputs, run.at, notice);
    }
    case "wrong":
      return notify(request.problem);
  }
}
