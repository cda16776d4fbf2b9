import { fitCanvas } from "../draw/surface.ts";
import type { AxisPicture } from "./axisPicture.ts";
import { type PaintedPast, pastRefresh } from "./pastRefresh.ts";
import type { StandingLane } from "./standingLane.ts";

/**
 * Draws the past of the lanes on a canvas of its own. While time runs, this canvas is moved and only its end is drawn,
 * which is faster than drawing all lanes for every frame. If the earlier drawing cannot be reused, for example after a
 * zoom, the lanes are drawn directly on the visible canvas.
 */
export class PastLayer {
  readonly #canvas = document.createElement("canvas");
  #before: PaintedPast | undefined;
  #isKept = false;

  /** Draws the past of `lanes` on the visible canvas, from the earlier drawing if that has only moved since. */
  paint(target: CanvasRenderingContext2D, picture: AxisPicture, lanes: readonly StandingLane[]): void {
    if (lanes.length === 0) return;
    if (fitCanvas(this.#canvas, target.canvas, 1)) this.#isKept = false;
    const own = this.#canvas.getContext("2d");
    const next = { picture, lanes };
    const refresh = this.#before && pastRefresh(this.#before, next);
    const isKept = this.#isKept;
    this.#before = next;
    this.#isKept = own !== null && refresh !== undefined;
    if (own === null || refresh === undefined) {
      for (const lane of lanes) lane.paintPast(target, 0);
      return;
    }
    if (isKept && refresh.by > 0) move(own, refresh.by);
    paintFrom(own, next, isKept ? refresh.from : 0);
    target.save();
    target.setTransform(1, 0, 0, 1, 0, 0);
    target.drawImage(this.#canvas, 0, 0);
    target.restore();
  }
}

/** Moves the drawing to the left by `by` pixels of the screen. The free part on the right becomes transparent. */
function move(context: CanvasRenderingContext2D, by: number): void {
  context.save();
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.globalCompositeOperation = "copy";
  context.drawImage(context.canvas, -by, 0);
  context.restore();
}

/** Draws the lanes again from the horizontal position `from` to the right end. */
function paintFrom(context: CanvasRenderingContext2D, { picture, lanes }: PaintedPast, from: number): void {
  const { pixelRatio, width, rows } = picture;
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
