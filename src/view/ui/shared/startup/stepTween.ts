/** Moves the messages visibly when a paused run takes a step. */
import { micros } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";

const EVENT_TWEEN_MS = 160;
/** Long enough to follow a labelled message along a whole link. */
const ITEM_TWEEN_MS = 500;

export interface StepTween {
  readonly durationMs: number;
  /** Returns the frame to draw at this progress, from 0 to 1. */
  readonly at: (share: number) => Frame;
}

/** True if the run has moved to the followed item's next or previous step. */
export function isItemStep({ followed: before }: Frame, { followed: now }: Frame): boolean {
  return now?.isAtStep === true && before?.id === now.id && Math.abs(before.stepCount - now.stepCount) === 1;
}

/** Returns undefined unless the frames are one event or one step of the followed item apart. */
export function createStepTween(before: Frame | undefined, now: Frame): StepTween | undefined {
  if (before === undefined || before.runId !== now.runId || before.playing || now.playing) return undefined;
  if (before.travelled.branch !== now.travelled.branch || before.virtualNow === now.virtualNow) return undefined;
  if (before.preview !== now.preview) return undefined;
  // Only the earlier frame has every message that is in flight between the two.
  const [earlier, later] = before.virtualNow < now.virtualNow ? [before, now] : [now, before];
  const moveUntil = (end: number, durationMs: number): StepTween => ({
    durationMs,
    at: (share) => {
      const passed = (end - earlier.virtualNow) * (earlier === before ? share : 1 - share);
      return { ...earlier, travelled: now.travelled, virtualNow: micros(Math.round(earlier.virtualNow + passed)) };
    },
  });
  if (!isItemStep(before, now))
    return later.counters.eventsProcessed - earlier.counters.eventsProcessed === 1
      ? moveUntil(later.virtualNow, EVENT_TWEEN_MS)
      : undefined;
  // A timeout may follow long after the last message, which would then only flash by.
  const labelled = earlier.flights.filter(({ id }) => earlier.followed?.messages.some(({ flight }) => flight === id));
  const end = Math.min(later.virtualNow, Math.max(...labelled.map(({ deliverAt }) => deliverAt)));
  // A command takes effect one microsecond after a step, which moves nothing.
  return end > earlier.virtualNow + 1 ? moveUntil(end, ITEM_TWEEN_MS) : undefined;
}
