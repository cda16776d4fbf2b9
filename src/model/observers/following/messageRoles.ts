/** Decides whether a message concerns the traced item, and what it says about it. */
import { type Address, isReplica, slotOf } from "../../../base/ids.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { InFlightMessage } from "../../cluster/world.ts";
import type { MessageRole } from "../../protocol/following/followedItem.ts";
import type { SendReason, StoredVersion } from "../../protocol/leaderless/leaderless.ts";
import type { AppendEntries, StoreAnswer } from "../../protocol/network/messages.ts";
import { termAt } from "../../replica/log.ts";
import { type ItemTrace, type ReplicaTrace, setBounded } from "./itemTrace.ts";
import {
  isAt,
  isEntryOf,
  resolveEntry,
  resolveItem,
  resolveRequest,
  resolveStored,
  type VersionRecord,
} from "./versionRecords.ts";

interface Meaning {
  readonly role: MessageRole;
  /** Newest first. */
  readonly records: readonly VersionRecord[];
  /** Tells apart equal messages that belong to different operations. */
  readonly topic?: number | string;
  readonly needsCommit?: boolean;
}

const ROLE_OF_REASON: Readonly<Record<SendReason, MessageRole>> = {
  write: "copy",
  repair: "repair",
  letter: "hint",
  antiEntropy: "antiEntropy",
};

export function findReplicaTrace({ replicas }: ItemTrace, address: Address): ReplicaTrace | undefined {
  return isReplica(address) ? replicas.get(address) : undefined;
}

function meaningIfAny(role: MessageRole, oldestFirst: readonly VersionRecord[]): Meaning | undefined {
  return oldestFirst.length === 0 ? undefined : { role, records: oldestFirst.toReversed() };
}

function resolveAnswer({ records }: ItemTrace, answer: StoreAnswer): readonly VersionRecord[] {
  if (answer.kind !== "item" || answer.item === undefined) return [];
  return [...new Set([answer.item, ...(answer.siblings ?? [])].map((item) => resolveItem(records, item)))];
}

function resolveVersions({ id, records }: ItemTrace, versions: readonly StoredVersion[]): readonly VersionRecord[] {
  return versions.filter((stored) => stored.id === id).map((stored) => resolveStored(records, stored));
}

/** Even without the item, the leader's entries may remove it from a log, and a heartbeat may commit it. */
function explainAppend(
  trace: ItemTrace,
  { replicas }: ClusterView,
  { from, to }: InFlightMessage,
  { entries, leaderCommit, prevLogIndex }: AppendEntries,
): Meaning | undefined {
  const itemEntries = entries.filter((entry) => isEntryOf(trace.id, entry));
  if (itemEntries.length > 0) {
    const records = itemEntries.map((entry) => resolveEntry(trace.records, entry)).reverse();
    return { role: "copy", records, needsCommit: itemEntries.some(({ index }) => index > leaderCommit) };
  }
  const follower = findReplicaTrace(trace, to);
  const log = isReplica(to) ? replicas[slotOf(to)]?.disk : undefined;
  if (follower === undefined || log === undefined || follower.disk.copy.isStopped) return undefined;
  const conflict = entries.find(({ index, term }) => (termAt(log, index) ?? term) !== term);
  const conflictingWrite = conflict && follower.disk.entries.findLast(({ index }) => index >= conflict.index);
  if (conflictingWrite !== undefined) return { role: "rollback", records: [conflictingWrite.record] };
  const upTo = Math.min(leaderCommit, prevLogIndex);
  const committed = findReplicaTrace(trace, from)?.disk.entries.findLast(({ index }) => index <= upTo);
  if (committed === undefined || committed.index <= follower.lastApplied) return undefined;
  const { record } = committed;
  const isOnItsWay = [...trace.flights.values()].some(
    ({ message, records, needsCommit }) => message.to === to && needsCommit && records.includes(record),
  );
  return isOnItsWay || follower.disk.copy.logged.includes(record.version)
    ? meaningIfAny("commit", [record])
    : undefined;
}

/** Also notes a request between replicas, because its reply does not name the item. */
export function explainMessage(trace: ItemTrace, cluster: ClusterView, flight: InFlightMessage): Meaning | undefined {
  const { id, records, questions } = trace;
  const { from, to, message } = flight;
  const trackQuestion = (topic: string, meaning: Meaning = { role: "read", records: [], topic }): Meaning => {
    setBounded(questions, `${from} ${to} ${topic}`, meaning.records);
    return meaning;
  };
  const findQuestion = (topic: string): readonly VersionRecord[] | undefined => questions.get(`${to} ${from} ${topic}`);
  const answer = (topic: string, list: () => readonly VersionRecord[]): Meaning | undefined =>
    findQuestion(topic) && { role: "answer", records: list(), topic };
  switch (message.kind) {
    case "writeRequest":
    case "readRequest":
    case "clientReply": {
      const { requestId: topic } = message;
      const operation = trace.operations.get(topic)?.operation;
      if (operation === undefined) return undefined;
      const writtenRecords =
        operation.kind === "write" ? [resolveRequest(records, topic, operation.version.payload)] : [];
      if (message.kind !== "clientReply") return { role: operation.kind, records: writtenRecords, topic };
      return message.answer.kind === "answered"
        ? { role: "answer", records: resolveAnswer(trace, message.answer.answer), topic }
        : { role: message.answer.kind, records: writtenRecords, topic };
    }
    case "appendEntries":
      return explainAppend(trace, cluster, flight, message);
    case "appendReply": {
      const confirmedWrite = findReplicaTrace(trace, from)?.unconfirmed.findLast(
        ({ index }) => index <= message.matchIndex,
      );
      return message.success && confirmedWrite ? meaningIfAny("stored", [confirmedWrite.record]) : undefined;
    }
    case "installSnapshot": {
      const item = message.items.find((candidate) => candidate.id === id);
      return item && meaningIfAny("snapshot", [resolveItem(records, item)]);
    }
    case "readProbe":
    case "readWait":
      return message.question.kind === "get" && message.question.id === id
        ? trackQuestion(`${message.kind} ${message.readId}`)
        : undefined;
    case "readProbeReply":
      return answer(`readProbe ${message.readId}`, () => resolveAnswer(trace, message.result.answer));
    case "readWaitReply":
      return answer(`readWait ${message.readId}`, () => resolveAnswer(trace, message.answer));
    case "store": {
      const meaning = meaningIfAny(ROLE_OF_REASON[message.reason], resolveVersions(trace, message.versions));
      // Nobody waits for the confirmations of anti-entropy, which do not have numbers of their own.
      if (meaning === undefined || message.reason === "antiEntropy") return meaning;
      return trackQuestion(`store ${message.operation}`, meaning);
    }
    case "stored": {
      const stored = findQuestion(`store ${message.operation}`);
      return stored && { role: "stored", records: stored, topic: message.reason };
    }
    case "askVersions": {
      // A search asks for the versions of its results too.
      const isOpen = [...trace.operations.values()].some(({ operation }) => operation.outcome === "pending");
      return isOpen && message.known.length === 1 && message.known[0]?.[0] === id
        ? trackQuestion(`versions ${message.operation}`)
        : undefined;
    }
    case "heldVersions":
      return answer(`versions ${message.operation}`, () =>
        message.held.flatMap(([, position]) => records.findLast((record) => isAt(record, position)) ?? []).reverse(),
      );
    default:
      return undefined;
  }
}
