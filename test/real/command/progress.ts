// Prints a line for each run that ends, with the time that the batch still needs.

import { relative } from "node:path";
import { plural } from "../../../src/base/formatText.ts";
import { toSeconds } from "../../../src/base/units.ts";
import type { RunResult } from "../rig/layout.ts";
import { readVerdict } from "../scoring/predictCell.ts";
import { nameCell } from "../scoring/recording.ts";
import { formatWrites, listSearchPhrases } from "../scoring/scoreText.ts";
import { summarizeRealSearches } from "../scoring/searchFigures.ts";
import { summarizeReal } from "../scoring/writeFigures.ts";
import type { PlannedRun } from "./planBatch.ts";
import type { BatchEvent } from "./runBatch.ts";

/** `remaining` has the seconds that each unfinished run still needs, in the sequence in which they begin. */
export function estimateSecondsLeft(remaining: readonly number[], jobs: number): number {
  const workers = Array.from({ length: jobs }, () => 0);
  for (const seconds of remaining) {
    const earliest = Math.min(...workers);
    workers[workers.indexOf(earliest)] = earliest + seconds;
  }
  return Math.max(...workers);
}

function formatTimeLeft(seconds: number): string {
  return seconds < 60 ? "less than a minute left" : `about ${plural(Math.round(seconds / 60), "minute")} left`;
}

function nameRun({ cell, seed }: PlannedRun): string {
  return cell.failure === "none" ? "control run" : `${nameCell(cell)}, run ${seed}`;
}

function describeResult(result: RunResult): string {
  const writes = formatWrites(summarizeReal([readVerdict(result)]));
  if (result.searches === undefined) return writes;
  return `${writes}; searches: ${listSearchPhrases(summarizeRealSearches([result])).join(", ")}`;
}

function describeEnd(event: Exclude<BatchEvent, { kind: "round" | "began" | "extended" }>): string {
  if (event.kind === "finished") return describeResult(event.result);
  if (event.kind === "refused") return `refused, because the machine is overloaded: ${event.problem}`;
  return `FAILED. ${event.problem} The logs are in ${relative(process.cwd(), event.logFolder)}`;
}

export function createProgress(print: (line: string) => void): (event: BatchEvent) => void {
  /** The unfinished runs, each with the time in milliseconds at which it began. */
  let open = new Map<PlannedRun, number | undefined>();
  let [total, jobs] = [0, 1];
  const extraSeconds = new Map<PlannedRun, number>();
  const describeRest = (): string => {
    const remaining = [...open].map(([run, beganAt = performance.now()]) =>
      Math.max(1, run.expectedSeconds + (extraSeconds.get(run) ?? 0) - (performance.now() - beganAt) / 1_000),
    );
    return open.size === 0 ? "" : ` (${formatTimeLeft(estimateSecondsLeft(remaining, jobs))})`;
  };
  return (event) => {
    if (event.kind === "round") {
      [open, total, jobs] = [new Map(event.runs.map((run) => [run, undefined])), event.runs.length, event.jobs];
      return print(
        `Starting ${plural(total, "run")}, including the control run, ${jobs === 1 ? "one at a time" : `up to ${jobs} at once`}${describeRest()}`,
      );
    }
    const { run } = event;
    if (event.kind === "began") return void open.set(run, performance.now());
    if (event.kind === "extended") {
      extraSeconds.set(run, toSeconds(event.faultLength) - toSeconds(run.plan.faultLength));
      open.set(run, undefined);
      const check = `Checking that with a fault of ${toSeconds(event.faultLength)} s`;
      return print(`${nameRun(run)}: writes resumed only after the repair. ${check}${describeRest()}`);
    }
    open.delete(run);
    const endsRound = run.cell.failure === "none" && event.kind !== "finished";
    print(`[${total - open.size}/${total}] ${nameRun(run)}: ${describeEnd(event)}${endsRound ? "" : describeRest()}`);
  };
}
