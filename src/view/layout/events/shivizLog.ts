/**
 * The run as a log for ShiViz (Beschastnikh et al. 2016, https://bestchai.bitbucket.io/shiviz/): each event has a line
 * with its host and vector clock, and a line with a description.
 */

import { type Address, nameOf } from "../../../base/ids.ts";
import type { ChronicleEvent, ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";

/** The regular expression with which ShiViz or another program can parse the log. */
export const SHIVIZ_PATTERN = "(?<host>\\S+) (?<clock>{.*})\\n(?<event>.*)";

/** Host name for commands, which come from outside the cluster. */
const OPERATOR_NAME = "operator";

type VectorClock = Map<string, number>;

function hostOf({ actor, id }: ChronicleEvent): string {
  return id < 0 || actor === undefined ? OPERATOR_NAME : nameOf(actor);
}

function merge(target: VectorClock, source: ReadonlyMap<string, number> | undefined): void {
  for (const [host, count] of source ?? []) target.set(host, Math.max(target.get(host) ?? 0, count));
}

function clockText(clock: VectorClock): string {
  const fields = [...clock].sort(([a], [b]) => (a < b ? -1 : 1)).map(([host, count]) => `"${host}":${count}`);
  return `{${fields.join(",")}}`;
}

/** Returns the description of an event as one line. `received` is the message that caused the event. */
type EventDescriber = (event: ChronicleEvent, received: ChronicleMessage | undefined) => string;

/** Writes the log part by part, and keeps only the vector clocks that later events need. */
export class ShivizWriter {
  readonly #describe: EventDescriber;
  readonly #clocks = new Map<string, VectorClock>();
  readonly #commandClocks = new Map<Address, ReadonlyMap<string, number>>();
  /** Vector clocks of the messages in flight, by message id. */
  #clocksInFlight = new Map<number, ReadonlyMap<string, number>>();
  /** The events written at the latest timestamp, to skip duplicates if the next batch starts at the same time. */
  #last: { readonly at: number; readonly ids: ReadonlySet<number> } = { at: -1, ids: new Set() };
  #count = 0;

  constructor(describer: EventDescriber) {
    this.#describe = describer;
  }

  /** Number of events written so far. */
  get count(): number {
    return this.#count;
  }

  /** Returns the lines for the next events in order of time. `messages` has all messages that they send or receive. */
  next(events: readonly ChronicleEvent[], messages: readonly ChronicleMessage[]): string {
    const byId = new Map(messages.map((message) => [message.id, message]));
    const sentBy = new Map<number | undefined, number[]>();
    for (const { id, sentIn } of messages) {
      const sentIds = sentBy.get(sentIn);
      if (sentIds === undefined) sentBy.set(sentIn, [id]);
      else sentIds.push(id);
    }
    const lines: string[] = [];
    for (const event of events) {
      if (event.at === this.#last.at && this.#last.ids.has(event.id)) continue;
      const received = event.trigger.kind === "message" ? byId.get(event.trigger.messageId) : undefined;
      const stamp = this.#stamp(event, received);
      for (const id of sentBy.get(event.id) ?? []) this.#clocksInFlight.set(id, stamp);
      lines.push(`${hostOf(event)} ${clockText(stamp)}`, this.#describe(event, received).replaceAll("\n", " "));
      this.#count += 1;
    }
    this.#dropFinishedClocks(events, byId);
    return lines.length === 0 ? "" : `${lines.join("\n")}\n`;
  }

  #stamp(event: ChronicleEvent, received: ChronicleMessage | undefined): VectorClock {
    const host = hostOf(event);
    const clock = this.#clocks.get(host) ?? new Map<string, number>();
    this.#clocks.set(host, clock);
    if (received !== undefined) merge(clock, this.#clocksInFlight.get(received.id));
    if (event.actor !== undefined && event.id > 0) {
      merge(clock, this.#commandClocks.get(event.actor));
      this.#commandClocks.delete(event.actor);
    }
    clock.set(host, (clock.get(host) ?? 0) + 1);
    const stamp = new Map(clock);
    if (event.id < 0 && event.actor !== undefined) this.#commandClocks.set(event.actor, stamp);
    return stamp;
  }

  /** Removes the clocks of messages that have arrived or were lost. */
  #dropFinishedClocks(events: readonly ChronicleEvent[], byId: ReadonlyMap<number, ChronicleMessage>): void {
    const at = events.at(-1)?.at;
    if (at === undefined) return;
    this.#last = { at, ids: new Set(events.filter((event) => event.at === at).map(({ id }) => id)) };
    const isInFlight = (id: number) => {
      const message = byId.get(id);
      if (message === undefined) return true;
      return message.lost === undefined && (message.arrivedIn === undefined || message.arrivesAt >= at);
    };
    this.#clocksInFlight = new Map([...this.#clocksInFlight].filter(([id]) => isInFlight(id)));
  }
}
