/** Serializes changes to the open run, so that the last of several quick requests wins. */
import { SerialQueue } from "../../base/serialQueue.ts";
import type { AppServices } from "./services.ts";

const queues = new WeakMap<AppServices, SerialQueue>();

/** Runs `change` after all earlier changes. Calling this function from inside `change` deadlocks. */
export function queueRunChange<Result>(services: AppServices, change: () => Promise<Result>): Promise<Result> {
  const queue = queues.get(services) ?? new SerialQueue();
  queues.set(services, queue);
  return queue.enqueue(change);
}

/** Cancels any run that is still being opened, then queues `change`. */
export async function preemptRunChange<Result>(services: AppServices, change: () => Promise<Result>): Promise<Result> {
  const { session, frames } = services;
  if (frames.latest?.loadProgress !== undefined) await session.cancelOpening();
  return await queueRunChange(services, change);
}
