/**
 * `npm run -s experiment -- <name> [--trials N] [--seed N] [--json]`: runs an experiment with many seeds on all cores.
 * Progress goes to the error output, the result is printed as text, JSON or CSV. Exit code 2 with one line for bad
 * input.
 */
import { reportProblem, runCommand, warn } from "./ending.ts";
import { type AskedExperiment, EXPERIMENT_HELP, type Format, readExperimentOptions } from "./experimentOptions.ts";
import { experimentNamed, openExperiment, openReport } from "./experiments/catalogue.ts";
import type { Experiment, ExperimentReport, Flags, Trial } from "./experiments/experiment.ts";
import { asksForHelp } from "./help.ts";
import { type ExperimentOrder, piecesOf } from "./pieces.ts";
import { pieceSize, runPieces } from "./processes.ts";
import { resultsText } from "./results.ts";
import { mergeParts, partText, rangeOf } from "./shares.ts";

/**
 * Finds the experiment that `order` names, and calls `open` with it, its flags, and its argument on the command line
 * (`subject`). Returns a problem if there is no such experiment.
 */
async function ordered<Found>(
  { experiment: name, flags, subject }: ExperimentOrder,
  open: (experiment: Experiment, flags: Flags, subject: string | undefined) => Promise<Found>,
): Promise<Found | { readonly ok: false; readonly problem: string }> {
  const experiment = experimentNamed(name);
  if (experiment === undefined) return { ok: false, problem: `${JSON.stringify(name)}: there is no such experiment` };
  return await open(experiment, flags, subject);
}

/** Runs the trials from number `from` up to, but without, `to`. The numbers go on from one case to the next. */
async function tryAll(order: ExperimentOrder, from: number, to: number): Promise<readonly Trial[]> {
  const all = to - from;
  let told = 0;
  return await runPieces(piecesOf(order, from, to, pieceSize(all)), (count) => {
    const tenth = Math.floor((10 * count) / all);
    if (tenth > told) console.error(`${order.experiment}: ${count} of ${all} trials`);
    told = tenth;
  });
}

function print(order: ExperimentOrder, telling: ExperimentReport, trials: readonly Trial[], format: Format): number {
  const { text, beside } = resultsText(order, telling, trials, format);
  process.stdout.write(text);
  if (beside !== undefined) console.error(beside);
  return 0;
}

async function merge(files: readonly string[], format: Format): Promise<number> {
  const merged = mergeParts(files);
  if (typeof merged === "string") return reportProblem(merged);
  const { order, trials } = merged;
  const telling = await ordered(order, openReport);
  return telling.ok ? print(order, telling, trials, format) : reportProblem(telling.problem);
}

async function compute(asked: Exclude<AskedExperiment, { kind: "merge" }>): Promise<number> {
  const { order } = asked;
  const opened = await ordered(order, openExperiment);
  if (!opened.ok) return reportProblem(opened.problem);
  warn(opened.warnings ?? []);
  const all = order.trials * opened.cases.length;
  if (asked.kind === "run") return print(order, opened, await tryAll(order, 0, all), asked.format);
  const trials = await tryAll(order, ...rangeOf(asked.share, all));
  process.stdout.write(partText(order, opened.inputs, asked.share, trials));
  return 0;
}

/** Runs the command `experiment` with its arguments. Returns the exit code. */
async function main(args: readonly string[]): Promise<number> {
  if (asksForHelp(args)) {
    process.stdout.write(EXPERIMENT_HELP);
    return 0;
  }
  const asked = readExperimentOptions(args);
  if (typeof asked === "string") return reportProblem(asked);
  return asked.kind === "merge" ? await merge(asked.files, asked.format) : await compute(asked);
}

await runCommand(main);
