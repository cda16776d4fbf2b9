/** Runs drills in the test's thread. */
import { checkSetup } from "../../src/data/drill/clusterSetup.ts";
import { planDrill } from "../../src/data/drill/drillPlan.ts";
import type { CellResult, ClusterSetup, DrillTable, TrialRunner } from "../../src/data/drill/drillTypes.ts";
import type { FailureId } from "../../src/data/drill/failures.ts";
import { runDrill } from "../../src/data/drill/runDrill.ts";
import { runTrial } from "../../src/data/drill/runTrial.ts";
import { nameClusters } from "../../src/data/drill/setupText.ts";

export const inlineRunner: TrialRunner = { capacity: 1, run: async (task) => runTrial(task) };

/** Finishes the newest of its trials first, as far as the drill lets it. */
export function createReversingRunner(capacity: number): TrialRunner {
  const waiting: (() => void)[] = [];
  return {
    capacity,
    run: (task) =>
      new Promise((resolve) => {
        waiting.push(() => resolve(runTrial(task)));
        setImmediate(() => waiting.pop()?.());
      }),
  };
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
