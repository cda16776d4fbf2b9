/** Summarises the runs of one cell. */
import { present } from "../../base/assert.ts";
import { toSeconds } from "../../base/units.ts";
import type { CellResult, FailureTrial, Range, Recovery, TrialFigures } from "./drillTypes.ts";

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

function pickWorst(trials: readonly FailureTrial[], measures: typeof SEVERITY): FailureTrial {
  const compare = (a: FailureTrial, b: FailureTrial): number =>
    measures.map((measure) => measure(b) - measure(a)).find((gap) => gap !== 0) ?? 0;
  return present(trials.toSorted(compare)[0], "a run of the cell");
}

type RunsBySeed = readonly (readonly FailureTrial[])[];

/** Of the runs in each of `samples`, the worst figure counts. */
function summarizeSamples(samples: RunsBySeed, seeds: number): CellResult {
  const trials = samples.flat();
  const findRange = (read: (trial: FailureTrial) => number): Range => {
    const values = samples.map((runs) => Math.max(...runs.map(read)));
    return { min: Math.min(...values), max: Math.max(...values) };
  };
  const rangeOf = (figure: keyof TrialFigures): Range => findRange(({ figures }) => figures[figure]);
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
    faultSeconds: findRange(({ faultLength }) => toSeconds(faultLength)),
    isFinished: trials.every(({ isFinished }) => isFinished),
    hasOutage: trials.some(({ hasOutage }) => hasOutage),
    risks: [...new Set(trials.flatMap(({ risks }) => risks))],
    recovery: WORST_RECOVERY_FIRST.find((one) => trials.some(({ recovery }) => recovery === one)) ?? "alone",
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
  const [leading, other] = [true, false].map((leads) =>
    bySeed
      .map((runs) => runs.filter(({ leadsController }) => leadsController === leads))
      .filter(({ length }) => length > 0),
  );
  if (!leading?.length || !other?.length) return summarizeSamples(bySeed, bySeed.length);
  return {
    ...summarizeSamples([...leading, ...other], bySeed.length),
    byController: { leading: summarizeSamples(leading, bySeed.length), other: summarizeSamples(other, bySeed.length) },
  };
}
