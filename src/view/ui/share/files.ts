/** Saves the open run as a scenario file, and opens files that a person chooses or drops. */

import type { Micros } from "../../../base/units.ts";
import type { RunContent } from "../../../data/link/content.ts";
import { foreignFormat } from "../../../data/readers/foreign.ts";
import { textOfFile } from "../../../data/scenarios/fileText.ts";
import { withoutSolution } from "../../../data/scenarios/puzzleFile.ts";
import { compileScenario } from "../../../data/scenarios/scenario.ts";
import { inputsOf, scenarioOf } from "../../../data/scenarios/scenarioOf.ts";
import { scenarioInText } from "../../../data/scenarios/scenarioText.ts";
import { lessonPartOf } from "../../../data/scenarios/scenesFile.ts";
import { SCENARIO_FORMAT, type ScenarioFile } from "../../../data/scenarios/schema.ts";
import { asScript } from "../../../data/scenarios/script.ts";
import { withData } from "../../../data/scenarios/wantedData.ts";
import { bringWords } from "../../../data/words/wordTable.ts";
import { MODEL_VERSION } from "../../../model/protocol/config.ts";
import type { LoadedData, WantedData } from "../../../model/protocol/dataset.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { attempt } from "../../page/attempt.ts";
import type { Lesson } from "../../store/interfaceState.ts";
import type { AppServices } from "../appContext.ts";
import { startChapter } from "../course/playing.ts";
import { isFramed } from "../framed.ts";
import { openWithVectors } from "../load/storedVectors.ts";
import { puzzleLesson } from "./puzzleLessons.ts";

/** Size of the largest scenario file in bytes. Files that people write are much smaller. */
const LARGEST_FILE = 4_000_000;

/** The scenario file for a run. The command line reaches the same run hash with it. */
export function fileText({ inputs, place, speed }: RunContent, title: string): string {
  return `${JSON.stringify(scenarioOf(inputs, { title, at: place.at, events: place.events, speed }), undefined, 2)}\n`;
}

/** The name of a file with the run's seed and the instant, such as `replicascope-47-at-12.300s.json`. */
export function fileName({ inputs }: RunContent, at: Micros, kind: string): string {
  return `replicascope-${inputs.config.seed}-at-${(at / 1_000_000).toFixed(3)}s.${kind}`;
}

/** A seed and vectors that replace those in a scenario file. */
interface ScenarioFileChoices {
  readonly seed?: number | undefined;
  /** The vectors that the scenario needs. */
  readonly data?: LoadedData;
}

/** The run of a file, with a notice if something in the file does not do what it seems to. */
interface FileRun extends Lesson {
  readonly warning: string | undefined;
}

/** The reason why a file cannot be opened as a run, or the vectors that it needs first. */
interface NoRun {
  readonly problem: string;
  readonly wanted?: WantedData;
}

function changed(file: ScenarioFile, { seed, data }: ScenarioFileChoices): ScenarioFile {
  const seeded = seed === undefined ? file : { ...file, seed };
  return data === undefined ? seeded : withData(seeded, data);
}

/** Loads the table that turns words into vectors, if the scenario needs it. Reading the scenario reports failures. */
export async function bringWordsFor(text: string): Promise<void> {
  if (/"(write|search)"/.test(text)) await bringWords().catch(() => undefined);
}

/** Limits for the numbers of shards and machines that the page has room for. */
const MOST_SHARDS = 12;
const MOST_MACHINES = 9;

/** The reason why the page cannot show a run that is otherwise correct; undefined if it can. */
export function unshownProblem({ config }: Pick<RunInputs, "config">): string | undefined {
  if (config.shards === undefined) return undefined;
  const { count, machines } = config.shards;
  if (count <= MOST_SHARDS && machines <= MOST_MACHINES) return undefined;
  return `the page shows up to ${MOST_SHARDS} shards on ${MOST_MACHINES} machines. The command line runs larger stores.`;
}

/** The notice about the warnings of the file `name`. It has room for one of them. */
function warningWords(name: string, [first, ...others]: readonly string[]): string | undefined {
  if (first === undefined) return undefined;
  return `“${name}” runs, with ${others.length === 0 ? "a warning:" : `${others.length + 1} warnings. The first:`} ${first}`;
}

