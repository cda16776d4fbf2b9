/** Summarises the runs of one cell. */

import { assertDefined } from "../base/assert.ts";
import { formatCount } from "../base/formatText.ts";
import { toSeconds } from "../base/units.ts";
import type { CellResult, FailureTrial, Range, Recovery, TrialFigures } from "./drillTypes.ts";
import { compareFindings, GRADES, listFindings, toRanges } from "./searches/cellSearches.ts";

const WORST_RECOVERY_FIRST: readonly Recovery[] = ["never", "afterRepair"];

/** The precision with which outages are shown. A smaller difference does not make a run worse. */
export function roundOutage(seconds: number): number {
  return seconds < 9.95 ? Math.max(0.1, Number(seconds.toFixed(1))) : Math.round(seconds);
}

export function hasLoss({ lostWrites, lostItems }: CellResult): boolean {
  return lostWrites.max + lostItems.max > 0;
}

export function formatRange({ min, max }: Range, format: (value: number) => string): string {
  return format(min) === format(max) ? format(max) : `${format(min)}–${format(max)}`;
}

/** Such as "3–10 failed searches"; nothing if the count is always zero. */
export function describeCount(range: Range, singular: string, pluralForm: string): readonly string[] {
  if (range.max === 0) return [];
  return [`${formatRange(range, formatCount)} ${range.min === 1 && range.max === 1 ? singular : pluralForm}`];
}

export function harmsSearches({ searches }: CellResult): boolean {
  return listFindings(searches).length > 0;
}

/** True if the searches that count as failed all got their answer in the end, such as from a retry. */
export function areSearchesOnlyLate({ searches, failedSearches, partialSearches }: CellResult): boolean {
  return (
    searches.recovery === "alone" &&
    !searches.worst.searches.isOutageProbed &&
    searches.outageSeconds.max > 0 &&
    failedSearches.max + partialSearches.max === 0
  );
}

/** Searches are sparse, so an outage that hits both kinds of request can look this much longer for searches. */
const SEARCH_OUTAGE_ERROR_SECONDS = 2;

/** True if the worst finding of these cells concerns searches rather than writes. */
export function areSearchesWorse(...results: readonly CellResult[]): boolean {
  const findings = results.flatMap(({ searches }) => listFindings(searches)).sort(compareFindings);
  const [worst] = findings;
  if (worst === undefined) return false;
  return results.every((result) => {
    if (hasLoss(result)) return false;
    if (result.recovery !== "alone") {
      const stop = GRADES[result.recovery === "never" ? "neverResumes" : "untilRepair"];
      // Replicas that only differ after one failure must not hide that another failure stops the writes.
      const rivals = [...listFindings(result.searches), ...findings.filter(({ finding }) => finding !== "neverAgrees")];
      return rivals.some(({ grade }) => grade > stop);
    }
    if (!result.hasOutage || worst.grade > GRADES.temporary) return true;
    return worst.weight > result.writeOutageSeconds.max + (worst.finding === "fails" ? SEARCH_OUTAGE_ERROR_SECONDS : 0);
  });
}

/** The first measure counts most. */
const SEVERITY: readonly ((trial: FailureTrial) => number)[] = [
  ({ figures, initialItems }) => figures.lostWrites + initialItems.lost,
  ({ recovery }) => WORST_RECOVERY_FIRST.toReversed().indexOf(recovery),
  ({ isFinished }) => Number(!isFinished),
  ({ figures, hasOutage }) => (hasOutage ? roundOutage(figures.writeOutageSeconds) : 0),
  ({ figures }) => figures.failedSearches,
  ({ figures }) => figures.partialSearches,
  ({ figures }) => figures.writeOutageSeconds,
];

const SEARCH_SEVERITY: typeof SEVERITY = [
  ({ searches }) => listFindings(toRanges(searches))[0]?.grade ?? 0,
  ({ searches }) => listFindings(toRanges(searches))[0]?.weight ?? 0,
  ({ searches: { worstAnswer } }) => worstAnswer.missing + worstAnswer.deleted + worstAnswer.outdated,
  ({ searches }) => searches.outageSeconds,
];

function findWorstRecovery(runs: readonly { readonly recovery: Recovery }[]): Recovery {
  return WORST_RECOVERY_FIRST.find((candidate) => runs.some(({ recovery }) => recovery === candidate)) ?? "alone";
}

