/** Chooses the best of the changes that help: first by the losses and permanent damage that they add, and then by their gains. */

import { groupBy } from "../../../base/groupBy.ts";
import { mayLoseWrites } from "../../dataLossRisk.ts";
import { configOfSetup } from "../clusterSetup.ts";
import type { DrillColumn } from "../drillTypes.ts";
import type { FailureId } from "../failures.ts";
import { compareCells, findResult } from "./compareCells.ts";
import { isOnlyRealDamage } from "./compareSearches.ts";
import { type Difference, isGain, scoreDifferences } from "./differences.ts";
import type { Suggestion } from "./suggestionTypes.ts";

const MAX_SUGGESTIONS = 3;
/** Scores are compared in steps of this size, so that noise does not put a costly change before a cheap one. */
const SCORE_STEP = 0.25;

function isUnsafe({ tested }: DrillColumn): boolean {
  return mayLoseWrites(configOfSetup(tested).cluster, "isolation");
}

/** The gains at the original fault length, as far as the suggestion's own drill shows them too. */
export function listGains({ original, judged, own }: Suggestion, failure: FailureId): readonly Difference[] {
  // Replicas that can be repaired by hand are no reason to start losing writes.
  const isBadTrade = isOnlyRealDamage(findResult(original, failure)) && isUnsafe(own) && !isUnsafe(original);
  const shown = compareCells(original, own, failure).filter(
    (one) => isGain(one) && !(isBadTrade && one.aspect === "damage"),
  );
  return compareCells(original, judged, failure).filter(
    (one) => isGain(one) && shown.some(({ aspect }) => aspect === one.aspect),
  );
}

/** Replicas that differ only on real servers have lost no acknowledged write, and the price says how to repair them. */
function listGradedHarms(original: DrillColumn, changed: DrillColumn, failure: FailureId): readonly Difference[] {
  const isRepairable = isOnlyRealDamage(findResult(changed, failure));
  return compareCells(original, changed, failure).filter(
    ({ aspect, gain }) => gain < 0 && !(aspect === "damage" && isRepairable),
  );
}

const LOSS_GRADES = { none: 0, noGuarantee: 1, lossHere: 2, lossElsewhere: 3 };

/** Higher is worse. Covers the failures that have run, at either fault length, so a price can only raise it. */
export function gradeAddedLoss({ original, judged, own }: Suggestion, failure: FailureId): number {
  const grades = original.cells.flatMap(({ id }) =>
    [judged, own]
      .flatMap((changed) => listGradedHarms(original, changed, id))
      .map(({ aspect }) => {
        if (aspect === "loss" || aspect === "damage")
          return id === failure ? LOSS_GRADES.lossHere : LOSS_GRADES.lossElsewhere;
        return aspect === "guarantee" ? LOSS_GRADES.noGuarantee : LOSS_GRADES.none;
      }),
  );
  return Math.max(LOSS_GRADES.none, ...grades);
}

/** Equally good changes keep their order. */
export function rankSuggestions(helpful: readonly Suggestion[], failure: FailureId): readonly Suggestion[] {
  const scored = helpful.map((suggestion) => {
    const harms = compareCells(suggestion.original, suggestion.judged, failure).filter(({ gain }) => gain < 0);
    return {
      suggestion,
      grade: gradeAddedLoss(suggestion, failure),
      score: Math.round(scoreDifferences([...listGains(suggestion, failure), ...harms]) / SCORE_STEP),
    };
  });
  const best = scored.sort((a, b) => a.grade - b.grade || b.score - a.score).map(({ suggestion }) => suggestion);
  return groupBy(best, ({ change }) => change.family ?? change.title)
    .map(([first]) => first)
    .slice(0, MAX_SUGGESTIONS);
}
