/**
 * `npm run -s experiment -- <name> [--trials N] [--seed N] [--json]`: runs an experiment with many seeds on all cores.
 * Progress goes to the error output, the result is printed as text, JSON or CSV. Exit code 2 with one line for bad
 * input.
 */
import { runCommand, warn } from "./ending.ts";
import { EXPERIMENT_HELP, type Format, readExperimentOptions } from "./experimentOptions.ts";
import { experimentNamed } from "./experiments/catalogue.ts";
import type { ExperimentReport, Trial } from "./experiments/experiment.ts";
import { type ExperimentOrder, piecesOf } from "./pieces.ts";
import { pieceSize, runPieces } from "./processes.ts";
import { resultsText } from "./results.ts";
import { mergeParts, partText, rangeOf } from "./shares.ts";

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
  const { order, trials } = mergeParts(files);
  const { open, tell = open } = experimentNamed(order.experiment);
  return print(order, await tell(order.flags, order.subject), trials, format);
}

async function main(args: readonly string[]): Promise<number> {
  const asked = readExperimentOptions(args);
  if (asked.kind === "merge") return await merge(asked.files, asked.format);
  const { order } = asked;
  const opened = await experimentNamed(order.experiment).open(order.flags, order.subject);
  warn(opened.warnings ?? []);
  const all = order.trials * opened.cases.length;
  if (asked.kind === "run") return print(order, opened, await tryAll(order, 0, all), asked.format);
  const trials = await tryAll(order, ...rangeOf(asked.share, all));
  process.stdout.write(partText(order, opened.inputs, asked.share, trials));
  return 0;
}

await runCommand(EXPERIMENT_HELP, main);
