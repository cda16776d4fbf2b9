/**
 * Hides short-lived states, such as the few milliseconds that followers lag after every write. A state is shown once it
 * has persisted for a while, or immediately if playback is paused or slow.
 */

/** Time in wall-clock milliseconds for which a state must last before it is shown. */
const MIN_DURATION_MS = 140;

/** Observes one state of the run, and decides when it has lasted long enough to be shown. */
export class FlickerFilter {
  #since: number | undefined;

  /** True if the state `holds` now and has lasted long enough. `realNow` is the real time in milliseconds. */
  isSettled(holds: boolean, realNow: number, isUnhurried: boolean): boolean {
    if (!holds) {
      this.#since = undefined;
      return false;
    }
    if (this.#since === undefined || realNow < this.#since) this.#since = realNow;
    return isUnhurried || realNow - this.#since >= MIN_DURATION_MS;
  }
}
