/** The remedy is the best change for a cluster's worst failure. The drill looks for it without being asked. */
import { configOfSetup } from "../clusterSetup.ts";
import type { DrillColumn, DrillTable, TrialRunner } from "../drillTypes.ts";
import type { FailureId } from "../failures.ts";
import { findSuggestions } from "./findSuggestions.ts";
import type { SuggestionSearch } from "./suggestionTypes.ts";

/** With more shards, the search takes minutes. */
export const MAX_SHARDS_FOR_REMEDY = 6;

export const UNTESTED_REMEDY = "Only real servers showed the worst result, so no change could be tested against it.";

/** The only cluster of a table, if it is small enough. */
export function findRemedyColumn({ columns: [column, ...others] }: DrillTable): DrillColumn | undefined {
  if (column === undefined || others.length > 0) return undefined;
  return (configOfSetup(column.tested).shards?.count ?? 1) > MAX_SHARDS_FOR_REMEDY ? undefined : column;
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
