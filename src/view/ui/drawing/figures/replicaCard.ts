/** The card next to a replica: a title, a row of cells and, with protocol marks, two more lines of text. */
import type { Box } from "../../../layout/geometry.ts";
import type { CardPlacement } from "../../../layout/stage/labelPlacement.ts";
import { hasBacklogSpace, LOG_CELLS, LOG_LABEL_WIDTH, type StageSizes } from "../../../layout/stage/stageSizes.ts";
import {
  appendHtml,
  appendSvg,
  setVisible,
  writeAttribute,
  writeAttributes,
  writeBox,
  writeStyle,
  writeText,
} from "./domUpdates.ts";
import { createTextLine, type TextSpan } from "./textLine.ts";

/** Each line lists its most important words first, because words that do not fit are dropped. */
export interface CardText {
  readonly title: readonly TextSpan[];
  /** Lag and queue in the plain drawing. These words are never dropped. */
  readonly backlog?: readonly TextSpan[];
  readonly note: readonly TextSpan[];
  readonly row: readonly TextSpan[];
}

interface Cells {
  readonly resize: (sizes: StageSizes) => void;
}

/** Adds a card to `parent`. `makeCells` adds the row of cells to its drawing. */
export function createReplicaCard<Row extends Cells>(parent: Element, makeCells: (drawing: Element) => Row) {
  // The replica's accessible name already has the same information.
  const element = appendHtml(parent, "div", "stage-card", { "aria-hidden": "true" });
  const title = createTextLine(element, "stage-title");
  const log = appendHtml(element, "span", "stage-log");
  const drawing = appendSvg(log, "svg");
  const cells = makeCells(drawing);
  const name = appendHtml(appendHtml(log, "span", "stage-log-name"), "span", "");
  const backlog = createTextLine(element, "stage-backlog");
  const detailsElement = appendHtml(element, "span", "stage-lower");
  const note = createTextLine(detailsElement, "stage-note");
  const row = createTextLine(detailsElement, "stage-row");

  const applyLayout = (
    { replica, side, align, expandedBox, ...box }: CardPlacement,
    sizes: StageSizes,
    lossNote?: Box,
  ) => {
    const { detail, visibleParts, isTerse, backlogLines, textSize, cellWidth, cellHeight } = sizes;
    // All places in a replica are measured from its centre.
    writeBox(element, { ...box, x: box.x - replica.x, y: box.y - replica.y });
    const lowerBox = detail === "short" ? expandedBox : lossNote;
    writeBox(detailsElement, lowerBox ? { x: lowerBox.x - box.x, y: lowerBox.y - box.y, width: lowerBox.width } : {});
    writeAttributes(element, {
      "data-detail": detail,
      "data-shows": visibleParts,
      "data-align": align,
      "data-side": side,
    });
    writeAttribute(element, "data-terse", isTerse ? "" : undefined);
    writeAttributes(element, {
      "data-follows": sizes.copySpace && "",
      "data-hides-log": sizes.hidesLog ? "" : undefined,
    });
    writeAttribute(element, "data-narrow", sizes.isNarrow ? "" : undefined);
    writeAttribute(element, "data-backlog", hasBacklogSpace(sizes) ? backlogLines : "in-title");
    writeStyle(element, "--card-text", `${textSize}px`);
    writeStyle(element, "--log", `${LOG_CELLS * cellWidth}px`);
    writeStyle(drawing, "height", `${cellHeight}px`);
    cells.resize(sizes);
  };

  /** Sets the width of the row of cells. */
  const widen = (width: number) => writeStyle(drawing, "width", `${width}px`);

  /** Sets the label that follows the row of cells. */
  const labelCells = (label: string): void => {
    writeText(name, label);
    writeStyle(log, "--log-label", `${label === "" ? 0 : LOG_LABEL_WIDTH}px`);
  };

  const setText = (text: CardText, isOpen: boolean) => {
    title.setText(text.title);
    backlog.setText(text.backlog ?? []);
    writeAttribute(element, "data-untitled", text.title.length === 0 ? "" : undefined);
    note.setText(text.note);
    row.setText(text.row);
    setVisible(detailsElement, isOpen);
  };

  return { element, drawing, cells, applyLayout, widen, labelCells, setText };
}
