/** Runs drills in the test's thread. */

import type { FailureId } from "../../src/data/databases/failures.ts";
import { checkSetup } from "../../src/drill/clusterSetup.ts";
import { planDrill } from "../../src/drill/drillPlan.ts";
import { describeCell } from "../../src/drill/drillText.ts";
import type {
  CellResult,
  ClusterSetup,
  DrillCell,
  DrillColumn,
  DrillTable,
  TrialResult,
  TrialRunner,
  TrialTask,
} from "../../src/drill/drillTypes.ts";
import { runDrill } from "../../src/drill/runDrill.ts";
import { listSearchCounts } from "../../src/drill/searches/searchText.ts";
import { nameClusters } from "../../src/drill/setupText.ts";
import { createInThreadPool, WorkerPool } from "../../src/host/workerPool.ts";
import { runSharedTrial } from "./sharedTrials.ts";

export const inlineRunner: TrialRunner = createInThreadPool(runSharedTrial);

/** Has `capacity` workers, and finishes the newest of their trials first. */
export function createReversingRunner(
  capacity: number,
  play: (task: TrialTask) => TrialResult = runSharedTrial,
): TrialRunner {
  const running: (() => void)[] = [];
  return new WorkerPool<TrialTask, TrialResult>(capacity, () => ({
    run: (task) =>
      new Promise((resolve) => {
        running.push(() => resolve(play(task)));
        setImmediate(() => running.pop()?.());
      }),
    isAlive: () => true,
    end: () => undefined,
  }));
}

export function planSetups(setups: readonly ClusterSetup[], seeds = 1): DrillTable {
  for (const setup of setups) {
    const checked = checkSetup(setup);
    if (!checked.ok) throw new Error(checked.problem);
  }
  return planDrill(nameClusters(setups), seeds);
}

export function drillSetup(setup: ClusterSetup, seeds = 1): Promise<DrillTable> {
  return runDrill(planSetups([setup], seeds), inlineRunner);
}

export function resultOf({ columns }: DrillTable, id: FailureId): CellResult {
  const cell = columns[0]?.cells.find((one) => one.id === id);
  if (cell === undefined || !("result" in cell)) throw new Error(`${id} has no result`);
  return cell.result;
}

/** The cell's writes and its counts of searches, on one line. */
export function formatCell(cell: DrillCell, column: DrillColumn): string {
  const { main, lost, dataLoss, notes, warnings } = describeCell(cell, column);
  const counts = "result" in cell ? listSearchCounts(cell.result) : [];
  return [main, lost ?? [], dataLoss ?? [], notes, counts, warnings?.join(" ") ?? []].flat().join("; ");
}
