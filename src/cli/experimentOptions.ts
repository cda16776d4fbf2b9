/** Reads the command line of `npm run experiment`. */
import { suggestWord } from "../data/scenarios/validation/didYouMean.ts";
import { InputError } from "./exit.ts";
import type { ExperimentPart } from "./experimentParts.ts";
import type { Experiment, ExperimentFlags } from "./experiments/experiment.ts";
import { experiments } from "./experiments/registry.ts";
import { invalidFlagError, parseDigitsFlag, parseIntegerFlag } from "./flags.ts";
import { type CliOptions, formatHelpPage, formatInvocation, readArguments } from "./help.ts";
import { LAST_SEED } from "./simOptions.ts";
import { layOutLabelled } from "./textLayout.ts";
import type { ExperimentSpec } from "./trialMessages.ts";

/** The results of more trials would not fit in memory. */
const MAX_TRIALS = 1_000_000;
/** A sanity limit for `--part`. */
const MAX_PARTS = 100_000;

export type OutputFormat = "text" | "json" | "csv" | "markdown";

/** The work that the command line asks for: a whole experiment, one part of it, or the merging of parts. */
export type ExperimentRequest =
  | { readonly kind: "run"; readonly spec: ExperimentSpec; readonly format: OutputFormat }
  | { readonly kind: "part"; readonly spec: ExperimentSpec; readonly part: ExperimentPart }
  | { readonly kind: "merge"; readonly files: readonly string[]; readonly format: OutputFormat };

export const EXPERIMENT_OPTIONS = {
  trials: { value: "N", description: `number of runs for each case, each with the next seed, from 1 to ${MAX_TRIALS}` },
  seeds: { value: "N", description: "the same as --trials" },
  seed: { value: "N", description: "the first seed, from 0 to 4294967295", default: 1 },
  json: { description: "print one JSON object instead of text" },
  csv: { description: "print CSV, with one row for each case" },
  markdown: { description: "print a Markdown table" },
  part: { value: "K/N", description: "run only part K of N, and print its trials for --merge" },
} satisfies CliOptions;

export const MERGE_OPTION = { description: "combine the output of all --part runs; use it in place of a name" };
const HELP_FOOTER =
  "Exit codes: 0 on success, 2 for invalid input. Progress is printed to stderr.\nSee docs/reference/cli.md for the output, and docs/concepts/validation.md for published results.";

/** Returns the help page for `name`, or the list of experiments if the name is unknown. */
export function formatExperimentHelp(name: string | undefined): string {
  const call = formatInvocation("experiment");
  const chosenExperiment = experiments.find((experiment) => experiment.name === name);
  if (chosenExperiment === undefined) {
    const names = layOutLabelled(experiments.map((experiment) => [`  ${experiment.name}`, [experiment.description]]));
    return formatHelpPage({
      usage: `${call} <name> [options]`,
      description: [
        "Runs an experiment with many seeds, on all cores. Add --help after a name to see its own options.",
        "",
        "Experiments",
        ...names,
      ].join("\n"),
      groups: [
        { heading: "Common options", options: { ...EXPERIMENT_OPTIONS, merge: { ...MERGE_OPTION, value: "FILES" } } },
      ],
      example: `${call} compare two-am --set "cluster.mode=async,quorum"`,
      footer: HELP_FOOTER,
    });
  }
  const { subject, description, details, flags, trialCount, example } = chosenExperiment;
  return formatHelpPage({
    usage: [call, name, subject, "[options]"].filter(Boolean).join(" "),
    description: [description, details].filter(Boolean).join("\n\n"),
    groups: [
      {
        heading: "Options",
        options: { ...flags, ...EXPERIMENT_OPTIONS, trials: { ...EXPERIMENT_OPTIONS.trials, default: trialCount } },
      },
    ],
    example: `${call} ${name} ${example}`,
    footer: HELP_FOOTER,
  });
}

const FORMAT_FLAGS: readonly OutputFormat[] = ["json", "csv", "markdown"];

function parseFormat(flags: Readonly<Partial<Record<OutputFormat, boolean>>>): OutputFormat {
  const [format = "text", secondFormat] = FORMAT_FLAGS.filter((flag) => flags[flag]);
  if (secondFormat !== undefined)
    throw new InputError(`--${secondFormat}: cannot be combined with --${format}. Choose one format.`);
  return format;
}

/** Parses a value such as `3/40`. */
function parsePart(text: string): ExperimentPart {
  const [, part, parts] = /^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? [];
  const selectedPart = { part: Number(part), parts: Number(parts) };
  if (selectedPart.part >= 1 && selectedPart.part <= selectedPart.parts && selectedPart.parts <= MAX_PARTS)
    return selectedPart;
  throw invalidFlagError("part", `must be K/N, with K from 1 to N and N at most ${MAX_PARTS}, as in 3/40`, text);
}

function readMerge(args: readonly string[]): ExperimentRequest {
  const options = {
    merge: MERGE_OPTION,
    json: EXPERIMENT_OPTIONS.json,
    csv: EXPERIMENT_OPTIONS.csv,
    markdown: EXPERIMENT_OPTIONS.markdown,
  };
  const { values, positionals } = readArguments(args, options, { allowPositionals: true });
  if (positionals.length === 0)
    throw new InputError("--merge: no file is given. List the files that hold the output of --part.");
  return { kind: "merge", files: positionals, format: parseFormat(values) };
}

function readRun(experiment: Experiment, args: readonly string[]): ExperimentRequest {
  const allowPositionals = experiment.subject !== undefined;
  const { values, positionals } = readArguments(
    args,
    { ...experiment.flags, ...EXPERIMENT_OPTIONS },
    { allowPositionals },
  );
  const [subject, extraArgument] = positionals;
  if (extraArgument !== undefined)
    throw new InputError(`Unexpected argument ${JSON.stringify(extraArgument)}. Give only one ${experiment.subject}.`);
  if (values.trials !== undefined && values.seeds !== undefined)
    throw new InputError("--seeds: is the same as --trials. Use only one of them.");
  const trials =
    parseIntegerFlag(values, values.seeds === undefined ? "trials" : "seeds", 1, MAX_TRIALS) ?? experiment.trialCount;
  const seed = parseDigitsFlag(values, "seed", 0, LAST_SEED) ?? 1;
  const flags: ExperimentFlags = Object.fromEntries(
    Object.keys(experiment.flags).map((name) => [name, Reflect.get(values, name)]),
  );
  const spec = { experiment: experiment.name, subject, flags, trials, seed };
  const format = parseFormat(values);
  if (values.part === undefined) return { kind: "run", spec, format };
  if (format !== "text")
    throw new InputError(`--${format}: cannot be combined with --part. Choose the format when you run --merge.`);
  return { kind: "part", spec, part: parsePart(values.part) };
}

/** Throws an {@link InputError} for invalid arguments. */
export function readExperimentOptions(args: readonly string[]): ExperimentRequest {
  if (args.includes("--merge")) return readMerge(args);
  const [name, ...experimentArgs] = args;
  const experiment = experiments.find((candidate) => candidate.name === name);
  if (experiment !== undefined) return readRun(experiment, experimentArgs);
  const experimentNames = experiments.map((candidate) => candidate.name);
  const names = `choose one of ${experimentNames.join(", ")}`;
  if (name === undefined) throw new InputError(`no experiment is given; ${names}`);
  throw new InputError(`${JSON.stringify(name)}: unknown experiment; ${names}${suggestWord(name, experimentNames)}`);
}
