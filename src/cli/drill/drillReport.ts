/** Converts a finished drill to its public form, so that the engine's own types can change. */
import { assert } from "../../base/assert.ts";
import { toSeconds } from "../../base/units.ts";
import { describeColumn, describeMethod } from "../../data/drill/drillAssumptions.ts";
import { describeCell } from "../../data/drill/drillText.ts";
import type { CellResult, LossSearch } from "../../data/drill/drillTypes.ts";
import type { FailureId } from "../../data/drill/failures.ts";
import type { DrillOutcome } from "./executeDrill.ts";
import type { DrillCase, DrillClusterReport, DrillFailure, DrillFigures, DrillReport } from "./reportTypes.ts";

function pickFigures<Value>(figures: DrillFigures<Value>): DrillFigures<Value> {
  const {
    lostWrites,
    lostInTime,
    lostAfterTimeout,
    writeOutageSeconds,
    failedWrites,
    failedSearches,
    partialSearches,
  } = figures;
  return {
    lostWrites,
    lostInTime,
    lostAfterTimeout,
    writeOutageSeconds,
    failedWrites,
    failedSearches,
    partialSearches,
  };
}

function reportCase(result: CellResult): DrillCase {
  return { ...pickFigures(result), hasOutage: result.hasOutage, recovery: result.recovery };
}

function reportFailure(id: FailureId, result: CellResult, notes: readonly string[]): DrillFailure {
  const { hasOutage, recovery, warning, byController } = result;
  const { isolatedClients, zone, baseline, figures, scenario } = result.worst;
  return {
    id,
    ...pickFigures(result),
    hasOutage,
    recovery,
    recoversAlone: recovery === "alone",
    finished: result.isFinished,
    notes,
    isolatedClients,
    ...(zone !== undefined && { zone }),
    ...(baseline !== undefined && { baseline }),
    ...(warning !== undefined && { warning }),
    ...(byController && {
      byController: { leading: reportCase(byController.leading), other: reportCase(byController.other) },
    }),
    worst: pickFigures(figures),
    scenario,
  };
}

function reportSearch(search: LossSearch | undefined): Pick<DrillClusterReport, "shortestLoss" | "lossSearch"> {
  if (search === undefined) return {};
  const { status, sequences, includesDiskLoss } = search;
  assert(status !== "searching", "the search has ended");
  const lossSearch = { status, sequences, includesDiskLoss };
  if (search.status !== "found") return { shortestLoss: null, lossSearch };
  const { faults, lostWrites, lostAfterTimeout, scenario } = search.trial;
  return { shortestLoss: { faults, lostWrites, lostAfterTimeout, scenario }, lossSearch };
}

export function buildDrillReport({ table, searches }: DrillOutcome): DrillReport {
  return {
    seeds: table.seeds,
    faultLengthSeconds: toSeconds(table.longestFault),
    method: describeMethod(table),
    clusters: table.columns.map((column, at) => ({
      name: column.name,
      faultLengthSeconds: toSeconds(column.faultLength),
      ...describeColumn(column, [column]),
      failures: column.cells.flatMap((cell) =>
        "result" in cell ? [reportFailure(cell.id, cell.result, describeCell(cell, column).notes)] : [],
      ),
      notApplicable: column.cells.flatMap((cell) => ("reason" in cell ? [{ id: cell.id, reason: cell.reason }] : [])),
      ...reportSearch(searches[at]),
    })),
  };
}
