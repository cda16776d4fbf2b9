/** Matches a column's warnings about real servers with its results. */

import type { CellWarning } from "../data/databases/cellWarnings.ts";
import type { FailureId } from "../data/databases/failures.ts";
import type { PhaseKind } from "../model/protocol/requests/causes.ts";
import type { DrillColumn, FailureTrial } from "./drillTypes.ts";

export function listWarnings(
  { cellWarnings }: DrillColumn,
  failure: FailureId,
  obstacles: readonly PhaseKind[],
): readonly CellWarning[] {
  return cellWarnings.filter(
    ({ failures, obstacle }) => failures.includes(failure) && (obstacle === undefined || obstacles.includes(obstacle)),
  );
}

/** A cell without a result lacks the warnings that depend on what happens in its runs. */
export function listCellWarnings(column: DrillColumn, failure: FailureId): readonly CellWarning[] {
  const cell = column.cells.find(({ id }) => id === failure);
  return listWarnings(column, failure, cell && "result" in cell ? cell.result.obstacles : []);
}

/** Why real replicas may not agree again after this run. */
export function listAgreementWarnings(
  { failure, obstacles }: FailureTrial,
  column: DrillColumn,
): readonly CellWarning[] {
  return listWarnings(column, failure, obstacles).filter(({ error }) => error === "agreement");
}

/** Removes a time to agreement that real servers may not keep, before any figure, text or limit can rely on it. */
export function withdrawAgreement(trial: FailureTrial, column: DrillColumn): FailureTrial {
  const { searches } = trial;
  if (searches.agreementSeconds === null || listAgreementWarnings(trial, column).length === 0) return trial;
  return {
    ...trial,
    searches: {
      ...searches,
      agreementSeconds: null,
      onlyRealDiffer: true,
      causes: searches.wrongSeconds === null ? searches.causes : { ...searches.causes, ending: "manualRepair" },
    },
  };
}
