/**
 * Replays the open run to prepare a comparison. Resolves each command's target, and copies the run at the start of the
 * span so that the compared runs can fork from there.
 */
import { type Micros, maxTime, minTime, ZERO } from "../../base/units.ts";
import { runWithIndexes } from "../cluster/indexBuilding.ts";
import { type Run, throttleCheck } from "../cluster/run.ts";
import { pointSpacing, RunMeter } from "../observers/comparisonMeter.ts";
import { MINIMAL_MONITORING } from "../observers/monitor.ts";
import type { TimedCommand } from "../protocol/commands.ts";
import type { ComparedSpan } from "../protocol/comparison.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { RunInputs } from "../protocol/session.ts";
import { copyRun } from "./copyRun.ts";
import { createRun } from "./replay.ts";
import { CommandRetargeter, type RewrittenCommand, replicaHitBy } from "./retargetCommands.ts";

/** A copy of the open run at the beginning of the span, and the meter that has observed the run up to there. */
export interface ComparisonStart {
  readonly run: Run;
  readonly meter: RunMeter;
}

export class BaselineReplay {
  readonly #run: Run;
  readonly #commands: readonly TimedCommand[];
  readonly #dataset: DatasetContent;
  readonly #span: ComparedSpan;
  readonly #meter: RunMeter;
  readonly #finder: CommandRetargeter;
  readonly #rewrittenCommands: RewrittenCommand[] = [];
  #departure: ComparisonStart | undefined;

  constructor(inputs: RunInputs, dataset: DatasetContent, span: ComparedSpan) {
    this.#run = createRun(inputs, dataset, MINIMAL_MONITORING);
    this.#meter = new RunMeter(this.#run, pointSpacing(span));
    // Commands after the span are no part of the comparison.
    this.#commands = inputs.commands.filter(({ at }) => at <= span.to);
    this.#finder = new CommandRetargeter(this.#commands);
    this.#dataset = dataset;
    this.#span = span;
  }

  /** The time that the run has reached, and the time at which this preparation is complete. */
  get progress(): { readonly reachedAt: Micros; readonly end: Micros } {
    const end = maxTime(this.#span.from, this.#commands.at(-1)?.at ?? ZERO);
    return { reachedAt: minTime(this.#run.at, end), end };
  }

  /** The commands that the run has taken so far, in the form for other runs. */
  get rewrittenCommands(): readonly RewrittenCommand[] {
    return this.#rewrittenCommands;
  }

  /** Copy of the run at the beginning of the span, after all commands at that instant; undefined until it is there. */
  get departure(): ComparisonStart | undefined {
    return this.#departure;
  }

  /**
   * Computes the run until all commands are taken, or until `shouldPause` returns true. Returns true if all are taken.
   */
  advance(shouldPause: () => boolean): boolean {
    const { from } = this.#span;
    const isPauseDue = throttleCheck(shouldPause);
    for (;;) {
      const next = this.#commands[this.#rewrittenCommands.length];
      const departsHere = this.#departure === undefined && (next === undefined || next.at > from);
      if (next === undefined && !departsHere) return true;
      const goal = departsHere ? from : (next?.at ?? from);
      if (!runWithIndexes(this.#run, goal, isPauseDue)) return false;
      if (departsHere) this.#depart();
      else if (next !== undefined) this.#applyCommand(next);
    }
  }

  #depart(): void {
    const run = copyRun(this.#run, this.#dataset);
    this.#departure = { run, meter: new RunMeter(run, pointSpacing(this.#span), this.#meter) };
  }

  /** Gives the run a command in the form for other runs, so that copies of this run also find "the same" replica. */
  #applyCommand(original: TimedCommand): void {
    const { state } = this.#run;
    const timedCommand = this.#finder.retarget(state, original);
    this.#run.applyCommand(timedCommand);
    this.#rewrittenCommands.push({ timedCommand, originalTarget: replicaHitBy(state, timedCommand.command) });
  }
}
