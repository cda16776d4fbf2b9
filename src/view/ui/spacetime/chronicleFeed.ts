import { micros } from "../../../base/units.ts";
import type { Chronicle } from "../../../model/protocol/chronicle.ts";
import { NO_PASSAGE, type Passage } from "../../layout/spacetime.ts";
import { joinedPassage, MOST_EVENTS } from "../../layout/spacetimePassage.ts";
import type { AppServices } from "../appContext.ts";

/** Shortest real time in milliseconds between two requests while the run plays. */
const PAUSE = 200;
/** Virtual microseconds beyond the visible part that are also requested. */
const MARGIN = 200_000;

/**
 * Loads the events that the diagram needs, while the visible part moves and the run continues. It requests one
 * continuous piece after the other. For another run, branch or preview it starts again.
 */
export class ChronicleFeed {
  readonly #services: AppServices;
  readonly #onChange: () => void;
  #passage: Passage = NO_PASSAGE;
  #of: { readonly runId: number; readonly branch: number; readonly preview?: string | undefined } = {
    runId: 0,
    branch: 0,
  };
  #isAsking = false;
  #askedAt = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  constructor(services: AppServices, onChange: () => void) {
    this.#services = services;
    this.#onChange = onChange;
  }

  get passage(): Passage {
    return this.#passage;
  }

  close(): void {
    this.#isClosed = true;
  }

  /**
   * Requests the missing events between two instants, in virtual microseconds, unless another request is in progress.
   */
  want(from: number, to: number): void {
    const frame = this.#services.frames.latest;
    if (frame === undefined || this.#isAsking || this.#isClosed) return;
    const { runId, travelled, playing, preview } = frame;
    if (runId !== this.#of.runId || travelled.branch !== this.#of.branch || preview !== this.#of.preview) {
      this.#of = { runId, branch: travelled.branch, preview };
      this.#passage = NO_PASSAGE;
      this.#onChange();
    }
    if (playing && performance.now() - this.#askedAt < PAUSE) return;
    const part = this.#missing(Math.max(0, Math.floor(from)), Math.min(Math.ceil(to), travelled.end + 1));
    if (part !== undefined) void this.#ask(part.from, part.to);
  }

  #missing(from: number, to: number): { readonly from: number; readonly to: number } | undefined {
    const known = this.#passage;
    if (to <= from) return undefined;
    const isEmpty = known.to === known.from;
    if (isEmpty || to < known.from || from > known.to) return { from: Math.max(0, from - MARGIN), to };
    if (to > known.to) return { from: known.to, to };
    // Events at this end were dropped to make room for those at the other end, so they are not requested again.
    const isFull = known.events.length >= MOST_EVENTS && known.to <= to;
    return from < known.from && !isFull ? { from: Math.max(0, from - MARGIN), to: known.from } : undefined;
  }

  async #ask(from: number, to: number): Promise<void> {
    this.#isAsking = true;
    this.#askedAt = performance.now();
    try {
      const { session } = this.#services;
      this.#take(await session.ask("chronicle", { from: micros(from), to: micros(to), limit: MOST_EVENTS }));
    } catch {
      // If the run has stopped because of an error, the page shows that elsewhere. The known events stay.
    } finally {
      this.#isAsking = false;
    }
  }

  #take(part: Chronicle): void {
    const { runId, branch, preview } = this.#of;
    // A preview has no branches.
    if (this.#isClosed || part.runId !== runId || (preview === undefined && part.branch !== branch)) return;
    this.#passage = joinedPassage(this.#passage, part);
    this.#onChange();
  }
}
