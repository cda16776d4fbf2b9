/** Finds the searches and previews with wrong results, beside which the verdict must not be green. */
import { shownName } from "../../names/shownNames.ts";
import { selectDrillResult } from "../drillResult.ts";
import type { ViewState } from "../viewStore.ts";
import { markResults } from "./markedResults.ts";
import { areResultMarksHidden, isPreviewShown } from "./searchPanel.ts";
import { STALE_MARKS } from "./searchTable.ts";

type Comparison = NonNullable<ViewState["comparison"]>;

/** The verdict is selected after every change to the store, but a comparison changes only a few times a second. */
const staleReplicas = new WeakMap<Comparison, readonly string[]>();

function listStaleReplicas(comparison: Comparison): readonly string[] {
  const names =
    staleReplicas.get(comparison) ??
    comparison.answers
      .filter((answer) => [...markResults(comparison, answer).marks].some((mark) => STALE_MARKS.includes(mark)))
      .map(({ replicaId }) => shownName(replicaId));
  staleReplicas.set(comparison, names);
  return names;
}

/** The replicas or machines whose wrong results are on the screen, although no client may have received them. */
export function selectWrongSources(state: ViewState): readonly string[] {
  const probed = selectDrillResult(state)?.wrongAnswer;
  if (probed?.at === state.virtualNow) return [probed.member];
  const { comparison } = state;
  return comparison && isPreviewShown(state) && !areResultMarksHidden(state) ? listStaleReplicas(comparison) : [];
}

export interface WrongResultCounts {
  /** Results that missed an acknowledged write. */
  readonly stale: number;
  /** Merged results of a sharded cluster that were wrong or left out a shard. */
  readonly wrong: number;
  /** Results in which an approximate index missed an item. */
  readonly inexact: number;
}

export function countWrongResults({ sharded, customers }: Pick<ViewState, "sharded" | "customers">): WrongResultCounts {
  if (sharded !== undefined) return { stale: 0, wrong: sharded.served.wrong + sharded.served.partial, inexact: 0 };
  return { stale: customers?.stale ?? 0, wrong: 0, inexact: customers?.skipped ?? 0 };
}
