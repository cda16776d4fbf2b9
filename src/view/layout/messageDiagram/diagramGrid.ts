/** Places the columns and the rows of a message diagram, and the boxes and notes on their crossings. */
import { tickStep } from "d3";
import { assertDefined } from "../../../base/assert.ts";
import { type Address, isClient } from "../../../base/ids.ts";
import type { Box } from "../geometry.ts";
import type { DiagramColumn, DiagramContent, DiagramStep, MarkTone } from "./diagramContent.ts";
import { estimateTextWidth, FONT_SIZE, LINE_HEIGHT, wrapText } from "./diagramText.ts";

export interface PlacedColumn extends DiagramColumn {
  readonly x: number;
  /** The middle of the free strip between this column's widest box and the next column's. */
  readonly gutterX: number;
}

/** A box, or a line of a note, on a column's line. */
export interface PlacedMark {
  readonly address: Address;
  readonly text: string;
  readonly tone: MarkTone;
  readonly isNote: boolean;
  readonly box: Box;
}

export interface PlacedRow {
  readonly step: DiagramStep;
  /** The rows cover the diagram without gaps. Arrows begin and end at `y`. */
  readonly top: number;
  readonly y: number;
  readonly bottom: number;
  readonly band: { readonly lines: readonly string[]; readonly box: Box } | undefined;
  readonly marks: readonly PlacedMark[];
}

const MARK_HEIGHT = 24;
const MARK_PADDING = 7;
const MAX_NOTE_WIDTH = 96;
const MIN_COLUMN_WIDTH = 54;
const MIN_GUTTER = 16;
/** A note has no border, so it may reach this far into a gutter. */
const NOTE_OVERHANG = 1;
const MAX_COLUMN_DISTANCE = 220;
const MARGIN = 6;
export const BAND_PADDING = 8;
/** The space above and below a row's boxes. A step without a box or a message gets a lower row. */
const ROW_PADDING = 8;
const QUIET_ROW_HEIGHT = 24;
/** When drawn to scale, a pause that would be taller than the first constant gets the second. */
const MAX_PAUSE_HEIGHT = 1_500;
const SHORTENED_PAUSE_HEIGHT = 80;
const TICK_DISTANCE = 70;

/** The marks and notes of a step, stacked below the point (0, 0) of their columns. */
function stackMarks({ actor, marks, note }: DiagramStep): readonly PlacedMark[] {
  const stack: PlacedMark[] = [];
  const add = (address: Address, text: string, tone: MarkTone, isNote: boolean): void => {
    const previous = stack.findLast((mark) => mark.address === address)?.box;
    const width = isNote ? estimateTextWidth(text) : estimateTextWidth(text, FONT_SIZE) + 2 * MARK_PADDING;
    const firstY = isNote ? ROW_PADDING : -MARK_HEIGHT / 2;
    const y = previous === undefined ? firstY : previous.y + previous.height + (isNote ? 0 : 2);
    const box = { x: -width / 2, y, width, height: isNote ? LINE_HEIGHT : MARK_HEIGHT };
    stack.push({ address, text, tone, isNote, box });
  };
  for (const mark of marks) {
    add(mark.address, mark.text, mark.tone, false);
    for (const line of mark.note ? wrapText(mark.note, MAX_NOTE_WIDTH) : []) add(mark.address, line, mark.tone, true);
  }
  if (actor !== undefined && note) for (const line of wrapText(note, MAX_NOTE_WIDTH)) add(actor, line, "plain", true);
  return stack;
}

