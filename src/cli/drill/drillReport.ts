/** Converts a finished drill to its public form, so that the engine's own types can change. */
import { assert } from "../../base/assert.ts";
import { toSeconds } from "../../base/units.ts";
import type { CellResult, LossSearch } from "../../data/drill/drillTypes.ts";
import type { FailureId } from "../../data/drill/failures.ts";
import type { DrillOutcome } from "./executeDrill.ts";
import type { DrillClusterReport, DrillFailure, DrillFigures, DrillReport } from "./reportTypes.ts";
import type { InputCluster } from "./scenarioClusters.ts";

function pickFigures<Value>(figures: DrillFigures<Value>): DrillFigures<Value> {
  const { lostWrites, writeOutageSeconds, failedWrites, failedSearches, partialSearches } = figures;
  return { lostWrites, writeOutageSeconds, failedWrites, failedSearches, partialSearches };
}

function reportFailure(id: FailureId, result: CellResult): DrillFailure {
  const { hasOutage, recovery, warning } = result;
  const { isolatedClients, zone, baseline, figures, scenario } = result.worst;
  return {
    id,
    ...pickFigures(result),
    hasOutage,
    recovery,
    recoversAlone: recovery === "alone",
    isolatedClients,
    ...(zone !== undefined && { zone }),
    ...(baseline !== undefined && { baseline }),
    ...(warning !== undefined && { warning }),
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
  const { faults, lostWrites, scenario } = search.trial;
  return { shortestLoss: { faults, lostWrites, scenario }, lossSearch };
}

/** `inputs` are the clusters from which the table was planned. */
export function buildDrillReport(inputs: readonly InputCluster[], { table, searches }: DrillOutcome): DrillReport {
  return {
    seeds: table.seeds,
    faultLengthSeconds: toSeconds(table.faultLength),
    clusters: table.columns.map(({ name, warnings, cells }, at) => ({
      name,
      warnings: [...(inputs[at]?.warnings ?? []), ...warnings],
      failures: cells.flatMap((cell) => ("result" in cell ? [reportFailure(cell.id, cell.result)] : [])),
      notApplicable: cells.flatMap((cell) => ("reason" in cell ? [{ id: cell.id, reason: cell.reason }] : [])),
      ...reportSearch(searches[at]),
    })),
  };
}
