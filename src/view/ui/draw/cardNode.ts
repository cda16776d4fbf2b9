/**
 * The card of a replica: words, a row of cells, and in the whole picture two more lines. The layout gives it a box, and
 * the browser lays out what is inside.
 */
import type { CardPlace } from "../../layout/belongings.ts";
import { LOG_CELLS, type StageSizes } from "../../layout/stageSizes.ts";
import { append, appendNode, show, write, writeAll, writeBox, writeStyle, writeText } from "./svg.ts";
import { type Word, wordLine } from "./wordLine.ts";

/** The words of a card. In each line the most important ones come first. */
export interface CardWords {
  readonly title: readonly Word[];
  /** The name of the row of cells, behind it. */
  readonly cells: string;
  readonly note: readonly Word[];
  readonly row: readonly Word[];
}

interface Cells {
  readonly resize: (sizes: StageSizes) => void;
}

/** Adds a card to `parent`. `makeCells` adds the row of cells to its drawing. */
export function cardNode<Row extends Cells>(parent: Element, makeCells: (drawing: Element) => Row) {
  // Screen readers get the name of the replica, which has the same facts in a sentence.
  const element = appendNode(parent, "div", "stage-card", { "aria-hidden": "true" });
  const title = wordLine(element, "stage-title");
  const log = appendNode(element, "span", "stage-log");
  const drawing = append(log, "svg");
  const cells = makeCells(drawing);
  const name = appendNode(appendNode(log, "span", "stage-log-name"), "span", "");
  const lower = appendNode(element, "span", "stage-lower");
  const note = wordLine(lower, "stage-note");
  const row = wordLine(lower, "stage-row");

  const place = ({ owner, side, align, lower: opened, ...box }: CardPlace, sizes: StageSizes) => {
    const { detail, shows, isTerse, cellWidth, cellHeight } = sizes;
    // All places in a replica are measured from its centre.
    writeBox(element, { ...box, x: box.x - owner.x, y: box.y - owner.y });
    writeBox(lower, detail === "short" ? { x: opened.x - box.x, y: opened.y - box.y, width: opened.width } : {});
    writeAll(element, { "data-detail": detail, "data-shows": shows, "data-align": align, "data-side": side });
    write(element, "data-terse", isTerse ? "" : undefined);
    writeStyle(element, "--log", `${LOG_CELLS * cellWidth}px`);
    writeStyle(drawing, "height", `${cellHeight}px`);
    cells.resize(sizes);
  };

  /** Makes room for the row of cells. */
  const widen = (width: number) => writeStyle(drawing, "width", `${width}px`);

  const say = (words: CardWords, isOpen: boolean) => {
    title.say(words.title);
    writeText(name, words.cells);
    note.say(words.note);
    row.say(words.row);
    show(lower, isOpen);
  };

  return { element, drawing, cells, place, widen, say };
}
