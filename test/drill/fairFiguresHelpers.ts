import { assertDefined } from "../../src/base/assert.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { summarizeCell } from "../../src/drill/cellResult.ts";
import { summarizeDrill } from "../../src/drill/drillHeadline.ts";
import { listCellTasks } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup, DrillCell } from "../../src/drill/drillTypes.ts";
import { formatCell, planSetups } from "../support/drills.ts";
import { runSharedFailureTrial } from "../support/sharedTrials.ts";

/** Runs only one cell, of the first setup. */
export function runCell(id: FailureId, ...setups: readonly ClusterSetup[]) {
  const plan = planSetups(setups);
  const column = assertDefined(plan.columns[0], "a column");
  const result = summarizeCell([listCellTasks(column, { id, status: "pending" }, 1).map(runSharedFailureTrial)]);
  const cell: DrillCell = { id, status: "complete", result };
  return {
    ...result,
    ...summarizeDrill({ ...plan, columns: [{ ...column, cells: [cell] }] }),
    text: formatCell(cell, column),
  };
}
