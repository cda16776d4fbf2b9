/** `npm run -s sim -- <scenario>`: runs a scenario and reports on it. `judge` in report.ts decides the exit code. */
import { closeSync, openSync, writeFileSync, writeSync } from "node:fs";
import { errorWords } from "../base/wording.ts";
import type { Scenario } from "../data/scenarios/scenario.ts";
import { installFastestKernel } from "../host/kernel.ts";
import type { Observer } from "../model/watch/observers.ts";
import { reportProblem, runCommand, warn } from "./ending.ts";
import { findScenario } from "./findScenario.ts";
import { History } from "./history.ts";
import { LAST_SEED, readOptions, SIM_HELP, type SimOptions } from "./options.ts";
import { TRIED_SEEDS, tryLesson } from "./scenes.ts";
import { trySeeds } from "./seeds.ts";
import { traceTo } from "./trace.ts";

/** Number of characters that are collected before they are written to the file. */
const PIECE = 1 << 16;

/** A file that is written line by line. Lines may wait in memory until it is closed. */
class LineFile {
  readonly #file: number;
  #waiting: string[] = [];
  #size = 0;

  /** Creates or replaces the file at `path`. */
  constructor(path: string) {
    this.#file = openSync(path, "w");
  }

  readonly write = (line: string): void => {
    this.#waiting.push(line);
    this.#size += line.length;
    if (this.#size >= PIECE) this.#flush();
  };

  close(): void {
    this.#flush();
    closeSync(this.#file);
  }

  #flush(): void {
    if (this.#waiting.length > 0) writeSync(this.#file, `${this.#waiting.join("\n")}\n`);
    this.#waiting = [];
    this.#size = 0;
  }
}

function openFiles({ trace, history }: SimOptions): { readonly files: LineFile[]; readonly observers: Observer[] } {
  const files: LineFile[] = [];
  const open = (path: string) => {
    const file = new LineFile(path);
    files.push(file);
    return file.write;
  };
  const observers: Observer[] = [];
  if (trace !== undefined) observers.push(traceTo(open(trace)));
  if (history !== undefined) observers.push(new History(open(history)).observer);
  return { files, observers };
}

/** Prints the texts, questions and answers of a lesson, and tests it with other seeds. */
async function tellScenes({ scenario, until }: SimOptions, own: Scenario): Promise<number> {
  if (own.scenes.length === 0) return reportProblem(`${scenario}: has no scenes`);
  const others: Scenario[] = [];
  for (const seed of TRIED_SEEDS) {
    const found = await findScenario(scenario, { seed, until });
    if (!found.ok) return reportProblem(found.problem);
    others.push(found.value);
  }
  warn(own.warnings);
  const { lines, faults } = tryLesson(own, others);
  process.stdout.write(`${lines.join("\n")}\n`);
  for (const fault of faults) console.error(fault);
  return faults.length === 0 ? 0 : 1;
}

async function main(args: readonly string[]): Promise<number> {
  const options = readOptions(args);
  const found = await findScenario(options.scenario, options);
  if (!found.ok) return reportProblem(found.problem);
  if (options.scenes) return await tellScenes(options, found.value);
  const { seeds = 1 } = options;
  const following = LAST_SEED - found.value.config.seed + 1;
  if (seeds > following) return reportProblem(`--seeds: must be at most ${following}: ${LAST_SEED} is the last seed`);
  const written = options.trace === undefined ? options.history && "history" : "trace";
  if (found.value.config.shards !== undefined && options.host === "channel" && written !== undefined) {
    return reportProblem(`--${written}: is written of a store of shards with --host inline only`);
  }
  let opened: ReturnType<typeof openFiles>;
  try {
    opened = openFiles(options);
  } catch (error) {
    return reportProblem(`cannot write: ${errorWords(error)}`);
  }
  warn(found.value.warnings);
  const { reports, warnings, exitCode, reasons } = await trySeeds(found.value, options, opened.observers);
  warn(warnings);
  for (const file of opened.files) file.close();
  const text = `${JSON.stringify(options.seeds === undefined ? reports[0] : reports, undefined, 2)}\n`;
  if (options.report === "-") process.stdout.write(text);
  else writeFileSync(options.report, text);
  for (const reason of reasons) console.error(reason);
  return exitCode;
}

installFastestKernel();
await runCommand(SIM_HELP, main);
