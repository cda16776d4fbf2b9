/** Exports the open run as a scenario file, and opens files that the user picks or drops. */

import type { Micros } from "../../../base/units.ts";
import type { RunContent } from "../../../data/link/runContent.ts";
import { detectUnsupportedFormat } from "../../../data/readers/unsupportedFormats.ts";
import { runToScenario, scenarioToInputs } from "../../../data/scenarios/exportScenario.ts";
import { decodeTextFile } from "../../../data/scenarios/fileText.ts";
import { decodeLesson } from "../../../data/scenarios/lessonFile.ts";
import { withoutSolution } from "../../../data/scenarios/puzzleFile.ts";
import { withLoadedDataset } from "../../../data/scenarios/requiredDataFile.ts";
import { compileScenario } from "../../../data/scenarios/scenario.ts";
import { parseScenarioText } from "../../../data/scenarios/scenarioText.ts";
import { SCENARIO_FORMAT, type ScenarioFile } from "../../../data/scenarios/schema.ts";
import { markAllScripted } from "../../../data/scenarios/scriptedCommands.ts";
import { loadWordTable } from "../../../data/wordVectors/wordTable.ts";
import { MODEL_VERSION } from "../../../model/protocol/config.ts";
import type { ImportedDataset, RequiredDataset } from "../../../model/protocol/dataset.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { notifyOnError } from "../../controllers/notifyOnError.ts";
import { MAX_DISPLAYED_MACHINES, MAX_DISPLAYED_SHARDS } from "../../store/shardConversion.ts";
import type { LoadedScenario } from "../../store/uiState.ts";
import { isEmbedded } from "../browser/embedUrl.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { openWithVectors } from "../importVectors/storedVectors.ts";
import { playLesson } from "../lessons/lessonPlayback.ts";
import { createLoadedPuzzle } from "./puzzleLoading.ts";

/** Hand-written scenario files are far smaller than this. */
const MAX_SCENARIO_BYTES = 4_000_000;

/** Running the resulting file on the command line gives the same run hash. */
export function runToScenarioText({ inputs, place, speed }: RunContent, title: string): string {
  return `${JSON.stringify(runToScenario(inputs, { title, at: place.at, events: place.events, speed }), undefined, 2)}\n`;
}

/** Returns a name with the seed and time, such as `replicascope-47-at-12.300s.json`. */
export function buildExportFileName({ inputs }: RunContent, at: Micros, kind: string): string {
  return `replicascope-${inputs.config.seed}-at-${(at / 1_000_000).toFixed(3)}s.${kind}`;
}

/** A seed and vectors that replace those in a scenario file. */
interface ScenarioOverrides {
  readonly seed?: number | undefined;
  /** The vectors that the scenario needs. */
  readonly data?: ImportedDataset;
}

/** A run loaded from a file, with a warning if part of the file may not do what its author expects. */
interface FileRun extends LoadedScenario {
  readonly warning: string | undefined;
}

/** The reason why a file cannot be opened as a run, or the vectors that it needs first. */
interface LoadFailure {
  readonly problem: string;
  readonly wanted?: RequiredDataset;
}

function applyOverrides(file: ScenarioFile, { seed, data }: ScenarioOverrides): ScenarioFile {
  const seeded = seed === undefined ? file : { ...file, seed };
  return data === undefined ? seeded : withLoadedDataset(seeded, data);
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

/** Only the first warning fits in a notice. */
function formatWarnings(name: string, [first, ...others]: readonly string[]): string | undefined {
  if (first === undefined) return undefined;
  return `“${name}” is running, with ${others.length === 0 ? "a warning:" : `${others.length + 1} warnings. The first:`} ${first}`;
}

/** Parses and compiles a scenario file, or says why it cannot be opened. `name` appears in the messages. */
export function parseScenarioRun(text: string, name: string, choices: ScenarioOverrides = {}): FileRun | LoadFailure {
  if (text.length > MAX_SCENARIO_BYTES) return { problem: `“${name}” is too large for a scenario file.` };
  const checked = parseScenarioText(text);
  if (!checked.ok) return { problem: `“${name}” cannot be opened: ${checked.problem}` };
  const file = applyOverrides(checked.value, choices);
  const made = compileScenario(file, { goesOn: true });
  const whole = scenarioToInputs(file);
  if (!made.ok || !whole.ok) {
    if (made.ok) return { problem: `“${name}” cannot be opened.` };
    const { problem, wanted } = made;
    return wanted === undefined ? { problem: `“${name}” cannot be opened: ${problem}` } : { problem, wanted };
  }
  const unshown = checkDisplayLimits(whole.value);
  if (unshown !== undefined) return { problem: `“${name}” cannot be opened: ${unshown}` };
  const { title, about, view, puzzle } = made.value;
  const { config, commands } = whole.value;
  const inputs = markAllScripted({ modelVersion: MODEL_VERSION, config, commands });
  // Skip warnings about settings: lessons and puzzles use bad ones on purpose, and an exported run's author has seen
  // them.
  const isMeant = (file.scenes ?? puzzle) !== undefined || file.inclusive === true;
  const warning = formatWarnings(name, [...checked.warnings, ...(isMeant ? [] : made.value.warnings)]);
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
    chapter: decodeLesson(file),
    warning,
  };
}

