/** The scale of playback speeds. A position on it is the decimal logarithm of the speed. */

/** Playback speed at which a message that takes 10 ms can be followed comfortably. */
export const SLOW_RATE = 0.05;

/** Playback speed at which virtual time passes as fast as real time. */
export const REAL_RATE = 1;

export const SLOWEST_RATE = 0.001;
export const FASTEST_RATE = 100;

/** Positions of the slowest and of the fastest speed on the scale. */
export const MIN_SLIDER_POSITION = -3;
export const MAX_SLIDER_POSITION = 2;

/** The slider snaps to "slow" or "real" within this distance, about a millimetre on screen. */
const SNAP_DISTANCE = 0.09;

/** All speeds that can be chosen with keys, the slowest first: 1/1000, 1/500, 1/200 ... 50, 100. */
export const SPEED_STEPS: readonly number[] = [1_000, 500, 200, 100, 50, 20, 10, 5, 2]
  .map((divisor) => 1 / divisor)
  .concat([1, 2, 5, 10, 20, 50, 100]);

export function rateToSliderPosition(rate: number): number {
  return Math.min(Math.max(Math.log10(rate), MIN_SLIDER_POSITION), MAX_SLIDER_POSITION);
}

/** Snaps to a nearby preset speed, and otherwise rounds to two digits. */
export function sliderPositionToRate(position: number): number {
  const snappedRate = [SLOW_RATE, REAL_RATE].find((rate) => Math.abs(position - Math.log10(rate)) < SNAP_DISTANCE);
  if (snappedRate !== undefined) return snappedRate;
  const rate = 10 ** position;
  const roundedRate = rate < 1 ? 1 / twoDigits(1 / rate) : twoDigits(rate);
  return Math.min(Math.max(roundedRate, SLOWEST_RATE), FASTEST_RATE);
}

/** The next fixed speed above (1) or below (-1) the present one, or the last one at the end of the scale. */
export function nextSpeedStep(rate: number, direction: 1 | -1): number {
  const stops = direction === 1 ? SPEED_STEPS : [...SPEED_STEPS].reverse();
  const nextStop = stops.find((stop) => (stop - rate) * direction > rate * 1e-6);
  return nextStop ?? (direction === 1 ? FASTEST_RATE : SLOWEST_RATE);
}

/** True when two speeds are equal except for rounding. */
export function isSameRate(a: number, b: number): boolean {
  return Math.abs(a - b) <= 1e-6 * Math.max(a, b);
}

function twoDigits(value: number): number {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(value)) - 1);
  return Math.round(value / power) * power;
}
