/** What the page knows about its drill: the table and the searches, each with the status of its computation. */

import type { FailureId } from "../../../../data/databases/failures.ts";
import type { DrillColumn, DrillTable, LossSearch } from "../../../../drill/drillTypes.ts";
import type { SuggestionSearch } from "../../../../drill/suggestions/suggestionTypes.ts";

/** A computation and its result so far. */
export type Progress<Value> = { readonly value: Value } & (
  | { readonly status: "running" | "cancelled" | "complete" }
  | { readonly status: "failed"; readonly error: string }
);

/** By `searchKey`, so that a search stays with its cluster when other columns change. */
export type Searches = ReadonlyMap<string, Progress<LossSearch>>;

/** By `suggestionKey`. Only the searches for the selected cell and for the remedy run, and finished ones stay with their cluster. */
export type Suggestions = ReadonlyMap<string, Progress<SuggestionSearch>>;

export interface SelectedCell {
  /** An index into the table's columns. */
  readonly column: number;
  readonly failure: FailureId;
}

export interface DrillState {
  /** Undefined until the user has described a cluster. */
  readonly table: Progress<DrillTable> | undefined;
  readonly searches: Searches;
  readonly suggestions: Suggestions;
  /** Always a cell of `table` whose failure applies. The cell may have no result yet. */
  readonly selected: SelectedCell | undefined;
  /** The stage's setup as JSON, when the user last accepted or declined to test it. */
  readonly answeredStageSetup?: string;
  /** Set while the user is asked which column of a full table to give up. It puts the new cluster there. */
  readonly fillColumn?: ((index: number) => void) | undefined;
}

export function searchKey({ testedSetup }: DrillColumn): string {
  return JSON.stringify(testedSetup);
}

/** A suggestion is phrased in the terms of the setup, so two setups with the same runs do not share one. */
export function suggestionKey({ setup }: DrillColumn, purpose: FailureId | "remedy"): string {
  return JSON.stringify([setup, purpose]);
}
