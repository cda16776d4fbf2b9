/** Reads the command line of `npm run experiment`: the work that it asks for, or one line about its problem. */
import { parseArgs } from "node:util";
import { nearestIs } from "../data/scenarios/nearestWord.ts";
import { experimentNamed, experiments } from "./experiments/catalogue.ts";
import type { Experiment, Flags } from "./experiments/experiment.ts";
import { callOf, helpText, type Options, refusalIn } from "./help.ts";
import { seedOf } from "./options.ts";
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
  merge: { value: "FILES", about: "print what all parts give together, in place of a name" },
} satisfies Options;

/** The text of `npm run experiment -- --help`. */
export const EXPERIMENT_HELP = helpText({
  usage: `${callOf("experiment")} <name> [options]`,
  about: "Tries a question with many seeds, over all cores. Progress goes to the error output.",
  groups: [
    { heading: "Options of all", options: OPTIONS },
    ...experiments.map(({ name, subject, about, trials, flags }) => ({
      heading: `${[name, subject ?? []].flat().join(" ")} (${trials} trials unless said otherwise): ${about}`,
      options: flags,
    })),
  ],
  more: "Exit code: 0 done, 2 bad input. Output: docs/command-line.md. What they found: docs/validation.md.",
});

const text = { type: "string" } as const;
const flag = { type: "boolean" } as const;
const FORMATS = { json: flag, csv: flag } as const;

/** An error for a command line that cannot be read. It is thrown and caught inside this file. */
class ArgumentError extends Error {
  override readonly name = "ArgumentError";
}

function wrong(name: string, wanted: string, given: string | undefined): ArgumentError {
  return new ArgumentError(`--${name}: must be ${wanted}, not ${JSON.stringify(given)}`);
}

function parsed<Config extends NonNullable<Parameters<typeof parseArgs>[0]>>(config: Config) {
  try {
    return parseArgs(config);
  } catch (error) {
    throw new ArgumentError(refusalIn(error));
  }
}

function formatOf({ json, csv }: { readonly json?: unknown; readonly csv?: unknown }): Format {
  if (json === true && csv === true) throw new ArgumentError("--csv: there is one output, and --json asks for another");
  if (json === true) return "json";
  return csv === true ? "csv" : "text";
}

/** The part of an experiment in a text such as `3/40`: the third of forty. */
function shareOf(given: string): Share {
  const [, part, parts] = /^(\d{1,6})\/(\d{1,6})$/.exec(given) ?? [];
  const share = { part: Number(part), parts: Number(parts) };
  if (share.part >= 1 && share.part <= share.parts && share.parts <= PARTS_LIMIT) return share;
  throw wrong("part", `one share of up to ${PARTS_LIMIT}, as in 3/40`, given);
}

function trialsOf(values: Readonly<Record<string, unknown>>, { trials: usual }: Experiment): number {
  const { trials, seeds } = values;
  if (trials !== undefined && seeds !== undefined)
    throw new ArgumentError("--seeds: is the same as --trials: give one");
  const name = seeds === undefined ? "trials" : "seeds";
  const given = seeds ?? trials;
  if (typeof given !== "string") return usual;
  const count = Number(given);
  if (Number.isInteger(count) && count >= 1 && count <= TRIALS_LIMIT) return count;
  throw wrong(name, `a whole number from 1 to ${TRIALS_LIMIT}`, given);
}

function readMerge(args: readonly string[]): AskedExperiment {
  const options = { merge: flag, ...FORMATS };
  const { values, positionals } = parsed({ args: [...args], options, allowPositionals: true });
  if (positionals.length === 0) throw new ArgumentError("--merge: no file is given: it takes what --part has printed");
  return { kind: "merge", files: positionals, format: formatOf(values) };
}

function readRun(experiment: Experiment, args: readonly string[]): AskedExperiment {
  const own = Object.entries(experiment.flags).map(([name, { repeats = false }]) => [
    name,
    { ...text, multiple: repeats },
  ]);
  const shared = { trials: text, seeds: text, seed: text, part: text, ...FORMATS };
  const options = { ...Object.fromEntries(own), ...shared };
  const takesSubject = experiment.subject !== undefined;
  const { values, positionals } = parsed({ args: [...args], options, allowPositionals: takesSubject });
  const [subject, surplus] = positionals;
  if (surplus !== undefined)
    throw new ArgumentError(`${JSON.stringify(surplus)} is one ${experiment.subject} too many`);
  const textOf = (name: string): string | undefined => {
    const value: unknown = Reflect.get(values, name);
    if (Array.isArray(value)) return value.join("\n");
    return typeof value === "string" ? value : undefined;
  };
  const trials = trialsOf(values, experiment);
  const seed = seedOf(textOf("seed") ?? "1");
  if (seed === undefined) throw wrong("seed", "a whole number from 0 to 4294967295", textOf("seed"));
  const flags: Flags = Object.fromEntries(Object.keys(experiment.flags).map((name) => [name, textOf(name)]));
  const order = { experiment: experiment.name, subject, flags, trials, seed };
  const part = textOf("part");
  const format = formatOf(values);
  if (part === undefined) return { kind: "run", order, format };
  if (format !== "text") throw new ArgumentError(`--${format}: is for --merge: a part has a form of its own`);
  return { kind: "part", order, share: shareOf(part) };
}

/** The work that the command line asks for, or one line about its problem. */
export function readExperimentOptions(args: readonly string[]): AskedExperiment | string {
  const known = experiments.map((one) => one.name);
  const names = known.join(", ");
  const [name, ...rest] = args;
  try {
    if (args.includes("--merge")) return readMerge(args);
    if (name === undefined) return `no experiment is given; there are ${names}`;
    const experiment = experimentNamed(name);
    if (experiment === undefined)
      return `${JSON.stringify(name)}: there is no such experiment; there are ${names}${nearestIs(name, known)}`;
    return readRun(experiment, rest);
  } catch (error) {
    if (error instanceof ArgumentError) return error.message;
    throw error;
  }
}
