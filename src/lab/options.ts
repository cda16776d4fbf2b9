/** Reads the command line of `npm run sim`. */
import type { Micros } from "../base/units.ts";
import { chapterNames } from "../data/course/course.ts";
import { puzzleNames } from "../data/puzzles/puzzles.ts";
import { builtInNames } from "../data/scenarios/builtIns.ts";
import { InputError } from "./ending.ts";
import { digitsFlag, durationFlag, wordFlag } from "./flags.ts";
import { callOf, helpText, type Options, readArguments } from "./help.ts";

/** Ways to run the replicas: in one thread, or each behind a message channel. */
const HOSTS = ["inline", "channel"] as const;

export interface SimOptions {
  /** The path of a file, or the name of a built-in scenario. */
  readonly scenario: string;
  readonly seed: number | undefined;
  /** Number of runs with consecutive seeds; undefined for one run, with a single report instead of a list. */
  readonly seeds: number | undefined;
  readonly until: Micros | undefined;
  readonly host: (typeof HOSTS)[number];
  readonly trace: string | undefined;
  readonly history: string | undefined;
  /** The path of the report; `-` is the standard output. */
  readonly report: string;
  /** True if the scenes of a lesson are tested, instead of a report on its run. */
  readonly scenes: boolean;
}

const USAGE = `${callOf("sim")} <scenario.json | built-in name> [--seed N] [--seeds N] [--until 60s] [--host inline|channel] [--trace FILE] [--history FILE] [--report -|FILE] [--scenes]`;

const OPTIONS = {
  seed: { value: "N", about: "another seed than the scenario's, 0 to 4294967295" },
  seeds: { value: "N", about: "try N seeds, each the next: the report is a list, and all is asked of each of them" },
  until: { value: "60s", about: "another end: a number with us, ms, s, min or h" },
  host: { value: "inline|channel", about: "replicas in one thread (the default), or each behind a message channel" },
  trace: { value: "FILE", about: "write every event to FILE, one JSON object a line" },
  history: { value: "FILE", about: "write every operation of a client to FILE, one JSON object a line" },
  report: { value: "-|FILE", about: "where the report goes: - is the standard output (the default)" },
  scenes: { about: "print what a lesson says and asks, with the answers of its run, and try it with 20 seeds" },
} satisfies Options;

/** Options that do not fit `--scenes`. */
const FOR_REPORTS = ["seeds", "host", "trace", "history", "report"] as const;

/** Options that do not fit `--seeds`, because they write about a single run. */
const FOR_ONE_RUN = ["trace", "history"] as const;

/** Largest number of seeds. The reports of more would be too long for one text. */
const SEEDS_LIMIT = 10_000;

export const SIM_HELP = helpText({
  usage: `${callOf("sim")} <scenario.json | built-in name> [options]`,
  about: `Runs a scenario and prints a report, one JSON object. Built-in scenarios: ${builtInNames.join(", ")}. Chapters of the course: ${chapterNames.join(", ")}. Puzzles: ${puzzleNames.join(", ")}.`,
  groups: [{ heading: "Options", options: OPTIONS }],
  more: "Exit code: 0 all promises hold, 1 some do not, 2 bad input, 3 the scenario requires more than the run keeps, or misses its goal. Formats: docs/scenario-format.md.",
});

/** The largest seed: seeds are whole numbers of 32 bits. */
export const LAST_SEED = 0xffff_ffff;

/** The options in the command line of `sim`. Throws an {@link InputError}. */
export function readOptions(args: readonly string[]): SimOptions {
  const advice = `. Usage: ${USAGE}`;
  const { values, positionals } = readArguments(args, OPTIONS, { allowPositionals: true, advice });
  const [scenario, surplus] = positionals;
  if (scenario === undefined) throw new InputError(`no scenario is given${advice}`);
  if (surplus !== undefined) throw new InputError(`${JSON.stringify(surplus)} is one scenario too many`);
  const seed = digitsFlag(values, "seed", 0, LAST_SEED);
  const seeds = digitsFlag(values, "seeds", 1, SEEDS_LIMIT);
  const ofOne = seeds === undefined ? undefined : FOR_ONE_RUN.find((name) => values[name] !== undefined);
  if (ofOne !== undefined) throw new InputError(`--${ofOne}: is of one run, and --seeds makes several`);
  const until = durationFlag(values, "until");
  const host = wordFlag(values, "host", HOSTS) ?? "inline";
  const { trace, history, report = "-", scenes = false } = values;
  const unused = scenes ? FOR_REPORTS.find((name) => values[name] !== undefined) : undefined;
  if (unused !== undefined) throw new InputError(`--${unused}: is for a report, and --scenes makes none`);
  return { scenario, seed, seeds, until, host, trace, history, report, scenes };
}
