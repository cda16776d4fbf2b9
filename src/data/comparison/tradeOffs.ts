/**
 * Finds the best cases of a comparison on each measure, and the winners, which are behind on none. With several seeds,
 * a lead must pass a sign test to make a winner, but any deficit in the totals rules a case out.
 */
import { signTestPValue } from "../../base/signTest.ts";
import {
  acknowledgedNothing,
  answeredNothing,
  type ComparedCase,
  type ComparisonFigures,
  MEASURES,
  type Measure,
} from "./comparisonConcerns.ts";

/** A measure on which the cases differ. A case without a value, or with a harmless deficit, is in none of the lists. */
export interface Difference {
  readonly measure: Measure;
  /** The case with the lowest value, and all that tie with it. */
  readonly bestCases: readonly ComparedCase[];
  /** The cases in `bestCases` that failed many of the requests which the measure would have covered. */
  readonly flatteredCases: readonly ComparedCase[];
  readonly worseCases: readonly ComparedCase[];
  /** The cases in `worseCases` whose deficit could be chance. */
  readonly uncertain: readonly ComparedCase[];
}

export interface TradeOffs {
  /** In the order of the concerns. */
  readonly differences: readonly Difference[];
  /** The cases that are behind on no measure, provided that all others are behind by more than chance explains. */
  readonly winners: readonly ComparedCase[];
}

const SIGNIFICANCE_LEVEL = 0.05;

/** Bonferroni correction for comparing every pair of cases. */
function pairwiseSignificanceLevel(caseCount: number): number {
  return SIGNIFICANCE_LEVEL / Math.max(1, (caseCount * (caseCount - 1)) / 2);
}

/** The fewest seeds that can give a significant difference, assuming that all of them agree. */
export function minSeedsForSignificance(caseCount: number): number {
  let seeds = 1;
  while (signTestPValue(seeds, 0) >= pairwiseSignificanceLevel(caseCount)) seeds += 1;
  return seeds;
}

function isWorse(
  figures: ComparisonFigures | undefined,
  otherFigures: ComparisonFigures | undefined,
  { key, exceeds }: Measure,
): boolean {
  const [value, otherValue] = [figures?.[key], otherFigures?.[key]];
  return typeof value === "number" && typeof otherValue === "number" && exceeds(value, otherValue);
}

function isConsistentlyWorse(
  { figuresBySeed }: ComparedCase,
  otherCase: ComparedCase,
  measure: Measure,
  level: number,
): boolean {
  if (figuresBySeed === undefined) return true;
  const worseSeedCount = figuresBySeed.filter((seed, index) =>
    isWorse(seed, otherCase.figuresBySeed?.[index], measure),
  ).length;
  const betterSeedCount = figuresBySeed.filter((seed, index) =>
    isWorse(otherCase.figuresBySeed?.[index], seed, measure),
  ).length;
  return worseSeedCount > betterSeedCount && signTestPValue(betterSeedCount, worseSeedCount) < level;
}

/** A case that fails this much more of its requests than another is flattered by figures that leave them out. */
const FLATTERING_FAILURE_SHARE = 0.1;

function listFlattered(
  bestCases: readonly ComparedCase[],
  cases: readonly ComparedCase[],
  { omits }: Measure,
): readonly ComparedCase[] {
  if (omits === undefined) return [];
  const lowest = Math.min(...cases.flatMap((entry) => entry[omits] ?? []));
  return bestCases.filter((entry) => (entry[omits] ?? 0) - lowest >= FLATTERING_FAILURE_SHARE);
}

function findDifference(cases: readonly ComparedCase[], measure: Measure): Difference | undefined {
  const measured = cases.filter((entry) => typeof entry[measure.key] === "number");
  const lowestValue = Math.min(...measured.flatMap((entry) => entry[measure.key] ?? []));
  const lowest = measured.filter((entry) => entry[measure.key] === lowestValue);
  const worseCases = measured.filter((entry) => isWorse(entry, lowest[0], measure) && !measure.isHarmless?.(entry));
  if (worseCases.length === 0) return undefined;
  const bestCases = measured.filter((entry) => !isWorse(entry, lowest[0], measure));
  const level = pairwiseSignificanceLevel(cases.length);
  return {
    measure,
    bestCases,
    flatteredCases: listFlattered(bestCases, cases, measure),
    worseCases,
    uncertain: worseCases.filter(
      (entry) => !lowest.some((otherCase) => isConsistentlyWorse(entry, otherCase, measure, level)),
    ),
  };
}

/** The cases that are behind in none of these differences. */
export function listUnbeaten(
  cases: readonly ComparedCase[],
  differences: readonly Difference[],
): readonly ComparedCase[] {
  return cases.filter((entry) => differences.every(({ worseCases }) => !worseCases.includes(entry)));
}

export function isClearlyBehind(entry: ComparedCase, differences: readonly Difference[]): boolean {
  return differences.some(({ worseCases, uncertain }) => worseCases.includes(entry) && !uncertain.includes(entry));
}

export function findTradeOffs(cases: readonly ComparedCase[]): TradeOffs {
  const differences = MEASURES.flatMap((measure) => findDifference(cases, measure) ?? []);
  // Requests that are still open have not failed yet, so no measure needs to show that a case served none.
  const candidates = listUnbeaten(cases, differences).filter((entry) =>
    [acknowledgedNothing, answeredNothing].every(
      (servedNothing) => !servedNothing(entry) || cases.every(servedNothing),
    ),
  );
  const otherCases = cases.filter((entry) => !candidates.includes(entry));
  const isDecided = otherCases.length > 0 && otherCases.every((entry) => isClearlyBehind(entry, differences));
  return { differences, winners: isDecided ? candidates : [] };
}
