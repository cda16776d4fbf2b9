/** Chooses the rotation and scale that make the embedding map largest while hiding few points under text. */
import { extent } from "d3";
import { type Box, distanceToBox } from "../geometry.ts";
import type { MapCoordinates, MapTransform } from "./mapLayout.ts";

/** A rotation of the map, after a reflection if `mirror` is -1. */
export interface MapRotation {
  readonly cosine: number;
  readonly sine: number;
  readonly mirror: 1 | -1;
}

export const NO_ROTATION: MapRotation = { cosine: 1, sine: 0, mirror: 1 };

interface Orientation {
  readonly rotation: MapRotation;
  readonly transform: MapTransform;
}

/** The window in which a map is shown, in pixels. */
interface MapWindow {
  readonly width: number;
  readonly height: number;
  /** Free space at each edge, in pixels. */
  readonly margin: number;
  /** Boxes of texts that are drawn over the map. */
  readonly occupiedBoxes: readonly Box[];
  /** Radius in pixels of the area that is coloured around each point. */
  readonly regionRadius: number;
}

const ROTATION_COUNT = 24;
/** Sizes that are tried, as shares of the largest possible one. */
const SIZES = [1, 0.93, 0.86, 0.79, 0.72];
/** Positions of a smaller map in its window: at one end, in the middle, or at the other end. */
const ALIGNMENTS = [0, 0.5, 1];
/** Limit for stretching one axis more than the other. A larger factor would separate neighbours. */
const MAX_STRETCH = 1.3;
/** Rotations are scored on a sample of the points, to save time. */
const MAX_SAMPLE_POINTS = 160;
/** Factor by which another rotation must be better, so that a map does not rotate whenever its window changes. */
const MIN_IMPROVEMENT = 1.25;
/** Share of the window that a map has to fill. A map of this size is accepted without trying rotations. */
const SUFFICIENT_FILL = 0.62;

/** The coordinates of a point of the map after its reflection and rotation. */
export function applyRotation({ cosine, sine, mirror }: MapRotation, x: number, y: number): readonly [number, number] {
  return [mirror * x * cosine - y * sine, mirror * x * sine + y * cosine];
}

const ROTATIONS = Array.from({ length: 2 * ROTATION_COUNT }, (_, index): MapRotation => {
  const angle = (2 * Math.PI * (index % ROTATION_COUNT)) / ROTATION_COUNT;
  return { cosine: Math.cos(angle), sine: Math.sin(angle), mirror: index < ROTATION_COUNT ? 1 : -1 };
});

interface ScoredOrientation extends Orientation {
  readonly score: number;
}

/** The best size and position for points that are already rotated. */
function bestFit(
  rotation: MapRotation,
  points: readonly (readonly [number, number])[],
  window: MapWindow,
): ScoredOrientation {
  const { width, height, margin, occupiedBoxes, regionRadius } = window;
  const [left = 0, right = 0] = extent(points, ([x]) => x);
  const [top = 0, bottom = 0] = extent(points, ([, y]) => y);
  const [extentWidth, extentHeight] = [Math.max(right - left, 1e-9), Math.max(bottom - top, 1e-9)];
  const [availableWidth, availableHeight] = [Math.max(1, width - 2 * margin), Math.max(1, height - 2 * margin)];
  const uniformScale = Math.min(availableWidth / extentWidth, availableHeight / extentHeight);
  const [maxScaleX, maxScaleY] = [availableWidth / extentWidth, availableHeight / extentHeight].map((axisScale) =>
    Math.min(axisScale, uniformScale * MAX_STRETCH),
  );
  let best: ScoredOrientation | undefined;
  for (const size of SIZES) {
    const [scaleX, scaleY] = [(maxScaleX ?? uniformScale) * size, (maxScaleY ?? uniformScale) * size];
    for (const alignX of size === 1 ? [0.5] : ALIGNMENTS) {
      for (const alignY of size === 1 ? [0.5] : ALIGNMENTS) {
        const shiftX = margin + (availableWidth - extentWidth * scaleX) * alignX - left * scaleX;
        const shiftY = margin + (availableHeight - extentHeight * scaleY) * alignY - top * scaleY;
        const hiddenCount = points.filter(([x, y]) => {
          const point = { x: x * scaleX + shiftX, y: y * scaleY + shiftY };
          return occupiedBoxes.some((box) => distanceToBox(point, box) < regionRadius);
        }).length;
        // Hiding a tenth of the points under texts is as bad as a map of half the size.
        const score =
          scaleX * scaleY * extentWidth * extentHeight * Math.max(0.01, 1 - (5 * hiddenCount) / points.length);
        if (best === undefined || score > best.score)
          best = { rotation, transform: { scaleX, scaleY, shiftX, shiftY }, score };
      }
    }
  }
  return best ?? { rotation, transform: { scaleX: 1, scaleY: 1, shiftX: 0, shiftY: 0 }, score: 0 };
}

/**
 * Finds the best rotation and scale for the first `count` items. Keeps `previousRotation` if `isKept` or if it is nearly as good.
 */
export function chooseMapOrientation(
  coordinates: MapCoordinates,
  count: number,
  window: MapWindow,
  previousRotation?: MapRotation,
  isKept: boolean = false,
): Orientation {
  const step = Math.max(1, Math.ceil(count / MAX_SAMPLE_POINTS));
  const scoreRotation = (rotation: MapRotation, stride: number) => {
    const points: (readonly [number, number])[] = [];
    for (let index = 0; index < count; index += stride)
      points.push(applyRotation(rotation, coordinates[2 * index] ?? 0, coordinates[2 * index + 1] ?? 0));
    return bestFit(rotation, points, window);
  };
  if (isKept && previousRotation !== undefined) return scoreRotation(previousRotation, 1);
  // If the positions were computed for such a window, they need no rotation.
  const current = scoreRotation(previousRotation ?? NO_ROTATION, step);
  if (current.score > SUFFICIENT_FILL * window.width * window.height) return scoreRotation(current.rotation, 1);
  const bestOrientation = ROTATIONS.map((rotation) => scoreRotation(rotation, step)).reduce((best, candidate) =>
    candidate.score > best.score ? candidate : best,
  );
  // The final size is computed from all points, because nothing may be outside the window.
  return scoreRotation(
    current.score * MIN_IMPROVEMENT >= bestOrientation.score ? current.rotation : bestOrientation.rotation,
    1,
  );
}
