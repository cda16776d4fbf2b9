/** Moves the messages visibly when a paused run takes a step. */
import { micros } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";

const CLUSTER_TWEEN_MS = 160;
/** Long enough to follow a labelled message along a whole link. */
const ITEM_TWEEN_MS = 500;

export interface StepTween {
  readonly durationMs: number;
  /** Returns the frame to draw at this progress, from 0 to 1. */
  readonly frameAt: (progress: number) => Frame;
}

/** True if the run has moved to the followed item's next or previous step. */
function isItemStep({ followedItem: previous }: Frame, { followedItem: current }: Frame): boolean {
  return (
    current?.isAtStep === true && previous?.id === current.id && Math.abs(previous.stepCount - current.stepCount) === 1
  );
}

export function isStepBetween(previous: Frame, current: Frame): boolean {
  return isItemStep(previous, current) || (current.stepOutcome !== undefined && previous.runHash !== current.runHash);
}

/** Returns undefined unless the frames are one event or one step apart. */
export function createStepTween(previous: Frame | undefined, current: Frame): StepTween | undefined {
  if (previous === undefined || previous.runId !== current.runId || previous.isPlaying || current.isPlaying)
    return undefined;
  if (previous.extent.branch !== current.extent.branch || previous.virtualNow === current.virtualNow) return undefined;
  if (previous.preview !== current.preview) return undefined;
  // Only the earlier frame has every message that is in flight between the two.
  const [earlier, laterFrame] = previous.virtualNow < current.virtualNow ? [previous, current] : [current, previous];
  const tweenUntil = (end: number, durationMs: number): StepTween => ({
    durationMs,
    frameAt: (progress) => {
      const elapsed = (end - earlier.virtualNow) * (earlier === previous ? progress : 1 - progress);
      return { ...earlier, extent: current.extent, virtualNow: micros(Math.round(earlier.virtualNow + elapsed)) };
    },
  });
  if (!isStepBetween(previous, current))
    return laterFrame.counters.eventsProcessed - earlier.counters.eventsProcessed === 1
      ? tweenUntil(laterFrame.virtualNow, CLUSTER_TWEEN_MS)
      : undefined;
  // A timeout may follow long after the last message, which would then only flash by.
  const followsItem = current.stepOutcome === undefined;
  const movingMessages = [earlier.flights, ...((!followsItem && earlier.shardFlights) || [])]
    .flat()
    .filter(({ id }) => !followsItem || earlier.followedItem?.messages.some(({ messageId }) => messageId === id));
  const end = Math.min(laterFrame.virtualNow, Math.max(...movingMessages.map(({ deliverAt }) => deliverAt)));
  // A command takes effect one microsecond after a step, which moves nothing.
  return end > earlier.virtualNow + 1 ? tweenUntil(end, followsItem ? ITEM_TWEEN_MS : CLUSTER_TWEEN_MS) : undefined;
}
