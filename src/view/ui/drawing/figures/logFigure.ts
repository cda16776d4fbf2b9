/**
 * Draws ten log entries: the newest ones, and those where the replicas' logs end or begin to differ.
 *
 * A cell is filled if committed, hollow if only appended, dotted if only another replica has it, grey if it is in the
 * snapshot, and crossed out if it was acknowledged but will be lost. A membership change is round, shows the voter
 * count, and is dashed until committed. Protocol marks add a bar at the commit index, a triangle at the last
 * applied entry, a digit at the start of each term and a zigzag where indices are skipped.
 */
import type { LogIndex } from "../../../../base/ids.ts";
import type { LogCell } from "../../../../model/protocol/replication/replicaFrame.ts";
import { clampBetween } from "../../../layout/geometry.ts";
import { entryCentreX, entryEndX, type LogCellLayout, layoutLogCells } from "../../../layout/stage/logCells.ts";
import { isRoomyBox, MIN_DIGIT_WIDTH, type StageSizes } from "../../../layout/stage/stageSizes.ts";
import { appendSvg, setVisible, writeAttribute, writeAttributes, writeText } from "./domUpdates.ts";
import type { TermHues } from "./termHues.ts";

export interface LogFigureView {
  readonly cells: readonly LogCell[];
  /** The log index of each cell. */
  readonly indices: readonly LogIndex[];
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** Cells up to this index that have no term are in the snapshot. */
  readonly lastLogIndex: number;
  /** Acknowledged writes that will be rolled back, including those at skipped indices. */
  readonly doomedCount: number;
  /** True while those writes are only at risk. */
  readonly isLossPending: boolean;
  /** For each cell, the highest term that some replica has at this index; 0 if none has an entry there. */
  readonly terms: readonly number[];
  readonly hues: TermHues;
}

type CellFigure = ReturnType<typeof createCell>;

/** Limit of cells by which the drawing moves smoothly. Beyond it, the drawing jumps. */
const MAX_SLIDE_CELLS = 3;
/** A cross in a narrower cell is illegible, so only the underline marks the loss. */
const MIN_CROSSED_WIDTH = 9;
const SLIDE_ANIMATION = { duration: 180, easing: "cubic-bezier(.2, 0, 0, 1)" };

/** Adds the drawing of a log to `parent`, with its upper left corner at the origin. */
export function createLogFigure(parent: Element) {
  const element = appendSvg(parent, "g", "stage-strip", { transform: "translate(0 2)" });
  const row = appendSvg(element, "g");
  const marks = {
    fold: appendSvg(element, "path", "muted"),
    rule: appendSvg(element, "path", "lost", { "stroke-width": 3 }),
    commit: appendSvg(element, "path", "", { "stroke-width": 3.5 }),
    applied: appendSvg(element, "path", "filled"),
  };
  const label = appendSvg(parent, "text", "stage-log-name faint", { x: "100%" });
  const cells: CellFigure[] = [];
  let drawnSizes: StageSizes | undefined;
  let placedLayout: LogCellLayout | undefined;
  let lastStart: number | undefined;
  let lastDrawn: { readonly view: LogFigureView; readonly hues: readonly number[] } | undefined;

  /** Draws the log. With `isAnimated`, its cells move to their new positions in 180 ms. */
  const draw = (log: LogFigureView, sizes: StageSizes, isAnimated: boolean) => {
    if (sizes !== drawnSizes) [drawnSizes, placedLayout, lastDrawn] = [sizes, undefined, undefined];
    // A log changes in few frames, and comparing its data is much faster than reading its DOM attributes.
    const hues = log.cells.map(({ term }) => log.hues(term));
    if (lastDrawn !== undefined && isSameLog(lastDrawn.view, log) && isSameList(lastDrawn.hues, hues)) return;
    lastDrawn = { view: log, hues };
    const isPlainDetail = sizes.scope !== "all";
    const view = isPlainDetail ? withSkippedLosses(log) : log;
    while (cells.length < view.cells.length) cells.push(createCell(row));
    const cellLayout = layoutLogCells(isPlainDetail ? [...view.indices.keys()] : view.indices, sizes.cellWidth);
    if (placedLayout?.cellsAfterFold.join() !== cellLayout.cellsAfterFold.join()) {
      for (const [index, cell] of cells.entries())
        placeCell(cell, cellLayout.lefts[index] ?? 0, cellLayout.cellWidth, sizes);
      placedLayout = cellLayout;
    }
    let openedCount = 0;
    for (const [index, cell] of cells.entries()) {
      const { term = 0, isDoomed = false, voterCount } = view.cells[index] ?? {};
      drawCell(cell, view, index, cellLayout.cellWidth, sizes);
      const hasDigit =
        voterCount === undefined ? term !== openedCount && sizes.showsCellDigits : sizes.cellWidth >= MIN_DIGIT_WIDTH;
      setVisible(cell.digit, term > 0 && hasDigit && !isDoomed);
      writeText(cell.digit, String(voterCount ?? term));
      if (term > 0 && voterCount === undefined) openedCount = term;
    }
    drawMarks(view, cellLayout, sizes, marks);
    writeAttribute(label, "y", sizes.cellHeight / 2 + 2);
    writeText(label, isRoomyBox(sizes) ? "log" : "");
    // If indices are omitted, some cells stay while others change, so the drawing does not move as a whole.
    const start = isContiguous(log) ? view.indices[0] : undefined;
    if (isAnimated && lastStart !== undefined && start !== undefined)
      slideCells(row, start - lastStart, sizes.cellWidth);
    lastStart = start;
  };

  return { draw };
}

