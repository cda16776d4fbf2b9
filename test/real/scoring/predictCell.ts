// Runs the drill's trials that stand for a recorded cell.

import { assert, assertDefined } from "../../../src/base/assert.ts";
import { seconds } from "../../../src/base/units.ts";
import { withMaskedRuns } from "../../../src/drill/cellResult.ts";
import { listCellTasks } from "../../../src/drill/drillPlan.ts";
import type { DrillColumn, FailureTask, FailureTrial } from "../../../src/drill/drillTypes.ts";
import { withdrawAgreement } from "../../../src/drill/warnedResults.ts";
import { runSharedFailureTrial } from "../../support/sharedTrials.ts";
import { type RunTimes, withRecordedTimes } from "./recordedTimes.ts";
import type { CellKey, RecordedCell } from "./recording.ts";
import { type PredictedSearchFigures, summarizePredictedSearches } from "./searchFigures.ts";
import { type RunFigures, summarizePrediction, type WriteFigures } from "./writeFigures.ts";

/** The drill's own tasks, with the recorded times wherever those decide the result. */
export function listTasks(
  column: DrillColumn,
  { failure, absenceSeconds }: CellKey,
  run: RunTimes | undefined,
  seed: number,
): readonly FailureTask[] {
  const cell = assertDefined(
    column.cells.find(({ id }) => id === failure),
    `the drill's cell for ${failure}`,
  );
  return listCellTasks(column, cell, seed).map((task) => ({
    ...(run === undefined ? task : withRecordedTimes(task, run)),
    ...(absenceSeconds !== undefined && { absence: seconds(absenceSeconds) }),
  }));
}

/** A trial without `leadsController` stands for both cases. */
export function matchesController(
  ledController: RecordedCell["ledController"],
  trial: Pick<FailureTrial, "kind"> & { readonly leadsController?: boolean | undefined },
): boolean {
  const { leadsController } = trial;
  return ledController === "either" || leadsController === undefined || leadsController === (ledController === "yes");
}

export function readVerdict({ recovery, figures }: Pick<FailureTrial, "recovery" | "figures">): RunFigures {
  const { writeOutageSeconds, lostInTime, lostAfterTimeout, failedSearches } = figures;
  return { recovery, outageSeconds: writeOutageSeconds, lostInTime, lostLate: lostAfterTimeout, failedSearches };
}

/** A cell without `runs` has not been recorded yet, and gets the drill's own times. */
type TimedCell = CellKey & { readonly runs?: readonly RunTimes[] | undefined };

export interface CellPrediction {
  readonly writes: WriteFigures;
  readonly searches?: PredictedSearchFigures | undefined;
}

/** The trials that stand for each run, as the drill shows them. */
export function runCellTrials(
  column: DrillColumn,
  cell: TimedCell,
  seeds: number,
): readonly (readonly FailureTrial[])[] {
  const runs = cell.runs ?? [undefined];
  return runs.map((run) => {
    const tasks = Array.from({ length: seeds }, (_, at) => listTasks(column, cell, run, at + 1)).flat();
    const trials = tasks.map(runSharedFailureTrial).filter((trial) => matchesController(cell.ledController, trial));
    assert(trials.length > 0, `${column.name}: no trial of ${cell.failure} has ledController "${cell.ledController}"`);
    return trials.map((trial) => withdrawAgreement(trial, column));
  });
}

export function predictCell(column: DrillColumn, cell: TimedCell, seeds: number, hasSearches = false): CellPrediction {
  const trialsByRun = runCellTrials(column, cell, seeds);
  const searches = trialsByRun.map((trials) =>
    trials.flatMap(withMaskedRuns).map((trial) => withdrawAgreement(trial, column).searches),
  );
  return {
    writes: summarizePrediction(trialsByRun.map((trials) => trials.map(readVerdict))),
    ...(hasSearches && { searches: summarizePredictedSearches(searches) }),
  };
}
