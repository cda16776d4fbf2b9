/**
 * Works out how much of the cached lane image must be repainted. It is reusable only if the view scrolled by whole
 * device pixels and samples were only appended.
 */
import { pixelColumnAt } from "../../../layout/timeline/laneColumns.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import { type CachedLane, SAMPLE_OVERDRAW_PX } from "./cachedLane.ts";

/** The inputs of one paint. */
export interface PaintedLanes {
  readonly picture: AxisPaintData;
  readonly lanes: readonly CachedLane[];
}

/** How to bring the cached image up to date. */
export interface LaneRepaint {
  /** How far to shift the image left, in device pixels. */
  readonly by: number;
  /** The x position, in CSS pixels, from which to repaint. */
  readonly from: number;
}

/** Largest difference between a movement and a whole number of pixels that counts as a rounding error. */
const ROUNDING_TOLERANCE = 1e-3;

/** Returns undefined if everything must be repainted. */
export function planLaneRepaint(before: PaintedLanes, next: PaintedLanes): LaneRepaint | undefined {
  if (!hasSameLook(before, next)) return undefined;
  const { width, pixelRatio, window } = next.picture;
  const moved = ((window.start - before.picture.window.start) / window.span) * width * pixelRatio;
  const by = Math.round(moved);
  if (by < 0 || Math.abs(moved - by) > ROUNDING_TOLERANCE) return undefined;
  let from = width - by / pixelRatio;
  for (const [place, lane] of next.lanes.entries()) {
    const known = before.lanes[place];
    const changed = known && changedFrom(before.picture, known, lane, next.picture);
    if (changed === undefined) return undefined;
    from = Math.min(from, changed);
  }
  return from <= 0 ? undefined : { by, from: from - SAMPLE_OVERDRAW_PX };
}

/** True when both pictures have the same sizes, colours and scales. */
function hasSameLook(before: PaintedLanes, next: PaintedLanes): boolean {
  const [old, now] = [before.picture, next.picture];
  return (
    old.width === now.width &&
    old.pixelRatio === now.pixelRatio &&
    old.ink === now.ink &&
    old.emphasised === now.emphasised &&
    old.window.span === now.window.span &&
    old.now <= now.now &&
    before.lanes.length === next.lanes.length &&
    next.lanes.every(({ row, scale }, place) => {
      const lane = before.lanes[place];
      return lane?.row === row && lane.scale === scale;
    })
  );
}

/** The leftmost x at which a lane may have changed, in CSS pixels. Undefined if all of it may have. */
function changedFrom(
  old: AxisPaintData,
  { source: before }: CachedLane,
  { source }: CachedLane,
  { xOf, window, width }: AxisPaintData,
): number | undefined {
  if (source.from < before.from || source.to < before.to || before.to === before.from) return undefined;
  for (let index = source.from; index < before.to; index += 1)
    if (source.samples[index] !== before.samples[index]) return undefined;
  // In the previous picture, the last value was drawn up to the end of the run at that time.
  const lasted = xOf(old.now);
  if (source.to === before.to) return lasted;
  // New samples may change the value of the last column, and with it the line from the column before.
  const column = (index: number) => pixelColumnAt(window, width, before.samples[index]?.at ?? 0);
  let first = before.to - 1;
  for (let columns = 0; columns < 2; columns += 1) {
    const own = column(first);
    while (first > before.from && column(first - 1) === own) first -= 1;
    if (columns === 0) first = Math.max(before.from, first - 1);
  }
  return Math.min(lasted, xOf(before.samples[first]?.at ?? 0));
}
