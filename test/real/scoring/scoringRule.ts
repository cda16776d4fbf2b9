// The one rule by which a prediction agrees with a real cluster. README.md gives the reasons.
import type { Recovery } from "../../../src/data/drill/drillTypes.ts";
import { BEST_RECOVERY_FIRST, type CellFigures } from "./cellFigures.ts";

const MIN_PAUSE_SECONDS = 1;
const TOLERANCE_SECONDS = 3;
const TOLERANCE_SHARE = 0.25;

/** A recovery, with "alone" divided by whether writes paused. */
export type Outcome = "noOutage" | "pause" | Exclude<Recovery, "alone">;

const BEST_OUTCOME_FIRST: readonly Outcome[] = ["noOutage", "pause", "afterRepair", "never"];

export interface Miss {
  readonly aspect: "recovery" | "loss" | "time";
  readonly direction: "optimistic" | "pessimistic";
}

export type FalsePromise = "recovery" | "noLoss";

function countOutage({ outageSeconds }: CellFigures): number {
  return outageSeconds < MIN_PAUSE_SECONDS ? 0 : outageSeconds;
}

export function findOutcome(figures: CellFigures): Outcome {
  if (figures.recovery !== "alone") return figures.recovery;
  return countOutage(figures) === 0 ? "noOutage" : "pause";
}

/** The seconds by which a predicted outage may differ from a real one. */
export function findTolerance(realSeconds: number): number {
  return Math.max(TOLERANCE_SECONDS, TOLERANCE_SHARE * realSeconds);
}

/** The prediction agrees if the list is empty. */
export function listMisses(predicted: CellFigures, real: CellFigures): readonly Miss[] {
  const compare = (aspect: Miss["aspect"], measureHarm: (figures: CellFigures) => number, tolerance = 0): Miss[] => {
    const shortfall = measureHarm(real) - measureHarm(predicted);
    if (Math.abs(shortfall) <= tolerance) return [];
    return [{ aspect, direction: shortfall > 0 ? "optimistic" : "pessimistic" }];
  };
  // An outage that never ends is only as long as somebody watched it.
  const hasLength = predicted.recovery !== "never" && real.recovery !== "never";
  return [
    ...compare("recovery", (figures) => BEST_OUTCOME_FIRST.indexOf(findOutcome(figures))),
    ...compare("loss", ({ lostInTime }) => Math.sign(lostInTime)),
    ...(hasLength ? compare("time", countOutage, findTolerance(real.outageSeconds)) : []),
  ];
}

/** The errors that no score can make up for: a recovery that did not happen, or no loss where writes were lost. */
export function listFalsePromises(predicted: CellFigures, real: CellFigures): readonly FalsePromise[] {
  const rank = ({ recovery }: CellFigures): number => BEST_RECOVERY_FIRST.indexOf(recovery);
  const missesTimelyLoss = real.lostInTime > 0 && predicted.lostInTime === 0;
  const missesLateLoss = real.lostLate > 0 && predicted.lostInTime + predicted.lostLate === 0;
  const promises: FalsePromise[] = [];
  if (rank(predicted) < rank(real)) promises.push("recovery");
  if (missesTimelyLoss || missesLateLoss) promises.push("noLoss");
  return promises;
}
