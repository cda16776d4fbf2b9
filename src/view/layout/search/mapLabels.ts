/** Positions the labels of categories and highlighted items on the embedding map. */
import {
  type Box,
  contains,
  distanceToBox,
  distanceToSegment,
  encloses,
  inflateBox,
  overlapArea,
  type Point,
  segmentIntersectsBox,
  segmentsCross,
} from "../geometry.ts";
import { geometricMedian } from "./mapNeighbours.ts";

export interface CategoryPoint extends Point {
  /** The category, or an empty string for an unlabelled point. Labels avoid those points too. */
  readonly kind: string;
}

export interface PlacedMapLabel extends Box {
  readonly name: string;
}

/** Number of points around the middle of a category that decide whether the area is named after it. */
const NEIGHBOUR_COUNT = 9;
/** Directions, and distances in pixels from the category's middle, that are tried for its name. */
const DIRECTIONS = 24;
const MIN_OFFSET_PX = 6;
const MAX_OFFSET_PX = 150;
const STEP = 8;

/** True when no other category has more points around `middle`. Otherwise the name would be wrong for the area. */
function isCommonest(kind: string, middle: Point, points: readonly CategoryPoint[]): boolean {
  const near = points
    .map((point) => ({ kind: point.kind, way: Math.hypot(point.x - middle.x, point.y - middle.y) }))
    .toSorted((one, other) => one.way - other.way)
    .slice(0, NEIGHBOUR_COUNT);
  const tally = new Map<string, number>();
  for (const point of near) tally.set(point.kind, (tally.get(point.kind) ?? 0) + 1);
  return [...tally].every(([, count]) => count <= (tally.get(kind) ?? 0));
}

interface LabelArea {
  readonly width: number;
  readonly height: number;
  /** Boxes that names must not cover. */
  readonly taken: readonly Box[];
  /** Radius in pixels of the area that is coloured around each point. */
  readonly reach: number;
  /** True if every category needs its name, even where it covers points. */
  readonly isNeeded?: boolean;
}

/** The cost of a category's name in this box, where it may hide points; infinite when the position is impossible. */
function costOf(
  box: Box,
  kind: string,
  points: readonly CategoryPoint[],
  placed: readonly Box[],
  room: LabelArea,
): number {
  const isOutside =
    box.x < 4 || box.y < 4 || box.x + box.width > room.width - 4 || box.y + box.height > room.height - 4;
  // Two names in one line need more than a space between them, else they read as one.
  const aside = box.height / 2;
  const wide = { x: box.x - aside, y: box.y - 3, width: box.width + 2 * aside, height: box.height + 6 };
  if (isOutside || [...placed, ...room.taken].some((other) => overlapArea(wide, other) > 0))
    return Number.POSITIVE_INFINITY;
  let cost = 0;
  let [nearest, isOwn] = [Number.POSITIVE_INFINITY, false];
  for (const point of points) {
    const way = distanceToBox(point, box);
    if (way < nearest) [nearest, isOwn] = [way, point.kind === kind];
    if (way < 7) cost += 60;
    else if (way < room.reach) cost += room.isNeeded === true ? 30 : 8;
  }
  // Far from its points, or beside another category's points, the name would seem to belong to something else.
  if (room.isNeeded === true) return cost + (isOwn ? 0 : 30);
  return isOwn && nearest <= room.reach + aside ? cost : Number.POSITIVE_INFINITY;
}

/**
 * Places each category's label near the median of its points. Omits a label that does not fit, unless `isNeeded` is
 * set.
 */
export function placeCategoryLabels(
  points: readonly CategoryPoint[],
  room: LabelArea,
  sizeOf: (name: string) => { readonly width: number; readonly height: number },
): readonly PlacedMapLabel[] {
  const placed: PlacedMapLabel[] = [];
  for (const name of new Set(points.map(({ kind }) => kind))) {
    if (name === "") continue;
    const middle = geometricMedian(points.filter(({ kind }) => kind === name));
    if (!(room.isNeeded === true || isCommonest(name, middle, points))) continue;
    const { width, height } = sizeOf(name);
    let best: { readonly box: Box; readonly cost: number } | undefined;
    for (let direction = 0; direction < DIRECTIONS; direction += 1) {
      const angle = (2 * Math.PI * direction) / DIRECTIONS;
      for (let way = MIN_OFFSET_PX; way <= MAX_OFFSET_PX; way += STEP) {
        const [x, y] = [
          middle.x + Math.cos(angle) * (way + width / 2) - width / 2,
          middle.y + Math.sin(angle) * (way + height / 2) - height / 2,
        ];
        if (way >= (best?.cost ?? Number.POSITIVE_INFINITY)) break;
        const cost = way + costOf({ x, y, width, height }, name, points, placed, room);
        if (cost < (best?.cost ?? Number.POSITIVE_INFINITY)) best = { box: { x, y, width, height }, cost };
      }
    }
    if (best !== undefined) placed.push({ ...best.box, name });
    else if (room.isNeeded === true) {
      const box = { x: middle.x - width / 2, y: middle.y - height / 2, width, height };
      placed.push({ ...clampToViewport(box, room.width, room.height), name });
    }
  }
  return placed;
}

