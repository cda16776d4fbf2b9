/**
 * Hides short-lived states, such as the few milliseconds that followers lag after every write. A state is shown once it
 * has persisted for a while, or immediately if playback is paused or slow.
 */

/** Time in wall-clock milliseconds for which a state must last before it is shown. */
const MIN_DURATION_MS = 140;

/** Observes one state of the run, and decides when it has lasted long enough to be shown. */
export class FlickerFilter {
  #trueSince: number | undefined;

  /** True if the state holds now (`isTrue`) and has lasted long enough. `realNow` is the real time in milliseconds. */
  isSettled(isTrue: boolean, realNow: number, isSlowMotion: boolean): boolean {
    if (!isTrue) {
      this.#trueSince = undefined;
      return false;
    }
    if (this.#trueSince === undefined || realNow < this.#trueSince) this.#trueSince = realNow;
    return isSlowMotion || realNow - this.#trueSince >= MIN_DURATION_MS;
  }
}
