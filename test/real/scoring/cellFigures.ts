// Reduces real runs and simulated trials to the same few figures, so that the scoring rule can compare them.
import type { Range, Recovery } from "../../../src/data/drill/drillTypes.ts";
import type { RecordedRun } from "./recording.ts";

/** What a real run and a simulated trial have in common. */
export type RunFigures = Pick<RecordedRun, "recovery" | "outageSeconds" | "lostInTime" | "lostLate" | "failedSearches">;

export interface CellFigures {
  /** The worst of any run. */
  readonly recovery: Recovery;
  readonly outageRange: Range;
  /** The mean of real runs, or the middle of a predicted range. */
  readonly outageSeconds: number;
  /** The most of any run. */
  readonly lostInTime: number;
  /** The most of any run. */
  readonly lostLate: number;
  /** The most of any run, if the clients searched. It is shown, but not scored. */
  readonly failedSearches?: number | undefined;
}

export const BEST_RECOVERY_FIRST: readonly Recovery[] = ["alone", "afterRepair", "never"];

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function findOutageRange(runs: readonly RunFigures[]): Range {
  const outages = runs.map(({ outageSeconds }) => outageSeconds);
  return { min: Math.min(...outages), max: Math.max(...outages) };
}

function findWorst(runs: readonly RunFigures[]): Omit<CellFigures, "outageRange" | "outageSeconds"> {
  const failedSearches = runs.flatMap((run) => run.failedSearches ?? []);
  return {
    recovery: BEST_RECOVERY_FIRST.findLast((one) => runs.some(({ recovery }) => recovery === one)) ?? "alone",
    lostInTime: Math.max(...runs.map(({ lostInTime }) => lostInTime)),
    lostLate: Math.max(...runs.map(({ lostLate = 0 }) => lostLate)),
    ...(failedSearches.length > 0 && { failedSearches: Math.max(...failedSearches) }),
  };
}

export function summarizeReal(runs: readonly RunFigures[]): CellFigures {
  const outageSeconds = mean(runs.map((run) => run.outageSeconds));
  return { ...findWorst(runs), outageRange: findOutageRange(runs), outageSeconds };
}

/** Takes the trials that stand for each real run. Their ranges are averaged, just as the real outages are. */
export function summarizePrediction(trialsByRun: readonly (readonly RunFigures[])[]): CellFigures {
  const ranges = trialsByRun.map(findOutageRange);
  const outageRange = { min: mean(ranges.map(({ min }) => min)), max: mean(ranges.map(({ max }) => max)) };
  return { ...findWorst(trialsByRun.flat()), outageRange, outageSeconds: (outageRange.min + outageRange.max) / 2 };
}
