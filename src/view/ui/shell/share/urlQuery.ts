/**
 * Handles the page's query string, such as `?scenario=two-am&seed=7`, `?scenario=files/mine.json`,
 * `?data=files/items.jsonl` or `?lesson=who-leads`. An invalid value shows a notice, and the default run opens instead.
 */

import { errorMessage } from "../../../../base/formatText.ts";
import { findSuggestedLecture, suggestedLectures } from "../../../../data/lessons/suggestedLectures.ts";
import { loadBuiltInScenario } from "../../../../data/scenarios/loadBuiltIn.ts";
import { decodeTextFile } from "../../../../data/scenarios/parsing/fileText.ts";
import { firstPageRun as usualConfig } from "../../../../model/protocol/config/defaults.ts";
import { builtInToLoadedScenario } from "../../../controllers/lessons/builtInScenario.ts";
import { playLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { startLesson, startRun } from "../../../controllers/runLifecycle.ts";
import type { LoadedLesson, LoadedScenario } from "../../../store/lessons/lessonState.ts";
import { createRunInputs, INITIAL_PLAYHEAD_TIME } from "../../../store/runInputs.ts";
import type { SavedRun } from "../../../store/timeline/undoState.ts";
import { loadWordVectorsIfNeeded, parseScenarioRun } from "../../files/scenarios/scenarioFiles.ts";
import { parseSameOriginUrl } from "../../shared/browser/pageUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { loadBuiltInLesson } from "../../teaching/lessons/builtInLessons.ts";
import { followLecture } from "../../teaching/lessons/followedLecture.ts";
import { openScenario } from "../../teaching/lessons/openScenario.ts";
import { loadBuiltInPuzzle, SOLVED_PARAM, withFriendScore } from "../../teaching/puzzle/puzzleLoading.ts";
import { openSharedRun } from "./runContent.ts";

const MAX_SEED = 4_294_967_295;

type Problem = { readonly problem: string };

/** The seed in a query, or the problem with it; undefined when there is none. */
function parseSeedParam(parameters: URLSearchParams): number | undefined | Problem {
  const text = parameters.get("seed");
  if (text === null) return undefined;
  if (/^\d+$/.test(text) && Number(text) <= MAX_SEED) return Number(text);
  return { problem: `The seed “${text}” is not a whole number from 0 to ${MAX_SEED}.` };
}

/** True when a name is the address of a file, because it contains a dot or a slash. */
function isFile(name: string): boolean {
  return /[./]/.test(name);
}

/** What a query string requests: a vector file, a lesson, a built-in scenario, a scenario file, or just a seed. */
type UrlRequest =
  | { readonly kind: "data"; readonly from: string }
  | { readonly kind: "lesson"; readonly scenario: LoadedLesson; readonly lectureName: string | undefined }
  | { readonly kind: "builtIn"; readonly scenario: LoadedScenario }
  | { readonly kind: "file"; readonly name: string; readonly seed: number | undefined }
  | { readonly kind: "seed"; readonly seed: number }
  | { readonly kind: "wrong"; readonly problem: string };

/** A lecture opens at its first lesson, unless the query names another lesson. */
function parseLessonRequest(parameters: URLSearchParams, seed: number | undefined): UrlRequest | undefined {
  const lectureName = parameters.get("lecture") ?? undefined;
  const lecture = findSuggestedLecture(lectureName);
  if (lectureName !== undefined && lecture === undefined) {
    const names = suggestedLectures.map(({ name }) => name).join(", ");
    return { kind: "wrong", problem: `There is no lecture “${lectureName}”. Use one of these names: ${names}.` };
  }
  const name = parameters.get("lesson") ?? lecture?.lessons[0];
  if (name === undefined) return undefined;
  const scenario = loadBuiltInLesson(name, seed);
  return "problem" in scenario
    ? { kind: "wrong", problem: scenario.problem }
    : { kind: "lesson", scenario, lectureName };
}

/** Returns undefined if nothing is requested. The order of precedence is `data`, `lesson`, `lecture`, `scenario`, `seed`. */
export function parseUrlQuery(query: string): UrlRequest | undefined {
  const parameters = new URLSearchParams(query);
  const from = parameters.get("data");
  if (from !== null) return { kind: "data", from };
  const seed = parseSeedParam(parameters);
  if (typeof seed === "object") return { kind: "wrong", problem: seed.problem };
  const lessonRequest = parseLessonRequest(parameters, seed);
  if (lessonRequest !== undefined) return lessonRequest;
  const name = parameters.get("scenario");
  if (name === null) return seed === undefined ? undefined : { kind: "seed", seed };
  if (isFile(name)) return { kind: "file", name, seed };
  const puzzle = loadBuiltInPuzzle(name, seed);
  if (puzzle !== undefined) return { kind: "builtIn", scenario: withFriendScore(puzzle, parameters.get(SOLVED_PARAM)) };
  const result = loadBuiltInScenario(name, seed);
  return result.ok
    ? { kind: "builtIn", scenario: builtInToLoadedScenario(result.value) }
    : { kind: "wrong", problem: result.problem };
}

/** Fetches a scenario file from this origin. */
async function fetchScenario(name: string): Promise<string | Problem> {
  const address = parseSameOriginUrl(name);
  if (!address.ok) return address;
  try {
    const answer = await fetch(address.url);
    if (!answer.ok) return { problem: `There is no scenario at “${name}” (${answer.status}).` };
    const text = decodeTextFile(new Uint8Array(await answer.arrayBuffer()));
    if (!text.ok) return { problem: `The scenario “${name}” cannot be opened: ${text.problem}.` };
    await loadWordVectorsIfNeeded(text.value);
    return text.value;
  } catch (error) {
    return { problem: `The scenario “${name}” cannot be fetched: ${errorMessage(error)}` };
  }
}

/** A run requested by URL, and the notice to show once it opens. */
export interface RequestedRun {
  readonly run: SavedRun;
  readonly notice: string;
  /** A warning about the scenario file. It replaces `notice` and stays until dismissed. */
  readonly warning?: string | undefined;
}

function requestDefaultRun(seed: number): RequestedRun {
  return {
    run: { inputs: createRunInputs(usualConfig(seed)), at: INITIAL_PLAYHEAD_TIME },
    notice: `Started the default run with seed ${seed}.`,
  };
}

function requestScenarioRun(scenario: LoadedScenario): RequestedRun {
  const { inputs, at, title } = scenario;
  return { run: { inputs, at, scenario }, notice: `“${title}” is running.` };
}

/** Returns undefined if the request is invalid, needs more data, or is a lesson with questions or a shared file. */
export async function resolveRequestedRun(request: UrlRequest | undefined): Promise<RequestedRun | undefined> {
  if (request?.kind === "seed") return requestDefaultRun(request.seed);
  if (request?.kind === "builtIn") return requestScenarioRun(request.scenario);
  if (request?.kind !== "file") return undefined;
  const { name, seed } = request;
  const text = await fetchScenario(name);
  const result = typeof text === "string" ? parseScenarioRun(text, name, { seed }) : text;
  // `openFromUrlQuery` opens those later, once the page has loaded.
  return "problem" in result || (result.lesson ?? result.shared) !== undefined
    ? undefined
    : { ...requestScenarioRun(result), warning: result.warning };
}

/** Opens whatever the query string requests. Undo returns to the previous run. */
export async function openFromUrlQuery(services: AppServices, query: string): Promise<void> {
  const { openDialog, notify } = services.store.getState();
  const request = parseUrlQuery(query);
  switch (request?.kind) {
    case "data":
      return openDialog({ kind: "load", request: { from: request.from } });
    case "lesson":
      followLecture(services, request.lectureName);
      return playLesson(services, request.scenario);
    case "builtIn":
      await startLesson(services, request.scenario);
      return;
    case "file": {
      const { name, seed } = request;
      const text = await fetchScenario(name);
      if (typeof text !== "string") return notify(text.problem);
      return openScenario(services, text, name, { seed, openSharedRun });
    }
    case "seed": {
      const { run, notice } = requestDefaultRun(request.seed);
      return startRun(services, run.inputs, run.at, notice);
    }
    case "wrong":
      return notify(request.problem);
  }
}
