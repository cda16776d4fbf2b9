/**
 * Records every client invocation and completion for a linearizability checker. Each client has several
 * logical processes with one operation each, and a process is retired after an unknown outcome. A leader deduplicates
 * retries, so they count as one operation. In leaderless mode, every attempt is a separate operation.
 */
import type { ClientId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ClientRecord } from "../cluster/world.ts";
import type { ClientEvent } from "../protocol/events.ts";
import { isInitialVersion, type Version, type WriteOperation } from "../protocol/item.ts";
import { type DiskChange, partsOfRequest, type Snapshot } from "../protocol/log.ts";
import type { Message } from "../protocol/messages.ts";
import type { Observer } from "./combineObservers.ts";

type Outcome = "ok" | "fail" | "info";

/** The start or the outcome of an operation. */
export interface OperationEvent {
  readonly client: ClientId;
  readonly type: "invoke" | Outcome;
  readonly time: Micros;
  readonly operation: PendingOperation;
  /** The name of the value that was written or read, or the ids that a search found. */
  readonly value: unknown;
  /** The request of an invocation, or the reply to a read. */
  readonly message: Message | undefined;
}

export interface OperationListener {
  event(event: OperationEvent): void;
  /** Called at a restore, once every open operation has ended. The restored values count as "initial" from then on. */
  restored(snapshot: Snapshot): void;
  /** Called for every acknowledgement of the write `name`, even after its outcome was reported as unknown. */
  acknowledged?(name: string, at: Micros): void;
}

/** Both events of an operation refer to the same object. */
export interface PendingOperation {
  readonly process: number;
  /** Name of the written value; undefined for reads. */
  readonly name: string | undefined;
  readonly f: string;
  readonly id: string | null;
  readonly value: string | null;
}

/** The processes of one client. It needs a process for each operation that is open at the same time. */
interface ClientProcesses {
  /** Numbers of the free processes, the smallest first. */
  readonly free: number[];
  next: number;
  readonly open: Map<number, PendingOperation>;
}

/** The unique name of a write, which reads of its value show too. `time` is the number of the attempt, from 1. */
function writeName(requestId: number, time = 1): string {
  const { client, count } = partsOfRequest(requestId);
  const name = `w${client}-${count}`;
  return time === 1 ? name : `${name}-${time}`;
}

/** A unique text for a version. In a leaderless cluster only the stamp tells two versions apart. */
function versionKey({ term, logIndex, stamp }: Version): string {
  if (stamp === undefined) return `${term}.${logIndex}`;
  return `${stamp.at}.${stamp.coordinator}.${stamp.life}.${stamp.count}`;
}

/** The attempts at one write request, in a cluster where each attempt is a write of its own. */
interface WriteAttempts {
  count: number;
  /** Names of writes that have not produced a version yet, the newest last. */
  readonly unmade: string[];
}

export class OperationRecorder {
  readonly #listener: OperationListener;
  readonly #clients = new Map<ClientId, ClientProcesses>();
  /** Names of writes, by the version that each made. */
  readonly #writeOf = new Map<string, string>();
  readonly #attempts = new Map<number, WriteAttempts>();
  /** Detects resent writes for `#repeated`. Their failure is inconclusive, because the duplicate may still succeed. */
  readonly #sent = new WeakSet<Message>();
  readonly #repeated = new Set<number>();

  constructor(listener: OperationListener) {
    this.#listener = listener;
  }

  readonly observer: Observer = {
    replica: (_, { effects }) => {
      for (const effect of effects) {
        if (effect.kind !== "persist") continue;
        for (const { version, requestId } of writtenBy(effect.change)) {
          if (requestId !== 0) this.#writerOf(version, requestId);
        }
      }
    },
    client: (id, record) => this.#client(id, record),
    restored: (snapshot, at) => this.#restart(snapshot, at),
    sent: ({ message }) => {
      if (message.kind !== "writeRequest") return;
      if (this.#sent.has(message)) this.#repeated.add(message.requestId);
      this.#sent.add(message);
    },
  };

  #client(client: ClientId, { at, input, effects }: ClientRecord): void {
    for (const effect of effects) {
      if (effect.kind === "send") {
        if (input.kind === "ask" || (input.kind === "retry" && isIndependentAttempt(effect.message))) {
          this.#invoke(client, at, effect.message);
        }
      } else this.#ended(client, at, effect.event, input.kind === "message" ? input.message : undefined);
    }
  }

  #restart(snapshot: Snapshot, at: Micros): void {
    for (const [client, { open }] of this.#clients)
      for (const [requestId, { name }] of [...open])
        this.#close(client, at, requestId, name === undefined ? "fail" : "info");
    this.#writeOf.clear();
    for (const { version } of snapshot.items) this.#writeOf.set(versionKey(version), "initial");
    this.#listener.restored(snapshot);
  }

