/** Summarises the runs of one cell. */
import { present } from "../../base/assert.ts";
import type { CellResult, FailureTrial, Range, Recovery, TrialFigures } from "./drillTypes.ts";

const WORST_RECOVERY_FIRST: readonly Recovery[] = ["never", "afterRepair"];
const SEVERITY: readonly (keyof TrialFigures)[] = ["lostWrites", "writeOutageSeconds", "failedSearches"];

function compareSeverity(a: FailureTrial, b: FailureTrial): number {
  return SEVERITY.map((figure) => b.figures[figure] - a.figures[figure]).find((gap) => gap !== 0) ?? 0;
}

/** `bySeed` has the runs of each seed: one run, or one for each zone, of which the worst figure counts. */
export function summarizeCell(bySeed: readonly (readonly FailureTrial[])[]): CellResult {
  const trials = bySeed.flat();
  const findRange = (read: (trial: FailureTrial) => number): Range => {
    const values = bySeed.map((runs) => Math.max(...runs.map(read)));
    return { min: Math.min(...values), max: Math.max(...values) };
  };
  const rangeOf = (figure: keyof TrialFigures): Range => findRange(({ figures }) => figures[figure]);
  const warning = trials.find((trial) => trial.warning !== undefined)?.warning;
  return {
    seeds: bySeed.length,
    lostWrites: rangeOf("lostWrites"),
    lostAfterTimeout: rangeOf("lostAfterTimeout"),
    writeOutageSeconds: rangeOf("writeOutageSeconds"),
    failedWrites: rangeOf("failedWrites"),
    failedSearches: rangeOf("failedSearches"),
    partialSearches: rangeOf("partialSearches"),
    staleAnswers: findRange(({ baseline }) => baseline?.staleAnswers ?? 0),
    hasOutage: trials.some(({ hasOutage }) => hasOutage),
    recovery: WORST_RECOVERY_FIRST.find((one) => trials.some(({ recovery }) => recovery === one)) ?? "alone",
    worst: present(trials.toSorted(compareSeverity)[0], "a run of the cell"),
    ...(warning !== undefined && { warning }),
  };
}
