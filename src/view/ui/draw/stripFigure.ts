/**
 * The drawing of a log: ten cells for the same indices on every replica, with a jagged line where some indices are left
 * out. Filled: committed, as far as this replica knows. Hollow: only appended. Dotted: only another replica has the
 * entry. Crossed out with a red line: acknowledged, but it will be lost. A bar marks the commit index, a triangle the
 * last applied entry, and a digit the beginning of a term. The plain picture has only cells. A change of members is round,
 * has the number of voters in it, and is dashed until it is committed. Grey: the replica has the entry in its snapshot.
 */
import type { LogIndex } from "../../../base/ids.ts";
import type { StripCell } from "../../../model/protocol/frame.ts";
import type { StageSizes } from "../../layout/stageSizes.ts";
import { edgeOf, middleOf, type StripCells, stripCells } from "../../layout/stripCells.ts";
import type { TermHues } from "./hues.ts";
import { append, show, translate, write, writeAll, writeText } from "./svg.ts";

/** The log of one replica, as it is drawn. */
export interface StripView {
  readonly cells: readonly StripCell[];
  /** The log index of each cell. */
  readonly indices: readonly LogIndex[];
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** Cells up to this index that have no term are in the snapshot. */
  readonly lastLogIndex: number;
  /** For each cell, the highest term that some replica has at this index; 0 if none has an entry there. */
  readonly terms: readonly number[];
  readonly hues: TermHues;
}

type CellFigure = ReturnType<typeof newCell>;

/** Least width of a cell that shows the number of voters of a configuration. */
const ROOM_FOR_DIGIT = 12;

/** Limit of cells by which the drawing moves smoothly. Beyond it, the drawing jumps. */
const LONGEST_GLIDE = 3;
const GLIDE = { duration: 180, easing: "cubic-bezier(.2, 0, 0, 1)" };

/** Adds the drawing of a log to `parent`, with its upper left corner at the origin. */
export function stripFigure(parent: Element) {
  const element = append(parent, "g", "stage-strip");
  const row = append(element, "g");
  const marks = {
    fold: append(element, "path", "quiet"),
    rule: append(element, "path", "lost", { "stroke-width": 4 }),
    commit: append(element, "path", "", { "stroke-width": 3.5 }),
    applied: append(element, "path", "filled"),
  };
  const cells: CellFigure[] = [];
  let sizes: StageSizes | undefined;
  let placed: StripCells | undefined;
  let lastStart: number | undefined;

  const resize = (next: StageSizes) => {
    sizes = next;
    placed = undefined;
  };

  /** Draws the log. With `glides`, its cells move to their new positions in 180 ms. */
  const draw = (view: StripView, glides: boolean) => {
    if (sizes === undefined) return;
    while (cells.length < view.cells.length) cells.push(newCell(row));
    const places = stripCells(view.indices, sizes.cellWidth);
    if (placed?.folded.join() !== places.folded.join()) {
      for (const [at, cell] of cells.entries()) placeCell(cell, places.lefts[at] ?? 0, places.cellWidth, sizes);
      placed = places;
    }
    let opened = 0;
    for (const [at, cell] of cells.entries()) {
      const { term = 0, doomed = false, voters } = view.cells[at] ?? {};
      drawCell(cell, view, at, places.cellWidth, sizes);
      const hasDigit = voters === undefined ? term !== opened && sizes.cellDigits : sizes.cellWidth >= ROOM_FOR_DIGIT;
      show(cell.digit, term > 0 && hasDigit && !doomed);
      writeText(cell.digit, String(voters ?? term));
      if (term > 0 && voters === undefined) opened = term;
    }
    drawMarks(view, places, sizes, marks);
    // If indices are left out, some cells stay while others change, so the drawing does not move as a whole.
    const start = places.folded.length === 0 ? view.indices[0] : undefined;
    if (glides && lastStart !== undefined && start !== undefined) glide(row, start - lastStart, sizes.cellWidth);
    lastStart = start;
  };

  return { element, resize, draw };
}

function newCell(row: SVGGElement) {
  const group = append(row, "g", "stage-cell");
  const box = append(group, "rect");
  const digit = append(group, "text", "stage-cell-digit centred");
  const strike = append(group, "path", "stage-cell-strike", { "stroke-width": 2.2 });
  /** Free space in CSS pixels at each side of the box; -1 until the box is drawn. */
  const space = -1;
  return { group, box, digit, strike, space };
}

