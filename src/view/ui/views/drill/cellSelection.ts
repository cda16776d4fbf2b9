/** Keeps the selected cell valid while the table's columns change. */
import type { DrillColumn } from "../../../../drill/drillTypes.ts";
import type { SelectedCell } from "./drillState.ts";

/** The cell, or undefined if the table lacks its column or the failure does not apply there. */
export function validateSelection(
  cell: SelectedCell | undefined,
  columns: readonly DrillColumn[],
): SelectedCell | undefined {
  const isApplicable = columns[cell?.column ?? -1]?.cells.some(
    ({ id, status }) => id === cell?.failure && status !== "notApplicable",
  );
  return isApplicable === true ? cell : undefined;
}

function identifyColumn({ name, setup }: DrillColumn): string {
  return JSON.stringify([name, setup]);
}

/** Follows the cell's column to its new place. A new cluster in the same place counts as an edit of that column. */
export function followSelection(
  cell: SelectedCell | undefined,
  oldColumns: readonly DrillColumn[],
  newColumns: readonly DrillColumn[],
): SelectedCell | undefined {
  if (cell === undefined) return undefined;
  const [oldIds, newIds] = [oldColumns.map(identifyColumn), newColumns.map(identifyColumn)];
  const [columnId, successor] = [oldIds[cell.column], newIds[cell.column]];
  if (columnId === undefined) return undefined;
  if (columnId === successor) return cell;
  if (newIds.includes(columnId)) return { ...cell, column: newIds.indexOf(columnId) };
  return successor === undefined || oldIds.includes(successor) ? undefined : validateSelection(cell, newColumns);
}

export const DETAIL_ID = "drill-detail";

/** The id of a cell's button. It is also the name of the cell's run as a download. */
export function identifyCell({ column, failure }: SelectedCell): string {
  return `drill-${column + 1}-${failure}`;
}
