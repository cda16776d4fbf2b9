/** The geometry of a hand-drawn curve: its points, edits by stroke or handle, and its SVG path. */

import { CURVE_VIEW_BOX } from "../../../../data/scenarios/lessons/curveViewBox.ts";
import { curveAt } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import type { SceneQuestion } from "../../../../model/protocol/lessons/lessonScenes.ts";

export function curveUnit({ measure }: SceneQuestion): string {
  return measure.of === "queue" ? "entries" : "s";
}

export const CURVE_HANDLE_COUNT = 9;

/** Number of points from one handle to the next. */
const POINTS_PER_HANDLE = 4;

const POINT_COUNT = (CURVE_HANDLE_COUNT - 1) * POINTS_PER_HANDLE + 1;

/** A position as fractions of the field's width and height, measured from the top left. */
export interface FieldPoint {
  readonly x: number;
  readonly y: number;
}

/** Resamples the curve to `POINT_COUNT` values. They are all zero if nothing has been drawn. */
export function resampleCurve(points: readonly number[] | undefined): readonly number[] {
  return Array.from({ length: POINT_COUNT }, (_, index) =>
    points === undefined ? 0 : curveAt(points, index / (POINT_COUNT - 1)),
  );
}

/** The SVG path of `values` at equal distances. `highest` is the value at the upper edge. */
export function curvePath(values: readonly number[], highest: number): string {
  const step = CURVE_VIEW_BOX.width / Math.max(1, values.length - 1);
  return values
    .map(
      (value, index) => `${index === 0 ? "M" : "L"}${(index * step).toFixed(1)} ${valueToY(value, highest).toFixed(1)}`,
    )
    .join("");
}

/** Distance of a value from the upper edge, in the units of the SVG path. */
function valueToY(value: number, highest: number): number {
  return CURVE_VIEW_BOX.height * (1 - clampToUnit(value / highest));
}

function clampToUnit(value: number): number {
  return Math.min(1, Math.max(0, value));
}

export function getHandleValue(points: readonly number[], handle: number): number {
  return points[handle * POINTS_PER_HANDLE] ?? 0;
}

/** The curve after one handle was moved to `value`, with straight lines to the neighbouring handles. */
export function moveCurveHandle(points: readonly number[], handle: number, value: number): readonly number[] {
  const middle = handle * POINTS_PER_HANDLE;
  return points.map((current, index) => {
    const distance = Math.abs(index - middle) / POINTS_PER_HANDLE;
    if (distance >= 1) return current;
    const neighbour = getHandleValue(points, index < middle ? handle - 1 : handle + 1);
    return value + (neighbour - value) * distance;
  });
}

/** The curve after a press at `point`, which moves the nearest handle there. */
export function moveNearestHandle(points: readonly number[], highest: number, point: FieldPoint): readonly number[] {
  return moveCurveHandle(
    points,
    Math.round(clampToUnit(point.x) * (CURVE_HANDLE_COUNT - 1)),
    highest * (1 - clampToUnit(point.y)),
  );
}

/** The curve after a stroke of the pointer from one place to another. */
export function applyCurveStroke(
  points: readonly number[],
  highest: number,
  from: FieldPoint,
  to: FieldPoint,
): readonly number[] {
  const [left, right] = from.x <= to.x ? [from, to] : [to, from];
  const indexOf = ({ x }: FieldPoint) => Math.round(clampToUnit(x) * (points.length - 1));
  const [first, last] = [indexOf(left), indexOf(right)];
  return points.map((value, index) => {
    if (index < first || index > last) return value;
    // The last point of the stroke has exactly the height of the pointer.
    const fraction = first === last ? Number(right === to) : (index - first) / (last - first);
    return highest * (1 - clampToUnit(left.y + (right.y - left.y) * fraction));
  });
}