/** Spreads the columns evenly between `left` and `right`, but leaves a gutter between their widest boxes. */
export function placeColumns(
  { columns, steps }: DiagramContent,
  left: number,
  right: number,
): { readonly columns: readonly PlacedColumn[]; readonly width: number } {
  const marks = steps.flatMap(stackMarks);
  const hasHeadLines = steps.some(({ status }) => status.members.some(({ term, state }) => term > 0 || state !== "up"));
  const radii = columns.map(({ address, name, detail = "" }) => {
    const widths = marks
      .filter((mark) => mark.address === address)
      .map(({ box, isNote }) => box.width - (isNote ? 2 * NOTE_OVERHANG : 0));
    const nameWidth = estimateTextWidth(name, FONT_SIZE) + 2 * MARK_PADDING;
    return (
      Math.max(
        isClient(address) || !hasHeadLines ? 0 : MIN_COLUMN_WIDTH,
        nameWidth,
        estimateTextWidth(detail),
        ...widths,
      ) / 2
    );
  });
  const minDistances = radii.slice(1).map((radius, index) => radius + (radii[index] ?? 0) + MIN_GUTTER);
  const edges = (radii[0] ?? 0) + (radii.at(-1) ?? 0) + 2 * MARGIN;
  const measure = (distance: number): number => minDistances.reduce((sum, min) => sum + Math.max(min, distance), edges);
  let distance = MAX_COLUMN_DISTANCE;
  while (distance > 0 && measure(distance) > right - left) distance -= 1;
  const width = Math.max(right, left + measure(distance));
  let x = left + (width - left - measure(distance)) / 2 + MARGIN + (radii[0] ?? 0);
  const placed = columns.map((column, index): PlacedColumn => {
    const [ownX, radius, nextRadius] = [x, radii[index] ?? 0, radii[index + 1] ?? 0];
    x += Math.max(minDistances[index] ?? 0, distance);
    return { ...column, x: ownX, gutterX: (ownX + radius + x - nextRadius) / 2 };
  });
  return { columns: placed, width };
}

export interface RowOptions {
  readonly columns: readonly PlacedColumn[];
  readonly width: number;
  /** The part of the width that is visible without scrolling, in which the text of a band has to fit. */
  readonly visibleWidth: number;
  readonly pixelsPerMs: number | undefined;
  /** Further space below some rows, by their indexes. */
  readonly extraHeights: ReadonlyMap<number, number>;
}

function measurePause(duration: number, pixelsPerMs: number): number {
  const height = (duration / 1_000) * pixelsPerMs;
  return height > MAX_PAUSE_HEIGHT ? SHORTENED_PAUSE_HEIGHT : height;
}

/**
 * Gives each step a row. When drawn to scale, time stands still within a band, and a step loses its boxes if an
 * earlier step's boxes are in the way.
 */
export function placeRows({ steps, arrows }: DiagramContent, options: RowOptions): readonly PlacedRow[] {
  const { columns, width, visibleWidth, pixelsPerMs, extraHeights } = options;
  const xByAddress = new Map(columns.map(({ address, x }) => [address, x]));
  const sendingSteps = new Set(arrows.map(({ start }) => start.step));
  const occupiedTo = new Map<Address, number>();
  const rows: PlacedRow[] = [];
  for (const [index, step] of steps.entries()) {
    const previous = rows.at(-1);
    const stack = stackMarks(step);
    const lines = step.band && wrapText(step.band.text, visibleWidth - 2 * BAND_PADDING);
    const hasBox = stack.some(({ isNote }) => !isNote) || sendingSteps.has(index);
    const radius = hasBox ? MARK_HEIGHT / 2 + ROW_PADDING : step.actor === undefined ? 0 : QUIET_ROW_HEIGHT / 2;
    const scaledY =
      previous && pixelsPerMs !== undefined
        ? previous.y + measurePause(step.at - previous.step.at, pixelsPerMs)
        : undefined;
    const top = previous?.bottom ?? 0;
    const bandTop = Math.max(scaledY ?? top, ...(lines ? occupiedTo.values() : [])) + 4;
    const band = lines && {
      lines,
      box: { x: 0, y: bandTop, width, height: lines.length * LINE_HEIGHT + BAND_PADDING },
    };
    // When drawn to scale, the next step may follow a band or the initial state at once, and needs room for its box.
    const clearance = pixelsPerMs !== undefined && step.actor === undefined ? MARK_HEIGHT / 2 + 2 : 0;
    const markY = band ? bandTop + band.box.height + 4 + radius : (scaledY ?? top + radius);
    const marks = stack
      .filter(({ address }) => markY - MARK_HEIGHT / 2 >= (occupiedTo.get(address) ?? 0) || scaledY === undefined)
      .map((mark) => {
        const box = { ...mark.box, x: mark.box.x + (xByAddress.get(mark.address) ?? 0), y: mark.box.y + markY };
        return { ...mark, box };
      });
    for (const { address, box } of marks) occupiedTo.set(address, box.y + box.height);
    const end = Math.max(markY + radius, ...marks.map(({ box }) => box.y + box.height + ROW_PADDING));
    const y = clearance > 0 && (band || marks.length > 0 || index === 0) ? end + clearance : markY;
    const bottom = pixelsPerMs === undefined ? end + (extraHeights.get(index) ?? 0) : y;
    rows.push({ step, top, y, bottom, band, marks });
  }
  return rows;
}

