/** The `experiment` command. Runs many seeds on all cores, printing progress to stderr and results to stdout. */
import { runCommand, warn } from "./exit.ts";
import { formatExperimentHelp, type OutputFormat, readExperimentOptions } from "./experimentOptions.ts";
import { getPartRange, mergeParts, serialisePart } from "./experimentParts.ts";
import { formatExperimentResults, splitByCase } from "./experimentResults.ts";
import type { ExperimentReporter, Trial } from "./experiments/experiment.ts";
import { getExperiment } from "./experiments/registry.ts";
import { type ProcessPool, withProcessPool } from "./processPool.ts";
import { type ExperimentSpec, splitIntoBatches } from "./trialMessages.ts";

/** At this size, the messaging overhead is already negligible. */
const MAX_BATCH_SIZE = 20;
/** Several small batches keep processes from idling while the last one finishes. */
const MIN_BATCHES_PER_PROCESS = 4;

function chooseBatchSize(trials: number, processes: number): number {
  return Math.max(1, Math.min(MAX_BATCH_SIZE, Math.ceil(trials / (MIN_BATCHES_PER_PROCESS * processes))));
}

/** Runs the trials in [from, to), and returns them in order. Trials are numbered consecutively across cases. */
function runTrials(spec: ExperimentSpec, from: number, to: number): Promise<readonly Trial[]> {
  const trialCount = to - from;
  let finishedCount = 0;
  const countTenths = (): number => Math.floor((10 * finishedCount) / trialCount);
  return withProcessPool(async (pool: ProcessPool<"experiment">) => {
    const batches = splitIntoBatches(spec, from, to, chooseBatchSize(trialCount, pool.capacity)).map(async (batch) => {
      const trials = await pool.run({ kind: "experiment", batch });
      const previousTenths = countTenths();
      finishedCount += batch.count;
      if (countTenths() > previousTenths) console.error(`${spec.experiment}: ${finishedCount} of ${trialCount} trials`);
      return trials;
    });
    return (await Promise.all(batches)).flat();
  });
}

function print(
  spec: ExperimentSpec,
  reporter: ExperimentReporter,
  trials: readonly Trial[],
  format: OutputFormat,
): number {
  const { text, sideNote } = formatExperimentResults(spec, reporter, trials, format, process.stdout.isTTY);
  warn(reporter.listRunWarnings?.(splitByCase(spec, reporter.cases, trials)) ?? []);
  process.stdout.write(text);
  if (sideNote !== undefined) console.error(sideNote);
  return 0;
}

async function merge(files: readonly string[], format: OutputFormat): Promise<number> {
  const { order, trials } = mergeParts(files);
  const { open, createReporter = open } = getExperiment(order.experiment);
  return print(order, await createReporter(order.flags, order.subject), trials, format);
}

async function main(args: readonly string[]): Promise<number> {
  const request = readExperimentOptions(args);
  if (request.kind === "merge") return await merge(request.files, request.format);
  const { spec } = request;
  const prepared = await getExperiment(spec.experiment).open(spec.flags, spec.subject);
  warn(prepared.warnings ?? []);
  const trialCount = spec.trials * prepared.cases.length;
  if (request.kind === "run") return print(spec, prepared, await runTrials(spec, 0, trialCount), request.format);
  const trials = await runTrials(spec, ...getPartRange(request.part, trialCount));
  process.stdout.write(serialisePart(spec, prepared.inputs, request.part, trials));
  return 0;
}

await runCommand(formatExperimentHelp(process.argv[2]), main);
