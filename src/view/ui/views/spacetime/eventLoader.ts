/** Fetches events from the session for the visible range of the space-time diagram. */
import { micros } from "../../../../base/units.ts";
import type { Chronicle } from "../../../../model/protocol/events/chronicle.ts";
import { EMPTY_SEGMENT, type RunSegment } from "../../../layout/events/spacetime.ts";
import { extendSegment, MAX_SEGMENT_EVENTS } from "../../../layout/events/spacetimeSegments.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

/** Shortest real time in milliseconds between two requests while the run plays. */
const REQUEST_INTERVAL_MS = 200;
/** Virtual microseconds beyond the visible part that are also requested. */
const PREFETCH_MICROS = 200_000;

/**
 * Keeps one contiguous range of events, extending it one request at a time. Resets when the run, branch or preview
 * changes.
 */
export class EventLoader {
  readonly #services: AppServices;
  readonly #onChange: () => void;
  #passage: RunSegment = EMPTY_SEGMENT;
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

  get passage(): RunSegment {
    return this.#passage;
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Requests any missing events in a range of virtual time, unless a request is already pending. */
  want(from: number, to: number): void {
    const frame = this.#services.frames.latest;
    if (frame === undefined || this.#isAsking || this.#isClosed) return;
    const { runId, extent, isPlaying, preview } = frame;
    if (runId !== this.#of.runId || extent.branch !== this.#of.branch || preview !== this.#of.preview) {
      this.#of = { runId, branch: extent.branch, preview };
      this.#passage = EMPTY_SEGMENT;
      this.#onChange();
    }
    if (isPlaying && performance.now() - this.#askedAt < REQUEST_INTERVAL_MS) return;
    const part = this.#missing(Math.max(0, Math.floor(from)), Math.min(Math.ceil(to), extent.end + 1));
    if (part !== undefined) void this.#ask(part.from, part.to);
  }

  #missing(from: number, to: number): { readonly from: number; readonly to: number } | undefined {
    const known = this.#passage;
    if (to <= from) return undefined;
    const isEmpty = known.to === known.from;
    if (isEmpty || to < known.from || from > known.to) return { from: Math.max(0, from - PREFETCH_MICROS), to };
    if (to > known.to) return { from: known.to, to };
    // Events at this end were dropped to make space for those at the other end, so they are not requested again.
    const isFull = known.events.length >= MAX_SEGMENT_EVENTS && known.to <= to;
    return from < known.from && !isFull ? { from: Math.max(0, from - PREFETCH_MICROS), to: known.from } : undefined;
  }

  async #ask(from: number, to: number): Promise<void> {
    this.#isAsking = true;
    this.#askedAt = performance.now();
    try {
      const { session } = this.#services;
      this.#take(await session.query("chronicle", { from: micros(from), to: micros(to), limit: MAX_SEGMENT_EVENTS }));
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
    this.#passage = extendSegment(this.#passage, part);
    this.#onChange();
  }
}