function isContiguous({ indices }: LogFigureView): boolean {
  return indices.at(-1) === (indices[0] ?? 0) + indices.length - 1;
}

/** Without a zigzag, users count the crosses. Skipped losses therefore take the cells after the end of the log. */
function withSkippedLosses(view: LogFigureView): LogFigureView {
  const { cells, indices, terms, doomedCount, lastLogIndex } = view;
  const last = cells.findLastIndex(({ isDoomed }) => isDoomed);
  if (last < 0) return view;
  const extraCells = indices.filter((index, position) => index > lastLogIndex && terms[position]).length;
  const added = clampBetween(0, doomedCount - cells.filter(({ isDoomed }) => isDoomed).length, extraCells);
  const stretch = <Item>(items: readonly Item[]): readonly Item[] =>
    items.map((item, index) => items[clampBetween(index - added, last, index)] ?? item);
  return { ...view, cells: stretch(cells), indices: stretch(indices) };
}

function isSameList(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((value, index) => value === b[index]);
}

/** True if the logs have the same entries and positions. Their colours are not compared. */
function isSameLog(a: LogFigureView, b: LogFigureView): boolean {
  const isSameCell = ({ term, isDoomed, voterCount }: LogCell, position: number) => {
    const cell = b.cells[position];
    return cell?.term === term && cell.isDoomed === isDoomed && cell.voterCount === voterCount;
  };
  return (
    a.commitIndex === b.commitIndex &&
    a.doomedCount === b.doomedCount &&
    a.isLossPending === b.isLossPending &&
    a.lastApplied === b.lastApplied &&
    a.lastLogIndex === b.lastLogIndex &&
    isSameList(a.indices, b.indices) &&
    isSameList(a.terms, b.terms) &&
    a.cells.length === b.cells.length &&
    a.cells.every(isSameCell)
  );
}

function createCell(row: SVGGElement) {
  const group = appendSvg(row, "g", "stage-cell");
  const box = appendSvg(group, "rect");
  const digit = appendSvg(group, "text", "stage-cell-digit centred");
  const strikeLine = appendSvg(group, "path", "stage-cell-strike");
  /** Free space in CSS pixels at each side of the box; -1 until the box is drawn. */
  const space = -1;
  return { group, box, digit, strikeLine, space, left: 0 };
}

function placeCell(cell: CellFigure, left: number, width: number, { cellHeight: height }: StageSizes): void {
  const { box, digit, strikeLine } = cell;
  cell.space = -1;
  // A transform on each cell would be simpler, but the browser then tracks every cell separately in every repaint.
  cell.left = Math.round(left);
  writeAttributes(box, { y: 0.5, height: height - 1 });
  writeAttributes(digit, { x: cell.left + width / 2, y: height / 2 });
  const arm = width * 0.22;
  const [x, y] = [cell.left + width / 2, height / 2];
  writeAttributes(strikeLine, {
    d: `M${x - arm} ${y - arm}L${x + arm} ${y + arm}M${x + arm} ${y - arm}L${x - arm} ${y + arm}`,
    "stroke-width": width / 8,
  });
}

