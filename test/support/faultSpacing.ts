/** The wait between two faults of a fuzzer. A narrow range would leave the protocols' longer timers untested. */
import { nextBetween, type RngState, randomIntBelow } from "../../src/base/rng.ts";
import { type Micros, millis } from "../../src/base/units.ts";

/** Heartbeats, elections, retries and most leases take less than this. */
const USUAL_TIMEOUTS_MS = 1_200;

/**
 * Draws a whole number of milliseconds. Most waits are short, so that faults overlap. One in 20 outlasts
 * `longestTimeout`, the longest timeout or grace period of the run. The mean is about 0.4 s plus a twelfth of it.
 */
export function drawFaultSpacing(rng: RngState, longestTimeout: Micros): Micros {
  const longestMs = Math.max(USUAL_TIMEOUTS_MS, Math.ceil(longestTimeout / millis(1)));
  const percentile = randomIntBelow(rng, 100);
  if (percentile < 5) return millis(0);
  if (percentile < 20) return millis(nextBetween(rng, 1, 20));
  if (percentile < 60) return millis(nextBetween(rng, 20, 400));
  if (percentile < 88) return millis(nextBetween(rng, 400, USUAL_TIMEOUTS_MS));
  if (percentile < 95) return millis(nextBetween(rng, USUAL_TIMEOUTS_MS, longestMs));
  return millis(longestMs + nextBetween(rng, 1, 2 * USUAL_TIMEOUTS_MS));
}
