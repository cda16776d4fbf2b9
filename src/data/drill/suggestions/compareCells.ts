/** Decides in which respects a changed cluster does better or worse than the original in one failure. */

import { between, toSeconds } from "../../../base/units.ts";
import { hasLoss } from "../cellResult.ts";
import type { CellResult, DrillColumn, Recovery } from "../drillTypes.ts";
import type { FailureId } from "../failures.ts";

const ASPECTS = ["loss", "guarantee", "recovery", "outage", "searches", "staleness", "latency", "completion"] as const;

export type Aspect = (typeof ASPECTS)[number];

export interface Difference {
  readonly aspect: Aspect;
  /** The part of the harm that goes away, up to 1. Negative if the harm grows, down to -1. */
  readonly gain: number;
}

/** A smaller share of a figure is noise from the seeds. */
const NOTABLE_SHARE = 0.1;
/** A write or two in flight are lost, or not, by chance. */
const NOTABLE_WRITES = 3;
const NOTABLE_SEARCHES = 5;
const NOTABLE_LATENCY_MS = 2;
const NOTABLE_OUTAGE_SECONDS = 1;
/** A shorter difference counts if it is this share of the outage, and is not the clients' pause between two writes. */
const SHORT_OUTAGE = { seconds: 0.2, share: 0.33 };

const BEST_RECOVERY_FIRST: readonly Recovery[] = ["alone", "afterRepair", "never"];

export function findResult({ cells }: DrillColumn, failure: FailureId): CellResult | undefined {
  const cell = cells.find(({ id }) => id === failure);
  return cell && "result" in cell ? cell.result : undefined;
}

/** True if a cell has something that a change could improve. */
export function isBadCell(column: DrillColumn, failure: FailureId): boolean {
  const result = findResult(column, failure);
  return result !== undefined && (result.hasOutage || !isSafe(column, failure));
}

function isSafe(column: DrillColumn, failure: FailureId): boolean {
  const result = findResult(column, failure);
  return result === undefined || (result.risks.length === 0 && !hasLoss(result));
}

function measureGain(before: number, after: number, least: number, share = NOTABLE_SHARE): number {
  const larger = Math.max(before, after);
  return Math.abs(before - after) >= Math.max(least, share * larger) ? (before - after) / larger : 0;
}

/** Such a loss counts all writes since the start, so it only reflects when the fault came. */
function losesEverything(result: CellResult | undefined): boolean {
  const kind = result?.worst.losses[0]?.kind;
  return kind === "diskLost" || kind === "emptyRestart";
}

function measureOutageGain(before: CellResult | undefined, after: CellResult): number {
  if (!before?.hasOutage && !after.hasOutage) return 0;
  const compare = (read: (result: CellResult) => number, least: number, share?: number): number => {
    const [from = 0, to = 0] = [before, after].map((result) => result && read(result));
    return measureGain(from, to, least, share);
  };
  const longest = ({ writeOutageSeconds }: CellResult): number => writeOutageSeconds.max;
  const middle = ({ writeOutageSeconds: { min, max } }: CellResult): number => (min + max) / 2;
  const blocked = ({ slowest }: CellResult): number =>
    (slowest.outage?.phases ?? [])
      .filter(({ kind }) => kind === "nextWrite")
      .reduce((rest, { from, to }) => rest - toSeconds(between(from, to)), slowest.figures.writeOutageSeconds);
  const agree = (gains: readonly number[]): number =>
    gains.every((gain) => Math.sign(gain) === Math.sign(gains[0] ?? 0)) ? (gains[0] ?? 0) : 0;
  return (
    agree([longest, middle].map((read) => compare(read, NOTABLE_OUTAGE_SECONDS))) ||
    agree([longest, middle, blocked].map((read) => compare(read, SHORT_OUTAGE.seconds, SHORT_OUTAGE.share)))
  );
}

/** A failure that does not apply to the original, such as a follower's in a single replica, did no harm there. */
export function compareCells(original: DrillColumn, changed: DrillColumn, failure: FailureId): readonly Difference[] {
  const [before, after] = [findResult(original, failure), findResult(changed, failure)];
  if (after === undefined) return [];
  const { recovery = "alone", isFinished = true } = before ?? {};
  const guarantee = Number(isSafe(changed, failure)) - Number(before === undefined || isSafe(original, failure));
  const searches = (result?: CellResult): number =>
    result ? result.failedSearches.max + result.partialSearches.max : 0;
  const lost = (result?: CellResult): number => (result ? result.lostWrites.max + result.lostItems.max : 0);
  const latency = (result?: CellResult): number => result?.worst.baseline?.writeLatencyMs ?? 0;
  const gains: Readonly<Record<Aspect, number>> = {
    loss:
      losesEverything(before) &&
      losesEverything(after) &&
      Boolean(before?.lostItems.max) === Boolean(after.lostItems.max)
        ? 0
        : measureGain(lost(before), lost(after), guarantee === 0 ? NOTABLE_WRITES : 1),
    guarantee,
    recovery: Math.sign(BEST_RECOVERY_FIRST.indexOf(recovery) - BEST_RECOVERY_FIRST.indexOf(after.recovery)),
    // An outage that waits for the repair lasts as long as the drill chooses.
    outage: recovery === "alone" && after.recovery === "alone" ? measureOutageGain(before, after) : 0,
    searches: measureGain(searches(before), searches(after), NOTABLE_SEARCHES),
    staleness: measureGain(before?.staleAnswers.max ?? 0, after.staleAnswers.max, NOTABLE_SEARCHES),
    latency: latency(before) && latency(after) && measureGain(latency(before), latency(after), NOTABLE_LATENCY_MS),
    completion: Number(after.isFinished) - Number(isFinished),
  };
  return ASPECTS.flatMap((aspect) => (gains[aspect] === 0 ? [] : [{ aspect, gain: gains[aspect] }]));
}

/** How much each aspect counts when changes are ranked. A change is suggested only for the aspects that count. */
const WEIGHTS: Readonly<Record<Aspect, number>> = {
  loss: 4,
  guarantee: 1,
  recovery: 3,
  outage: 2,
  searches: 0,
  staleness: 0,
  latency: 0,
  completion: 0,
};

export function isGain({ aspect, gain }: Difference): boolean {
  return gain > 0 && WEIGHTS[aspect] > 0;
}

export function scoreDifferences(differences: readonly Difference[]): number {
  return differences.reduce((sum, { aspect, gain }) => sum + WEIGHTS[aspect] * gain, 0);
}
