/** Plays all compared runs in sync, fetching their frames from the comparison worker one request at a time. */
import { type Micros, micros } from "../../../../base/units.ts";
import type {
  ComparedSpan,
  ComparisonPlayback,
  PerColumn,
  RunComparison,
} from "../../../../model/protocol/comparison.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";

/** Playback speeds in virtual seconds per real second, in the order of the list. */
export const COMPARISON_PLAYBACK_RATES = [0.05, 0.2, 1, 5, 20] as const;

/** Shortest real time in milliseconds between two updates of panels. */
const PANEL_UPDATE_INTERVAL_MS = 100;

export interface PlayheadOptions {
  readonly span: ComparedSpan;
  readonly computeFrames: (at: Micros, motion: ComparisonPlayback) => Promise<PerColumn<Frame>>;
  readonly computePoints: RunComparison["points"];
  readonly onProblem: (error: unknown) => void;
}

type Listener = () => void;

/** Creates a subscribe function for a listener set. Subscribing returns an unsubscribe function. */
function createSubscribe(listeners: Set<Listener>) {
  return (listener: Listener): (() => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
}

/** During playback, draw listeners get every frame, while React panels are updated at most ten times a second. */
export class Playhead {
  readonly #options: PlayheadOptions;
  readonly #drawListeners = new Set<Listener>();
  readonly #panelListeners = new Set<Listener>();
  #at: Micros;
  #panelAt: Micros;
  #notifiedAt = Number.NEGATIVE_INFINITY;
  #rate: number = 1;
  #isPlaying = false;
  #frames: PerColumn<Frame> = [];
  #isFetching = false;
  #isStale = false;
  #paint: number | undefined;
  #lastTick = 0;

  constructor(parts: PlayheadOptions) {
    this.#options = parts;
    this.#at = parts.span.from;
    this.#panelAt = this.#at;
  }

  get span(): ComparedSpan {
    return this.#options.span;
  }

  /** The newest frame of each computed run; empty before the first one. */
  get frames(): PerColumn<Frame> {
    return this.#frames;
  }

  /** Asks for a run's items at the time of its newest frame. */
  get computePoints(): RunComparison["points"] {
    return this.#options.computePoints;
  }

  get rate(): number {
    return this.#rate;
  }

  get isPlaying(): boolean {
    return this.#isPlaying;
  }

  /** The time that panels show. It is throttled, so it can trail the drawing by 100 ms. */
  readonly panelAt = (): Micros => this.#panelAt;

  /** Calls a function after each new set of frames, until the returned function is called. */
  readonly onDraw = createSubscribe(this.#drawListeners);

  /** Calls a function whenever panels must be updated, until the returned function is called. */
  readonly onPanel = createSubscribe(this.#panelListeners);

  /** Pauses and seeks to `at` (virtual microseconds), clamped to the compared span. */
  seek(at: number): void {
    this.pause();
    this.#move(at);
  }

  play(): void {
    const { from, to } = this.#options.span;
    if (this.#isPlaying) return;
    if (this.#at >= to) this.#move(from);
    this.#isPlaying = true;
    this.#lastTick = performance.now();
    this.#notifyPanels();
    this.#paintNext();
  }

  pause(): void {
    if (this.#paint !== undefined) cancelAnimationFrame(this.#paint);
    this.#paint = undefined;
    if (!this.#isPlaying) return;
    this.#isPlaying = false;
    this.#requestFrames();
    this.#notifyPanels();
  }

  setRate(rate: number): void {
    this.#rate = rate;
    this.#notifyPanels();
  }

  /** Deletes the frames, because they belong to columns that have been replaced. */
  clearFrames(): void {
    this.#frames = [];
  }

  /** Requests the frames for the current time. */
  requestFrames(): void {
    this.#requestFrames();
  }

  #paintNext(): void {
    this.#paint = requestAnimationFrame((now) => {
      const elapsedMs = Math.max(0, now - this.#lastTick);
      this.#lastTick = now;
      this.#move(this.#at + elapsedMs * 1_000 * this.#rate);
      if (this.#at >= this.#options.span.to) this.pause();
      else this.#paintNext();
    });
  }

  #move(at: number): void {
    const { from, to } = this.#options.span;
    this.#at = micros(Math.min(to, Math.max(from, at)));
    this.#requestFrames();
    if (!this.#isPlaying || performance.now() - this.#notifiedAt >= PANEL_UPDATE_INTERVAL_MS) this.#notifyPanels();
  }

  #notifyPanels(): void {
    this.#notifiedAt = performance.now();
    this.#panelAt = this.#at;
    for (const listener of this.#panelListeners) listener();
  }

  #requestFrames(): void {
    this.#isStale = true;
    if (!this.#isFetching) void this.#fetch();
  }

  async #fetch(): Promise<void> {
    this.#isFetching = true;
    try {
      while (this.#isStale) {
        this.#isStale = false;
        this.#frames = await this.#options.computeFrames(this.#at, { isPlaying: this.#isPlaying, rate: this.#rate });
        for (const listener of this.#drawListeners) listener();
      }
    } catch (error) {
      this.pause();
      this.#isStale = false;
      this.#options.onProblem(error);
    } finally {
      this.#isFetching = false;
    }
  }
}
