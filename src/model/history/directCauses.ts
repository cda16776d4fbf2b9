/** Finds the direct causes of a chronicle's events. `explain.ts` follows the relevant causes recursively. */
import { type Address, isReplica, type ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import { restoresReplica } from "../protocol/backups/backups.ts";
import type { Command } from "../protocol/commands.ts";
import type { ChronicleEvent, ChronicleMessage, EventId } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import type { UntargetedCommand } from "../protocol/faults/faultTable.ts";
import type { MessageSummary } from "../protocol/network/messageSummary.ts";
import type { WrittenChronicle } from "./chronicleJob.ts";

export type FactOf<Kind extends ClusterEvent["fact"]["kind"]> = Extract<ClusterEvent["fact"], { readonly kind: Kind }>;

type CommandOf<Kind extends Command["kind"]> = Extract<Command, { readonly kind: Kind }>;

/** Place of an entry in the log, which is the same on all replicas that have the entry. */
interface EntryPlace {
  readonly term: number;
  readonly logIndex: number;
}

/** The content of `message` if it is a message of the kind `kind`; else undefined. */
export function contentOf<Kind extends MessageSummary["kind"]>(
  message: ChronicleMessage | undefined,
  kind: Kind,
): Extract<MessageSummary, { readonly kind: Kind }> | undefined {
  const content = message?.content;
  const isIt = (known: MessageSummary): known is Extract<MessageSummary, { readonly kind: Kind }> =>
    known.kind === kind;
  return content !== undefined && isIt(content) ? content : undefined;
}

/** The first fact of the kind `kind` that `event` reported; undefined if there is no such fact. */
export function factOf<Kind extends ClusterEvent["fact"]["kind"]>(
  event: ChronicleEvent | undefined,
  kind: Kind,
): FactOf<Kind> | undefined {
  const isIt = (fact: ClusterEvent["fact"]): fact is FactOf<Kind> => fact.kind === kind;
  return event?.facts.map(({ fact }) => fact).find(isIt);
}

/** A chronicle with indexes for looking back in time. */
export class ChronicleIndex {
  readonly chronicle: WrittenChronicle;
  readonly #events = new Map<EventId, ChronicleEvent>();
  readonly #places = new Map<EventId, number>();
  readonly #messages = new Map<number, ChronicleMessage>();
  readonly #lines = new Map<Address, ChronicleEvent[]>();

  constructor(chronicle: WrittenChronicle) {
    this.chronicle = chronicle;
    for (const [place, event] of chronicle.events.entries()) {
      this.#events.set(event.id, event);
      this.#places.set(event.id, place);
      if (event.who === undefined) continue;
      const line = this.#lines.get(event.who);
      if (line === undefined) this.#lines.set(event.who, [event]);
      else line.push(event);
    }
    for (const message of chronicle.messages) this.#messages.set(message.id, message);
  }

  /** The ids of all replicas, except those removed before the chronicle begins. */
  get replicas(): readonly ReplicaId[] {
    return this.chronicle.beginning.flatMap(({ replicaId, hasLeft }) => (hasLeft ? [] : [replicaId]));
  }

  event(id: EventId | undefined): ChronicleEvent | undefined {
    return id === undefined ? undefined : this.#events.get(id);
  }

  message(flight: number | undefined): ChronicleMessage | undefined {
    return flight === undefined ? undefined : this.#messages.get(flight);
  }

  /** True if the event `a` happened before the event `b`. */
  isBefore(a: ChronicleEvent, b: ChronicleEvent): boolean {
    return (this.#places.get(a.id) ?? 0) < (this.#places.get(b.id) ?? 0);
  }

  /**
   * The last event of the replica or client `who` for which `holds` returns true: before `than` if that is an event, up
   * to and including `than` if that is a point in time.
   */
  last(
    who: Address,
    than: ChronicleEvent | Micros,
    holds: (event: ChronicleEvent) => boolean,
  ): ChronicleEvent | undefined {
    const isEarlier = (event: ChronicleEvent) =>
      typeof than === "number" ? event.at <= than : this.isBefore(event, than);
    return this.#lines.get(who)?.findLast((event) => isEarlier(event) && holds(event));
  }

  /** The last event of the same replica or client before `event`. */
  previous(event: ChronicleEvent): ChronicleEvent | undefined {
    return event.who === undefined ? undefined : this.last(event.who, event, () => true);
  }

  /** State of the event's replica right before `event`; undefined if it is not known. */
  standingBefore(event: ChronicleEvent) {
    if (event.who === undefined) return undefined;
    const before = this.last(event.who, event, ({ standing }) => standing !== undefined)?.standing;
    return before ?? this.chronicle.beginning.find(({ replicaId }) => replicaId === event.who)?.standing;
  }

  /** The message that `event` processed, even if the message had to wait in the replica first; else undefined. */
  received(event: ChronicleEvent | undefined): ChronicleMessage | undefined {
    const { trigger } = event ?? {};
    if (trigger?.kind === "message") return this.message(trigger.flight);
    const first = this.event(event?.continues);
    return first === undefined || first === event ? undefined : this.received(first);
  }

  /** The last command of these kinds for which `holds` returns true. `than` has the same meaning as in {@link last}. */
  lastCommand<Kind extends Command["kind"]>(
    kinds: readonly Kind[],
    than: ChronicleEvent | Micros,
    holds: (command: CommandOf<Kind>) => boolean,
  ): ChronicleEvent | undefined {
    const isOne = (command: { readonly kind: string }): command is CommandOf<Kind> =>
      kinds.some((kind) => kind === command.kind);
    return this.chronicle.events.findLast((event) => {
      const isEarlier = typeof than === "number" ? event.at <= than : this.isBefore(event, than);
      if (!isEarlier) return false;
      const done = factOf(event, "commandDone");
      return event.trigger.kind === "command" && done !== undefined && isOne(done.command) && holds(done.command);
    });
  }

  /** The last command of these kinds to `who`, as {@link lastCommand} finds it. A restore counts as a wipe. */
  lastFault(kinds: readonly UntargetedCommand["kind"][], who: ReplicaId, than: ChronicleEvent | Micros) {
    return this.lastCommand([...kinds, "restoreBackup"], than, (command) =>
      command.kind === "restoreBackup"
        ? kinds.includes("wipe") && restoresReplica(command, who)
        : command.replicaId === who,
    );
  }

  /** The last restore that replaced the disk of the replica `who`. */
  lastRestore(who: ReplicaId, than: ChronicleEvent | Micros): ChronicleEvent | undefined {
    return this.lastCommand(["restoreBackup"], than, (command) => restoresReplica(command, who));
  }

  /** The last event up to and including `than` in which the replica `who` stored `entry` in its log. */
  stored(who: ReplicaId, entry: EntryPlace, than: ChronicleEvent | Micros): ChronicleEvent | undefined {
    const isIt = (event: ChronicleEvent) => {
      const end = event.standing?.logEnd;
      const before = this.standingBefore(event)?.logEnd;
      if (end === undefined || before === undefined || end.logIndex < entry.logIndex) return false;
      if (before === end || (before.logIndex >= entry.logIndex && before.term === end.term)) return false;
      const sent = contentOf(this.received(event), "appendEntries");
      if (sent === undefined) return end.term === entry.term && before.logIndex < entry.logIndex;
      return sent.entries.some(([term, index]) => term === entry.term && index === entry.logIndex);
    };
    return typeof than !== "number" && than.who === who && isIt(than) ? than : this.last(who, than, isIt);
  }

  /** The last event before `than` in which the replica `who` learned that entries up to `index` are committed. */
  committed(who: ReplicaId, index: number, than: ChronicleEvent | Micros): ChronicleEvent | undefined {
    return this.last(who, than, (event) => {
      const { commitIndex } = event.standing ?? { commitIndex: -1 };
      const before = this.standingBefore(event)?.commitIndex;
      return before !== undefined && commitIndex >= index && before < index;
    });
  }
}

/**
 * Ids of the direct causes of `event`: the event that sent its message, set its timer or began its work, or the command
 * before it; and the last earlier event of the same replica or client that reported a fact or changed its state.
 */
export function causesOf(past: ChronicleIndex, event: ChronicleEvent): readonly EventId[] {
  const causes: (EventId | undefined)[] = [past.message(flightOf(event))?.sentIn, event.continues];
  if (event.trigger.kind === "timer") causes.push(findTimerOrigin(past, event)?.id);
  if (event.trigger.kind === "told") {
    causes.push(past.chronicle.events.findLast((other) => other.id < 0 && past.isBefore(other, event))?.id);
  }
  if (event.who !== undefined) causes.push(past.last(event.who, event, (other) => isSignificant(past, other))?.id);
  return [
    ...new Set(causes.filter((id) => id !== undefined && past.event(id) !== undefined && id !== event.id)),
  ].flatMap((id) => (id === undefined ? [] : [id]));
}

export function isRestore(event: ChronicleEvent): boolean {
  return factOf(event, "commandDone")?.command.kind === "restoreBackup";
}

function flightOf({ trigger }: ChronicleEvent): number | undefined {
  return trigger.kind === "message" ? trigger.flight : undefined;
}

/** True for an event that reported a fact or changed the state of its replica. */
function isSignificant(past: ChronicleIndex, event: ChronicleEvent): boolean {
  if (event.id < 0 || event.facts.length > 0) return true;
  return event.standing !== undefined && past.standingBefore(event) !== event.standing;
}

/** The event that set the timer which fired in `event`; undefined if it is not known. */
export function findTimerOrigin(past: ChronicleIndex, event: ChronicleEvent): ChronicleEvent | undefined {
  if (event.who === undefined || event.trigger.kind !== "timer") return undefined;
  switch (event.trigger.timer) {
    case "election": {
      const setAt = past.standingBefore(event)?.timerSetAt;
      const restart = isReplica(event.who) ? past.lastFault(["restart", "wipe"], event.who, event) : undefined;
      if (restart !== undefined && isRestore(restart) && restart.at >= (setAt ?? 0)) return restart;
      return past.last(event.who, event, ({ at }) => at === setAt);
    }
    case "heartbeat":
      return past.last(
        event.who,
        event,
        (other) =>
          (other.trigger.kind === "timer" && other.trigger.timer === "heartbeat") ||
          factOf(other, "becameLeader") !== undefined,
      );
    default:
      return undefined;
  }
}
