/** The shape of a drawn curve: its points, the changes by strokes and handles, and its SVG path. */
import { curveAt } from "../../../data/scenarios/answers.ts";
import { CURVE_FIELD } from "../../../data/scenarios/curveField.ts";
import type { SceneQuestion } from "../../../model/protocol/scene.ts";

/** The unit of the curve that `question` asks for. */
export function curveUnit({ measure }: SceneQuestion): string {
  return measure.of === "queue" ? "entries" : "s";
}

/** Number of handles on the curve. */
export const HANDLES = 9;

/** Number of points from one handle to the next. */
const REACH = 4;

/** Number of points in a curve. */
const POINTS = (HANDLES - 1) * REACH + 1;

/** A place in the field, as shares of its width and height from the upper left corner. */
export interface FieldPoint {
  readonly across: number;
  readonly down: number;
}

/** The drawn curve with exactly `POINTS` values; a line along the bottom when nothing was drawn. */
export function pointsOf(drawn: readonly number[] | undefined): readonly number[] {
  return Array.from({ length: POINTS }, (_, at) => (drawn === undefined ? 0 : curveAt(drawn, at / (POINTS - 1))));
}

/** The SVG path of `values` at equal distances. `highest` is the value at the upper edge. */
export function curvePath(values: readonly number[], highest: number): string {
  const step = CURVE_FIELD.width / Math.max(1, values.length - 1);
  return values
    .map((value, at) => `${at === 0 ? "M" : "L"}${(at * step).toFixed(1)} ${heightOf(value, highest).toFixed(1)}`)
    .join("");
}

/** Distance of a value from the upper edge, in the units of the SVG path. */
function heightOf(value: number, highest: number): number {
  return CURVE_FIELD.height * (1 - shareOf(value / highest));
}

function shareOf(value: number): number {
  return Math.min(1, Math.max(0, value));
}

/** The value of a curve at one of its handles. */
export function handleValue(points: readonly number[], handle: number): number {
  return points[handle * REACH] ?? 0;
}

/** The curve after one handle was moved to `value`, with straight lines to the neighbouring handles. */
export function withHandle(points: readonly number[], handle: number, value: number): readonly number[] {
  const middle = handle * REACH;
  return points.map((known, at) => {
    const distance = Math.abs(at - middle) / REACH;
    if (distance >= 1) return known;
    const neighbour = handleValue(points, at < middle ? handle - 1 : handle + 1);
    return value + (neighbour - value) * distance;
  });
}

/** The curve after a press at `place`, which moves the nearest handle there. */
export function withPress(points: readonly number[], highest: number, place: FieldPoint): readonly number[] {
  return withHandle(points, Math.round(shareOf(place.across) * (HANDLES - 1)), highest * (1 - shareOf(place.down)));
}

/** The curve after a stroke of the pointer from one place to another. */
export function withStroke(
  points: readonly number[],
  highest: number,
  from: FieldPoint,
  to: FieldPoint,
): readonly number[] {
  const [left, right] = from.across <= to.across ? [from, to] : [to, from];
  const placeOf = ({ across }: FieldPoint) => Math.round(shareOf(across) * (points.length - 1));
  const [first, last] = [placeOf(left), placeOf(right)];
  return points.map((known, at) => {
    if (at < first || at > last) return known;
    // The last point of the stroke has exactly the height of the pointer.
    const share = first === last ? Number(right === to) : (at - first) / (last - first);
    return highest * (1 - shareOf(left.down + (right.down - left.down) * share));
  });
}
