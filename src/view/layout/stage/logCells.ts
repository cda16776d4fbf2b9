/** Positions the cells of a replica's log. A fold marks each gap where entries are omitted. */

/** Positions are in CSS pixels from the left end of the log. */
export interface LogCellLayout {
  readonly cellWidth: number;
  readonly lefts: readonly number[];
  readonly foldCentres: readonly number[];
  /** Indices in `lefts` of the cells that follow directly after a fold. */
  readonly cellsAfterFold: readonly number[];
}

/** Width of a fold in CSS pixels, and its limit as a share of a cell. Cells become narrower to make space for it. */
const FOLD_SIZE = { maxWidth: 10, share: 0.6 };

/** The cells for the log entries `indices`. Folds make them narrower, so that the total width stays the same. */
export function layoutLogCells(indices: readonly number[], cellWidth: number): LogCellLayout {
  const cellsAfterFold = indices.flatMap((index, cell) =>
    cell > 0 && index !== (indices[cell - 1] ?? index) + 1 ? [cell] : [],
  );
  const gap = Math.min(FOLD_SIZE.maxWidth, cellWidth * FOLD_SIZE.share);
  const width = indices.length === 0 ? cellWidth : cellWidth - (cellsAfterFold.length * gap) / indices.length;
  const lefts = indices.map((_, cell) => cell * width + cellsAfterFold.filter((fold) => fold <= cell).length * gap);
  const foldCentres = cellsAfterFold.map((cell) => (lefts[cell] ?? 0) - gap / 2);
  return { cellWidth: width, lefts, foldCentres, cellsAfterFold };
}

/** The x at which the log entry `index` ends: after its cell, or in the fold that hides it; undefined elsewhere. */
export function entryEndX(indices: readonly number[], cells: LogCellLayout, index: number): number | undefined {
  const cell = indices.findLastIndex((shownIndex) => shownIndex <= index);
  if (cell === -1) return index === (indices[0] ?? 0) - 1 ? 0 : undefined;
  if (indices[cell] === index) return (cells.lefts[cell] ?? 0) + cells.cellWidth;
  return cells.foldCentres[cells.cellsAfterFold.indexOf(cell + 1)];
}

/** The x of the centre of the log entry `index`: in its cell, or in the fold that hides it; undefined elsewhere. */
export function entryCentreX(indices: readonly number[], cells: LogCellLayout, index: number): number | undefined {
  const cell = indices.indexOf(index);
  if (cell !== -1) return (cells.lefts[cell] ?? 0) + cells.cellWidth / 2;
  return index < (indices[0] ?? 0) ? undefined : entryEndX(indices, cells, index);
}
