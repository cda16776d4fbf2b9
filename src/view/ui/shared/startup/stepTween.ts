/** Moves the messages visibly when a paused run takes a step. */
import { micros } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";

const CLUSTER_TWEEN_MS = 160;
/** Long enough to follow a labelled message along a whole link. */
const ITEM_TWEEN_MS = 500;

export interface StepTween {
  readonly durationMs: number;
  /** Returns the frame to draw at this progress, from 0 to 1. */
  readonly at: (share: number) => Frame;
}

/** True if the run has moved to the followed item's next or previous step. */
function isItemStep({ followed: before }: Frame, { followed: now }: Frame): boolean {
  return now?.isAtStep === true && before?.id === now.id && Math.abs(before.stepCount - now.stepCount) === 1;
}

/** True if a step has led from one frame to the other. */
export function isStep(before: Frame, now: Frame): boolean {
  return isItemStep(before, now) || (now.stepped !== undefined && before.runHash !== now.runHash);
}

/** Returns undefined unless the frames are one event or one step apart. */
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
  if (!isStep(before, now))
    return later.counters.eventsProcessed - earlier.counters.eventsProcessed === 1
      ? moveUntil(later.virtualNow, CLUSTER_TWEEN_MS)
      : undefined;
  // A timeout may follow long after the last message, which would then only flash by.
  const isOfItem = now.stepped === undefined;
  const moving = [earlier.flights, ...((!isOfItem && earlier.shardFlights) || [])]
    .flat()
    .filter(({ id }) => !isOfItem || earlier.followed?.messages.some(({ flight }) => flight === id));
  const end = Math.min(later.virtualNow, Math.max(...moving.map(({ deliverAt }) => deliverAt)));
  // A command takes effect one microsecond after a step, which moves nothing.
  return end > earlier.virtualNow + 1 ? moveUntil(end, isOfItem ? ITEM_TWEEN_MS : CLUSTER_TWEEN_MS) : undefined;
}
