/** Publishes each frame directly to the drawing code, so that animation never triggers a React render. */
import type { Frame } from "../../model/protocol/frame.ts";

export const KEY_FRAME_INTERVAL_MS = 50;

/**
 * During playback, only some frames are key frames. Whatever changes the DOM should wait for one, because the browser
 * recalculates styles, lays out and paints after every frame in which any element has changed.
 */
type FrameListener = (frame: Frame, isKeyFrame: boolean) => void;

export class FrameSource {
  #latest: Frame | undefined;
  #realFrame: Frame | undefined;
  readonly #listeners = new Set<FrameListener>();
  readonly #subscriptionListeners = new Set<() => void>();

  get latest(): Frame | undefined {
    return this.#latest;
  }

  /** The latest frame of the open run itself, which a preview does not replace. */
  get realFrame(): Frame | undefined {
    return this.#realFrame;
  }

  /**
   * Calls `listener` for every new frame, and at once for the present one. Subscribing wakes the frame loop, so at least
   * two new frames follow even if the run is paused. Returns a function that unsubscribes.
   */
  subscribe(listener: FrameListener): () => void {
    this.#listeners.add(listener);
    for (const notify of this.#subscriptionListeners) notify();
    if (this.#latest !== undefined) listener(this.#latest, true);
    return () => this.#listeners.delete(listener);
  }

  /** Calls `listener` whenever something subscribes to the frames. Returns a function that stops this. */
  onSubscription(listener: () => void): () => void {
    this.#subscriptionListeners.add(listener);
    return () => this.#subscriptionListeners.delete(listener);
  }

  /** Publishes an interpolated frame without recording it as `latest`. */
  show(frame: Frame): void {
    for (const listener of this.#listeners) listener(frame, true);
  }

  publish(frame: Frame, isKeyFrame = true): void {
    this.#latest = frame;
    if (frame.preview === undefined) this.#realFrame = frame;
    for (const listener of this.#listeners) listener(frame, isKeyFrame);
  }
}
