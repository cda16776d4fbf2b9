/** Lays out a message diagram. Time runs downwards. All lengths are pixels at the normal text size. */
import { deepEqual } from "../../../base/equality.ts";
import { type Address, isClient } from "../../../base/ids.ts";
import type { ClusterStatus, MemberStatus } from "../../../model/protocol/steps/clusterStatus.ts";
import { type Box, boxCentredAt, contains, inflateBox, type Point } from "../geometry.ts";
import { type PlacedArrow, type PlacedLabel, placeLabels } from "./arrowLabels.ts";
import { routeArrow } from "./arrowRoutes.ts";
import type { ArrowEnd, DiagramArrow, DiagramContent } from "./diagramContent.ts";
import {
  BAND_PADDING,
  findRowAt,
  findTimeY,
  listTicks,
  type PlacedColumn,
  type PlacedRow,
  placeColumns,
  placeRows,
  type TimeTick,
} from "./diagramGrid.ts";
import { estimateTextWidth, LINE_HEIGHT } from "./diagramText.ts";
import { findWalls } from "./partitions.ts";

export interface DiagramOptions {
  /** The width that is available. The diagram is wider if its columns do not fit. */
  readonly width: number;
  /** Draws the diagram to scale, with a time axis. Without it, each step has a row of its own. */
  readonly pixelsPerMs?: number | undefined;
  /** Places the columns as for this content, so that they stay in place while a diagram grows into it. */
  readonly finalContent?: DiagramContent | undefined;
}

export interface VerticalLine {
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
}

/** A part of a column's line in which nothing changes. `member` is undefined for a client. */
export interface LifelinePart extends VerticalLine {
  readonly member: MemberStatus | undefined;
}

/** The positions of everything below the column heads. */
export interface DiagramLayout {
  readonly width: number;
  readonly height: number;
  /** The height of the column heads, which stand above the top of the diagram. */
  readonly headHeight: number;
  readonly columns: readonly PlacedColumn[];
  readonly rows: readonly PlacedRow[];
  readonly lifelines: readonly LifelinePart[];
  readonly walls: readonly VerticalLine[];
  readonly bars: readonly VerticalLine[];
  readonly arrows: readonly PlacedArrow[];
  readonly labels: readonly PlacedLabel[];
  readonly ticks: readonly TimeTick[];
}

export const AXIS_WIDTH = 66;
/** The height of a column's name. The lines below the name follow. */
export const HEAD_NAME_HEIGHT = 38;
/** The space below the last row, in which the arrows of messages in flight end. */
const TAIL_HEIGHT = 26;
const DOT_SIZE = { width: 14, height: 14 };
const BOX_CLEARANCE = 3;
/** An arrow meets a box above its middle, apart from the arrows that leave it. */
const ARRIVAL_LIFT = 7;
/** The vertical distance between the crosses of messages that one wall stops. */
const CROSS_DISTANCE = 13;
/** How often the rows of labels that found no place are made taller. */
const MAX_RETRIES = 3;

interface Grid extends Pick<DiagramLayout, "columns" | "rows" | "height"> {
  readonly pixelsPerMs: number | undefined;
  readonly extraHeights: ReadonlyMap<number, number>;
  readonly wallsOf: (status: ClusterStatus) => readonly number[];
}

/** Joins consecutive rows for which `getValue` returns equal values, and omits those for which it is undefined. */
function joinRows<Value>(
  { rows, height }: Grid,
  getValue: (status: ClusterStatus) => Value | undefined,
): readonly { readonly value: Value; readonly top: number; readonly bottom: number }[] {
  const changes = rows
    .filter(({ step }, index) => step.status !== rows[index - 1]?.step.status)
    .map(({ step, y, band }, index) => ({ value: getValue(step.status), top: index === 0 ? 0 : (band?.box.y ?? y) }))
    .filter(({ value }, index, all) => index === 0 || !deepEqual(value, all[index - 1]?.value));
  return changes.flatMap(({ value, top }, index) =>
    value === undefined ? [] : { value, top, bottom: changes[index + 1]?.top ?? height },
  );
}

function placeLifelines(grid: Grid): readonly LifelinePart[] {
  return grid.columns.flatMap(({ address, x }): readonly LifelinePart[] => {
    if (isClient(address)) return [{ x, top: 0, bottom: grid.height, member: undefined }];
    const parts = joinRows(grid, ({ members }) => members.find((member) => member.address === address));
    return parts.map(({ value, top, bottom }) => ({ x, top, bottom, member: value }));
  });
}

