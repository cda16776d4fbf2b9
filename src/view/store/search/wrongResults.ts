/** Finds the searches and previews with wrong results, beside which the verdict must not be green. */
import { displayName } from "../../names/shownNames.ts";
import type { ViewState } from "../viewStore.ts";
import { FIXED_BY_CATCH_UP, markResults } from "./markedResults.ts";
import { areErrorMarksHidden, isPreviewShown } from "./searchPanel.ts";

type Comparison = NonNullable<ViewState["comparison"]>;

/** The verdict is selected after every change to the store, but a comparison changes only a few times a second. */
const staleReplicas = new WeakMap<Comparison, readonly string[]>();

function listStaleReplicas(comparison: Comparison): readonly string[] {
  const names =
    staleReplicas.get(comparison) ??
    comparison.answers
      .filter((answer) => [...markResults(comparison, answer).marks].some((mark) => FIXED_BY_CATCH_UP.has(mark)))
      .map(({ replicaId }) => displayName(replicaId));
  staleReplicas.set(comparison, names);
  return names;
}

/**
 * The replicas that the preview shows to lack a write, although no client may have searched there. Waiting for a refresh
 * does not count, because a healthy cluster does that all the time.
 */
export function selectStaleReplicas(state: ViewState): readonly string[] {
  const { comparison } = state;
  return comparison && isPreviewShown(state) && !areErrorMarksHidden(state) ? listStaleReplicas(comparison) : [];
}

export interface WrongResultCounts {
  /** Results that missed an acknowledged write. */
  readonly stale: number;
  /** Merged results of a sharded cluster that left out a shard. */
  readonly partial: number;
  /** Results in which an approximate search missed an item. */
  readonly inexact: number;
}

export function countWrongResults({
  sharded,
  searchQuality,
}: Pick<ViewState, "sharded" | "searchQuality">): WrongResultCounts {
  if (sharded === undefined)
    return { stale: searchQuality?.stale ?? 0, partial: 0, inexact: searchQuality?.skipped ?? 0 };
  const { wrong, partial, inexact } = sharded.searchCounts;
  return { stale: wrong - inexact, partial, inexact };
}
