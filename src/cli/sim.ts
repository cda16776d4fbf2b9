/** The `sim` command, which runs a scenario and reports on it. `evaluateReport.ts` decides the exit code. */
import { closeSync, openSync, writeFileSync, writeSync } from "node:fs";
import { basename } from "node:path";
import { errorMessage } from "../base/formatText.ts";
import type { Scenario } from "../data/scenarios/scenario.ts";
import { installFastestKernel } from "../host/kernel.ts";
import type { Observer } from "../model/observers/combineObservers.ts";
import { InputError, reportProblem, runCommand, warn } from "./exit.ts";
import { explainRun } from "./explainRun.ts";
import { findScenario } from "./findScenario.ts";
import { HistoryRecorder } from "./historyRecorder.ts";
import { runSeeds } from "./runSeeds.ts";
import { LAST_SEED, readSimOptions, SIM_HELP, type SimOptions } from "./simOptions.ts";
import { formatSimSummary } from "./summary/summary.ts";
import { createTraceObserver } from "./trace.ts";
import { LESSON_VALIDATION_SEEDS, validateLesson } from "./validateLesson.ts";

const FLUSH_THRESHOLD_CHARS = 1 << 16;

/** A file that is written line by line. Lines may wait in memory until it is closed. */
class BufferedLineWriter {
  readonly #file: number;
  #pendingLines: string[] = [];
  #size = 0;

  /** Creates or replaces the file at `path`. */
  constructor(path: string) {
    this.#file = openSync(path, "w");
  }

  readonly write = (line: string): void => {
    this.#pendingLines.push(line);
    this.#size += line.length;
    if (this.#size >= FLUSH_THRESHOLD_CHARS) this.#flush();
  };

  close(): void {
    this.#flush();
    closeSync(this.#file);
  }

  #flush(): void {
    if (this.#pendingLines.length > 0) writeSync(this.#file, `${this.#pendingLines.join("\n")}\n`);
    this.#pendingLines = [];
    this.#size = 0;
  }
}

function openFiles({ trace, history }: SimOptions): {
  readonly files: BufferedLineWriter[];
  readonly observers: Observer[];
} {
  const files: BufferedLineWriter[] = [];
  const openFile = (path: string) => {
    const file = new BufferedLineWriter(path);
    files.push(file);
    return file.write;
  };
  const observers: Observer[] = [];
  if (trace !== undefined) observers.push(createTraceObserver(openFile(trace)));
  if (history !== undefined) observers.push(new HistoryRecorder(openFile(history)).observer);
  return { files, observers };
}

/** Prints the texts, questions and answers of a lesson, and tests it with other seeds. */
async function printLessonValidation({ scenario, until }: SimOptions, mainScenario: Scenario): Promise<number> {
  if (mainScenario.scenes.length === 0)
    return reportProblem(
      `${scenario}: --scenes needs a lesson, but this scenario has no scenes. Run it without --scenes.`,
    );
  const otherSeeds: Scenario[] = [];
  for (const seed of LESSON_VALIDATION_SEEDS) {
    const scenarioResult = await findScenario(scenario, { seed, until });
    if (!scenarioResult.ok) return reportProblem(scenarioResult.problem);
    otherSeeds.push(scenarioResult.value);
  }
  warn(mainScenario.warnings);
  const { lines, faults } = validateLesson(mainScenario, otherSeeds);
  process.stdout.write(`${lines.join("\n")}\n`);
  for (const fault of faults) console.error(fault);
  return faults.length === 0 ? 0 : 1;
}

function writeReport(path: string, text: string): void {
  try {
    if (path === "-") process.stdout.write(text);
    else writeFileSync(path, text);
  } catch (error) {
    throw new InputError(`Cannot write the --report file: ${errorMessage(error)}`);
  }
}

async function main(args: readonly string[]): Promise<number> {
  const options = readSimOptions(args, process.stdout.isTTY);
  const scenarioResult = await findScenario(options.scenario, options);
  if (!scenarioResult.ok) return reportProblem(scenarioResult.problem);
  if (options.validatesScenes) return await printLessonValidation(options, scenarioResult.value);
  const { seedCount = 1 } = options;
  const seedsLeft = LAST_SEED - scenarioResult.value.config.seed + 1;
  if (seedCount > seedsLeft)
    return reportProblem(
      `--seeds: must be at most ${seedsLeft}, because the largest seed is ${LAST_SEED}. Start from a lower --seed.`,
    );
  const output = options.trace === undefined ? options.history && "history" : "trace";
  if (scenarioResult.value.config.shards !== undefined && options.host === "channel" && output !== undefined) {
    return reportProblem(`--${output} cannot be used with --host channel in a sharded cluster. Use --host inline.`);
  }
  let outputFiles: ReturnType<typeof openFiles>;
  try {
    outputFiles = openFiles(options);
  } catch (error) {
    return reportProblem(`Cannot write the --trace or --history file: ${errorMessage(error)}`);
  }
  warn(scenarioResult.value.warnings);
  const results = await runSeeds(scenarioResult.value, options, outputFiles.observers);
  const { reports, warnings, exitCode, reasons } = results;
  warn(warnings);
  for (const file of outputFiles.files) file.close();
  const { causes, paragraphs = [] } = options.findsCauses ? explainRun(scenarioResult.value) : {};
  const text =
    options.format === "text"
      ? formatSimSummary(basename(options.scenario), scenarioResult.value, results, paragraphs)
      : `${JSON.stringify(options.seedCount === undefined ? { ...reports[0], causes } : reports, undefined, 2)}\n`;
  writeReport(options.report, text);
  // The summary already explains the exit code, so the same screen does not need the reasons again.
  const isOnScreen =
    options.format === "text" && options.report === "-" && process.stdout.isTTY && process.stderr.isTTY;
  if (options.format === "json") for (const paragraph of paragraphs) console.error(paragraph);
  if (!isOnScreen) for (const reason of reasons) console.error(reason);
  return exitCode;
}

installFastestKernel();
await runCommand(SIM_HELP, main);
