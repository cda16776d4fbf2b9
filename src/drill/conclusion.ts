/** A cluster's worst result in one sentence. The page, the terminal and Markdown open with it. */
import { formatCount } from "../base/formatText.ts";
import type { FailureId } from "../data/databases/failures.ts";
import { describeCause } from "./causeText.ts";
import { areSearchesWorse, formatRange } from "./cellResult.ts";
import { describeSearchHarm } from "./drillHeadline.ts";
import { formatLostItems, formatOutage } from "./drillText.ts";
import type { CellResult, DrillColumn, Range } from "./drillTypes.ts";
import { nameFailure } from "./failureTable.ts";
import { listKnownResults } from "./realFindings.ts";
import { explainSearches } from "./searches/searchCauseText.ts";
import { presetOfSetup } from "./setupChanges.ts";
import { findWorstFailure } from "./worstFailure.ts";

export interface Conclusion {
  readonly failure: FailureId;
  readonly text: string;
  /** Undefined if the simulation does not show the harm. */
  readonly cause: string | undefined;
  /** True if only real servers showed this harm, so that no simulated change can be shown to prevent it. */
  readonly isOnlyReal: boolean;
}

function describeLoss(lostWrites: Range): string {
  return `${formatRange(lostWrites, formatCount)} acknowledged ${lostWrites.max === 1 ? "write is" : "writes are"} lost`;
}

function describeWriteHarm(result: CellResult): string {
  const { lostItems, lostInTime, lostWrites, recovery, writeOutageSeconds } = result;
  if (lostItems.max > 0) return `${formatLostItems(result)} are gone`;
  if (lostInTime.max > 0) return describeLoss(lostInTime);
  if (lostWrites.max > 0) return `${describeLoss(lostWrites)}, but the clients had already given up`;
  if (recovery === "never") return "writes stop and do not resume";
  if (recovery === "afterRepair") return "writes stop until the fault ends";
  return `writes stop for ${formatRange(writeOutageSeconds, formatOutage)} s`;
}

/** Writes that wait for a repair are too grave to leave out, even where the searches do worse. */
function describeHarmToBoth(result: CellResult): string {
  return `${result.recovery === "alone" ? "" : `${describeWriteHarm(result)}, and `}${describeSearchHarm(result)}`;
}

function describeCondition(failure: FailureId, column: DrillColumn): string {
  const { condition } = nameFailure(failure, column);
  if (failure === "none") return `Even if ${condition}`;
  // The simulation's leader stands for any replica of a database in which all of them take writes.
  const isAnyReplica = presetOfSetup(column.setup)?.database.writeTopology === "anybody";
  return `If ${isAnyReplica ? condition.replace(/^the leader /, "any replica (“the leader”) ") : condition}`;
}

/** Undefined if no failure did harm. */
export function drawConclusion(column: DrillColumn): Conclusion | undefined {
  const failure = findWorstFailure(column);
  const result = listKnownResults(column).find(({ id }) => id === failure);
  if (result === undefined) return undefined;
  const { id, simulated } = result;
  const concernsSearches = areSearchesWorse(result);
  const describe = concernsSearches ? describeHarmToBoth : describeWriteHarm;
  const text = `${describeCondition(id, column)}, ${describe(result)}`;
  if (describe(result) !== describe(simulated))
    return { failure: id, text: `${text} on real servers.`, cause: undefined, isOnlyReal: true };
  const cause = concernsSearches ? explainSearches(simulated.searches.worst, column) : describeCause(simulated, column);
  return { failure: id, text: `${text}.`, cause, isOnlyReal: false };
}
