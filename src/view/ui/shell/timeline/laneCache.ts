/** Caches the painted lanes on an offscreen canvas. */
import { fitCanvas } from "../../drawing/figures/canvasSurface.ts";
import type { AxisPaintData } from "./axisPaintData.ts";
import type { CachedLane } from "./cachedLane.ts";
import { type PaintedLanes, planLaneRepaint } from "./laneInvalidation.ts";

/**
 * During playback, scrolls the cached image and paints only its right edge. If the image cannot be reused, for example
 * after a zoom, paints directly on the visible canvas.
 */
export class LaneCache {
  readonly #canvas = document.createElement("canvas");
  #previous: PaintedLanes | undefined;
  #isCacheValid = false;

  /** Draws the past of `lanes` on the visible canvas, from the earlier drawing if that has only moved since. */
  paint(target: CanvasRenderingContext2D, data: AxisPaintData, lanes: readonly CachedLane[]): void {
    if (lanes.length === 0) return;
    if (fitCanvas(this.#canvas, target.canvas, 1)) this.#isCacheValid = false;
    const cacheContext = this.#canvas.getContext("2d");
    const next = { data, lanes };
    const refresh = this.#previous && planLaneRepaint(this.#previous, next);
    const isCacheValid = this.#isCacheValid;
    this.#previous = next;
    this.#isCacheValid = cacheContext !== null && refresh !== undefined;
    if (cacheContext === null || refresh === undefined) {
      for (const lane of lanes) lane.paintPast(target, 0);
      return;
    }
    if (isCacheValid && refresh.shift > 0) move(cacheContext, refresh.shift);
    paintFrom(cacheContext, next, isCacheValid ? refresh.fromX : 0);
    target.save();
    target.setTransform(1, 0, 0, 1, 0, 0);
    target.drawImage(this.#canvas, 0, 0);
    target.restore();
  }
}

/** Moves the image left by `shift` device pixels, leaving the right edge transparent. */
function move(context: CanvasRenderingContext2D, shift: number): void {
  context.save();
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.globalCompositeOperation = "copy";
  context.drawImage(context.canvas, -shift, 0);
  context.restore();
}

/** Draws the lanes again from the horizontal position `from` to the right end. */
function paintFrom(context: CanvasRenderingContext2D, { data, lanes }: PaintedLanes, from: number): void {
  const { pixelRatio, width, rows } = data;
  // The left edge is rounded down to a whole pixel of the screen, because a pixel that is drawn twice would be darker.
  const left = Math.floor(from * pixelRatio) / pixelRatio;
  if (left >= width) return;
  context.save();
  context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
  context.beginPath();
  context.rect(left, 0, width + 1 - left, rows.height);
  context.clip();
  context.clearRect(left, 0, width + 1 - left, rows.height);
  for (const lane of lanes) lane.paintPast(context, left);
  context.restore();
}