/** The strip of a row that takes clicks. When drawn to scale, steps that are close together share the space between them. */
export function findRowTarget(
  rows: readonly PlacedRow[],
  index: number,
  isToScale: boolean,
): Pick<PlacedRow, "top" | "bottom"> {
  const [previous, own, next] = [rows[index - 1], rows[index], rows[index + 1]].map((row) => {
    if (row === undefined || !isToScale) return row;
    const { y, height } = row.band?.box ?? { y: row.y - QUIET_ROW_HEIGHT / 2, height: QUIET_ROW_HEIGHT };
    return { top: y, bottom: y + height };
  });
  const { top, bottom } = assertDefined(own, "the row");
  return {
    top: Math.max(top, (top + (previous?.bottom ?? top)) / 2),
    bottom: Math.min(bottom, (bottom + (next?.top ?? bottom)) / 2),
  };
}

/** The index of the last row up to a time, or else of the first row. */
export function findRowAt(rows: readonly PlacedRow[], at: number): number {
  const index = rows.findLastIndex(({ step }) => step.at <= at);
  return Math.max(0, index);
}

/** The height of a time at which there is no step: between two rows or, when drawn to scale, at its exact place. */
export function findTimeY(rows: readonly PlacedRow[], at: number, pixelsPerMs: number | undefined): number {
  const index = findRowAt(rows, at);
  const [row, next] = [rows[index], rows[index + 1]];
  if (row === undefined || pixelsPerMs === undefined) return row?.bottom ?? 0;
  const duration = Math.max(1, (next?.step.at ?? at) - row.step.at);
  return row.y + (Math.max(0, at - row.step.at) / duration) * measurePause(duration, pixelsPerMs);
}

/** A labelled time on the axis or, with `skipped`, the middle of a pause that is drawn shorter than it was. */
export interface TimeTick {
  readonly y: number;
  readonly at: number;
  readonly skipped?: number;
}

export function listTicks(rows: readonly PlacedRow[], now: number, pixelsPerMs: number): readonly TimeTick[] {
  const interval = Math.max(1_000, tickStep(0, (1_000 * TICK_DISTANCE) / pixelsPerMs, 1));
  return rows.flatMap(({ step: { at: from }, y }, index): readonly TimeTick[] => {
    const duration = (rows[index + 1]?.step.at ?? now) - from;
    if ((duration / 1_000) * pixelsPerMs > MAX_PAUSE_HEIGHT)
      return [{ y: y + SHORTENED_PAUSE_HEIGHT / 2, at: from, skipped: duration }];
    const ticks: TimeTick[] = [];
    for (let at = Math.ceil(from / interval) * interval; at < from + duration; at += interval)
      ticks.push({ y: y + ((at - from) / 1_000) * pixelsPerMs, at });
    return ticks;
  });
}
