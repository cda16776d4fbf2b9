/** The wait between two faults of a fuzzer. A narrow range would leave the protocols' longer timers untested. */
import { nextBetween, type RngState, randomIntBelow, rngStream, StreamKind } from "../../src/base/rng.ts";
import { type Micros, millis, seconds, toMillis } from "../../src/base/units.ts";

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

/**
 * The timeout that the longest waits of a seed outlast. Long runs are slow, so most seeds cover only the timeouts that
 * the fuzzers configure. The others also cover the model's fixed timeouts: a replica gives up a read after 10 s, a
 * rolling restart gives up a machine after 30 s, and a client avoids a silent replica for up to 80 s.
 */
export function chooseLongestTimeout(seed: number): Micros {
  const percentile = randomIntBelow(rngStream(seed, StreamKind.faults, 98), 100);
  if (percentile < 80) return seconds(3);
  if (percentile < 92) return seconds(10);
  return seconds(percentile < 98 ? 30 : 80);
}

/** When a fault begins and how long it lasts, in milliseconds. */
export interface FaultSlot {
  readonly atMs: number;
  readonly lastsMs: number;
}

/** The times of `count` faults in a scenario file, from `startMs` on. All of them have ended at `endMs`. */
export function drawFaultSchedule(
  seed: number,
  count: number,
  startMs: number,
  longestTimeout = chooseLongestTimeout(seed),
) {
  const rng = rngStream(seed, StreamKind.faults, 99);
  const drawMs = () => toMillis(drawFaultSpacing(rng, longestTimeout));
  const slots: FaultSlot[] = [];
  for (let atMs = startMs; slots.length < count; atMs += drawMs()) slots.push({ atMs, lastsMs: 5 + drawMs() });
  return { slots, endMs: Math.max(startMs, ...slots.map(({ atMs, lastsMs }) => atMs + lastsMs)) };
}
