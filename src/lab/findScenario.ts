/** Finds a scenario by the path of its file or by its built-in name, and loads the file of vectors that it uses. */

import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { chapterFile, chapterNames } from "../data/course/course.ts";
import { readDataFile } from "../data/dataFile.ts";
import { provideData } from "../data/loaded.ts";
import { puzzleNamed, puzzleNames } from "../data/puzzles/puzzles.ts";
import { builtInNames, builtInScenario } from "../data/scenarios/builtIns.ts";
import { textOfFile } from "../data/scenarios/fileText.ts";
import { nearestIs } from "../data/scenarios/nearestWord.ts";
import {
  checkScenario,
  compileScenario,
  type Scenario,
  type ScenarioChoices,
  type ScenarioResult,
} from "../data/scenarios/scenario.ts";
import { scenarioInText } from "../data/scenarios/scenarioText.ts";
import type { ScenarioFile } from "../data/scenarios/schema.ts";
import type { Typed } from "../data/scenarios/typedJson.ts";
import { dataFileOf, otherFileProblem, readOtherwiseNote, withData } from "../data/scenarios/wantedData.ts";
import { choicesIn, type WantedData } from "../model/protocol/dataset.ts";
import { bytesIn } from "./readFile.ts";
import { loadWords } from "./withWords.ts";

loadWords();

/** The checked content of the scenario `name` (a path or a built-in name), after its vectors were loaded. */
export async function findScenarioFile(name: string): Promise<Typed<ScenarioFile>> {
  const builtIn = builtInScenario(name) ?? chapterFile(name) ?? puzzleNamed(name);
  const file = builtIn === undefined ? scenarioIn(name) : { ...checkScenario(builtIn), warnings: [] };
  if (!file.ok) return file;
  const whole = await withVectors(file.value, dirname(name));
  return whole.ok ? { ...file, value: whole.value } : whole;
}

/**
 * The scenario `name` (a path or a built-in name), ready to run, after its vectors were loaded. The message about a
 * problem begins with the name.
 */
export async function findScenario(name: string, choices: ScenarioChoices): Promise<ScenarioResult<Scenario>> {
  const whole = await findScenarioFile(name);
  if (!whole.ok) return { ok: false, problem: `${name}: ${whole.problem}` };
  const made = compileScenario(whole.value, choices);
  if (!made.ok) return { ok: false, problem: `${name}: ${made.problem}` };
  return { ok: true, value: { ...made.value, warnings: [...whole.warnings, ...made.value.warnings] } };
}

function scenarioIn(path: string): Typed<ScenarioFile> {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code !== "ENOENT") {
      return { ok: false, problem: `it cannot be read: ${error.message}` };
    }
    const names = [...chapterNames, ...builtInNames, ...puzzleNames];
    const problem = "there is no such file, and no such built-in scenario; those are";
    return { ok: false, problem: `${problem} ${names.join(", ")}${nearestIs(path, names)}` };
  }
  const text = textOfFile(bytes);
  return text.ok ? scenarioInText(text.value) : text;
}

/** Loads the file of vectors that the scenario names, if any. Its path is relative to the scenario's folder. */
async function withVectors(scenario: ScenarioFile, folder: string): Promise<ScenarioResult<ScenarioFile>> {
  const wanted = dataFileOf(scenario);
  return wanted === undefined ? { ok: true, value: scenario } : provide(scenario, wanted, resolve(folder, wanted.file));
}

function wrong(file: string, why: string): ScenarioResult<ScenarioFile> {
  return { ok: false, problem: `workload.dataset.file: ${file}: ${why}` };
}

async function provide(
  scenario: ScenarioFile,
  wanted: WantedData,
  path: string,
): Promise<ScenarioResult<ScenarioFile>> {
  const { file } = wanted;
  const bytes = bytesIn(path);
  if (typeof bytes === "string") return wrong(file, bytes);
  const read = await readDataFile(path, bytes, { ...choicesIn(wanted), wanted: wanted.digest });
  if (!read.ok) return wrong(file, read.problem.message);
  const other = otherFileProblem(wanted, read.table.data);
  if (other !== undefined) return wrong(file, other);
  const otherwise = readOtherwiseNote(wanted, read.table.data);
  for (const note of [read.taken, ...(read.notes ?? []), otherwise]) {
    if (note !== undefined) console.error(`${file}: ${note}`);
  }
  provideData(read.table);
  return { ok: true, value: withData(scenario, read.table.data) };
}