/** Opens the run in a scenario file, after asking for vectors that it needs. After an error the open run stays. */
export async function openScenario(
  services: AppServices,
  text: string,
  name: string,
  choices: ScenarioOverrides = {},
): Promise<void> {
  const { notify, notifyToStay } = services.store.getState();
  await loadWordVectorsIfNeeded(text);
  const found = parseScenarioRun(text, name, choices);
  if (!("problem" in found)) {
    await playLesson(services, found);
    // Readers of an embedded run cannot fix the file, so do not warn them.
    const isShown = services.store.getState().lesson === found && !isEmbedded(location.search);
    return isShown && found.warning !== undefined ? notifyToStay(found.warning) : undefined;
  }
  if (found.wanted === undefined) return notify(found.problem);
  const goOn = (data: ImportedDataset) => openScenario(services, text, name, { ...choices, data });
  await openWithVectors(services, { by: `“${name}”`, data: found.wanted, goOn });
}

/** Matches a scenario's `format` field, but not the same text escaped inside a string in a vector file. */
const SCENARIO_FORMAT_PATTERN = new RegExp(String.raw`\bformat\b[^\\]{1,200}?${SCENARIO_FORMAT}`);

/** True if the file is meant to be a scenario, in JSON or YAML. Removing NUL bytes makes this work for UTF-16 too. */
function looksLikeScenario(bytes: Uint8Array): boolean {
  const text = new TextDecoder("latin1").decode(bytes).replaceAll("\0", "");
  return (/^\W*[{/#]/.test(text) || detectUnsupportedFormat(bytes) === "YAML") && SCENARIO_FORMAT_PATTERN.test(text);
}

/**
 * Opens a file by its content, whatever its name. A scenario starts a new run, and anything else goes to the vector
 * import dialog.
 */
export async function openFile(services: AppServices, file: File): Promise<void> {
  await notifyOnError(services, async () => {
    const { notify, openDialog, dialog } = services.store.getState();
    const bytes = file.size <= MAX_SCENARIO_BYTES ? new Uint8Array(await file.arrayBuffer()) : undefined;
    if (bytes === undefined || !looksLikeScenario(bytes)) {
      const waiting = dialog?.kind === "load" ? dialog.request : undefined;
      return openDialog({ kind: "load", request: { ...waiting, from: file } });
    }
    const text = decodeTextFile(bytes);
    if (!text.ok) return notify(`“${file.name}” cannot be opened: ${text.problem}.`);
    return openScenario(services, text.value, file.name);
  });
}

/** Opens files dropped anywhere on the page. Returns a function that removes the listeners. */
export function installFileDrop(services: AppServices): () => void {
  const root = document.documentElement;
  const hasFiles = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes("Files") === true;
  const over = (event: DragEvent) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    root.dataset.dropping = "";
  };
  const leave = (event: DragEvent) => {
    if (event.relatedTarget === null) delete root.dataset.dropping;
  };
  const drop = (event: DragEvent) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    delete root.dataset.dropping;
    const file = event.dataTransfer?.files[0];
    if (file !== undefined) void openFile(services, file);
  };
  const ending = new AbortController();
  const { signal } = ending;
  window.addEventListener("dragover", over, { signal });
  window.addEventListener("dragleave", leave, { signal });
  window.addEventListener("drop", drop, { signal });
  return () => ending.abort();
}
