/** Chooses the time axis ticks. Labels are always exact, so a narrower axis gets fewer labels. */
import { formatTime } from "../../../base/formatTime.ts";
import { seconds } from "../../../base/units.ts";
import type { TimeWindow } from "./timeWindow.ts";

/** One tick on the axis. Between two ticks with labels there are ticks without. */
interface TimeTick {
  readonly at: number;
  readonly label: string | undefined;
}

/** Distance in microseconds between two labels, and the number of parts into which smaller ticks divide it. */
interface Step {
  readonly length: number;
  readonly subdivisions: number;
}

/** Width in pixels of a label with free space around it. */
const LABEL_SPACING_PX = 92;

/** Distances of a second and more, which divide minutes and hours evenly. */
const LONG_STEPS: readonly Step[] = [
  { length: 1, subdivisions: 5 },
  { length: 2, subdivisions: 4 },
  { length: 5, subdivisions: 5 },
  { length: 10, subdivisions: 5 },
  { length: 15, subdivisions: 3 },
  { length: 30, subdivisions: 3 },
  { length: 60, subdivisions: 6 },
  { length: 120, subdivisions: 4 },
  { length: 300, subdivisions: 5 },
  { length: 600, subdivisions: 5 },
  { length: 900, subdivisions: 3 },
  { length: 1_800, subdivisions: 3 },
  { length: 3_600, subdivisions: 6 },
].map(({ length, subdivisions }) => ({ length: seconds(length), subdivisions }));

/** The ticks for a window that is `width` pixels wide, from one before its beginning to one after its end. */
export function timeTicks(window: TimeWindow, width: number): readonly TimeTick[] {
  const { length, subdivisions } = chooseTickStep((window.span / width) * LABEL_SPACING_PX);
  const decimals = decimalsOf(length);
  const minorStep = length / subdivisions;
  const first = Math.max(0, Math.floor(window.start / minorStep));
  const last = Math.ceil((window.start + window.span) / minorStep);
  return Array.from({ length: Math.max(0, last - first) + 1 }, (_, offset) => {
    const index = first + offset;
    const at = index * minorStep;
    return { at, label: index % subdivisions === 0 ? formatTime(at, decimals) : undefined };
  });
}

/** The shortest distance between labels that is a round number and at least `targetLength` microseconds. */
function chooseTickStep(targetLength: number): Step {
  if (targetLength <= seconds(0.5)) return shortStep(targetLength);
  const longest = { length: Math.ceil(targetLength / seconds(3_600)) * seconds(3_600), subdivisions: 1 };
  return LONG_STEPS.find((step) => step.length >= targetLength) ?? longest;
}

function shortStep(targetLength: number): Step {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, targetLength)));
  for (const digit of [1, 2, 5]) {
    if (digit * power >= targetLength) return { length: digit * power, subdivisions: digit === 2 ? 4 : 5 };
  }
  return { length: 10 * power, subdivisions: 5 };
}

/** Number of decimals that the labels need, when their distance is `length` microseconds. */
function decimalsOf(length: number): number {
  let decimals = 0;
  while (decimals < 6 && length % 10 ** (6 - decimals) !== 0) decimals += 1;
  return decimals;
}
