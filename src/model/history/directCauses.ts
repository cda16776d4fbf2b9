/** Finds the direct causes of a chronicle's events. `explain.ts` follows the relevant causes recursively. */
import { type Address, isReplica, type ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import { restoresReplica } from "../protocol/backups/backups.ts";
import type { Command } from "../protocol/commands.ts";
import type { ChronicleEvent, ChronicleMessage, EventId } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import type { UntargetedCommand } from "../protocol/faults/faultTable.ts";
import { isFromOtherTenure, tenureOf, type Version } from "../protocol/item.ts";
import type { MessageSummary } from "../protocol/network/messageSummary.ts";
import type { WrittenChronicle } from "./chronicleJob.ts";

export type FactOf<Kind extends ClusterEvent["fact"]["kind"]> = Extract<ClusterEvent["fact"], { readonly kind: Kind }>;

type CommandOf<Kind extends Command["kind"]> = Extract<Command, { readonly kind: Kind }>;

/** The content of `message` if it is a message of the kind `kind`; else undefined. */
export function contentOf<Kind extends MessageSummary["kind"]>(
  message: ChronicleMessage | undefined,
  kind: Kind,
): Extract<MessageSummary, { readonly kind: Kind }> | undefined {
  const content = message?.content;
  const matches = (summary: MessageSummary): summary is Extract<MessageSummary, { readonly kind: Kind }> =>
    summary.kind === kind;
  return content !== undefined && matches(content) ? content : undefined;
}

/** The first fact of the kind `kind` that `event` reported; undefined if there is no such fact. */
export function findFact<Kind extends ClusterEvent["fact"]["kind"]>(
  event: ChronicleEvent | undefined,
  kind: Kind,
): FactOf<Kind> | undefined {
  const matches = (fact: ClusterEvent["fact"]): fact is FactOf<Kind> => fact.kind === kind;
  return event?.facts.map(({ fact }) => fact).find(matches);
}

/** A chronicle with indexes for looking back in time. */
export class ChronicleIndex {
  readonly chronicle: WrittenChronicle;
  readonly #events = new Map<EventId, ChronicleEvent>();
  readonly #indexById = new Map<EventId, number>();
  readonly #messages = new Map<number, ChronicleMessage>();
  readonly #lines = new Map<Address, ChronicleEvent[]>();

  constructor(chronicle: WrittenChronicle) {
    this.chronicle = chronicle;
    for (const [index, event] of chronicle.events.entries()) {
      this.#events.set(event.id, event);
      this.#indexById.set(event.id, index);
      if (event.actor === undefined) continue;
      const line = this.#lines.get(event.actor);
      if (line === undefined) this.#lines.set(event.actor, [event]);
      else line.push(event);
    }
    for (const message of chronicle.messages) this.#messages.set(message.id, message);
  }

  /** The ids of all replicas, except those removed before the chronicle begins. */
  get replicas(): readonly ReplicaId[] {
    return this.chronicle.initialStates.flatMap(({ replicaId, hasLeft }) => (hasLeft ? [] : [replicaId]));
  }

  event(id: EventId | undefined): ChronicleEvent | undefined {
    return id === undefined ? undefined : this.#events.get(id);
  }

  message(messageId: number | undefined): ChronicleMessage | undefined {
    return messageId === undefined ? undefined : this.#messages.get(messageId);
  }

  isBefore(a: ChronicleEvent, b: ChronicleEvent): boolean {
    return (this.#indexById.get(a.id) ?? 0) < (this.#indexById.get(b.id) ?? 0);
  }

  /**
   * The last event of the replica or client `address` for which `predicate` returns true: before `limit` if that is an
   * event, up to and including `limit` if that is a point in time.
   */
  last(
    address: Address,
    limit: ChronicleEvent | Micros,
    predicate: (event: ChronicleEvent) => boolean,
  ): ChronicleEvent | undefined {
    const isEarlier = (event: ChronicleEvent) =>
      typeof limit === "number" ? event.at <= limit : this.isBefore(event, limit);
    return this.#lines.get(address)?.findLast((event) => isEarlier(event) && predicate(event));
  }

  /** State of the event's replica right before `event`; undefined if it is not known. */
  replicaStateBefore(event: ChronicleEvent) {
    if (event.actor === undefined) return undefined;
    const previousState = this.last(event.actor, event, ({ replicaState }) => replicaState !== undefined)?.replicaState;
    return (
      previousState ?? this.chronicle.initialStates.find(({ replicaId }) => replicaId === event.actor)?.replicaState
    );
  }

  /** The message that `event` processed, even if the message had to wait in the replica first; else undefined. */
  received(event: ChronicleEvent | undefined): ChronicleMessage | undefined {
    const { trigger } = event ?? {};
    if (trigger?.kind === "message") return this.message(trigger.messageId);
    const first = this.event(event?.continuesEvent);
    return first === undefined || first === event ? undefined : this.received(first);
  }

  /**
   * The last command of these kinds for which `predicate` returns true. `limit` has the same meaning as in
   * {@link last}.
   */
  lastCommand<Kind extends Command["kind"]>(
    kinds: readonly Kind[],
    limit: ChronicleEvent | Micros,
    predicate: (command: CommandOf<Kind>) => boolean,
  ): ChronicleEvent | undefined {
    const isOfKind = (command: { readonly kind: string }): command is CommandOf<Kind> =>
      kinds.some((kind) => kind === command.kind);
    return this.chronicle.events.findLast((event) => {
      const isEarlier = typeof limit === "number" ? event.at <= limit : this.isBefore(event, limit);
      if (!isEarlier) return false;
      const commandDone = findFact(event, "commandDone");
      return (
        event.trigger.kind === "command" &&
        commandDone !== undefined &&
        isOfKind(commandDone.command) &&
        predicate(commandDone.command)
      );
    });
  }

  /** The last command of these kinds to `replica`, as {@link lastCommand} finds it. A restore counts as a wipe. */
  lastFault(kinds: readonly UntargetedCommand["kind"][], replica: ReplicaId, limit: ChronicleEvent | Micros) {
    return this.lastCommand([...kinds, "restoreBackup"], limit, (command) =>
      command.kind === "restoreBackup"
        ? kinds.includes("wipe") && restoresReplica(command, replica)
        : command.replicaId === replica,
    );
  }

  /** The last restore that replaced the disk of `replica`. */
  lastRestore(replica: ReplicaId, limit: ChronicleEvent | Micros): ChronicleEvent | undefined {
    return this.lastCommand(["restoreBackup"], limit, (command) => restoresReplica(command, replica));
  }

  /** The last event up to and including `limit` in which `replica` stored `entry` in its log. */
  stored(replica: ReplicaId, entry: Version, limit: ChronicleEvent | Micros): ChronicleEvent | undefined {
    const matches = (event: ChronicleEvent) => {
      const end = event.replicaState?.lastLogVersion;
      const previousLogEnd = this.replicaStateBefore(event)?.lastLogVersion;
      if (end === undefined || previousLogEnd === undefined || end.logIndex < entry.logIndex) return false;
      if (isFromOtherTenure(end, entry) || previousLogEnd === end) return false;
      if (previousLogEnd.logIndex >= entry.logIndex && tenureOf(previousLogEnd) === tenureOf(end)) return false;
      const appendRequest = contentOf(this.received(event), "appendEntries");
      if (appendRequest === undefined) return end.term === entry.term && previousLogEnd.logIndex < entry.logIndex;
      return appendRequest.entries.some(([term, index]) => term === entry.term && index === entry.logIndex);
    };
    return typeof limit !== "number" && limit.actor === replica && matches(limit)
      ? limit
      : this.last(replica, limit, matches);
  }

  /** The last event before `limit` in which `replica` learned that entries up to `index` are committed. */
  committed(replica: ReplicaId, index: number, limit: ChronicleEvent | Micros): ChronicleEvent | undefined {
    return this.last(replica, limit, (event) => {
      const { commitIndex } = event.replicaState ?? { commitIndex: -1 };
      const previousCommitIndex = this.replicaStateBefore(event)?.commitIndex;
      return previousCommitIndex !== undefined && commitIndex >= index && previousCommitIndex < index;
    });
  }
}

/**
 * Ids of the direct causes of `event`: the event that sent its message, set its timer or began its work, or the command
 * before it; and the last earlier event of the same replica or client that reported a fact or changed its state.
 */
export function causesOf(history: ChronicleIndex, event: ChronicleEvent): readonly EventId[] {
  const causes: (EventId | undefined)[] = [history.message(flightOf(event))?.sentIn, event.continuesEvent];
  if (event.trigger.kind === "timer") causes.push(findTimerOrigin(history, event)?.id);
  if (event.trigger.kind === "told") {
    causes.push(
      history.chronicle.events.findLast((candidate) => candidate.id < 0 && history.isBefore(candidate, event))?.id,
    );
  }
  if (event.actor !== undefined)
    causes.push(history.last(event.actor, event, (candidate) => isSignificant(history, candidate))?.id);
  return [
    ...new Set(causes.filter((id) => id !== undefined && history.event(id) !== undefined && id !== event.id)),
  ].flatMap((id) => (id === undefined ? [] : [id]));
}

export function isRestore(event: ChronicleEvent): boolean {
  return findFact(event, "commandDone")?.command.kind === "restoreBackup";
}

function flightOf({ trigger }: ChronicleEvent): number | undefined {
  return trigger.kind === "message" ? trigger.messageId : undefined;
}

/** True for an event that reported a fact or changed the state of its replica. */
function isSignificant(history: ChronicleIndex, event: ChronicleEvent): boolean {
  if (event.id < 0 || event.facts.length > 0) return true;
  return event.replicaState !== undefined && history.replicaStateBefore(event) !== event.replicaState;
}

/** The event that set the timer which fired in `event`; undefined if it is not known. */
export function findTimerOrigin(history: ChronicleIndex, event: ChronicleEvent): ChronicleEvent | undefined {
  if (event.actor === undefined || event.trigger.kind !== "timer") return undefined;
  switch (event.trigger.timer) {
    case "election": {
      const setAt = history.replicaStateBefore(event)?.timerSetAt;
      const restart = isReplica(event.actor) ? history.lastFault(["restart", "wipe"], event.actor, event) : undefined;
      if (restart !== undefined && isRestore(restart) && restart.at >= (setAt ?? 0)) return restart;
      return history.last(event.actor, event, ({ at }) => at === setAt);
    }
    case "heartbeat":
      return history.last(
        event.actor,
        event,
        (candidate) =>
          (candidate.trigger.kind === "timer" && candidate.trigger.timer === "heartbeat") ||
          findFact(candidate, "becameLeader") !== undefined,
      );
    default:
      return undefined;
  }
}
