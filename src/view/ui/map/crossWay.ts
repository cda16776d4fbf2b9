/** Animates the cross on the map from one position to the next, so that a person can follow it. */
import { along, type Point } from "../../layout/geometry.ts";

const DURATION = 320;

export class CrossWay {
  #from: Point | undefined;
  #to: Point | undefined;
  #began = 0;
  #layout = -1;
  /** The position in map units at which the cross was last drawn; undefined when there was no cross. */
  at: Point | undefined;

  get isMoving(): boolean {
    return this.at !== undefined && this.at !== this.#to;
  }

  /** The present position of the cross on its way to `to`. It goes there at once if it `jumps`, or after a new `layout`. */
  towards(to: Point | undefined, jumps: boolean, layout: number): Point | undefined {
    const now = performance.now();
    const isSame = to !== undefined && this.#to !== undefined && to.x === this.#to.x && to.y === this.#to.y;
    if (!isSame) {
      this.#from = this.at;
      this.#to = to;
      this.#began = now;
    }
    const share = (now - this.#began) / DURATION;
    const isThere = share >= 1 || jumps || this.#layout !== layout;
    this.#layout = layout;
    const [from, end] = [this.#from, this.#to];
    if (from === undefined || end === undefined || isThere) {
      this.#from = undefined;
      this.at = end;
      return end;
    }
    this.at = along(from, end, 1 - (1 - share) ** 3);
    return this.at;
  }
}
