/** What the page knows about its drill: the table and the searches, each with the status of its computation. */
import type { DrillColumn, DrillTable, LossSearch } from "../../../data/drill/drillTypes.ts";

/** A computation and its result so far. */
export type Work<Value> = { readonly value: Value } & (
  | { readonly status: "running" | "cancelled" | "complete" }
  | { readonly status: "failed"; readonly error: string }
);

/** By `searchKey`, so that a search stays with its cluster when other columns change. */
export type Searches = ReadonlyMap<string, Work<LossSearch>>;

export interface DrillState {
  /** Undefined until the user has described a cluster. */
  readonly table: Work<DrillTable> | undefined;
  readonly searches: Searches;
  /** The stage's setup as JSON, when the user last accepted or declined to test it. */
  readonly answeredStageSetup?: string;
}

export function searchKey({ tested }: DrillColumn): string {
  return JSON.stringify(tested);
}
