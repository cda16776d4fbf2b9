/** Runs a scenario with one seed or several for `sim`, and judges each run. */

import { toSeconds } from "../base/units.ts";
import type { Scenario } from "../data/scenarios/scenario.ts";
import type { Observer } from "../model/watch/observers.ts";
import { runScenario, runScenarioOverChannels } from "./headless.ts";
import type { SimOptions } from "./options.ts";
import type { Report } from "./promised.ts";
import { tryPuzzle } from "./puzzle.ts";
import { type Judgement, judge } from "./report.ts";

/** Milliseconds of real time before the line of progress appears, and between two updates. */
const PATIENCE = 1_000;
const PAUSE = 100;

/** The characters that move to the beginning of the line and clear it. */
const CLEAR = "\r\u001b[K";

/** The part of `process.stderr` that is needed here. Tests replace it. */
interface Terminal {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

/** The progress of a run: one line on the error output, only on a terminal and only after a second. */
export class Progress {
  readonly #terminal: Terminal;
  readonly #clock: () => number;
  #next: number;
  #isShown = false;

  constructor(terminal: Terminal, clock: () => number = () => performance.now()) {
    this.#terminal = terminal;
    this.#clock = clock;
    this.#next = terminal.isTTY === true ? clock() + PATIENCE : Number.POSITIVE_INFINITY;
  }

  /** Replaces the line by the text that `words` returns. `words` is called only if an update is due. */
  tell(words: () => string): void {
    const now = this.#clock();
    if (now < this.#next) return;
    this.#next = now + PAUSE;
    this.#isShown = true;
    this.#terminal.write(CLEAR + words());
  }

  end(): void {
    if (this.#isShown) this.#terminal.write(CLEAR);
    this.#isShown = false;
  }
}

/** The reports on runs with several seeds, in the order of the seeds, and one judgement on all runs. */
export interface Tried extends Judgement {
  readonly reports: readonly Report[];
  /** One sentence for each of the scenario's own actions that had no effect, or whose request the client skipped. */
  readonly warnings: readonly string[];
}

/** Largest number of warnings for one run: a scenario can repeat an action without effect thousands of times. */
const MOST_WARNINGS = 20;

/** One sentence for each required verdict that holds only because no read was answered. */
function unread(report: Report, require: Scenario["require"]): readonly string[] {
  return require.flatMap((one) =>
    "verdict" in one && report.verdicts[one.verdict]?.reads === 0
      ? `${one.verdict} is required, and holds because no read of an item was answered.`
      : [],
  );
}

/** One judgement for several runs. A broken promise outweighs a missed requirement. */
function together(judgements: readonly Judgement[]): Judgement {
  const codes = judgements.map(({ exitCode }) => exitCode);
  const exitCode = codes.includes(1) ? 1 : codes.includes(3) ? 3 : 0;
  return { exitCode, reasons: judgements.flatMap(({ reasons }) => reasons) };
}

/** Runs a scenario with its own seed and, if `seeds` is given, the seeds after it. `observers` observe every run. */
export async function trySeeds(
  own: Scenario,
  { seeds, host }: Pick<SimOptions, "seeds" | "host">,
  observers: readonly Observer[],
): Promise<Tried> {
  const run = host === "channel" ? runScenarioOverChannels : runScenario;
  const progress = new Progress(process.stderr);
  const reports: Report[] = [];
  const judgements: Judgement[] = [];
  const warnings: string[] = [];
  const end = toSeconds(own.until);
  for (let at = 0; at < (seeds ?? 1); at += 1) {
    const scenario = { ...own, config: { ...own.config, seed: own.config.seed + at } };
    const which = seeds === undefined ? "" : `seed ${at + 1} of ${seeds}: `;
    const { report, leftOut } = await run(scenario, observers, (now) =>
      progress.tell(() => `${which}${Math.floor(toSeconds(now))} of ${end} virtual seconds`),
    );
    reports.push(report);
    const { exitCode, reasons } = together([judge(report, own.expect, own.require), ...tryPuzzle(scenario)]);
    const named = (lines: readonly string[]) =>
      seeds === undefined ? lines : lines.map((line) => `seed ${report.seed}: ${line}`);
    judgements.push({ exitCode, reasons: named(reasons) });
    const told = leftOut.length <= MOST_WARNINGS ? leftOut : leftOut.slice(0, MOST_WARNINGS);
    const more = leftOut.length - told.length;
    const idle = unread(report, own.require);
    const lines = [...told, ...(more === 0 ? [] : [`and ${more} more actions that did not happen`]), ...idle];
    for (const line of named(lines)) warnings.push(line);
  }
  progress.end();
  return { reports, warnings, ...together(judgements) };
}
