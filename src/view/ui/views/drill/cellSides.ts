/** A cell has two sides, its writes and its searches. The details lead with the worse side, and fold the other. */
import { areSearchesWorse, formatRange, harmsSearches, hasLoss } from "../../../../drill/cellResult.ts";
import { formatOutage } from "../../../../drill/drillText.ts";
import type { CellResult, FailureTrial } from "../../../../drill/drillTypes.ts";

export type CellSide = "writes" | "searches";

/** Searches that came to no harm have nothing to explain. */
export function orderSides(result: CellResult): readonly [leading: CellSide, folded?: CellSide] {
  if (areSearchesWorse(result)) return ["searches", "writes"];
  return harmsSearches(result) ? ["writes", "searches"] : ["writes"];
}

export function getWorstRun(result: CellResult, side: CellSide): FailureTrial {
  return side === "writes" ? result.worst : result.searches.worst;
}

function nameWriteFold(result: CellResult): string {
  if (hasLoss(result)) return result.lostWrites.max > 0 ? "Why writes were lost" : "Why data is gone";
  if (result.recovery !== "alone") return "Why writes stopped";
  if (result.hasOutage) return `Why writes stopped for ${formatRange(result.writeOutageSeconds, formatOutage)} s`;
  return result.risks.length > 0 ? "Why writes could be lost" : "What happened to writes";
}

function nameSearchFold({ searches: { wrongSeconds, outageSeconds, onlyRealDiffer } }: CellResult): string {
  if (wrongSeconds.max === Infinity) return "Why searches stay wrong";
  if (wrongSeconds.max > 0) return `Why searches ${outageSeconds.max > 0 ? "failed or " : ""}were wrong`;
  if (outageSeconds.max > 0) return "Why searches failed";
  return onlyRealDiffer ? "Why real replicas may disagree" : "Why the replicas disagreed";
}

export function nameFold(result: CellResult, side: CellSide): string {
  return side === "writes" ? nameWriteFold(result) : nameSearchFold(result);
}