function placeWalls(grid: Grid): readonly VerticalLine[] {
  return grid.columns.flatMap(({ gutterX }, index) =>
    joinRows(grid, (status) => (grid.wallsOf(status).includes(index) ? gutterX : undefined)).map(({ top, bottom }) => ({
      x: gutterX,
      top,
      bottom,
    })),
  );
}

/** Operations of one client that overlap stand side by side. */
function placeBars({ operations }: DiagramContent, { columns, rows, height }: Grid): readonly VerticalLine[] {
  const bars: VerticalLine[] = [];
  for (const { client, firstStep = -1, lastStep = -1 } of operations) {
    const columnX = columns.find(({ address }) => address === client)?.x ?? 0;
    const [top, bottom] = [rows[firstStep]?.y ?? 0, rows[lastStep]?.y ?? height];
    const isFree = (x: number): boolean => !bars.some((bar) => bar.x === x && bar.bottom > top && bar.top < bottom);
    bars.push({ x: [columnX, columnX + 8, columnX - 8].find(isFree) ?? columnX, top, bottom });
  }
  return bars;
}

/** What stands for a step on its actor's line: its first box, or else a dot. */
function findNode({ step, marks, y }: PlacedRow, columns: readonly PlacedColumn[]): Box | undefined {
  const x = columns.find(({ address }) => address === step.actor)?.x;
  const mark = marks.find(({ address, isNote }) => address === step.actor && !isNote);
  return x === undefined ? undefined : (mark?.box ?? boxCentredAt({ x, y }, DOT_SIZE));
}

function placeArrows({ arrows, now }: DiagramContent, grid: Grid, boxes: readonly Box[]): readonly PlacedArrow[] {
  const { columns, rows, height, pixelsPerMs } = grid;
  const obstacles = boxes.map((box) => ({ box, padded: inflateBox(box, BOX_CLEARANCE) }));
  const marks = rows.flatMap((row) => row.marks);
  const findColumn = (address: Address): number => columns.findIndex((column) => column.address === address);
  const findEnd = ({ at, step = -1 }: ArrowEnd, column: number, side: number, lift = 0): Point => {
    const x = columns[column]?.x ?? 0;
    const y = rows[step]?.y ?? findTimeY(rows, at, pixelsPerMs);
    // When drawn to scale, this may be the mark of a neighbouring step.
    const mark = marks.find(({ box }) => contains(box, { x, y }));
    return mark ? { x: x + side * (mark.box.width / 2 + 2), y: y - lift } : { x: x + side * 3, y };
  };
  const place = (arrow: DiagramArrow): PlacedArrow => {
    const [from, to] = [findColumn(arrow.from), findColumn(arrow.to)];
    const side = Math.sign(to - from);
    const gutters = Array.from({ length: Math.abs(to - from) }, (_, step) => from + side * step - (side < 0 ? 1 : 0));
    const tail = findEnd(arrow.start, from, side);
    // An arrow that begins between two rows uses the space that was added there for its label.
    const extraHeight = arrow.start.step === undefined && grid.extraHeights.get(findRowAt(rows, arrow.start.at));
    const start = { x: tail.x, y: tail.y - (extraHeight || 0) };
    const findTip = (): Point => {
      if (arrow.fate === "arrived") return findEnd(arrow.end, to, -side, pixelsPerMs === undefined ? ARRIVAL_LIFT : 0);
      const lastGutterX = columns[gutters.at(-1) ?? from]?.gutterX ?? 0;
      // Messages in flight in opposite directions end at different heights, so that they do not seem to meet.
      const flightY = height - 6 - (side < 0 ? 0 : CROSS_DISTANCE);
      if (arrow.fate === "inFlight")
        return { x: lastGutterX, y: pixelsPerMs === undefined ? flightY : findTimeY(rows, now, pixelsPerMs) };
      // A lost message ends at the first wall, or else just before its receiver.
      const status = rows[findRowAt(rows, arrow.end.at)]?.step.status;
      const wall = gutters.find((gutter) => status && grid.wallsOf(status).includes(gutter));
      const y = Math.max(findTimeY(rows, arrow.end.at, pixelsPerMs), start.y + CROSS_DISTANCE);
      if (wall === undefined) return { x: lastGutterX, y };
      const lift = Math.min(gutters.length - 1 - gutters.indexOf(wall), 1) * CROSS_DISTANCE;
      return { x: columns[wall]?.gutterX ?? 0, y: y - lift };
    };
    const tip = findTip();
    const end = { x: tip.x, y: Math.max(tip.y, start.y) };
    // The boxes at an arrow's own ends are not in its way.
    const others = obstacles.filter(({ padded }) => !contains(padded, start) && !contains(padded, end));
    const crossedXs = gutters
      .flatMap((gutter) => columns[gutter]?.gutterX ?? [])
      .filter((x) => side * (end.x - x) >= 0);
    const gutterXs = [...crossedXs.slice(-1), ...crossedXs.slice(0, 1)];
    const blockers = others.map(({ padded }) => padded);
    return { arrow, points: routeArrow(start, end, gutterXs, blockers) };
  };
  return arrows.filter(({ from, to }) => from !== to).map(place);
}

