/** Keeps the latest steps of an item, and what has become of their messages. */
import { assertDefined } from "../../../base/assert.ts";
import { keepIfEqual } from "../../../base/equality.ts";
import { type Micros, NEVER } from "../../../base/units.ts";
import type { InFlightMessage, LostMessage } from "../../cluster/world.ts";
import type { ItemMessage } from "../../protocol/following/followedItem.ts";
import type {
  ItemSteps,
  ItemStepsQuestion,
  RecordedItemMessage,
  RecordedItemStep,
} from "../../protocol/following/itemSteps.ts";
import { termOf } from "../../protocol/network/messages.ts";
import { MAX_REMEMBERED_STEPS } from "./itemTrace.ts";

type Flight = InFlightMessage | LostMessage;

function listMessages({ step }: RecordedItemStep): readonly ItemMessage[] {
  return step.kind === "fault" ? [] : [step.received ?? [], step.sent].flat();
}

export class StepLog {
  readonly #steps: RecordedItemStep[];
  readonly #messages: Map<number, RecordedItemMessage>;

  /** Entries never change, so a copy shares them with `original`. */
  constructor(original?: StepLog) {
    this.#steps = original === undefined ? [] : [...original.#steps];
    this.#messages = new Map(original === undefined ? [] : original.#messages);
  }

  /** `flights` has the messages that the step's event received and sent. */
  append(recorded: RecordedItemStep, flights: readonly Flight[]): void {
    for (const message of listMessages(recorded)) {
      const flight = assertDefined(
        flights.findLast(({ id }) => id === message.messageId),
        "a step's message",
      );
      const { sentAt, deliverAt: arrivesAt } = flight;
      const hasArrived = recorded.step.kind !== "fault" && message === recorded.step.received;
      const lostAt = "lostAt" in flight ? flight.lostAt : undefined;
      this.#messages.set(flight.id, { message, term: termOf(flight.message), sentAt, arrivesAt, hasArrived, lostAt });
    }
    const copies = keepIfEqual(this.#steps.at(-1)?.copies ?? [], recorded.copies);
    if (this.#steps.push({ ...recorded, copies }) <= MAX_REMEMBERED_STEPS) return;
    for (const { messageId } of this.#steps.splice(0, 1).flatMap(listMessages))
      if (!this.#steps.some(({ step }) => step.kind !== "fault" && step.received?.messageId === messageId))
        this.#messages.delete(messageId);
  }

  /** Notes that a message was delayed, was lost or has arrived. */
  update(flight: Flight, hasArrived: boolean): void {
    const recorded = this.#messages.get(flight.id);
    if (recorded === undefined) return;
    const lostAt = "lostAt" in flight ? flight.lostAt : undefined;
    this.#messages.set(flight.id, { ...recorded, arrivesAt: flight.deliverAt, hasArrived, lostAt });
  }

  list({ limit, until = NEVER }: ItemStepsQuestion, now: Micros): Omit<ItemSteps, "status"> {
    const end = this.#steps.findLastIndex(({ at }) => at <= until) + 1;
    const start = Math.max(0, end - limit);
    const steps = this.#steps.slice(start, end);
    const messageIds = new Set(steps.flatMap(listMessages).map(({ messageId }) => messageId));
    const messages = [...messageIds].map((id) => {
      const recorded = assertDefined(this.#messages.get(id), "a step's message");
      // The network decides on a loss before the message reaches the place where it is lost.
      return (recorded.lostAt ?? now) > now ? { ...recorded, lostAt: undefined } : recorded;
    });
    return { now, steps, messages, hasEarlier: start > 0, hasLater: end < this.#steps.length };
  }
}