function drawCell(
  cell: CellFigure,
  view: LogFigureView,
  position: number,
  width: number,
  { showsCellDigits, scope }: StageSizes,
): void {
  const { term = 0, isDoomed = false, voterCount } = view.cells[position] ?? {};
  const isPlainDetail = scope !== "all";
  writeAttribute(cell.box, "rx", voterCount === undefined ? undefined : width);
  writeAttribute(cell.group, "data-members", voterCount === undefined ? undefined : "");
  const isCommitted = (view.indices[position] ?? 0) <= view.commitIndex;
  const existsElsewhere = (view.terms[position] ?? 0) > 0;
  const emptyState =
    (view.indices[position] ?? 0) <= view.lastLogIndex ? "covered" : existsElsewhere ? "elsewhere" : "empty";
  const state = term > 0 ? (isCommitted ? "committed" : "appended") : emptyState;
  writeAttribute(cell.group, "data-state", state);
  writeAttribute(cell.group, "data-hue", term > 0 ? view.hues(term) : undefined);
  // A presentation enlarges the whole stage.
  setVisible(cell.strikeLine, isDoomed && (width >= MIN_CROSSED_WIDTH || scope === "presented"));
  // While the whole log is visible, users count its cells as writes, so the initial no-op is a thin bar. Other cells
  // get a gap to keep dark colours and dashed outlines apart.
  const isBar = isPlainDetail && !showsCellDigits && view.indices[position] === 1 && isContiguous(view);
  const space = isBar ? width * 0.36 : state === "elsewhere" ? 1.5 : 1;
  if (space === cell.space) return;
  cell.space = space;
  writeAttributes(cell.box, { x: cell.left + space, width: width - 2 * space });
}

type Marks = Readonly<Record<"fold" | "rule" | "commit" | "applied", SVGPathElement>>;

/** SVG path data of the jagged line where indices are omitted. */
function foldPath(x: number, height: number): string {
  const step = height / 4;
  return `M${x - 1.5} 0l3 ${step}l-3 ${step}l3 ${step}l-3 ${step}`;
}

function drawMarks(
  view: LogFigureView,
  cells: LogCellLayout,
  { cellHeight, isTerse, scope }: StageSizes,
  marks: Marks,
): void {
  writeAttribute(marks.fold, "d", cells.foldCentres.map((x) => foldPath(x, cellHeight)).join(""));
  const isPlainDetail = scope !== "all";
  const committed = isPlainDetail ? undefined : entryEndX(view.indices, cells, view.commitIndex);
  const overhang = 2;
  writeAttribute(
    marks.commit,
    "d",
    committed === undefined ? "" : `M${committed} ${-overhang}V${cellHeight + overhang}`,
  );
  const applied = isPlainDetail || isTerse ? undefined : entryCentreX(view.indices, cells, view.lastApplied);
  writeAttribute(marks.applied, "d", applied === undefined ? "" : `M${applied} ${cellHeight + 4}l5 7h-10Z`);
  const doomedXs = view.cells.flatMap((cell, index) => (cell.isDoomed ? [cells.lefts[index] ?? 0] : []));
  const [first, last = 0] = [doomedXs[0], doomedXs.at(-1)];
  writeAttributes(marks.rule, {
    d: first === undefined ? "" : `M${first} ${cellHeight + 2}H${last + cells.cellWidth}`,
    class: view.isLossPending ? "stage-at-risk" : "lost",
  });
}

/** Slides a row in from `cells` cells to the right. `width` is one cell's width in CSS pixels. */
export function slideCells(row: SVGGElement, cells: number, width: number): void {
  if (cells <= 0 || cells > MAX_SLIDE_CELLS || typeof row.animate !== "function") return;
  row.animate([{ transform: `translateX(${cells * width}px)` }, { transform: "none" }], SLIDE_ANIMATION);
}