/** The lines below a column's name: its role or fault, its term, and its detail. */
export function listHeadLines({ address, detail }: PlacedColumn, { members }: ClusterStatus): readonly string[] {
  const member = members.find((candidate) => candidate.address === address);
  const role = member?.state !== "up" ? member?.state : member.role === "leader" && "leader";
  return [member?.term && `term ${member.term}`, role, detail].flatMap((line) => line || []);
}

function measureHeads({ columns, steps }: DiagramContent): number {
  const members = steps.flatMap(({ status }, index) => (status === steps[index - 1]?.status ? [] : status.members));
  const hasTerms = members.some(({ term }) => term > 0);
  const lines = [
    hasTerms,
    hasTerms || members.some(({ state }) => state !== "up"),
    columns.some(({ detail }) => detail),
  ];
  return HEAD_NAME_HEIGHT + lines.filter(Boolean).length * LINE_HEIGHT + 2;
}

export function layoutDiagram(content: DiagramContent, options: DiagramOptions): DiagramLayout {
  const { pixelsPerMs, finalContent = content } = options;
  const left = pixelsPerMs === undefined ? 0 : AXIS_WIDTH;
  const { columns, width } = placeColumns(finalContent, left, options.width);
  const addresses = columns.map(({ address }) => address);
  const statuses = new Set(content.steps.map(({ status }) => status));
  const wallsByStatus = new Map([...statuses].map((status) => [status, findWalls(status, addresses)]));
  const wallsOf = (status: ClusterStatus): readonly number[] => wallsByStatus.get(status) ?? [];
  const extraHeights = new Map<number, number>();
  for (let retry = 0; ; retry += 1) {
    const rows = placeRows(content, { columns, width, visibleWidth: options.width, pixelsPerMs, extraHeights });
    const markBoxes = rows.flatMap(({ marks }) => marks.map(({ box }) => box));
    const bottoms = markBoxes.map((box) => box.y + box.height);
    const height = Math.max(findTimeY(rows, content.now, pixelsPerMs), ...bottoms) + TAIL_HEIGHT;
    const grid = { columns, rows, height, pixelsPerMs, extraHeights, wallsOf };
    const boxes = [...new Set([...markBoxes, ...rows.flatMap((row) => findNode(row, columns) ?? [])])];
    const arrows = placeArrows(content, grid, boxes);
    const tips = arrows.flatMap(({ points }) => points.slice(-1).map((tip) => boxCentredAt(tip, DOT_SIZE)));
    const bandTexts = rows.flatMap(({ band }) =>
      band ? { ...band.box, width: Math.max(...band.lines.map((line) => estimateTextWidth(line))) + BAND_PADDING } : [],
    );
    const [lifelines, walls] = [placeLifelines(grid), placeWalls(grid)];
    const labels = placeLabels(arrows, {
      bounds: { x: left, y: 0, width: width - left, height },
      verticals: [...lifelines, ...walls],
      obstacles: [...boxes, ...tips, ...bandTexts],
    });
    const crowdedRows = new Set(
      labels.flatMap(({ box, arrows: [{ start }] }) => (box ? [] : (start.step ?? findRowAt(rows, start.at)))),
    );
    if (crowdedRows.size > 0 && pixelsPerMs === undefined && retry < MAX_RETRIES) {
      for (const row of crowdedRows) extraHeights.set(row, (extraHeights.get(row) ?? 0) + 1.5 * LINE_HEIGHT);
      continue;
    }
    return {
      ...{ width, height, headHeight: measureHeads(finalContent), columns, rows, arrows, labels },
      lifelines,
      walls,
      bars: placeBars(content, grid),
      ticks: pixelsPerMs === undefined ? [] : listTicks(rows, content.now, pixelsPerMs),
    };
  }
}
