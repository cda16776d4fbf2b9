/** The previews of a session, and the one of them that frames show. */
import type { Frame } from "../model/protocol/frame.ts";
import type { Answering } from "../model/protocol/session.ts";
import type { PreviewRun } from "./previews.ts";

/** Largest number of previews that are kept; the oldest go first. */
const MOST_KEPT = 40;

export class PreviewShelf {
  readonly #kept = new Map<string, PreviewRun>();
  #shown: PreviewRun | undefined;
  /** The preview of the last frame, whose facts the page has. */
  #pulled: PreviewRun | undefined;

  get isShown(): boolean {
    return this.#shown !== undefined;
  }

  keep(key: string, preview: PreviewRun): void {
    this.#kept.set(key, preview);
    for (const old of [...this.#kept.keys()].slice(0, -MOST_KEPT)) this.#kept.delete(old);
  }

  /** Shows the preview `key`. One that is not kept leaves the open run in the picture. */
  show(key: string | undefined): void {
    this.#shown = key === undefined ? undefined : this.#kept.get(key);
  }

  clear(): void {
    this.#kept.clear();
    this.#shown = undefined;
  }

  /** The answers that the shown preview gives in place of the open run. */
  get answers(): Partial<Answering> {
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
