/** Exports the open run as a scenario file, and reads a run from such a file. */

import type { LinkResult, RunContent } from "../../../../data/link/runContent.ts";
import { decodeSharedFile, encodeSharedFile } from "../../../../data/link/runDocument.ts";
import { contentFromLink } from "../../../../data/link/sharing.ts";
import { markAllScripted } from "../../../../data/scenarios/actions/scriptedCommands.ts";
import { scenarioToInputs } from "../../../../data/scenarios/exportScenario.ts";
import { decodeLesson } from "../../../../data/scenarios/lessons/lessonFile.ts";
import { withoutSolution } from "../../../../data/scenarios/lessons/puzzleFile.ts";
import { parseScenarioText } from "../../../../data/scenarios/parsing/scenarioText.ts";
import { withLoadedDataset } from "../../../../data/scenarios/requiredDataFile.ts";
import { compileScenario } from "../../../../data/scenarios/scenario.ts";
import type { ScenarioFile } from "../../../../data/scenarios/schema.ts";
import { loadWordTable } from "../../../../data/wordVectors/wordTable.ts";
import type { ImportedDataset, RequiredDataset } from "../../../../model/protocol/dataset.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import { MAX_DISPLAYED_MACHINES, MAX_DISPLAYED_SHARDS } from "../../../store/shards/shardConversion.ts";
import { createLoadedPuzzle } from "./loadedPuzzle.ts";

/** Holds an exported run with the most actions that a scenario can have, unless they have large vectors. */
export const MAX_SCENARIO_BYTES = 100_000_000;

export function describeOversizedFile(name: string): string {
  return `“${name}” is too large for the page, which opens scenario files of up to ${MAX_SCENARIO_BYTES / 1_000_000} MB. Run it on the command line.`;
}

export function runToScenarioText(content: RunContent, title: string): string {
  return `${JSON.stringify(encodeSharedFile(content, title), undefined, 2)}\n`;
}

/** A seed and vectors that replace those in a scenario file. */
export interface ScenarioOverrides {
  readonly seed?: number | undefined;
  /** The vectors that the scenario needs. */
  readonly data?: ImportedDataset;
}

/** A run loaded from a file, with a warning if part of the file may not do what its author expects. */
interface FileRun extends LoadedScenario {
  readonly warning: string | undefined;
  /** Present if the file is from Share, and opens like a link instead of playing. */
  readonly shared?: RunContent | undefined;
}

/** The reason why a file cannot be opened as a run, or the vectors that it needs first. */
interface LoadFailure {
  readonly problem: string;
  readonly requiredDataset?: RequiredDataset;
}

function applyOverrides(file: ScenarioFile, { seed, data }: ScenarioOverrides): ScenarioFile {
  // With another seed the run has no original, whichever model wrote the file.
  const isSameSeed = seed === undefined || seed === file.seed;
  const seededFile = isSameSeed ? file : { ...file, seed, model: undefined, shared: undefined };
  return data === undefined ? seededFile : withLoadedDataset(seededFile, data);
}

/** Load failures are ignored here, because parsing the scenario reports them. */
export async function loadWordVectorsIfNeeded(text: string): Promise<void> {
  if (/"(write|search)"/.test(text)) await loadWordTable().catch(() => undefined);
}

/** Returns an error message if a valid run has too many shards or machines to display. */
export function checkDisplayLimits({ config }: Pick<RunInputs, "config">): string | undefined {
  if (config.shards === undefined) return undefined;
  const { count, machines } = config.shards;
  if (count <= MAX_DISPLAYED_SHARDS && machines <= MAX_DISPLAYED_MACHINES) return undefined;
  return `the page shows up to ${MAX_DISPLAYED_SHARDS} shards on ${MAX_DISPLAYED_MACHINES} machines. Use the command line for larger clusters.`;
}

/** The content of a link or a shared file as its recipient gets it, unless the page cannot show one of its branches. */
export function receiveSharedRun(result: LinkResult): LinkResult {
  if (!result.ok) return result;
  const { content } = result;
  const [problem] = [content, ...content.branches].flatMap(({ inputs }) => checkDisplayLimits(inputs) ?? []);
  return problem === undefined
    ? { ok: true, content: contentFromLink(content) }
    : { ok: false, fault: "senseless", problem: `The run cannot be opened: ${problem}` };
}

/** Only the first warning fits in a notice. */
function formatWarnings(name: string, [first, ...otherWarnings]: readonly string[]): string | undefined {
  if (first === undefined) return undefined;
  return `“${name}” is running, with ${otherWarnings.length === 0 ? "a warning:" : `${otherWarnings.length + 1} warnings. The first:`} ${first}`;
}

/** Parses and compiles a scenario file, or says why it cannot be opened. `name` appears in the messages. */
export function parseScenarioRun(text: string, name: string, choices: ScenarioOverrides = {}): FileRun | LoadFailure {
  if (text.length > MAX_SCENARIO_BYTES) return { problem: describeOversizedFile(name) };
  const checkResult = parseScenarioText(text);
  if (!checkResult.ok) return { problem: `“${name}” cannot be opened: ${checkResult.problem}` };
  const file = applyOverrides(checkResult.value, choices);
  const compiled = compileScenario(file, { goesOn: true });
  const inputsResult = scenarioToInputs(file);
  if (!compiled.ok || !inputsResult.ok) {
    if (compiled.ok) return { problem: `“${name}” cannot be opened.` };
    const { problem, missingDataset: wanted } = compiled;
    return wanted === undefined
      ? { problem: `“${name}” cannot be opened: ${problem}` }
      : { problem, requiredDataset: wanted };
  }
  const limitProblem = checkDisplayLimits(inputsResult.value);
  if (limitProblem !== undefined) return { problem: `“${name}” cannot be opened: ${limitProblem}` };
  const { title, about, view, puzzle, olderEnd } = compiled.value;
  const { config, commands } = inputsResult.value;
  const inputs = markAllScripted({ config, commands });
  // Skip warnings about settings: lessons and puzzles use bad ones on purpose, and an exported run's author has seen
  // them.
  const isAuthored = (file.scenes ?? puzzle) !== undefined || file.inclusive === true;
  const warnings = [...checkResult.warnings, ...(isAuthored ? [] : compiled.value.warnings)];
  // A file that has been edited into a lesson or a puzzle, or that asks for its own view, is no longer a shared moment.
  const isShared = file.shared !== undefined && (file.scenes ?? puzzle ?? view.initial) === undefined;
  const shared = isShared ? receiveSharedRun(decodeSharedFile(file)) : undefined;
  if (shared?.ok === false) warnings.push(`shared: is ignored, so remove it. ${shared.problem}`);
  const warning = formatWarnings(name, warnings);
  if (puzzle !== undefined) {
    return { ...createLoadedPuzzle(name, withoutSolution(inputs, puzzle), puzzle, view.speed), warning };
  }
  return {
    name,
    title: title === "" ? name : title,
    about: about === "" ? "This scenario comes from a file. Its scripted events play automatically." : about,
    inputs,
    at: view.at,
    speed: view.speed,
    initialView: file.scenes === undefined ? view.initial : undefined,
    lesson: decodeLesson(file),
    olderEnd,
    warning,
    shared: shared?.ok ? shared.content : undefined,
  };
}
