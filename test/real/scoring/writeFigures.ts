// Reduces the writes of real runs and simulated trials to the same few figures, for the scoring rule.

import type { Range, Recovery } from "../../../src/drill/drillTypes.ts";
import { type Harm, type RunHarm, summarizePredictedHarm, summarizeRealHarm } from "./harm.ts";
import type { RecordedRun } from "./recording.ts";

/** What a real run and a simulated trial have in common. */
export type RunFigures = Pick<RecordedRun, "recovery" | "outageSeconds" | "lostInTime" | "lostLate" | "failedSearches">;

export interface WriteFigures {
  /** The worst of any run. */
  readonly recovery: Recovery;
  readonly outageRange: Range;
  /** The mean of real runs, or the middle of a predicted range. */
  readonly outageSeconds: number;
  /** The most of any run. */
  readonly lostInTime: number;
  /** The most of any run. */
  readonly lostLate: number;
  /** The most of any run, if the clients searched. It is not scored. */
  readonly failedSearches?: number | undefined;
}

function readOutage({ recovery, outageSeconds }: RunFigures): RunHarm {
  return { recovery, seconds: outageSeconds };
}

export function toWriteOutage(figures: WriteFigures): Harm {
  return { ...readOutage(figures), range: figures.outageRange };
}

function summarize(runs: readonly RunFigures[], { recovery, range, seconds }: Harm): WriteFigures {
  const failedSearches = runs.flatMap((run) => run.failedSearches ?? []);
  return {
    recovery,
    lostInTime: Math.max(...runs.map(({ lostInTime }) => lostInTime)),
    lostLate: Math.max(...runs.map(({ lostLate = 0 }) => lostLate)),
    ...(failedSearches.length > 0 && { failedSearches: Math.max(...failedSearches) }),
    outageRange: range,
    outageSeconds: seconds,
  };
}

export function summarizeReal(runs: readonly RunFigures[]): WriteFigures {
  return summarize(runs, summarizeRealHarm(runs.map(readOutage)));
}

export function summarizePrediction(trialsByRun: readonly (readonly RunFigures[])[]): WriteFigures {
  return summarize(trialsByRun.flat(), summarizePredictedHarm(trialsByRun.map((trials) => trials.map(readOutage))));
}
