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
const OFFSET_STEP_PX = 8;

/** True when no other category has more points around `middle`. Otherwise the name would be wrong for the area. */
function isCommonest(kind: string, middle: Point, points: readonly CategoryPoint[]): boolean {
  const nearestPoints = points
    .map((point) => ({ kind: point.kind, gap: Math.hypot(point.x - middle.x, point.y - middle.y) }))
    .toSorted((a, b) => a.gap - b.gap)
    .slice(0, NEIGHBOUR_COUNT);
  const countByKind = new Map<string, number>();
  for (const point of nearestPoints) countByKind.set(point.kind, (countByKind.get(point.kind) ?? 0) + 1);
  return [...countByKind].every(([, count]) => count <= (countByKind.get(kind) ?? 0));
}

interface LabelArea {
  readonly width: number;
  readonly height: number;
  /** Boxes that names must not cover. */
  readonly occupiedBoxes: readonly Box[];
  /** Radius in pixels of the area that is coloured around each point. */
  readonly regionRadius: number;
  /** True if every category needs its name, even where it covers points. */
  readonly needsAllNames?: boolean;
}

/** The cost of a category's name in this box, where it may hide points; infinite when the position is impossible. */
function labelCost(
  box: Box,
  kind: string,
  points: readonly CategoryPoint[],
  placedBoxes: readonly Box[],
  area: LabelArea,
): number {
  const isOutside =
    box.x < 4 || box.y < 4 || box.x + box.width > area.width - 4 || box.y + box.height > area.height - 4;
  // Two names in one line need more than a space between them, else they read as one.
  const paddingX = box.height / 2;
  const paddedBox = { x: box.x - paddingX, y: box.y - 3, width: box.width + 2 * paddingX, height: box.height + 6 };
  if (isOutside || [...placedBoxes, ...area.occupiedBoxes].some((otherBox) => overlapArea(paddedBox, otherBox) > 0))
    return Number.POSITIVE_INFINITY;
  let cost = 0;
  let [nearest, isOwn] = [Number.POSITIVE_INFINITY, false];
  for (const point of points) {
    const gap = distanceToBox(point, box);
    if (gap < nearest) [nearest, isOwn] = [gap, point.kind === kind];
    if (gap < 7) cost += 60;
    else if (gap < area.regionRadius) cost += area.needsAllNames === true ? 30 : 8;
  }
  // Far from its points, or beside another category's points, the name would seem to belong to something else.
  if (area.needsAllNames === true) return cost + (isOwn ? 0 : 30);
  return isOwn && nearest <= area.regionRadius + paddingX ? cost : Number.POSITIVE_INFINITY;
}

/**
 * Places each category's label near the median of its points. Omits a label that does not fit, unless `needsAllNames`
 * is set.
 */
export function placeCategoryLabels(
  points: readonly CategoryPoint[],
  area: LabelArea,
  sizeOf: (name: string) => { readonly width: number; readonly height: number },
): readonly PlacedMapLabel[] {
  const placedLabels: PlacedMapLabel[] = [];
  for (const name of new Set(points.map(({ kind }) => kind))) {
    if (name === "") continue;
    const middle = geometricMedian(points.filter(({ kind }) => kind === name));
    if (!(area.needsAllNames === true || isCommonest(name, middle, points))) continue;
    const { width, height } = sizeOf(name);
    let best: { readonly box: Box; readonly cost: number } | undefined;
    for (let direction = 0; direction < DIRECTIONS; direction += 1) {
      const angle = (2 * Math.PI * direction) / DIRECTIONS;
      for (let offset = MIN_OFFSET_PX; offset <= MAX_OFFSET_PX; offset += OFFSET_STEP_PX) {
        const [x, y] = [
          middle.x + Math.cos(angle) * (offset + width / 2) - width / 2,
          middle.y + Math.sin(angle) * (offset + height / 2) - height / 2,
        ];
        if (offset >= (best?.cost ?? Number.POSITIVE_INFINITY)) break;
        const cost = offset + labelCost({ x, y, width, height }, name, points, placedLabels, area);
        if (cost < (best?.cost ?? Number.POSITIVE_INFINITY)) best = { box: { x, y, width, height }, cost };
      }
    }
    if (best !== undefined) placedLabels.push({ ...best.box, name });
    else if (area.needsAllNames === true) {
      const box = { x: middle.x - width / 2, y: middle.y - height / 2, width, height };
      placedLabels.push({ ...clampToViewport(box, area.width, area.height), name });
    }
  }
  return placedLabels;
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
  const viewport = { x: 0, y: 0, width, height };
  if (contains(viewport, middle)) return clampToViewport(box, width, height);
  return encloses(viewport, box) ? box : undefined;
}

/** A point on the map with the size of its text. */
interface LabelledPoint extends Point {
  readonly width: number;
  readonly height: number;
}

/** Distances in pixels between a point and its name, sideways and vertically, in the order in which they are tried. */
const X_OFFSETS = [16, 30, 48, 72, 100];
// A small map scales the offsets down but not the font, so it needs the large values.
const Y_OFFSETS = [0, 14, 28, 42, 58, 76, 96, 120, 150, 185, 225, 270, 320, 375, 435, 520, 610];

