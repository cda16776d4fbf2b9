/**
 * Works out how much of the cached lane image must be repainted. It is reusable only if the view scrolled by whole
 * device pixels and samples were only appended.
 */
import { pixelColumnAt } from "../../../layout/timeline/laneColumns.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { type CachedLane, SAMPLE_OVERDRAW_PX } from "./cachedLane.ts";

/** The inputs of one paint. */
export interface PaintedLanes {
  readonly data: AxisPaintData;
  readonly lanes: readonly CachedLane[];
}

/** How to bring the cached image up to date. */
export interface LaneRepaint {
  /** How far to shift the image left, in device pixels. */
  readonly shift: number;
  /** The x position, in CSS pixels, from which to repaint. */
  readonly fromX: number;
}

/** Largest difference between a movement and a whole number of pixels that counts as a rounding error. */
const ROUNDING_TOLERANCE = 1e-3;

/** Returns undefined if everything must be repainted. */
export function planLaneRepaint(previous: PaintedLanes, next: PaintedLanes): LaneRepaint | undefined {
  if (!hasSameStyle(previous, next)) return undefined;
  const { width, pixelRatio, window } = next.data;
  const exactShift = ((window.start - previous.data.window.start) / window.span) * width * pixelRatio;
  const shift = Math.round(exactShift);
  if (shift < 0 || Math.abs(exactShift - shift) > ROUNDING_TOLERANCE) return undefined;
  let from = width - shift / pixelRatio;
  for (const [index, lane] of next.lanes.entries()) {
    const oldLane = previous.lanes[index];
    const changedX = oldLane && findFirstChangedX(previous.data, oldLane, lane, next.data);
    if (changedX === undefined) return undefined;
    from = Math.min(from, changedX);
  }
  return from <= 0 ? undefined : { shift, fromX: from - SAMPLE_OVERDRAW_PX };
}

/** True when both pictures have the same sizes, colours and scales. */
function hasSameStyle(previous: PaintedLanes, next: PaintedLanes): boolean {
  const [oldData, newData] = [previous.data, next.data];
  return (
    oldData.width === newData.width &&
    oldData.pixelRatio === newData.pixelRatio &&
    oldData.palette === newData.palette &&
    oldData.highlighted === newData.highlighted &&
    oldData.window.span === newData.window.span &&
    oldData.now <= newData.now &&
    previous.lanes.length === next.lanes.length &&
    next.lanes.every(({ row, scale }, index) => {
      const lane = previous.lanes[index];
      return lane?.row === row && lane.scale === scale;
    })
  );
}

/** The leftmost x at which a lane may have changed, in CSS pixels. Undefined if all of it may have. */
function findFirstChangedX(
  oldData: AxisPaintData,
  { source: previous }: CachedLane,
  { source }: CachedLane,
  { xOf, window, width }: AxisPaintData,
): number | undefined {
  if (source.from < previous.from || source.to < previous.to || previous.to === previous.from) return undefined;
  for (let index = source.from; index < previous.to; index += 1)
    if (source.samples[index] !== previous.samples[index]) return undefined;
  // In the previous picture, the last value was drawn up to the end of the run at that time.
  const oldEndX = xOf(oldData.now);
  if (source.to === previous.to) return oldEndX;
  // New samples may change the value of the last column, and with it the line from the column before.
  const column = (index: number) => pixelColumnAt(window, width, previous.samples[index]?.at ?? 0);
  let firstDirtyIndex = previous.to - 1;
  for (let columns = 0; columns < 2; columns += 1) {
    const firstColumn = column(firstDirtyIndex);
    while (firstDirtyIndex > previous.from && column(firstDirtyIndex - 1) === firstColumn) firstDirtyIndex -= 1;
    if (columns === 0) firstDirtyIndex = Math.max(previous.from, firstDirtyIndex - 1);
  }
  return Math.min(oldEndX, xOf(previous.samples[firstDirtyIndex]?.at ?? 0));
}
