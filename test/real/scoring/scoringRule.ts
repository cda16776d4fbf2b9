// The one rule by which a prediction agrees with a real cluster. test/real/results/README.md gives the reasons.
import type { Recovery } from "../../../src/drill/drillTypes.ts";
import { MOST_MISSING_SHARE } from "../../../src/drill/searches/cellSearches.ts";
import { BEST_RECOVERY_FIRST, type Harm, type RunHarm } from "./harm.ts";
import type { PredictedSearchFigures, RealSearchFigures, SearchFigures } from "./searchFigures.ts";
import { toWriteOutage, type WriteFigures } from "./writeFigures.ts";

export const SIDES = ["writes", "searches"] as const;
export type Side = (typeof SIDES)[number];

/**
 * A shorter harm counts as none. Searches are sampled: one probe counts as 1 s and one failed search as 1.5 s, however
 * brief the trouble that it happened to meet. Only two samples show that the trouble lasted.
 */
const MIN_HARM_SECONDS: Readonly<Record<Side, number>> = { writes: 1, searches: 2 };
const TOLERANCE_SECONDS = 3;
const TOLERANCE_SHARE = 0.25;

/** A recovery, with "alone" divided by whether there was any harm. */
export type Outcome = "none" | "temporary" | Exclude<Recovery, "alone">;

const BEST_OUTCOME_FIRST: readonly Outcome[] = ["none", "temporary", "afterRepair", "never"];

export interface Miss {
  readonly aspect:
    | "recovery"
    | "loss"
    | "time"
    | "answers"
    | "wrongTime"
    | "missingItems"
    | "agreement"
    | "agreementTime";
  readonly direction: "optimistic" | "pessimistic";
}

export type FalsePromise = "recovery" | "noLoss" | "searchRecovery" | "rightAnswers" | "agreement";

function countSeconds({ seconds }: RunHarm, side: Side): number {
  return seconds < MIN_HARM_SECONDS[side] ? 0 : seconds;
}

export function findOutcome(harm: RunHarm, side: Side): Outcome {
  if (harm.recovery !== "alone") return harm.recovery;
  return countSeconds(harm, side) === 0 ? "none" : "temporary";
}

/** The seconds by which a predicted time may differ from a real one. */
export function findTolerance(realSeconds: number): number {
  return Math.max(TOLERANCE_SECONDS, TOLERANCE_SHARE * realSeconds);
}

function compare(aspect: Miss["aspect"], predicted: number, real: number, tolerance = 0): readonly Miss[] {
  if (Math.abs(real - predicted) <= tolerance) return [];
  return [{ aspect, direction: real > predicted ? "optimistic" : "pessimistic" }];
}

/** A real harm without an end does not contradict an end that was predicted for after the rig stopped watching. */
function outlastsWatch(predicted: Harm, real: Harm): boolean {
  return real.untilSeconds !== undefined && (predicted.untilSeconds ?? 0) > real.untilSeconds;
}

function compareHarm(
  side: Side,
  [outcome, time]: readonly [Miss["aspect"], Miss["aspect"]],
  predicted: Harm,
  real: Harm,
): readonly Miss[] {
  if (outlastsWatch(predicted, real)) return [];
  const rank = (harm: Harm): number => BEST_OUTCOME_FIRST.indexOf(findOutcome(harm, side));
  // A harm that never ends is only as long as somebody watched it.
  const hasLength = predicted.recovery !== "never" && real.recovery !== "never";
  return [
    ...compare(outcome, rank(predicted), rank(real)),
    ...(hasLength
      ? compare(time, countSeconds(predicted, side), countSeconds(real, side), findTolerance(real.seconds))
      : []),
  ];
}

function promisesBetterEnd(predicted: Harm, real: Harm): boolean {
  const rank = ({ recovery }: Harm): number => BEST_RECOVERY_FIRST.indexOf(recovery);
  return rank(predicted) < rank(real) && !outlastsWatch(predicted, real);
}

/** The predicted writes agree if the list is empty. */
export function listMisses(predicted: WriteFigures, real: WriteFigures): readonly Miss[] {
  return [
    ...compareHarm("writes", ["recovery", "time"], toWriteOutage(predicted), toWriteOutage(real)),
    ...compare("loss", Math.sign(predicted.lostInTime), Math.sign(real.lostInTime)),
  ].sort((a, b) => Number(a.aspect === "time") - Number(b.aspect === "time"));
}

/** The errors that no score can make up for: a recovery that did not happen, or no loss where writes were lost. */
export function listFalsePromises(predicted: WriteFigures, real: WriteFigures): readonly FalsePromise[] {
  const missesTimelyLoss = real.lostInTime > 0 && predicted.lostInTime === 0;
  const missesLateLoss = real.lostLate > 0 && predicted.lostInTime + predicted.lostLate === 0;
  const promises: FalsePromise[] = [];
  if (promisesBetterEnd(toWriteOutage(predicted), toWriteOutage(real))) promises.push("recovery");
  if (missesTimelyLoss || missesLateLoss) promises.push("noLoss");
  return promises;
}

function hasWrongRun({ wrong }: SearchFigures): boolean {
  return findOutcome({ ...wrong, seconds: wrong.range.max }, "searches") !== "none";
}

export function lacksMostItems(figures: SearchFigures): boolean {
  return hasWrongRun(figures) && figures.missingShare > MOST_MISSING_SHARE;
}

/** The predicted searches agree if the list is empty. A withdrawn agreement is scored as one that never comes. */
export function listSearchMisses(predicted: PredictedSearchFigures, real: SearchFigures): readonly Miss[] {
  // The seeds cover all phases of a timer, but real runs start alike and meet it in much the same phase.
  const inRealPhase = (kind: "wrong" | "disagreement"): Harm => {
    const harm = predicted[kind];
    const nearest = Math.min(harm.range.max, Math.max(harm.range.min, real[kind].seconds));
    return predicted.isTimerDriven ? { ...harm, seconds: nearest } : harm;
  };
  return [
    ...compareHarm("searches", ["recovery", "time"], predicted.outage, real.outage),
    ...compareHarm("searches", ["answers", "wrongTime"], inRealPhase("wrong"), real.wrong),
    ...compare("missingItems", Number(lacksMostItems(predicted)), Number(lacksMostItems(real))),
    ...compareHarm("searches", ["agreement", "agreementTime"], inRealPhase("disagreement"), real.disagreement),
  ];
}

function promisesRightAnswers({ wrong, onlyIsolated }: SearchFigures, real: RealSearchFigures): boolean {
  if (hasWrongRun(real) && onlyIsolated && !real.onlyIsolated) return true;
  if (wrong.recovery === "never") return false;
  return (
    (hasWrongRun(real) && wrong.range.max === 0) || promisesBetterEnd(wrong, real.wrong) || real.unsearchableItems > 0
  );
}

/** What the drill's worst seed promises about searches, and the worst real run did not keep. */
export function listFalseSearchPromises(predicted: SearchFigures, real: RealSearchFigures): readonly FalsePromise[] {
  const promises: FalsePromise[] = [];
  if (promisesBetterEnd(predicted.outage, real.outage)) promises.push("searchRecovery");
  if (promisesRightAnswers(predicted, real)) promises.push("rightAnswers");
  if (promisesBetterEnd(predicted.disagreement, real.disagreement)) promises.push("agreement");
  return promises;
}
