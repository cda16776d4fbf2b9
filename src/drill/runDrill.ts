/** Fills in the drill's table. The final table does not depend on the order in which results arrive. */
import { assert, assertDefined } from "../base/assert.ts";
import { summarizeCell, withMaskedRuns } from "./cellResult.ts";
import { listCellTasks } from "./drillPlan.ts";
import type { DrillCell, DrillColumn, DrillTable, FailureTask, FailureTrial, TrialRunner } from "./drillTypes.ts";
import { runBatch } from "./runBatch.ts";
import { withdrawAgreement } from "./warnedResults.ts";

interface PlannedRun {
  readonly task: FailureTask;
  trials?: readonly FailureTrial[];
}

interface PlannedCell {
  readonly column: number;
  readonly row: number;
  readonly bySeed: readonly (readonly PlannedRun[])[];
}

function planCells(table: DrillTable): readonly PlannedCell[] {
  return (table.columns[0]?.cells ?? []).flatMap((_, row) =>
    table.columns.map((cluster, column) => {
      const cell = assertDefined(cluster.cells[row], "a cell for each failure");
      const bySeed = Array.from({ length: table.seeds }, (_seed, index) =>
        listCellTasks(cluster, cell, index + 1).map((task) => ({ task })),
      );
      return { column, row, bySeed };
    }),
  );
}

/** A seed counts only once all its runs have finished. */
function updateCell(cell: DrillCell, { bySeed }: PlannedCell): DrillCell {
  const finishedTrials = bySeed
    .filter((runs) => runs.every(({ trials }) => trials !== undefined))
    .map((runs) => runs.flatMap(({ trials }) => trials ?? []));
  if (finishedTrials.length === 0) return cell;
  return {
    id: cell.id,
    status: finishedTrials.length === bySeed.length ? "complete" : "partial",
    result: summarizeCell(finishedTrials),
  };
}

function recordRun(table: DrillTable, plannedCell: PlannedCell): DrillTable {
  const column = assertDefined(table.columns[plannedCell.column], "the cell's column");
  const cells = column.cells.map((cell, row) => (row === plannedCell.row ? updateCell(cell, plannedCell) : cell));
  return {
    ...table,
    columns: table.columns.with(plannedCell.column, { ...column, cells }),
    finishedRuns: table.finishedRuns + 1,
  };
}

/**
 * Runs a table from `planDrill`. Every cell gets its first seed before any cell gets a second one. Rejects as soon as
 * a trial does, and aborts the other trials.
 */
export async function runDrill(
  plan: DrillTable,
  runner: TrialRunner,
  onProgress?: (table: DrillTable) => void,
): Promise<DrillTable> {
  const cells = planCells(plan);
  const queue = Array.from({ length: plan.seeds }).flatMap((_, seed) =>
    cells.flatMap((cell) => (cell.bySeed[seed] ?? []).map((run) => ({ cell, run }))),
  );
  let table = plan;
  await runBatch(
    queue.map(({ run }) => run.task),
    runner,
    (trial, position) => {
      assert(trial.kind === "failure", "a failure's task gave another kind of result");
      const { cell, run } = assertDefined(queue[position], "a planned run");
      const column = assertDefined(plan.columns[cell.column], "the cell's column");
      run.trials = withMaskedRuns(trial).map((result) => withdrawAgreement(result, column));
      table = recordRun(table, cell);
      onProgress?.(table);
      return "continue";
    },
  );
  return table;
}

/** Runs the cells of one column from `planColumn`. The column may have been cut down to some of its cells. */
export async function runColumn(column: DrillColumn, seeds: number, runner: TrialRunner): Promise<DrillColumn> {
  const plan = { columns: [column], seeds, longestFault: column.faultLength, finishedRuns: 0, totalRuns: 0 };
  return assertDefined((await runDrill(plan, runner)).columns[0], "the column");
}
