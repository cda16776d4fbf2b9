/** Animates the map's query marker between positions, so that the eye can follow it. */
import { interpolatePoint, type Point } from "../../../layout/geometry.ts";

const DURATION_MS = 320;

export class MarkerAnimation {
  #from: Point | undefined;
  #to: Point | undefined;
  #began = 0;
  #layout = -1;
  /** The position in map units at which the cross was last drawn; undefined when there was no cross. */
  lastPoint: Point | undefined;

  get isMoving(): boolean {
    return this.lastPoint !== undefined && this.lastPoint !== this.#to;
  }

  /**
   * Returns the marker's current position on its way to `to`. Skips the animation if `skipsAnimation` is set or `layout`
   * changed.
   */
  moveTowards(to: Point | undefined, skipsAnimation: boolean, layout: number): Point | undefined {
    const now = performance.now();
    const isSame = to !== undefined && this.#to !== undefined && to.x === this.#to.x && to.y === this.#to.y;
    if (!isSame) {
      this.#from = this.lastPoint;
      this.#to = to;
      this.#began = now;
    }
    const progress = (now - this.#began) / DURATION_MS;
    const hasArrived = progress >= 1 || skipsAnimation || this.#layout !== layout;
    this.#layout = layout;
    const [from, end] = [this.#from, this.#to];
    if (from === undefined || end === undefined || hasArrived) {
      this.#from = undefined;
      this.lastPoint = end;
      return end;
    }
    this.lastPoint = interpolatePoint(from, end, 1 - (1 - progress) ** 3);
    return this.lastPoint;
  }
}
