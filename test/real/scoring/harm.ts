// An outage, wrong answers and a disagreement all last for a while, so they are summarised in the same way.
import type { Range, Recovery } from "../../../src/drill/drillTypes.ts";

export interface RunHarm {
  readonly recovery: Recovery;
  /** Meaningless if the harm never ended. */
  readonly seconds: number;
  /** For how long after the repair the harm is known to have lasted. Real runs have this only if they saw no end. */
  readonly untilSeconds?: number | undefined;
}

/** `seconds` is the mean of real runs, or the middle of a predicted range. The rest is the worst of any run. */
export interface Harm extends RunHarm {
  readonly range: Range;
}

export const BEST_RECOVERY_FIRST: readonly Recovery[] = ["alone", "afterRepair", "never"];

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

export function summarizeRealHarm(runs: readonly RunHarm[]): Harm {
  const times = runs.map(({ seconds }) => seconds);
  const ends = runs.flatMap(({ untilSeconds }) => untilSeconds ?? []);
  return {
    recovery: BEST_RECOVERY_FIRST.findLast((one) => runs.some(({ recovery }) => recovery === one)) ?? "alone",
    seconds: mean(times),
    range: { min: Math.min(...times), max: Math.max(...times) },
    ...(ends.length > 0 && { untilSeconds: Math.max(...ends) }),
  };
}

/** Takes the trials that stand for each real run. Their ranges are averaged, just as the real times are. */
export function summarizePredictedHarm(trialsByRun: readonly (readonly RunHarm[])[]): Harm {
  const ranges = trialsByRun.map((trials) => summarizeRealHarm(trials).range);
  const range = { min: mean(ranges.map(({ min }) => min)), max: mean(ranges.map(({ max }) => max)) };
  return { ...summarizeRealHarm(trialsByRun.flat()), range, seconds: (range.min + range.max) / 2 };
}
