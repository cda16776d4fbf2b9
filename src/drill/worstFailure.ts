/** Picks the failure behind a column's headline. */

import type { FailureId } from "../data/databases/failures.ts";
import { areSearchesWorse } from "./cellResult.ts";
import type { CellResult, DrillColumn } from "./drillTypes.ts";
import { type KnownResult, listKnownResults } from "./realFindings.ts";
import { compareFindings, listFindings } from "./searches/cellSearches.ts";

/** The amount of one kind of harm, which is 0 if the cell has none. */
type Measure = (result: CellResult) => number;

/** The worst kind first. */
const WRITE_HARMS: readonly Measure[] = [
  ({ lostItems }) => lostItems.max,
  ({ lostInTime }) => lostInTime.max,
  ({ lostWrites }) => lostWrites.max,
  ({ recovery }) => Number(recovery === "never"),
  ({ recovery }) => Number(recovery === "afterRepair"),
  ({ hasOutage, writeOutageSeconds }) => (hasOutage ? writeOutageSeconds.max : 0),
];

function chooseMeasure(results: readonly KnownResult[]): Measure | undefined {
  if (!areSearchesWorse(...results))
    return WRITE_HARMS.find((measure) => results.some((result) => measure(result) > 0));
  const [worstFinding] = results.flatMap(({ searches }) => listFindings(searches)).sort(compareFindings);
  return ({ searches }) => {
    const matchingFinding = listFindings(searches).find(
      ({ finding, grade }) => finding === worstFinding?.finding && grade === worstFinding.grade,
    );
    // Endless findings have no weight.
    return matchingFinding === undefined ? 0 : matchingFinding.weight || 1 + searches.missingShare;
  };
}

/**
 * Undefined if nothing does harm. Of the failures with the worst kind of harm, those in which the simulation shows it come
 * first, because only there can a remedy be tried.
 */
export function findWorstFailure(column: DrillColumn): FailureId | undefined {
  const results = listKnownResults(column);
  if (results.some(({ id, recovery }) => id === "none" && recovery !== "alone")) return "none";
  const measure = chooseMeasure(results);
  if (measure === undefined) return undefined;
  return results.toSorted((a, b) => measure(b.simulated) - measure(a.simulated) || measure(b) - measure(a))[0]?.id;
}