/**
 * Handles a label clipped by the edge of a zoomed map. Moves it inside if its category's `middle` is visible, and
 * otherwise returns undefined.
 */
export function keepLabelVisible(
  box: Box,
  middle: Point,
  { width, height }: Pick<Box, "width" | "height">,
): Box | undefined {
  const sight = { x: 0, y: 0, width, height };
  if (contains(sight, middle)) return clampToViewport(box, width, height);
  return encloses(sight, box) ? box : undefined;
}

/** A point on the map with the size of its text. */
interface Labelled extends Point {
  readonly width: number;
  readonly height: number;
}

/** Distances in pixels between a point and its name, sideways and vertically, in the order in which they are tried. */
const X_OFFSETS = [16, 30, 48, 72, 100];
// A small map scales the offsets down but not the font, so it needs the large values.
const Y_OFFSETS = [0, 14, 28, 42, 58, 76, 96, 120, 150, 185, 225, 270, 320, 375, 435, 520, 610];

/** Places a label for each point, preferably on the side away from `middle`. Offsets are multiplied by `unit`. */
export function placeItemLabels(
  points: readonly Labelled[],
  middle: Point,
  { width, height, taken }: Omit<LabelArea, "reach">,
  unit = 1,
): readonly Box[] {
  const placed = new Map<number, Box>();
  // The outermost points come first, because names in the middle have to avoid them anyway.
  const order = points
    .map((point, at) => ({ point, at, way: Math.hypot(point.x - middle.x, point.y - middle.y) }))
    .toSorted((one, other) => other.way - one.way);
  // The later rounds move names that are in the way of others.
  for (const { point, at } of [...order, ...order, ...order]) {
    placed.delete(at);
    // A cost that reaches `limit` need not be exact.
    const costOfBox = (box: Box, limit: number): number => {
      // Two names in one line need more than a space between them.
      const wide = inflateBox({ ...box, x: box.x - 10, width: box.width + 20 }, 2);
      const names = [...placed.values()].filter((other) => overlapArea(wide, other) > 0).length;
      const words = taken.filter((other) => overlapArea(inflateBox(box, 4), other) > 0).length;
      const cross = distanceToBox(middle, box) < 14 * unit ? 900 : 0;
      const hidden = points.filter((other) => distanceToBox(other, box) < 11 * unit).length;
      const overlaps = cross + 3_000 * names + 1_500 * words + 300 * hidden;
      if (overlaps >= limit) return overlaps;
      const lines = points.filter((other) => segmentIntersectsBox({ a: middle, b: other }, box)).length;
      // A line that crosses another line or passes another point leads the eye to the wrong name.
      const leader = { a: point, b: calloutEnd(point, box) };
      const mistakes =
        points.filter((other) => other !== point && distanceToSegment(other, leader) < 9 * unit).length +
        [...placed].filter(([of, other]) => {
          const from = points[of] ?? point;
          const known = { a: from, b: calloutEnd(from, other) };
          return (
            segmentsCross(leader, known) || segmentIntersectsBox(leader, other) || segmentIntersectsBox(known, box)
          );
        }).length;
      return overlaps + 60 * lines + 150 * mistakes;
    };
    let best: { readonly box: Box; readonly cost: number } | undefined;
    for (const isRight of [true, false]) {
      const isAway = isRight === point.x >= middle.x;
      for (const aside of X_OFFSETS) {
        for (const off of Y_OFFSETS.flatMap((way) => (way === 0 ? [0] : [way, -way]))) {
          const least = aside + Math.abs(off) + (isAway ? 0 : 30);
          if (least >= (best?.cost ?? Number.POSITIVE_INFINITY)) break;
          const x = isRight ? point.x + aside * unit : point.x - aside * unit - point.width;
          const y = point.y - point.height / 2 + off * unit;
          // In a narrow viewport, a long label does not fit beside its point and goes above or below it.
          const box = clampToViewport({ x, y, width: point.width, height: point.height }, width, height);
          const cost =
            least + (box.x === x ? 0 : 120) + costOfBox(box, (best?.cost ?? Number.POSITIVE_INFINITY) - least);
          if (cost < (best?.cost ?? Number.POSITIVE_INFINITY)) best = { box, cost };
        }
      }
    }
    if (best !== undefined) placed.set(at, best.box);
  }
  return points.map((point, at) => placed.get(at) ?? point);
}

/** The box, moved as far as necessary to be completely inside the window. */
function clampToViewport(box: Box, width: number, height: number): Box {
  const inside = (from: number, size: number, room: number) => Math.max(4, Math.min(from, room - 4 - size));
  return { ...box, x: inside(box.x, box.width, width), y: inside(box.y, box.height, height) };
}

/**
 * Where the callout line meets a label: beside its first text line (of height `first`), or at its top or bottom edge.
 */
export function calloutEnd(point: Point, box: Box, first = box.height): Point {
  const right = box.x + box.width;
  if (point.x > box.x && point.x < right) return { x: point.x, y: point.y < box.y ? box.y : box.y + box.height };
  return { x: point.x <= box.x ? box.x - 5 : right + 5, y: box.y + first / 2 };
}
