/**
 * Shows the most recently written items on a leaderless replica, in the same order on every replica. A cell has the
 * colour of the write's coordinator until all replicas have that version, and then turns grey.
 */
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { appendSvg, setVisible, translate, writeAttribute, writeAttributes, writeText } from "./domUpdates.ts";
import { type ItemCell, itemCellPaths } from "./itemShapes.ts";
import { slideCells } from "./logFigure.ts";

export interface RecentItemCell extends ItemCell {
  readonly id: string;
  /** Tooltip of the cell. */
  readonly title: string;
}

/** Width in CSS pixels below which cells have thinner lines. */
const THIN_STROKE_BELOW_PX = 16;

/** Appends the row with its top-left corner at the origin. */
export function createRecentItemsRow(parent: Element) {
  const element = appendSvg(parent, "g", "stage-items", { transform: "translate(0 2)" });
  // The row and the frame are in one group, so that the frame moves with its cell.
  const group = appendSvg(element, "g");
  const row = appendSvg(group, "g");
  const frame = appendSvg(group, "rect", "stage-item-frame", {
    fill: "none",
    stroke: "currentColor",
    "stroke-width": 2,
    rx: 2,
  });
  const figures: ReturnType<typeof cellFigure>[] = [];
  let drawnSizes: StageSizes | undefined;
  let shownCells: readonly RecentItemCell[] = [];

  const resize = (next: StageSizes) => {
    drawnSizes = next;
    const { cellWidth: width, cellHeight: height } = next;
    writeAttribute(element, "data-fine", width < THIN_STROKE_BELOW_PX ? "" : undefined);
    for (const figure of figures.splice(0)) figure.group.remove();
    // The frame keeps close to its cell, so that it does not hide the next one.
    const markOffset = 1;
    writeAttributes(frame, {
      x: -markOffset,
      y: -markOffset,
      width: width + 2 * markOffset,
      height: height + 2 * markOffset,
    });
  };

  /** Outlines the item whose id is `markedId`. With `isAnimated`, cells animate to their new positions. */
  const draw = (
    cells: readonly RecentItemCell[],
    markedId: string | undefined,
    sizes: StageSizes,
    isAnimated: boolean,
  ) => {
    if (sizes !== drawnSizes) resize(sizes);
    const { cellWidth: width } = sizes;
    while (figures.length < cells.length) figures.push(cellFigure(row, figures.length * width));
    for (const [index, figure] of figures.entries()) {
      const cell = cells[index];
      setVisible(figure.group, cell !== undefined);
      if (cell !== undefined) figure.draw(cell, sizes);
    }
    const markedIndex = markedId === undefined ? -1 : cells.findIndex(({ id }) => id === markedId);
    setVisible(frame, markedIndex >= 0);
    writeAttribute(frame, "transform", translate(markedIndex * width, 0));
    const first = cells[0]?.id;
    const steps = shownCells.findIndex(({ id }) => id === first);
    if (isAnimated && steps > 0) slideCells(group, steps, width);
    shownCells = cells;
  };

  return { draw };
}

function cellFigure(row: SVGGElement, x: number) {
  const group = appendSvg(row, "g", "stage-item", { transform: translate(x, 0) });
  const title = appendSvg(group, "title");
  const figures = {
    body: appendSvg(group, "path", "stage-item-body"),
    part: appendSvg(group, "path", "stage-item-part"),
    sign: appendSvg(group, "path", "stage-item-sign"),
    rule: appendSvg(group, "path", "lost", { "stroke-width": 4 }),
  };
  let drawnKey = "";

  const draw = (cell: RecentItemCell, { cellWidth, cellHeight }: StageSizes) => {
    const key = `${cell.title} ${cell.state} ${cell.hue} ${cell.isDeleted} ${cell.isOverwritten}`;
    if (key === drawnKey) return;
    drawnKey = key;
    writeText(title, cell.title);
    writeAttributes(group, { "data-look": cell.state, "data-hue": cell.hue });
    const paths = itemCellPaths(cell, cellWidth, cellHeight);
    for (const part of ["body", "part", "sign", "rule"] as const) writeAttribute(figures[part], "d", paths[part]);
  };
  return { group, draw };
}
