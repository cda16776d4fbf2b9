/** The centres of the replicas on an ellipse, clockwise with the first at the top, or of a pair in a row. */
import { type Box, centreOf, type Point } from "../geometry.ts";

/** The angle of a replica in radians, clockwise from the top. `index` is its position among `count` replicas, from 0. */
export function ringAngle(index: number, count: number): number {
  return (2 * Math.PI * index) / count;
}

/** Largest ratio of a ring's height to its width. */
const MAX_HEIGHT_RATIO = 1.4;

/**
 * Returns the largest ring in `area` with an aspect ratio of at most `widest`. Equal angles keep each replica clear of
 * the link between its two neighbours, however flat the ring is.
 */
export function placeOnRing(area: Box, count: number, widest: number): readonly Point[] {
  const centre = centreOf(area);
  if (count === 1) return [centre];
  const angles = Array.from({ length: count }, (_, index) => ringAngle(index, count));
  const lowest = Math.max(...angles.map((angle) => -Math.cos(angle)));
  const maxRadiusX = area.width / 2 / Math.max(0.5, ...angles.map((angle) => Math.sin(angle)));
  const radiusY = Math.min(area.height / (1 + lowest), MAX_HEIGHT_RATIO * maxRadiusX);
  const radiusX = Math.min(maxRadiusX, widest * radiusY);
  return angles.map((angle) => ({
    x: Math.round(centre.x + radiusX * Math.sin(angle)),
    y: Math.round(centre.y + radiusY * ((1 - lowest) / 2 - Math.cos(angle))),
  }));
}

/** Two replicas side by side in the middle of `area`, at most `maxDistance` apart. */
export function placePairInRow(area: Box, maxDistance: number): readonly Point[] {
  const { x, y } = centreOf(area);
  const halfWidth = Math.min(maxDistance, area.width) / 2;
  return [-halfWidth, halfWidth].map((offset) => ({ x: Math.round(x + offset), y: Math.round(y) }));
}
