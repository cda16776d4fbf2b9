/** Decides in which respects a changed cluster does better or worse than the original in one failure. */

import { timeBetween, toSeconds } from "../../base/units.ts";
import type { FailureId } from "../../data/databases/failures.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { harmsSearches, hasLoss } from "../cellResult.ts";
import { configOfSetup } from "../clusterSetup.ts";
import type { CellResult, ClusterSetup, DrillColumn } from "../drillTypes.ts";
import { compareSearches } from "./compareSearches.ts";
import {
  confirmGain,
  type Difference,
  type Gains,
  measureGain,
  measureRecoveryGain,
  NOTABLE_WRITES,
  SEARCH_ASPECTS,
  WRITE_ASPECTS,
  type WriteAspect,
} from "./differences.ts";

const NOTABLE_LATENCY_MS = 2;
const NOTABLE_OUTAGE_SECONDS = 1;
/** A shorter difference counts if it is this share of the outage, and is not the clients' pause between two writes. */
const SHORT_OUTAGE = { seconds: 0.2, share: 0.33 };

/** All cells are compared again whenever a result arrives. */
const configs = new WeakMap<ClusterSetup, RunConfig>();

export function readConfig({ testedSetup }: DrillColumn): RunConfig {
  const config = configs.get(testedSetup) ?? configOfSetup(testedSetup);
  configs.set(testedSetup, config);
  return config;
}

export function findResult({ cells }: DrillColumn, failure: FailureId): CellResult | undefined {
  const cell = cells.find(({ id }) => id === failure);
  return cell && "result" in cell ? cell.result : undefined;
}

/** True if a cell has something that a change could improve. */
export function isBadCell(column: DrillColumn, failure: FailureId): boolean {
  const result = findResult(column, failure);
  return result !== undefined && (result.hasOutage || harmsSearches(result) || !isSafe(column, failure));
}

function isSafe(column: DrillColumn, failure: FailureId): boolean {
  const result = findResult(column, failure);
  return result === undefined || (result.risks.length === 0 && !hasLoss(result));
}

/** Such a loss counts all writes since the start, so it only reflects when the fault came. */
function losesEverything(result: CellResult | undefined): boolean {
  const kind = result?.worst.losses[0]?.kind;
  return kind === "diskLost" || kind === "emptyRestart";
}

function measureOutageGain(before: CellResult | undefined, after: CellResult): number {
  if (!before?.hasOutage && !after.hasOutage) return 0;
  const compare = (getValue: (result: CellResult) => number, minDifference: number, minShare?: number): number => {
    const [from = 0, to = 0] = [before, after].map((result) => result && getValue(result));
    return measureGain(from, to, minDifference, minShare);
  };
  const longest = ({ writeOutageSeconds }: CellResult): number => writeOutageSeconds.max;
  const midpointOf = ({ writeOutageSeconds: { min, max } }: CellResult): number => (min + max) / 2;
  const blockedSeconds = ({ slowest }: CellResult): number =>
    (slowest.outage?.phases ?? [])
      .filter(({ kind }) => kind === "nextWrite")
      .reduce(
        (remaining, { from, to }) => remaining - toSeconds(timeBetween(from, to)),
        slowest.figures.writeOutageSeconds,
      );
  return (
    confirmGain([longest, midpointOf].map((getValue) => compare(getValue, NOTABLE_OUTAGE_SECONDS))) ||
    confirmGain(
      [longest, midpointOf, blockedSeconds].map((getValue) =>
        compare(getValue, SHORT_OUTAGE.seconds, SHORT_OUTAGE.share),
      ),
    )
  );
}

/** A failure that does not apply to the original, such as a follower's in a single replica, did no harm there. */
export function compareCells(original: DrillColumn, changed: DrillColumn, failure: FailureId): readonly Difference[] {
  const [before, after] = [findResult(original, failure), findResult(changed, failure)];
  if (after === undefined) return [];
  const { recovery = "alone", isFinished = true } = before ?? {};
  const guarantee = Number(isSafe(changed, failure)) - Number(before === undefined || isSafe(original, failure));
  const countLost = (result?: CellResult): number => (result ? result.lostWrites.max + result.lostItems.max : 0);
  const latency = (result?: CellResult): number => result?.worst.baseline?.writeLatencyMs ?? 0;
  const writes: Gains<WriteAspect> = {
    loss:
      losesEverything(before) &&
      losesEverything(after) &&
      Boolean(before?.lostItems.max) === Boolean(after.lostItems.max)
        ? 0
        : measureGain(countLost(before), countLost(after), guarantee === 0 ? NOTABLE_WRITES : 1),
    guarantee,
    recovery: measureRecoveryGain(recovery, after.recovery),
    // An outage that waits for the repair lasts as long as the drill chooses.
    outage: recovery === "alone" && after.recovery === "alone" ? measureOutageGain(before, after) : 0,
    latency: latency(before) && latency(after) && measureGain(latency(before), latency(after), NOTABLE_LATENCY_MS),
    completion: Number(after.isFinished) - Number(isFinished),
  };
  const pair = { before, after, original: readConfig(original), changed: readConfig(changed) };
  const gains = { ...writes, ...compareSearches(pair, writes) };
  return [...WRITE_ASPECTS, ...SEARCH_ASPECTS].flatMap((aspect) =>
    gains[aspect] === 0 ? [] : [{ aspect, gain: gains[aspect] }],
  );
}
