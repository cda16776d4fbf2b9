/**
 * The dangers to data that a change brings. Each needs one piece of evidence, in the settings or in any failure that has
 * run. Running more failures for the price can therefore add a danger, but never remove one.
 */
import { HAZARDS, mayLoseWrites } from "../../data/comparison/dataLossRisk.ts";
import type { FailureId } from "../../data/databases/failures.ts";
import { hasLoss } from "../cellResult.ts";
import type { DrillColumn } from "../drillTypes.ts";
import { listCellWarnings } from "../warnedResults.ts";
import { compareCells, findResult, readConfig } from "./compareCells.ts";
import type { Aspect } from "./differences.ts";
import { isOnlyRealDamage } from "./lastingDamage.ts";
import type { Suggestion } from "./suggestionTypes.ts";

/** Looks at both fault lengths. */
function inAnyFailure(
  { original, judgedColumn, ownColumn }: Suggestion,
  test: (changed: DrillColumn, failure: FailureId) => boolean,
): boolean {
  return [...new Set([judgedColumn, ownColumn])].some((changed) => original.cells.some(({ id }) => test(changed, id)));
}

function worsens(aspect: Aspect, original: DrillColumn, changed: DrillColumn, failure: FailureId): boolean {
  return compareCells(original, changed, failure).some(
    (difference) => difference.aspect === aspect && difference.gain < 0,
  );
}

/** In the runs, by the settings, or on real servers. */
function canLoseIn(column: DrillColumn, failure: FailureId): boolean {
  const result = findResult(column, failure);
  if (result === undefined) return false;
  return (
    hasLoss(result) ||
    result.risks.length > 0 ||
    listCellWarnings(column, failure).some(({ error }) => error === "loss")
  );
}

export function losesMoreData(suggestion: Suggestion): boolean {
  return inAnyFailure(suggestion, (changed, id) => worsens("loss", suggestion.original, changed, id));
}

/** True even if no run lost anything. */
export function canLoseMoreData(suggestion: Suggestion): boolean {
  const { original, ownColumn } = suggestion;
  const [originalCluster, changedCluster] = [readConfig(original).cluster, readConfig(ownColumn).cluster];
  return (
    HAZARDS.some((hazard) => mayLoseWrites(changedCluster, hazard) && !mayLoseWrites(originalCluster, hazard)) ||
    losesMoreData(suggestion) ||
    inAnyFailure(
      suggestion,
      (changed, id) =>
        worsens("guarantee", original, changed, id) || (canLoseIn(changed, id) && !canLoseIn(original, id)),
    )
  );
}

/** Replicas that differ only on real servers do not count, because the price says how to repair them. */
export function addsLastingDamage(suggestion: Suggestion): boolean {
  return inAnyFailure(
    suggestion,
    (changed, id) => worsens("damage", suggestion.original, changed, id) && !isOnlyRealDamage(findResult(changed, id)),
  );
}

export function misleadsMoreClients(suggestion: Suggestion): boolean {
  return inAnyFailure(suggestion, (changed, id) => worsens("wrongUntilRepair", suggestion.original, changed, id));
}
