/** Estimates each link's message rate with an exponential moving average, because a single frame is too noisy. */
import type { MessageFrame } from "../../../model/protocol/frame.ts";
import { undirectedLinkKey } from "../stage/stageLayout.ts";
import { arrivalsPerSecond, isTooFastToFollow } from "./messagePositions.ts";

/** Time constant of the average, in real seconds. */
const SMOOTHING_SECONDS = 0.8;
/** Messages this many times quicker than the slowest are ignored: they are rare, and one would count as thousands. */
const OUTLIER_FACTOR = 50;
/** Messages per virtual second below which a link counts as idle. */
const IDLE_RATE = 0.5;

/** Estimates from successive frames how many messages pass on each link. */
export class TrafficEstimator {
  readonly #rates = new Map<string, number>();
  #perRealSecond = 0;
  #longest = 0;
  #isTooFast = false;
  #hasStarted = false;

  /** Adds one frame, `elapsed` real seconds after the last one. The frames of a paused run change nothing. */
  observe(messages: readonly MessageFrame[], elapsed: number, playbackRate: number, isPlaying: boolean): void {
    if (!isPlaying) return;
    const lengthOf = ({ deliverAt, sentAt }: MessageFrame) => deliverAt - sentAt;
    for (const message of messages) this.#longest = Math.max(this.#longest, lengthOf(message));
    const flights = messages.filter((message) => lengthOf(message) * OUTLIER_FACTOR >= this.#longest);
    const weight = this.#hasStarted ? 1 - Math.exp(-Math.max(elapsed, 0.001) / SMOOTHING_SECONDS) : 1;
    this.#hasStarted = true;
    const countByLink = new Map<string, number>();
    for (const message of flights) {
      const key = undirectedLinkKey(message.from, message.to);
      countByLink.set(key, (countByLink.get(key) ?? 0) + 1e6 / Math.max(1, lengthOf(message)));
    }
    for (const key of new Set([...this.#rates.keys(), ...countByLink.keys()])) {
      const previousRate = this.#rates.get(key) ?? 0;
      const rate = previousRate + ((countByLink.get(key) ?? 0) - previousRate) * weight;
      if (rate < IDLE_RATE / 4 && !countByLink.has(key)) this.#rates.delete(key);
      else this.#rates.set(key, rate);
    }
    this.#perRealSecond += (arrivalsPerSecond(flights) * playbackRate - this.#perRealSecond) * weight;
    this.#isTooFast = isTooFastToFollow(this.#perRealSecond, this.#isTooFast);
  }

  /** Resets all rates, because they are meaningless after a jump in time or in another run. */
  reset(): void {
    this.#rates.clear();
    this.#perRealSecond = 0;
    this.#longest = 0;
    this.#hasStarted = false;
  }

  /** True when links should show numbers instead of single messages. */
  get isTooFast(): boolean {
    return this.#isTooFast;
  }

  /** Messages per virtual second on the busiest link. */
  get maxRate(): number {
    return Math.max(0, ...this.#rates.values());
  }

  /** Messages per virtual second on one link, in both directions together; 0 when the link is idle. */
  rateOf(key: string): number {
    const rate = this.#rates.get(key) ?? 0;
    return rate < IDLE_RATE ? 0 : rate;
  }
}

/** The drawn width in pixels, from 2 to 9, of a link with this many messages per virtual second. */
export function trafficWidth(perSecond: number): number {
  return Math.min(9, 2 + Math.sqrt(perSecond) * 0.55);
}
