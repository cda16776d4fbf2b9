/** Caches a session's what-if previews and tracks which one is on screen. */
import type { Frame } from "../model/protocol/frame.ts";
import type { RunQueryHandlers } from "../model/protocol/session.ts";
import type { PreviewRun } from "./previews.ts";

/** The oldest previews are evicted first. */
const MAX_CACHED_PREVIEWS = 40;

export class PreviewCache {
  readonly #cache = new Map<string, PreviewRun>();
  #shownPreview: PreviewRun | undefined;
  /** The preview in the previous frame. The UI already has its events. */
  #pulledPreview: PreviewRun | undefined;

  get isShown(): boolean {
    return this.#shownPreview !== undefined;
  }

  get shownMoment(): PreviewRun["shown"] | undefined {
    return this.#shownPreview?.shown;
  }

  keep(key: string, preview: PreviewRun): void {
    this.#cache.set(key, preview);
    for (const evictedKey of [...this.#cache.keys()].slice(0, -MAX_CACHED_PREVIEWS)) this.#cache.delete(evictedKey);
  }

  /** Shows the preview `key`, or the open run if that preview is not cached. */
  show(key: string | undefined): void {
    this.#shownPreview = key === undefined ? undefined : this.#cache.get(key);
  }

  clear(): void {
    this.#cache.clear();
    this.#shownPreview = undefined;
  }

  /** Query handlers that override the open run's while a preview is shown. */
  get answers(): Partial<RunQueryHandlers> {
    return this.#shownPreview?.answers ?? {};
  }

  /** The next frame of the shown preview, on the open run's `branch`; undefined while none is shown. */
  pull(branch: number, playbackRate: number): Frame | undefined {
    const isKnown = this.#pulledPreview === this.#shownPreview;
    this.#pulledPreview = this.#shownPreview;
    if (this.#shownPreview === undefined) return undefined;
    const { frame } = this.#shownPreview;
    const omittedEvents = isKnown ? { events: [], eventsOmitted: 0, lanes: [], recalls: [], writes: [] } : {};
    return { ...frame, ...omittedEvents, playbackRate, extent: { ...frame.extent, branch } };
  }
}
