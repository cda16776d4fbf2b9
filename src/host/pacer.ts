/**
 * Maps wall-clock time to the virtual time that playback should have reached. A run that cannot keep up slows down and
 * never drops events. After a stall, such as a hidden tab or a sleeping laptop, it resumes without jumping ahead.
 */
import { type Micros, micros } from "../base/units.ts";

/** A longer gap between two clock readings is treated as a stall and counts only this much. */
export const MAX_TICK_MS = 100;

/** The sliding window over which the actual playback rate is measured. */
const RATE_WINDOW_MS = 1_000;
/** The measured rate is too noisy to report before this much time has passed. */
const RATE_WARMUP_MS = 250;
/** Limits the window to a few dozen samples. */
const SAMPLE_INTERVAL_MS = 40;

interface Sample {
  readonly realTime: number;
  readonly virtual: Micros;
}

/** The slowest and the fastest speed, in virtual seconds per second of real time. */
const SLOWEST_RATE = 0.001;
const FASTEST_RATE = 100;

export function clampPlaybackRate(rate: number): number {
  return Math.min(FASTEST_RATE, Math.max(SLOWEST_RATE, rate));
}

export class Pacer {
  #rate = 1;
  /** The target time in virtual microseconds. It keeps its fraction so that slow motion is smooth. */
  #target = 0;
  #realMs = 0;
  #samples: Sample[] = [];

  /** The chosen speed in virtual seconds per second of real time. */
  get rate(): number {
    return this.#rate;
  }

  /** Restarts pacing from virtual time `virtualTime` at wall-clock time `realMs`, in milliseconds. */
  begin(realMs: number, virtualTime: Micros, rate: number = this.#rate): void {
    this.#rate = rate;
    this.#target = virtualTime;
    this.#realMs = realMs;
    this.#samples = [{ realTime: realMs, virtual: virtualTime }];
  }

  /** Returns the virtual time to aim for at wall-clock time `realMs`, given that the run is at `virtualTime`. */
  targetAt(realMs: number, virtualTime: Micros): Micros {
    const elapsedMs = Math.min(Math.max(0, realMs - this.#realMs), MAX_TICK_MS);
    this.#realMs = realMs;
    const maxLead = MAX_TICK_MS * 1_000 * this.#rate;
    this.#target = Math.min(this.#target + elapsedMs * 1_000 * this.#rate, virtualTime + maxLead);
    return micros(Math.floor(this.#target));
  }

  /** Records a sample for measuring the actual rate. */
  note(realMs: number, virtualTime: Micros): void {
    const newest = this.#samples[this.#samples.length - 1];
    if (newest !== undefined && realMs - newest.realTime < SAMPLE_INTERVAL_MS) return;
    this.#samples.push({ realTime: realMs, virtual: virtualTime });
    while (this.#samples.length > 2 && (this.#samples[1]?.realTime ?? realMs) < realMs - RATE_WINDOW_MS)
      this.#samples.shift();
  }

  /** Returns the actual rate over the last second, or the requested rate during warm-up. */
  reachedRate(realMs: number, virtualTime: Micros): number {
    const oldest = this.#samples[0];
    if (oldest === undefined || realMs - oldest.realTime < RATE_WARMUP_MS) return this.#rate;
    return (virtualTime - oldest.virtual) / 1_000 / (realMs - oldest.realTime);
  }
}