/** Places a label for each point, preferably on the side away from `middle`. Offsets are multiplied by `uiScale`. */
export function placeItemLabels(
  points: readonly LabelledPoint[],
  middle: Point,
  { width, height, occupiedBoxes }: Omit<LabelArea, "regionRadius">,
  uiScale = 1,
): readonly Box[] {
  const boxByIndex = new Map<number, Box>();
  // The outermost points come first, because names in the middle have to avoid them anyway.
  const outermostFirst = points
    .map((point, index) => ({ point, index, gap: Math.hypot(point.x - middle.x, point.y - middle.y) }))
    .toSorted((a, b) => b.gap - a.gap);
  // The later rounds move names that are in the way of others.
  for (const { point, index } of [...outermostFirst, ...outermostFirst, ...outermostFirst]) {
    boxByIndex.delete(index);
    // A cost that reaches `limit` need not be exact.
    const costOfBox = (box: Box, limit: number): number => {
      // Two names in one line need more than a space between them.
      const paddedBox = inflateBox({ ...box, x: box.x - 10, width: box.width + 20 }, 2);
      const labelOverlaps = [...boxByIndex.values()].filter((otherBox) => overlapArea(paddedBox, otherBox) > 0).length;
      const overlappedLabelCount = occupiedBoxes.filter(
        (otherBox) => overlapArea(inflateBox(box, 4), otherBox) > 0,
      ).length;
      const crossPenalty = distanceToBox(middle, box) < 14 * uiScale ? 900 : 0;
      const hiddenPointCount = points.filter((otherPoint) => distanceToBox(otherPoint, box) < 11 * uiScale).length;
      const overlaps = crossPenalty + 3_000 * labelOverlaps + 1_500 * overlappedLabelCount + 300 * hiddenPointCount;
      if (overlaps >= limit) return overlaps;
      const lineOverlaps = points.filter((otherPoint) =>
        segmentIntersectsBox({ a: middle, b: otherPoint }, box),
      ).length;
      // A line that crosses another line or passes another point leads the eye to the wrong name.
      const leader = { a: point, b: calloutEnd(point, box) };
      const mistakes =
        points.filter((otherPoint) => otherPoint !== point && distanceToSegment(otherPoint, leader) < 9 * uiScale)
          .length +
        [...boxByIndex].filter(([otherIndex, otherBox]) => {
          const from = points[otherIndex] ?? point;
          const otherCallout = { a: from, b: calloutEnd(from, otherBox) };
          return (
            segmentsCross(leader, otherCallout) ||
            segmentIntersectsBox(leader, otherBox) ||
            segmentIntersectsBox(otherCallout, box)
          );
        }).length;
      return overlaps + 60 * lineOverlaps + 150 * mistakes;
    };
    let best: { readonly box: Box; readonly cost: number } | undefined;
    for (const isOnRight of [true, false]) {
      const pointsOutwards = isOnRight === point.x >= middle.x;
      for (const offsetX of X_OFFSETS) {
        for (const offsetY of Y_OFFSETS.flatMap((offset) => (offset === 0 ? [0] : [offset, -offset]))) {
          const baseCost = offsetX + Math.abs(offsetY) + (pointsOutwards ? 0 : 30);
          if (baseCost >= (best?.cost ?? Number.POSITIVE_INFINITY)) break;
          const x = isOnRight ? point.x + offsetX * uiScale : point.x - offsetX * uiScale - point.width;
          const y = point.y - point.height / 2 + offsetY * uiScale;
          // In a narrow viewport, a long label does not fit beside its point and goes above or below it.
          const box = clampToViewport({ x, y, width: point.width, height: point.height }, width, height);
          const cost =
            baseCost + (box.x === x ? 0 : 120) + costOfBox(box, (best?.cost ?? Number.POSITIVE_INFINITY) - baseCost);
          if (cost < (best?.cost ?? Number.POSITIVE_INFINITY)) best = { box, cost };
        }
      }
    }
    if (best !== undefined) boxByIndex.set(index, best.box);
  }
  return points.map((point, index) => boxByIndex.get(index) ?? point);
}

/** The box, moved as far as necessary to be completely inside the window. */
function clampToViewport(box: Box, width: number, height: number): Box {
  const clampInside = (from: number, size: number, limit: number) => Math.max(4, Math.min(from, limit - 4 - size));
  return { ...box, x: clampInside(box.x, box.width, width), y: clampInside(box.y, box.height, height) };
}

/**
 * Where the callout line meets a label: beside its first text line (of height `first`), or at its top or bottom edge.
 */
export function calloutEnd(point: Point, box: Box, first = box.height): Point {
  const right = box.x + box.width;
  if (point.x > box.x && point.x < right) return { x: point.x, y: point.y < box.y ? box.y : box.y + box.height };
  return { x: point.x <= box.x ? box.x - 5 : right + 5, y: box.y + first / 2 };
}
