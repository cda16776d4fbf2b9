/** The remedy is the best change for a cluster's worst failure. The drill looks for it without being asked. */

import { plural } from "../../base/formatText.ts";
import type { FailureId } from "../../data/databases/failures.ts";
import { hasLoss } from "../cellResult.ts";
import { configOfSetup } from "../clusterSetup.ts";
import type { DrillColumn, DrillTable, TrialRunner } from "../drillTypes.ts";
import { listKnownResults } from "../realFindings.ts";
import { findSuggestions } from "./findSuggestions.ts";
import type { Suggestion, SuggestionSearch } from "./suggestionTypes.ts";

/** With more shards, the search takes minutes. */
export const MAX_SHARDS_FOR_REMEDY = 6;

export const UNTESTED_REMEDY = "Only real servers showed the worst result, so no change could be tested against it.";

/** The only cluster of a table, if it is small enough. */
export function findRemedyColumn({ columns: [column, ...otherColumns] }: DrillTable): DrillColumn | undefined {
  if (column === undefined || otherColumns.length > 0) return undefined;
  return (configOfSetup(column.testedSetup).shards?.count ?? 1) > MAX_SHARDS_FOR_REMEDY ? undefined : column;
}

interface OtherLosses {
  /** The number of other failures that lose data after the change. */
  readonly remaining: number;
  readonly text: string;
}

/** A gain is about one failure, so this says what the remedy leaves of the losses in the others. */
export function describeOtherLosses({ original, ownColumn }: Suggestion, failure: FailureId): OtherLosses | undefined {
  const count = (column: DrillColumn): number =>
    listKnownResults(column).filter((result) => result.id !== failure && hasLoss(result)).length;
  const remaining = count(ownColumn);
  if (remaining > 0)
    return {
      remaining,
      text: `With this change, ${plural(remaining, "other failure loses", "other failures lose")} data.`,
    };
  return count(original) === 0 ? undefined : { remaining, text: "No other simulated failure loses data." };
}

/** Gives the first result of `findSuggestions`, without the runs for the prices of the others. */
export function findRemedy(
  column: DrillColumn,
  failure: FailureId,
  seeds: number,
  runner: TrialRunner,
  onProgress?: (search: SuggestionSearch) => void,
): Promise<SuggestionSearch> {
  return findSuggestions(column, failure, seeds, runner, onProgress, 1);
}