function placeCell(cell: CellFigure, left: number, width: number, { cellHeight: height }: StageSizes): void {
  const { group, box, digit, strike } = cell;
  cell.space = -1;
  write(group, "transform", translate(left, 0));
  writeAll(box, { y: 0.5, height: height - 1 });
  writeAll(digit, { x: width / 2, y: height / 2 });
  const inset = Math.min(4, width * 0.24);
  const [right, top, bottom] = [width - inset, inset + 1, height - inset - 1];
  write(strike, "d", `M${inset} ${top}L${right} ${bottom}M${right} ${top}L${inset} ${bottom}`);
}

/** True for the entry with which a leader begins its term. It changes no product. */
function isBeginning({ cells, indices, terms }: StripView, at: number): boolean {
  const index = indices[at] ?? 0;
  const termAt = (slot: number) => cells[slot]?.term || terms[slot] || 0;
  return index === 1 || (indices[at - 1] === index - 1 && termAt(at) > termAt(at - 1));
}

function drawCell(
  cell: CellFigure,
  view: StripView,
  at: number,
  width: number,
  { detail, cellDigits }: StageSizes,
): void {
  const { term = 0, doomed = false, voters } = view.cells[at] ?? {};
  const isPlain = detail === "plain";
  write(cell.box, "rx", voters === undefined ? undefined : width);
  write(cell.group, "data-members", voters === undefined ? undefined : "");
  const isCommitted = (isPlain && voters === undefined) || (view.indices[at] ?? 0) <= view.commitIndex;
  const isElsewhere = (view.terms[at] ?? 0) > 0;
  const absent = (view.indices[at] ?? 0) <= view.lastLogIndex ? "covered" : isElsewhere ? "elsewhere" : "empty";
  const state = term > 0 ? (isCommitted ? "committed" : "appended") : absent;
  write(cell.group, "data-state", state);
  write(cell.group, "data-hue", term > 0 ? view.hues(term) : undefined);
  show(cell.strike, doomed);
  // In the plain picture, people count the changes, so the beginning of a term is only a bar. On each side of a cell is
  // some free space, so that dark colours stay separate.
  const space = isPlain && !cellDigits && voters === undefined && isBeginning(view, at) ? width * 0.36 : 1;
  if (space === cell.space) return;
  cell.space = space;
  writeAll(cell.box, { x: space, width: width - 2 * space });
}

type Marks = Readonly<Record<"fold" | "rule" | "commit" | "applied", SVGPathElement>>;

/** SVG path data of the jagged line where indices are left out. */
function foldPath(x: number, height: number): string {
  const step = height / 4;
  return `M${x - 1.5} 0l3 ${step}l-3 ${step}l3 ${step}l-3 ${step}`;
}

function drawMarks(
  view: StripView,
  cells: StripCells,
  { cellHeight, isTerse, detail }: StageSizes,
  marks: Marks,
): void {
  write(marks.fold, "d", cells.folds.map((x) => foldPath(x, cellHeight)).join(""));
  const isPlain = detail === "plain";
  const committed = isPlain ? undefined : edgeOf(view.indices, cells, view.commitIndex);
  const overhang = isTerse ? 2 : 4;
  write(marks.commit, "d", committed === undefined ? "" : `M${committed} ${-overhang}V${cellHeight + overhang}`);
  const applied = isPlain || isTerse ? undefined : middleOf(view.indices, cells, view.lastApplied);
  write(marks.applied, "d", applied === undefined ? "" : `M${applied} ${cellHeight + 4}l6 8h-12Z`);
  const doomed = view.cells.flatMap((cell, at) => (cell.doomed ? [cells.lefts[at] ?? 0] : []));
  const [first, last = 0] = [doomed[0], doomed.at(-1)];
  write(marks.rule, "d", first === undefined ? "" : `M${first} ${cellHeight + 2}H${last + cells.cellWidth}`);
}

/** Lets a row glide to its place from `cells` cells further right. `width` is that of one cell in CSS pixels. */
export function glide(row: SVGGElement, cells: number, width: number): void {
  if (cells <= 0 || cells > LONGEST_GLIDE || typeof row.animate !== "function") return;
  row.animate([{ transform: `translateX(${cells * width}px)` }, { transform: "none" }], GLIDE);
}
