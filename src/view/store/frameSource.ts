/** Passes each new frame to the functions that draw it. Drawing therefore never causes React to render. */
import type { Frame } from "../../model/protocol/frame.ts";

type FrameListener = (frame: Frame) => void;

export class FrameSource {
  #latest: Frame | undefined;
  #own: Frame | undefined;
  readonly #listeners = new Set<FrameListener>();

  get latest(): Frame | undefined {
    return this.#latest;
  }

  /** The latest frame of the open run itself, which a preview does not replace. */
  get own(): Frame | undefined {
    return this.#own;
  }

  /** Calls `listener` for every new frame, and at once for the present one. Returns a function that stops this. */
  subscribe(listener: FrameListener): () => void {
    this.#listeners.add(listener);
    if (this.#latest !== undefined) listener(this.#latest);
    return () => this.#listeners.delete(listener);
  }

  /** Lets all listeners draw a frame between two real ones. It does not become the latest frame. */
  show(frame: Frame): void {
    for (const listener of this.#listeners) listener(frame);
  }

  publish(frame: Frame): void {
    this.#latest = frame;
    if (frame.preview === undefined) this.#own = frame;
    for (const listener of this.#listeners) listener(frame);
  }
}
