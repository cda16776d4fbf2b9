/** Finds the events in which a busy, paused or slow replica finishes earlier work, by the length of its queues. */
import type { EventId } from "../protocol/events/chronicle.ts";
import type { TimerKind } from "../protocol/replication/step.ts";

interface Queues {
  readonly inbox: readonly unknown[];
  readonly deferred: readonly object[];
}

export class DeferredWorkTracker {
  /** Events whose inputs wait in the replica, in order; undefined for an event from before the replica was observed. */
  readonly #inbox: (EventId | undefined)[];
  /** Events whose effects wait in the replica, in order of release, each with the object that holds these effects. */
  #deferred: { readonly work: object; readonly event: EventId | undefined }[];

  constructor({ inbox, deferred }: Queues = { inbox: [], deferred: [] }) {
    this.#inbox = inbox.map(() => undefined);
    this.#deferred = deferred.map((work) => ({ work, event: undefined }));
  }

  /** Notes that the replica has processed `event`. Returns the earlier event whose work it finishes, or undefined. */
  recordEvent(event: EventId, timer: TimerKind | undefined, { inbox, deferred }: Queues): EventId | undefined {
    const finishedEvent = this.#finishedEventOf(timer);
    if (timer === undefined && inbox.length > this.#inbox.length) this.#inbox.push(event);
    while (this.#inbox.length > inbox.length) this.#inbox.shift();
    // Effects that have to wait once more still belong to the event that caused them.
    const startEvent = timer === "work" || timer === "release" ? finishedEvent : event;
    const previous = this.#deferred;
    // After a pause the replica keeps new objects for the same effects, in the same order.
    const isSameLength = previous.length === deferred.length;
    this.#deferred = deferred.map((work, index) => {
      const existing = previous.find((entry) => entry.work === work) ?? (isSameLength ? previous[index] : undefined);
      return { work, event: existing === undefined ? startEvent : existing.event };
    });
    return finishedEvent;
  }

  #finishedEventOf(timer: TimerKind | undefined): EventId | undefined {
    if (timer === "work") return this.#inbox.shift();
    return timer === "release" ? this.#deferred.shift()?.event : undefined;
  }
}
