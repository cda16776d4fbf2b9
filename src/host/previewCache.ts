/** Caches a session's what-if previews and tracks which one is on screen. */
import type { Frame } from "../model/protocol/frame.ts";
import type { RunQueryHandlers } from "../model/protocol/session.ts";
import type { PreviewRun } from "./previews.ts";

/** The oldest previews are evicted first. */
const MAX_CACHED_PREVIEWS = 40;

export class PreviewCache {
  readonly #cache = new Map<string, PreviewRun>();
  #shown: PreviewRun | undefined;
  /** The preview in the previous frame. The UI already has its events. */
  #pulled: PreviewRun | undefined;

  get isShown(): boolean {
    return this.#shown !== undefined;
  }

  get shownMoment(): PreviewRun["shown"] | undefined {
    return this.#shown?.shown;
  }

  keep(key: string, preview: PreviewRun): void {
    this.#cache.set(key, preview);
    for (const old of [...this.#cache.keys()].slice(0, -MAX_CACHED_PREVIEWS)) this.#cache.delete(old);
  }

  /** Shows the preview `key`, or the open run if that preview is not cached. */
  show(key: string | undefined): void {
    this.#shown = key === undefined ? undefined : this.#cache.get(key);
  }

  clear(): void {
    this.#cache.clear();
    this.#shown = undefined;
  }

  /** Query handlers that override the open run's while a preview is shown. */
  get answers(): Partial<RunQueryHandlers> {
    return this.#shown?.answers ?? {};
  }

  /** The next frame of the shown preview, on the open run's `branch`; undefined while none is shown. */
  pull(branch: number, playbackRate: number): Frame | undefined {
    const isKnown = this.#pulled === this.#shown;
    this.#pulled = this.#shown;
    if (this.#shown === undefined) return undefined;
    const { frame } = this.#shown;
    const facts = isKnown ? { events: [], eventsOmitted: 0, lanes: [], recalls: [], writes: [] } : {};
    return { ...frame, ...facts, playbackRate, travelled: { ...frame.travelled, branch } };
  }
}
