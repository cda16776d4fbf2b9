/** Moves the messages visibly when a paused run takes a step. */
import { micros } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";

const CLUSTER_TWEEN_MS = 160;
/** Long enough to follow a labelled message along a whole link. */
const ITEM_TWEEN_MS = 500;

export interface StepTween {
  readonly durationMs: number;
  /** Returns the frame to draw at this progress, from 0 to 1. */
  readonly at: (progress: number) => Frame;
}

/** True if the run has moved to the followed item's next or previous step. */
function isItemStep({ followed: previous }: Frame, { followed: now }: Frame): boolean {
  return now?.isAtStep === true && previous?.id === now.id && Math.abs(previous.stepCount - now.stepCount) === 1;
}

/** True if a step has led from one frame to the other. */
export function isStep(previous: Frame, now: Frame): boolean {
  return isItemStep(previous, now) || (now.stepped !== undefined && previous.runHash !== now.runHash);
}

/** Returns undefined unless the frames are one event or one step apart. */
export function createStepTween(previous: Frame | undefined, now: Frame): StepTween | undefined {
  if (previous === undefined || previous.runId !== now.runId || previous.playing || now.playing) return undefined;
  if (previous.travelled.branch !== now.travelled.branch || previous.virtualNow === now.virtualNow) return undefined;
  if (previous.preview !== now.preview) return undefined;
  // Only the earlier frame has every message that is in flight between the two.
  const [earlier, laterFrame] = previous.virtualNow < now.virtualNow ? [previous, now] : [now, previous];
  const tweenUntil = (end: number, durationMs: number): StepTween => ({
    durationMs,
    at: (progress) => {
      const elapsed = (end - earlier.virtualNow) * (earlier === previous ? progress : 1 - progress);
      return { ...earlier, travelled: now.travelled, virtualNow: micros(Math.round(earlier.virtualNow + elapsed)) };
    },
  });
  if (!isStep(previous, now))
    return laterFrame.counters.eventsProcessed - earlier.counters.eventsProcessed === 1
      ? tweenUntil(laterFrame.virtualNow, CLUSTER_TWEEN_MS)
      : undefined;
  // A timeout may follow long after the last message, which would then only flash by.
  const followsItem = now.stepped === undefined;
  const movingMessages = [earlier.flights, ...((!followsItem && earlier.shardFlights) || [])]
    .flat()
    .filter(({ id }) => !followsItem || earlier.followed?.messages.some(({ flight }) => flight === id));
  const end = Math.min(laterFrame.virtualNow, Math.max(...movingMessages.map(({ deliverAt }) => deliverAt)));
  // A command takes effect one microsecond after a step, which moves nothing.
  return end > earlier.virtualNow + 1 ? tweenUntil(end, followsItem ? ITEM_TWEEN_MS : CLUSTER_TWEEN_MS) : undefined;
}