  #slotsOf(client: ClientId): ClientProcesses {
    let slots = this.#clients.get(client);
    if (slots === undefined) {
      slots = { free: [], next: 0, open: new Map() };
      this.#clients.set(client, slots);
    }
    return slots;
  }

  /**
   * Names the write that produced `version`. For a retried request, picks the latest attempt without a version. This is
   * safe even if an earlier attempt produced it, since that took effect just as late and wrote the same value.
   */
  #writerOf(version: Version, requestId: number): string {
    const key = versionKey(version);
    const known = this.#writeOf.get(key);
    if (known !== undefined) return known;
    const name = this.#attempts.get(requestId)?.unmade.pop() ?? writeName(requestId);
    this.#writeOf.set(key, name);
    return name;
  }

  #nextName(message: Message & { readonly kind: "writeRequest" }): string {
    const { requestId } = message;
    if (!isIndependentAttempt(message)) return writeName(requestId);
    const attempts = this.#attempts.get(requestId) ?? { count: 0, unmade: [] };
    this.#attempts.set(requestId, attempts);
    attempts.count += 1;
    const name = writeName(requestId, attempts.count);
    attempts.unmade.push(name);
    return name;
  }

  #invoke(client: ClientId, at: Micros, message: Message): void {
    if (message.kind !== "writeRequest" && message.kind !== "readRequest") return;
    const slots = this.#slotsOf(client);
    const process = slots.free.shift() ?? slots.next;
    if (process === slots.next) slots.next += 1;
    const { requestId } = message;
    const operation =
      message.kind === "writeRequest"
        ? toWriteOperation(message.operation, this.#nextName(message))
        : toReadOperation(message);
    const open = { process, ...operation };
    slots.open.set(requestId, open);
    this.#listener.event({ client, type: "invoke", time: at, operation: open, value: open.value, message });
  }

  #ended(client: ClientId, at: Micros, event: ClientEvent, heard: Message | undefined): void {
    switch (event.kind) {
      case "writeAcknowledged": {
        // This may be the answer to an earlier attempt. The outcome of the current attempt is then unknown.
        // With a leader, the version does not identify a write: a cluster that lost its disks reuses terms and indexes.
        const made = this.#attempts.has(event.requestId)
          ? this.#writerOf(event.version, event.requestId)
          : writeName(event.requestId);
        const isThis = this.#slotsOf(client).open.get(event.requestId)?.name === made;
        this.#close(client, at, event.requestId, isThis ? "ok" : "info");
        this.#listener.acknowledged?.(made, at);
        break;
      }
      case "writeFailed":
        this.#close(client, at, event.requestId, this.#repeated.has(event.requestId) ? "info" : "fail");
        break;
      case "writeUnknown":
        this.#close(client, at, event.requestId, "info");
        break;
      case "unanswered":
        // A read without an answer has changed nothing, so it counts as failed.
        this.#close(client, at, event.requestId, "fail");
        break;
      case "answered":
        this.#close(client, at, event.requestId, "ok", heard);
        break;
      default:
    }
  }

  /** The result of a read: the name of the write that made the item, the ids of the items found, or null. */
  #readResult(message: Message): unknown {
    if (message.kind !== "clientReply" || message.answer.kind !== "answered") return null;
    const { answer } = message.answer;
    if (answer.kind === "neighbours") return answer.neighbours.map((neighbour) => neighbour.id);
    if (answer.item === undefined) return null;
    const { version } = answer.item;
    return isInitialVersion(version) ? "initial" : (this.#writeOf.get(versionKey(version)) ?? versionKey(version));
  }

  #close(client: ClientId, at: Micros, requestId: number, type: Outcome, reply?: Message): void {
    const slots = this.#slotsOf(client);
    const open = slots.open.get(requestId);
    // This is a late answer to an operation whose outcome counted as unknown. Its process has ended.
    if (open === undefined) return;
    slots.open.delete(requestId);
    this.#repeated.delete(requestId);
    if (type !== "info") {
      slots.free.push(open.process);
      slots.free.sort((a, b) => a - b);
    }
    const value = reply === undefined ? open.value : this.#readResult(reply);
    this.#listener.event({ client, type, time: at, operation: open, value, message: reply });
  }
}

function writtenBy(change: DiskChange): readonly { readonly version: Version; readonly requestId: number }[] {
  switch (change.kind) {
    case "append":
      return change.entries.map(({ term, index: logIndex, requestId }) => ({ version: { term, logIndex }, requestId }));
    case "versions":
      return change.held;
    default:
      return [];
  }
}

/** True if each attempt is a write of its own: leaderless replicas do not recognise repeated requests. */
function isIndependentAttempt(message: Message): boolean {
  return message.kind === "writeRequest" && message.waits !== undefined;
}

function toWriteOperation(operation: WriteOperation, name: string): Omit<PendingOperation, "process"> {
  return { name, f: operation.kind, id: operation.id, value: operation.kind === "put" ? name : null };
}

function toReadOperation(message: Extract<Message, { kind: "readRequest" }>): Omit<PendingOperation, "process"> {
  const { question } = message;
  return question.kind === "get"
    ? { name: undefined, f: "get", id: question.id, value: null }
    : { name: undefined, f: "search", id: null, value: null };
}
