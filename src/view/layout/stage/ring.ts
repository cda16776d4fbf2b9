/** The slots of the replicas: points on a ring that fills an area. */

import { bisect, cumsum, pairs, range, sum } from "d3";
import { type Box, boundsOf, centreOf, type Point } from "../geometry.ts";
import { SMALL_CLUSTER_SIZE, type StageSize } from "./stageSizes.ts";

export interface RingShape {
  /** For each slot, the relative length of the ring between the previous slot and it. */
  readonly gaps: readonly number[];
  /** The place of the first slot, as a share of the ring, clockwise from the top. */
  readonly start: number;
  readonly isClockwise: boolean;
  /** For each slot, its distance from the middle, which is 1 unless the replica is distant. */
  readonly radii: readonly number[];
}

const SAMPLE_COUNT = 120;
/** Below 1, the ring of a large cluster is squarer than an ellipse, and so uses the corners of the stage. */
const LARGE_RING_ROUNDNESS = 0.75;

/** Equal angles would make boxes collide at the ends of a flat ring, so distances along it are measured in boxes. */
function listUnitSlots({ gaps, start, isClockwise }: RingShape, span: StageSize, pitch: StageSize): readonly Point[] {
  const exponent = gaps.length > SMALL_CLUSTER_SIZE ? LARGE_RING_ROUNDNESS : 1;
  const square = (value: number): number => Math.sign(value) * Math.abs(value) ** exponent;
  const pointAt = (sample: number): Point => {
    const angle = (2 * Math.PI * sample) / SAMPLE_COUNT;
    return { x: square(Math.sin(angle)) * (isClockwise ? 1 : -1), y: -square(Math.cos(angle)) };
  };
  const steps = pairs(range(SAMPLE_COUNT + 1).map(pointAt), (a, b) =>
    Math.max((Math.abs(a.x - b.x) * span.width) / pitch.width, (Math.abs(a.y - b.y) * span.height) / pitch.height),
  );
  const ends = cumsum(steps);
  return [...cumsum(gaps)].map((gapEnd) => {
    const length = sum(steps) * ((1 + start + (gapEnd - (gaps[0] ?? 0)) / sum(gaps)) % 1);
    const sample = bisect(ends, length);
    return pointAt(sample + (length - (ends[sample - 1] ?? 0)) / (steps[sample] || 1));
  });
}

/**
 * Returns the centres of the slots in `area`. The ring is at most as large as `maxSpan`. `pitch` is the size of a box
 * with its gap. If a distant replica would leave the area, the whole ring shrinks, as if seen from further away.
 */
export function placeOnRing(shape: RingShape, area: Box, maxSpan: StageSize, pitch: StageSize): readonly Point[] {
  const span = { width: Math.min(area.width, maxSpan.width), height: Math.min(area.height, maxSpan.height) };
  const slots = listUnitSlots(shape, span, pitch);
  const unitBounds = boundsOf(slots);
  const points = slots.map(({ x, y }, index) => ({
    x: ((shape.radii[index] ?? 1) * x * span.width) / Math.max(1, unitBounds.width),
    y: ((shape.radii[index] ?? 1) * y * span.height) / Math.max(1, unitBounds.height),
  }));
  const bounds = boundsOf(points);
  const zoom = Math.min(1, area.width / Math.max(1, bounds.width), area.height / Math.max(1, bounds.height));
  const [from, to] = [centreOf(bounds), centreOf(area)];
  return points.map(({ x, y }) => ({
    x: Math.round(to.x + zoom * (x - from.x)),
    y: Math.round(to.y + zoom * (y - from.y)),
  }));
}
