/** Reads the command line of `npm run sim`: the options, or one line about their problem. */

import { parseArgs } from "node:util";
import type { Micros } from "../base/units.ts";
import { chapterNames } from "../data/course/course.ts";
import { puzzleNames } from "../data/puzzles/puzzles.ts";
import { builtInNames } from "../data/scenarios/builtIns.ts";
import { durationOf, durationTextProblem } from "../data/scenarios/duration.ts";
import { callOf, helpText, type Options, refusalIn } from "./help.ts";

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

type OptionsResult =
  | { readonly ok: true; readonly options: SimOptions }
  | { readonly ok: false; readonly problem: string };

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
const FOR_REPORTS = [
  "seeds",
  "host",
  "trace",
  "history",
  "report",
] as const satisfies readonly (keyof typeof OPTIONS)[];

/** Options that do not fit `--seeds`, because they write about a single run. */
const FOR_ONE_RUN = ["trace", "history"] as const satisfies readonly (keyof typeof OPTIONS)[];

/** Largest number of seeds. The reports of more would be too long for one text. */
const SEEDS_LIMIT = 10_000;

export const SIM_HELP = helpText({
  usage: `${callOf("sim")} <scenario.json | built-in name> [options]`,
  about: `Runs a scenario and prints a report, one JSON object. Built-in scenarios: ${builtInNames.join(", ")}. Chapters of the course: ${chapterNames.join(", ")}. Puzzles: ${puzzleNames.join(", ")}.`,
  groups: [{ heading: "Options", options: OPTIONS }],
  more: "Exit code: 0 all promises hold, 1 some do not, 2 bad input, 3 the scenario requires more than the run keeps, or misses its goal. Formats: docs/scenario-format.md.",
});

function failed(problem: string): OptionsResult {
  return { ok: false, problem };
}

function isHost(name: string): name is SimOptions["host"] {
  return HOSTS.some((host) => host === name);
}

/** The largest seed: seeds are whole numbers of 32 bits. */
export const LAST_SEED = 0xffff_ffff;

/** The seed in a text; undefined if the text is not a whole number from 0 to {@link LAST_SEED}. */
export function seedOf(text: string): number | undefined {
  const seed = Number(text);
  return /^\d+$/.test(text) && seed <= LAST_SEED ? seed : undefined;
}

function parsed(args: readonly string[]) {
  const text = { type: "string" } as const;
  const scenes = { type: "boolean" } as const;
  const options = {
    seed: text,
    seeds: text,
    until: text,
    host: text,
    trace: text,
    history: text,
    report: text,
    scenes,
  } satisfies Record<keyof typeof OPTIONS, { readonly type: "string" | "boolean" }>;
  return parseArgs({ args: [...args], options, allowPositionals: true });
}

/** The options in the command line of `sim`, or one line about their problem. */
export function readOptions(args: readonly string[]): OptionsResult {
  let read: ReturnType<typeof parsed>;
  try {
    read = parsed(args);
  } catch (error) {
    return failed(`${refusalIn(error)}. Usage: ${USAGE}`);
  }
  const { values, positionals } = read;
  const [scenario, surplus] = positionals;
  if (scenario === undefined) return failed(`no scenario is given. Usage: ${USAGE}`);
  if (surplus !== undefined) return failed(`${JSON.stringify(surplus)} is one scenario too many`);
  const seed = values.seed === undefined ? undefined : seedOf(values.seed);
  if (values.seed !== undefined && seed === undefined) {
    return failed(`--seed: must be a whole number from 0 to 4294967295, not ${JSON.stringify(values.seed)}`);
  }
  const seeds = values.seeds === undefined ? undefined : seedOf(values.seeds);
  if (values.seeds !== undefined && (seeds === undefined || seeds < 1 || seeds > SEEDS_LIMIT)) {
    return failed(`--seeds: must be a whole number from 1 to ${SEEDS_LIMIT}, not ${JSON.stringify(values.seeds)}`);
  }
  const ofOne = seeds === undefined ? undefined : FOR_ONE_RUN.find((name) => values[name] !== undefined);
  if (ofOne !== undefined) return failed(`--${ofOne}: is of one run, and --seeds makes several`);
  const wrongUntil = values.until === undefined ? undefined : durationTextProblem(values.until);
  if (wrongUntil !== undefined) return failed(`--until: ${wrongUntil}, not ${JSON.stringify(values.until)}`);
  const until = values.until === undefined ? undefined : durationOf(values.until);
  const { host = "inline", trace, history, report = "-", scenes = false } = values;
  if (!isHost(host)) return failed(`--host: must be ${HOSTS.join(" or ")}, not ${JSON.stringify(host)}`);
  const unused = scenes ? FOR_REPORTS.find((name) => values[name] !== undefined) : undefined;
  if (unused !== undefined) return failed(`--${unused}: is for a report, and --scenes makes none`);
  return { ok: true, options: { scenario, seed, seeds, until, host, trace, history, report, scenes } };
}