/** The run in the text of a scenario file, or the reason why it cannot be opened. Messages use `name`. */
export function runInFile(text: string, name: string, choices: ScenarioFileChoices = {}): FileRun | NoRun {
  if (text.length > LARGEST_FILE) return { problem: `“${name}” is too large for a scenario file.` };
  const checked = scenarioInText(text);
  if (!checked.ok) return { problem: `“${name}” cannot be opened: ${checked.problem}` };
  const file = changed(checked.value, choices);
  const made = compileScenario(file, { goesOn: true });
  const whole = inputsOf(file);
  if (!made.ok || !whole.ok) {
    if (made.ok) return { problem: `“${name}” cannot be opened.` };
    const { problem, wanted } = made;
    return wanted === undefined ? { problem: `“${name}” cannot be opened: ${problem}` } : { problem, wanted };
  }
  const unshown = unshownProblem(whole.value);
  if (unshown !== undefined) return { problem: `“${name}” cannot be opened: ${unshown}` };
  const { title, about, view, puzzle } = made.value;
  const { config, commands } = whole.value;
  const inputs = asScript({ modelVersion: MODEL_VERSION, config, commands });
  // A lesson or puzzle has bad settings on purpose, and those of a saved run were shown to the person who chose them.
  const isMeant = (file.scenes ?? puzzle) !== undefined || file.inclusive === true;
  const warning = warningWords(name, [...checked.warnings, ...(isMeant ? [] : made.value.warnings)]);
  if (puzzle !== undefined) {
    return { ...puzzleLesson(name, withoutSolution(inputs, puzzle), puzzle, view.speed), warning };
  }
  return {
    name,
    title: title === "" ? name : title,
    about: about === "" ? "A scenario file. What is in it happens by itself." : about,
    inputs,
    at: view.at,
    speed: view.speed,
    chapter: lessonPartOf(file),
    warning,
  };
}

/** Opens the run in a scenario file, after asking for vectors that it needs. After an error the open run stays. */
export async function openScenario(
  services: AppServices,
  text: string,
  name: string,
  choices: ScenarioFileChoices = {},
): Promise<void> {
  const { notify, notifyToStay } = services.store.getState();
  await bringWordsFor(text);
  const found = runInFile(text, name, choices);
  if (!("problem" in found)) {
    await startChapter(services, found);
    // The readers of a site that shows the page in a frame cannot mend the file.
    const isShown = services.store.getState().lesson === found && !isFramed(location.search);
    return isShown && found.warning !== undefined ? notifyToStay(found.warning) : undefined;
  }
  if (found.wanted === undefined) return notify(found.problem);
  const goOn = (data: LoadedData) => openScenario(services, text, name, { ...choices, data });
  await openWithVectors(services, { by: `“${name}”`, data: found.wanted, goOn });
}

/** Matches the key that names the format of scenarios. In a text among vectors it would have backslashes. */
const SAYS_SCENARIO = new RegExp(String.raw`\bformat\b[^\\]{1,200}?${SCENARIO_FORMAT}`);

/**
 * True if a file is meant as a scenario, in JSON or YAML. In every encoding, the letters of its format have the same
 * bytes.
 */
function saysScenario(bytes: Uint8Array): boolean {
  const text = new TextDecoder("latin1").decode(bytes).replaceAll("\0", "");
  return (/^\W*[{/#]/.test(text) || foreignFormat(bytes) === "YAML") && SAYS_SCENARIO.test(text);
}

/**
 * Opens a file that a person has chosen or dropped, whatever its name: a scenario as a new run, and anything else in
 * the dialog for vectors, which shows a preview or says what the file is.
 */
export async function openFile(services: AppServices, file: File): Promise<void> {
  await attempt(services, async () => {
    const { notify, openDialog, dialog } = services.store.getState();
    const bytes = file.size <= LARGEST_FILE ? new Uint8Array(await file.arrayBuffer()) : undefined;
    if (bytes === undefined || !saysScenario(bytes)) {
      const waiting = dialog?.kind === "load" ? dialog.request : undefined;
      return openDialog({ kind: "load", request: { ...waiting, from: file } });
    }
    const text = textOfFile(bytes);
    if (!text.ok) return notify(`“${file.name}” cannot be opened: ${text.problem}.`);
    return openScenario(services, text.value, file.name);
  });
}

/** Opens files that a person drops anywhere on the page, until the returned function is called. */
export function listenToDrops(services: AppServices): () => void {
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
