/** Checks that the good news in a drill's cells does not depend on the fault's ending early. */

import { micros, NEVER } from "../../src/base/units.ts";
import { hasLoss, summarizeCell } from "../../src/drill/cellResult.ts";
import { configOfSetup } from "../../src/drill/clusterSetup.ts";
import { listCellTasks } from "../../src/drill/drillPlan.ts";
import { chooseAbsenceWithinLag } from "../../src/drill/drillTiming.ts";
import type { CellResult, DrillColumn, FailureTask } from "../../src/drill/drillTypes.ts";
import { FAILURES } from "../../src/drill/failureTable.ts";
import { runSharedFailureTrial } from "./sharedTrials.ts";

const LENGTH_FACTOR = 5;

function listPromises(result: CellResult): readonly string[] {
  return [
    ...(result.hasOutage ? [] : ["no outage"]),
    ...(hasLoss(result) ? [] : ["no loss"]),
    ...(result.recovery === "alone" ? ["recovery without a repair"] : []),
  ];
}

/** A lag limit makes the outcome depend on the absence by design, and the cell says so. */
function lengthenAbsence(task: FailureTask): FailureTask {
  if (task.absence === undefined || chooseAbsenceWithinLag(configOfSetup(task.setup)) !== NEVER) return task;
  return { ...task, absence: micros(LENGTH_FACTOR * task.absence) };
}

/** True if the drill's first row already shows that the cluster stops or loses writes. */
export function failsWithoutFault(column: DrillColumn): boolean {
  const result = summarizeCell([
    listCellTasks(column, { id: "none", status: "pending" }, 1).map(runSharedFailureTrial),
  ]);
  return hasLoss(result) || result.recovery !== "alone";
}

/** The promises that a longer fault breaks, and any loss that the drill considers impossible. */
export function listBrokenPromises(column: DrillColumn): readonly string[] {
  return column.cells.flatMap((cell) => {
    const tasks = listCellTasks(column, cell, 1);
    if (tasks.length === 0) return [];
    const trials = tasks.map(runSharedFailureTrial);
    const result = summarizeCell([trials]);
    const broken = hasLoss(result) && result.risks.length === 0 ? ["no risk of a loss"] : [];
    const promises = listPromises(result);
    if (promises.length > 0 && FAILURES[cell.id].ending !== "itself") {
      const faultLength = micros(LENGTH_FACTOR * Math.max(...trials.map((trial) => trial.faultLength)));
      const kept = listPromises(
        summarizeCell([tasks.map((task) => runSharedFailureTrial({ ...lengthenAbsence(task), faultLength }))]),
      );
      broken.push(...promises.filter((promise) => !kept.includes(promise)));
    }
    return broken.map((promise) => `${cell.id}: ${promise}`);
  });
}
