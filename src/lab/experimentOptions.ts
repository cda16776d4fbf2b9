/** Reads the command line of `npm run experiment`. */
import { nearestIs } from "../data/scenarios/nearestWord.ts";
import { InputError } from "./ending.ts";
import { experiments } from "./experiments/catalogue.ts";
import type { Experiment, Flags } from "./experiments/experiment.ts";
import { countFlag, digitsFlag, wrongFlag } from "./flags.ts";
import { callOf, helpText, type Options, readArguments } from "./help.ts";
import { LAST_SEED } from "./options.ts";
import type { ExperimentOrder } from "./pieces.ts";
import type { Share } from "./shares.ts";

/** Largest number of trials. The results of more would not fit into memory. */
const TRIALS_LIMIT = 1_000_000;
/**
 * Largest number of parts into which an experiment can be divided, far above the number of machines that anybody has.
 */
const PARTS_LIMIT = 100_000;

/** The form in which results are printed. */
export type Format = "text" | "json" | "csv";

/** The work that the command line asks for: a whole experiment, one part of it, or the merging of parts. */
export type AskedExperiment =
  | { readonly kind: "run"; readonly order: ExperimentOrder; readonly format: Format }
  | { readonly kind: "part"; readonly order: ExperimentOrder; readonly share: Share }
  | { readonly kind: "merge"; readonly files: readonly string[]; readonly format: Format };

const OPTIONS = {
  trials: { value: "N", about: `how often each case is tried, 1 to ${TRIALS_LIMIT}` },
  seeds: { value: "N", about: "the same as --trials: each trial takes the next seed" },
  seed: { value: "N", about: "the first seed, 0 to 4294967295 (default 1); each trial takes the next" },
  json: { about: "print one JSON object instead of a table" },
  csv: { about: "print a table for spreadsheets, a row for each case" },
  part: { value: "K/N", about: "compute only share K of N, and print it for --merge" },
} satisfies Options;

const MERGE = { about: "print what all parts give together, in place of a name" };

/** The text of `npm run experiment -- --help`. */
export const EXPERIMENT_HELP = helpText({
  usage: `${callOf("experiment")} <name> [options]`,
  about: "Tries a question with many seeds, over all cores. Progress goes to the error output.",
  groups: [
    { heading: "Options of all", options: { ...OPTIONS, merge: { ...MERGE, value: "FILES" } } },
    ...experiments.map(({ name, subject, about, trials, flags }) => ({
      heading: `${[name, subject ?? []].flat().join(" ")} (${trials} trials unless said otherwise): ${about}`,
      options: flags,
    })),
  ],
  more: "Exit code: 0 done, 2 bad input. Output: docs/command-line.md. What they found: docs/validation.md.",
});

function formatOf({ json, csv }: { readonly json?: boolean; readonly csv?: boolean }): Format {
  if (json && csv) throw new InputError("--csv: there is one output, and --json asks for another");
  if (json) return "json";
  return csv ? "csv" : "text";
}

/** The part of an experiment in a text such as `3/40`: the third of forty. */
function shareOf(given: string): Share {
  const [, part, parts] = /^(\d{1,6})\/(\d{1,6})$/.exec(given) ?? [];
  const share = { part: Number(part), parts: Number(parts) };
  if (share.part >= 1 && share.part <= share.parts && share.parts <= PARTS_LIMIT) return share;
  throw wrongFlag("part", `must be one share of up to ${PARTS_LIMIT}, as in 3/40`, given);
}

function readMerge(args: readonly string[]): AskedExperiment {
  const options = { merge: MERGE, json: OPTIONS.json, csv: OPTIONS.csv };
  const { values, positionals } = readArguments(args, options, { allowPositionals: true });
  if (positionals.length === 0) throw new InputError("--merge: no file is given: it takes what --part has printed");
  return { kind: "merge", files: positionals, format: formatOf(values) };
}

function readRun(experiment: Experiment, args: readonly string[]): AskedExperiment {
  const allowPositionals = experiment.subject !== undefined;
  const { values, positionals } = readArguments(args, { ...experiment.flags, ...OPTIONS }, { allowPositionals });
  const [subject, surplus] = positionals;
  if (surplus !== undefined) throw new InputError(`${JSON.stringify(surplus)} is one ${experiment.subject} too many`);
  if (values.trials !== undefined && values.seeds !== undefined)
    throw new InputError("--seeds: is the same as --trials: give one");
  const trials =
    countFlag(values, values.seeds === undefined ? "trials" : "seeds", 1, TRIALS_LIMIT) ?? experiment.trials;
  const seed = digitsFlag(values, "seed", 0, LAST_SEED) ?? 1;
  const flags: Flags = Object.fromEntries(
    Object.keys(experiment.flags).map((name) => [name, Reflect.get(values, name)]),
  );
  const order = { experiment: experiment.name, subject, flags, trials, seed };
  const format = formatOf(values);
  if (values.part === undefined) return { kind: "run", order, format };
  if (format !== "text") throw new InputError(`--${format}: is for --merge: a part has a form of its own`);
  return { kind: "part", order, share: shareOf(values.part) };
}

/** The work that the command line asks for. Throws an {@link InputError}. */
export function readExperimentOptions(args: readonly string[]): AskedExperiment {
  if (args.includes("--merge")) return readMerge(args);
  const [name, ...rest] = args;
  const experiment = experiments.find((one) => one.name === name);
  if (experiment !== undefined) return readRun(experiment, rest);
  const known = experiments.map((one) => one.name);
  const names = `there are ${known.join(", ")}`;
  if (name === undefined) throw new InputError(`no experiment is given; ${names}`);
  throw new InputError(`${JSON.stringify(name)}: there is no such experiment; ${names}${nearestIs(name, known)}`);
}
