/** Splits a long replay into short slices, so that the worker can still deliver frames. */
import { throttleCheck } from "../model/cluster/run.ts";
import { type RealClock, yieldToOtherTasks } from "./realClock.ts";

/** Wall-clock budget for one slice of work. It is shorter than an animation frame. */
const SLICE_MS = 6;
const EVENTS_PER_CLOCK_CHECK = 32;

/** Calls `advance` until it returns true, yielding to other tasks between slices. */
export async function advanceInSlices(
  clock: RealClock,
  advance: (shouldStop: () => boolean) => boolean,
): Promise<void> {
  let end = clock.now() + SLICE_MS;
  const shouldStop = throttleCheck(() => clock.now() >= end, EVENTS_PER_CLOCK_CHECK);
  while (!advance(shouldStop)) {
    await yieldToOtherTasks(clock);
    end = clock.now() + SLICE_MS;
  }
}