function pickWorst(trials: readonly FailureTrial[], measures: typeof SEVERITY): FailureTrial {
  const compare = (a: FailureTrial, b: FailureTrial): number =>
    measures.map((measure) => measure(b) - measure(a)).find((difference) => difference !== 0) ?? 0;
  return assertDefined(trials.toSorted(compare)[0], "a run of the cell");
}

type RunsBySeed = readonly (readonly FailureTrial[])[];

/** A repeat whose writes end early counts only for its searches. */
export function withMaskedRuns(trial: FailureTrial): readonly FailureTrial[] {
  return [trial, ...(trial.maskedSearches ?? []).map((searches) => ({ ...trial, searches }))];
}

/** Of the runs in each of `samples`, the worst figure counts. */
function summarizeSamples(samples: RunsBySeed, seeds: number): CellResult {
  const trials = samples.flat();
  const findRange = (getValue: (trial: FailureTrial) => number): Range => {
    const values = samples.map((runs) => Math.max(...runs.map(getValue)));
    return { min: Math.min(...values), max: Math.max(...values) };
  };
  const rangeOf = (figure: keyof TrialFigures): Range => findRange(({ figures }) => figures[figure]);
  const wrongTrials = trials.filter(({ searches }) => searches.wrongSeconds !== 0);
  const divergentTrials = trials.filter(({ searches }) => searches.agreementSeconds === null);
  const warning = trials.find((trial) => trial.warning !== undefined)?.warning;
  return {
    seeds,
    lostWrites: rangeOf("lostWrites"),
    lostInTime: rangeOf("lostInTime"),
    lostAfterTimeout: rangeOf("lostAfterTimeout"),
    writeOutageSeconds: rangeOf("writeOutageSeconds"),
    failedWrites: rangeOf("failedWrites"),
    failedSearches: rangeOf("failedSearches"),
    partialSearches: rangeOf("partialSearches"),
    lostItems: findRange(({ initialItems }) => initialItems.lost),
    staleAnswers: findRange(({ baseline }) => baseline?.staleAnswers ?? 0),
    searches: {
      outageSeconds: findRange(({ searches }) => toRanges(searches).outageSeconds.max),
      wrongSeconds: findRange(({ searches }) => toRanges(searches).wrongSeconds.max),
      wrongUntilRepair: (["any", "isolated"] as const).find((scope) =>
        trials.some(({ searches }) => searches.wrongUntilRepair === scope),
      ),
      agreementSeconds: findRange(({ searches }) => toRanges(searches).agreementSeconds.max),
      recovery: findWorstRecovery(trials.map(({ searches }) => searches)),
      onlyRealDiffer: divergentTrials.length > 0 && divergentTrials.every(({ searches }) => searches.onlyRealDiffer),
      onlyIsolated: wrongTrials.length > 0 && wrongTrials.every(({ searches }) => searches.onlyIsolated),
      missingShare: findRange(({ searches }) => toRanges(searches).missingShare).max,
      worst: pickWorst(trials, SEARCH_SEVERITY),
    },
    faultSeconds: findRange(({ faultLength }) => toSeconds(faultLength)),
    isFinished: trials.every(({ isFinished }) => isFinished),
    hasOutage: trials.some(({ hasOutage }) => hasOutage),
    risks: [...new Set(trials.flatMap(({ risks }) => risks))],
    obstacles: [...new Set(trials.flatMap(({ obstacles }) => obstacles))],
    recovery: findWorstRecovery(trials),
    worst: pickWorst(trials, SEVERITY),
    slowest: pickWorst(trials, SEVERITY.slice(1)),
    ...(warning !== undefined && { warning }),
  };
}

/**
 * `bySeed` has the runs of each seed: one run, or one for each zone or absence. Which machine leads the controller is a
 * matter of chance, like the seed, so the ranges cover both cases.
 */
export function summarizeCell(bySeed: RunsBySeed): CellResult {
  const [leaderTrials, otherTrials] = [true, false].map((isLeader) =>
    bySeed
      .map((runs) => runs.filter(({ leadsController }) => leadsController === isLeader))
      .filter(({ length }) => length > 0),
  );
  if (!leaderTrials?.length || !otherTrials?.length) return summarizeSamples(bySeed, bySeed.length);
  return {
    ...summarizeSamples([...leaderTrials, ...otherTrials], bySeed.length),
    byController: {
      leading: summarizeSamples(leaderTrials, bySeed.length),
      other: summarizeSamples(otherTrials, bySeed.length),
    },
  };
}
