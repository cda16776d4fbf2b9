/** Steps that explain the outcomes of writes and reads, mostly in a leader-based cluster. */
import { type Address, isReplica, type ReplicaId } from "../../base/ids.ts";
import { type Micros, millis } from "../../base/units.ts";
import type { ChronicleEvent, ChronicleMessage, WhyQuestion } from "../protocol/events/chronicle.ts";
import type { Version } from "../protocol/item.ts";
import type { RequestId } from "../protocol/replication/log.ts";
import { type ChronicleIndex, contentOf, type FactOf, factOf } from "./directCauses.ts";
import { explainPendingWrite, findLosingAppointment } from "./explainInSyncWrites.ts";
import { firstFound } from "./explainLostContact.ts";
import {
  CAUSE_BEFORE_CHRONICLE,
  type ExplanationStep,
  explainMessageLosses,
  explainSilence,
  factStep,
  findCrashCommand,
  findPauseCommand,
  findRefuseWritesCommand,
  killBeforeRestart,
  lostBetween,
  lostStep,
} from "./explainSilence.ts";
import { isLeaderlessChronicle } from "./leaderlessItemHistory.ts";

type UnappliedQuestion = Extract<WhyQuestion, { readonly kind: "unapplied" }>;

/** True if `message` carries the log entry with this term and index. */
function carries(message: ChronicleMessage, { term, logIndex }: Version): boolean {
  const entries = contentOf(message, "appendEntries")?.entries ?? [];
  return entries.some(([entryTerm, index]) => entryTerm === term && index === logIndex);
}

/**
 * Explains the loss of an acknowledged write in a leader-based cluster: lost messages, crashed or wiped replicas, and
 * the later leader that did not have the write.
 */
export function explainLostWrite(
  past: ChronicleIndex,
  event: ChronicleEvent,
  fact: FactOf<"writeLost">,
): readonly ExplanationStep[] {
  const { version, requestId } = fact;
  const acknowledged = past.chronicle.events.findLast(
    (other) => !past.isBefore(event, other) && factOf(other, "writeAcknowledged")?.requestId === requestId,
  );
  const by = past.received(acknowledged)?.from;
  const unclean = findLosingAppointment(past, event, version);
  if (unclean !== undefined)
    return [
      factStep(past, acknowledged, "writeAcknowledged"),
      ...explainLostReplication(past, by, version, event),
      factStep(past, unclean, "leaderAppointed"),
    ];
  const fell = past.replicas.map((id) => findCrashCommand(past, id, event.at));
  const wiped = past.lastCommand(
    ["wipe", "restoreBackup"],
    event,
    (command) => command.kind === "wipe" || command.only !== undefined,
  );
  const stops = [...fell, wiped].flatMap((stop) => stop ?? []);
  const leads = past.chronicle.events.findLast((other) => {
    const led = factOf(other, "becameLeader");
    return led !== undefined && led.term > version.term && past.isBefore(other, event);
  });
  return [
    factStep(past, acknowledged, "writeAcknowledged"),
    ...explainLostReplication(past, by, version, event),
    ...stops.map((stop) => factStep(past, stop, "commandDone")),
    ...(leads === undefined ? [] : [factStep(past, leads, "becameLeader")]),
  ];
}

/** A step for the replicas that never got the write because the messages from `from` were lost; otherwise empty. */
function explainLostReplication(
  past: ChronicleIndex,
  from: Address | undefined,
  version: Version,
  event: ChronicleEvent,
): readonly ExplanationStep[] {
  const lost = past.chronicle.messages.filter(
    (message) => message.from === from && message.lost !== undefined && carries(message, version),
  );
  const hadIt = (id: ReplicaId) => past.stored(id, version, event) !== undefined;
  const to = past.replicas.filter((id) => lost.some((message) => message.to === id) && !hadIt(id));
  const message = lost.findLast((each) => to.some((id) => id === each.to));
  if (message === undefined || from === undefined || !isReplica(from)) return [];
  return [{ claim: { kind: "copiesLost", from, to }, message, because: explainMessageLosses(past, lost, to) }];
}

function isAbout(message: ChronicleMessage, requestId: RequestId): boolean {
  const { content } = message;
  return "requestId" in content && content.requestId === requestId;
}

/** Replies carry the receiver's operation id. Other messages carry the sender's. */
const REPLY_KINDS: ReadonlySet<string> = new Set(["stored", "heldVersions", "heldNearest"]);

function operationOf({ content }: ChronicleMessage): number | undefined {
  return "operation" in content && typeof content.operation === "number" ? content.operation : undefined;
}

/** Messages between replicas about the request that a coordinator in a leaderless cluster received in `begun`. */
function messagesForOperation(
  past: ChronicleIndex,
  coordinator: ReplicaId,
  begun: ChronicleEvent,
): readonly ChronicleMessage[] {
  const isOwn = (message: ChronicleMessage) =>
    operationOf(message) !== undefined &&
    (REPLY_KINDS.has(message.content.kind) ? message.to : message.from) === coordinator;
  const own = past.chronicle.messages.filter(isOwn);
  const first = own.filter(({ sentIn }) => sentIn === begun.id || past.event(sentIn)?.continues === begun.id);
  // The event may also hand over hints to a replica, or answer one.
  const operations = new Set(first.filter(({ from }) => from === coordinator).map(operationOf));
  return own.filter((message) => operations.has(operationOf(message)));
}

/** Steps that explain why a client got no final answer to its request. */
export function unansweredReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  requestId: RequestId,
): readonly ExplanationStep[] {
  // Only a restore tells a client to end its open requests.
  if (event.trigger.kind === "told")
    return [
      factStep(
        past,
        past.lastCommand(["restoreBackup"], event, () => true),
        "commandDone",
      ),
    ];
  const about = past.chronicle.messages.filter((message) => message.sentAt <= event.at && isAbout(message, requestId));
  const lost = about.findLast((message) => message.lost !== undefined);
  const request = about.findLast((message) => message.from === event.who);
  if (request === undefined) return [CAUSE_BEFORE_CHRONICLE];
  if (lost !== undefined && (lost === request || lost.to === event.who)) return lostStep(past, [lost]);
  const asked = request.to;
  if (!isReplica(asked)) return [];
  const stopped =
    findPauseCommand(past, asked, event.at) ??
    findCrashCommand(past, asked, event.at) ??
    // In a leaderless cluster, a replica writes nothing that was sent before the replica was started.
    killBeforeRestart(past, asked, {
      since: isLeaderlessChronicle(past) ? request.sentAt : request.arrivesAt,
      until: event.at,
    });
  if (stopped !== undefined) return [factStep(past, stopped, "commandDone")];
  if (request.arrivesAt > event.at) return [underWayStep(request)];
  const heard = past.event(request.arrivedIn);
  const refused = factOf(heard, "writeRefused");
  if (heard !== undefined && refused !== undefined) return [factStep(past, heard, "writeRefused")];
  const stored = heard?.standing?.logEnd;
  const copies: readonly ExplanationStep[] =
    stored === undefined || isLeaderlessChronicle(past) || contentOf(request, "writeRequest") === undefined
      ? []
      : [{ claim: { kind: "stored", who: asked, version: stored }, event: heard, message: request, because: [] }];
  if (heard?.standing?.awaited !== undefined && copies.length > 0)
    return firstFound(explainPendingWrite(past, event, asked, heard), copies);
  // The write is waiting for its quorum. Explain why the other replicas have not confirmed it.
  const others = (heard?.standing?.awaited ?? past.replicas).filter((id) => id !== asked);
  if (isLeaderlessChronicle(past) && heard !== undefined) {
    const said = messagesForOperation(past, asked, heard);
    return others.flatMap((id) => {
      const between = said.filter(({ from, to }) => from === id || to === id);
      return hasAnswered(between, id, event.at) ? [] : explainMissingReply(past, id, between, event.at);
    });
  }
  const quiet = others.flatMap((id) => explainMissingConfirmation(past, asked, id, request.sentAt, event.at));
  return [...copies, ...quiet];
}

function underWayStep(message: ChronicleMessage): ExplanationStep {
  return { claim: { kind: "underWay", message }, message, because: [] };
}

/** True if `who` replied to the last request that it was sent, in which case its later faults are irrelevant. */
function hasAnswered(said: readonly ChronicleMessage[], who: ReplicaId, at: Micros): boolean {
  const since = said.findLast(({ to }) => to === who)?.sentAt ?? at;
  return said.some(
    ({ from, lost, sentAt, arrivesAt }) => from === who && lost === undefined && sentAt >= since && arrivesAt <= at,
  );
}

/** Steps that explain why a coordinator has no answer from `who`, according to the messages `said` between the two. */
function explainMissingReply(
  past: ChronicleIndex,
  who: ReplicaId,
  said: readonly ChronicleMessage[],
  at: Micros,
): readonly ExplanationStep[] {
  const unheard = lostStep(past, said);
  if (unheard.length > 0) return unheard;
  const refuses = findRefuseWritesCommand(past, who, at);
  if (refuses !== undefined) return [{ claim: { kind: "refusesWrites", who }, event: refuses, because: [] }];
  const stopped = findCrashCommand(past, who, at) ?? findPauseCommand(past, who, at);
  if (stopped !== undefined) return [factStep(past, stopped, "commandDone")];
  const under = said.find(({ arrivesAt }) => arrivesAt > at);
  return under === undefined ? [] : [underWayStep(under)];
}

/** Explains why the replica `from` has not confirmed a write to the leader. */
function explainMissingConfirmation(
  past: ChronicleIndex,
  leader: ReplicaId,
  from: ReplicaId,
  since: Micros,
  until: Micros,
): readonly ExplanationStep[] {
  const refuses = findRefuseWritesCommand(past, from, until);
  if (refuses !== undefined) return [{ claim: { kind: "refusesWrites", who: from }, event: refuses, because: [] }];
  const unheard = lostBetween(past, leader, from, since, until);
  return unheard.length > 0 ? unheard : explainSilence(past, from, leader, since, until);
}

/** Steps that explain why a log entry did not reach the log of the replica `who`. */
function explainMissingEntry(
  past: ChronicleIndex,
  { replicaId: who, version, at }: UnappliedQuestion,
): readonly ExplanationStep[] {
  const sent = past.chronicle.messages.filter(
    (message) => message.to === who && message.sentAt <= at && carries(message, version),
  );
  const lost = lostStep(past, sent);
  const under = sent.find((message) => message.lost === undefined && message.arrivesAt > at);
  const stops = [findPauseCommand(past, who, at), findRefuseWritesCommand(past, who, at)].flatMap((stop) => stop ?? []);
  const halted = stops.map((stop) => factStep(past, stop, "commandDone"));
  if (halted.length > 0) return halted;
  if (under !== undefined) return [{ ...underWayStep(under), because: explainSending(past, under) }];
  if (lost.length > 0) return lost;
  const owner = past.chronicle.events.findLast(
    ({ standing, at: then }) =>
      then <= at && standing?.role === "leader" && standing.logEnd.logIndex >= version.logIndex,
  )?.who;
  const leader = owner !== undefined && isReplica(owner) ? owner : undefined;
  if (leader === undefined) return [CAUSE_BEFORE_CHRONICLE];
  const claim = { kind: "neverSent", from: leader, to: who, version } as const;
  const since = millis(Math.max(0, at / 1_000 - 5_000));
  return [
    {
      claim,
      because: [...explainSilence(past, leader, who, since, at), ...explainSilence(past, who, leader, since, at)],
    },
  ];
}

/** A step for the event in which the message was sent, if that event processed another message; else empty. */
function explainSending(past: ChronicleIndex, { sentIn }: ChronicleMessage): readonly ExplanationStep[] {
  const event = past.event(sentIn);
  const message = past.received(event);
  if (event === undefined || message === undefined) return [];
  return [{ claim: { kind: "arrived", message }, event, message, because: [] }];
}

/** Steps for the messages that would have told `who` that the entry is committed, but are under way or lost. */
function explainUncommitted(
  past: ChronicleIndex,
  { replicaId: who, version, at }: UnappliedQuestion,
): readonly ExplanationStep[] {
  const news = past.chronicle.messages.filter(({ to, sentAt, content }) => {
    return to === who && sentAt <= at && content.kind === "appendEntries" && content.leaderCommit >= version.logIndex;
  });
  const under = news.find((message) => message.lost === undefined && message.arrivesAt > at);
  return under === undefined ? lostStep(past, news) : [underWayStep(under)];
}

function findRollback(
  past: ChronicleIndex,
  who: ReplicaId,
  { logIndex }: Version,
  at: Micros,
): ChronicleEvent | undefined {
  return past.last(who, at, (event) => {
    const fact = factOf(event, "rolledBack");
    return fact !== undefined && fact.from <= logIndex && fact.to >= logIndex;
  });
}

/** True if `who` stored the entry before `at`, and has not rolled it back since. */
function holdsEntry(past: ChronicleIndex, who: ReplicaId, version: Version, at: Micros): boolean {
  const [stored, undone] = [past.stored(who, version, at), findRollback(past, who, version, at)];
  return stored !== undefined && (undone === undefined || !past.isBefore(stored, undone));
}

/** The step "`who` had not applied this write at that time", with its reasons. */
export function unappliedReasons(past: ChronicleIndex, question: UnappliedQuestion): ExplanationStep {
  const { replicaId: who, version, id, at } = question;
  const down = findCrashCommand(past, who, at);
  const claim = { kind: "unapplied", who, version, id } as const;
  if (question.isUnsearchable) return { claim: { ...claim, how: "unsearchable" }, because: [] };
  if (down !== undefined) return { claim: { ...claim, how: "down" }, because: [factStep(past, down, "commandDone")] };
  const stored = past.stored(who, version, at);
  const restore = past.lastRestore(who, at);
  if (restore !== undefined && stored !== undefined && past.isBefore(stored, restore))
    return { claim: { ...claim, how: "absent" }, because: [factStep(past, restore, "commandDone")] };
  const undone = findRollback(past, who, version, at);
  if (undone !== undefined && (stored === undefined || past.isBefore(stored, undone))) {
    return { claim: { ...claim, how: "absent" }, because: [factStep(past, undone, "rolledBack")] };
  }
  if (stored !== undefined) {
    return { claim: { ...claim, how: "uncommitted" }, because: explainUncommitted(past, question) };
  }
  return { claim: { ...claim, how: "absent" }, because: explainMissingEntry(past, question) };
}

/**
 * Explains a stale answer in a leader-based cluster: a write was acknowledged before the read, but the answering
 * replica had not made it searchable or had not applied it. There is one step for each of the two causes, and none if
 * the answer was not stale. The reader's own writes are preferred.
 */
export function explainStaleAnswer(
  past: ChronicleIndex,
  heard: ChronicleEvent,
  { by, appliedTo, unsearchableTo, requestId }: FactOf<"answered">,
): readonly ExplanationStep[] {
  const answered = past.event(past.received(heard)?.sentIn);
  // The request may have been forwarded by other replicas, or the answer may have waited for another message.
  const request = past.chronicle.messages.find((message) => message.from === heard.who && isAbout(message, requestId));
  const asked = past.event(request?.sentIn);
  if (answered === undefined || asked === undefined) return [];
  const isGet = asked.trigger.kind === "ask" && asked.trigger.what === "get";
  const missed = past.chronicle.events.flatMap((event) => {
    const told = factOf(event, "writeAcknowledged");
    const isMissed = told !== undefined && past.isBefore(event, asked) && told.version.logIndex > appliedTo.logIndex;
    const isAsked = !isGet || (asked.trigger.kind === "ask" && asked.trigger.id === told?.operation.id);
    return isMissed && isAsked ? [{ who: event.who, version: told.version, id: told.operation.id }] : [];
  });
  const wasApplied = (version: Version) =>
    unsearchableTo !== undefined &&
    version.logIndex <= unsearchableTo.logIndex &&
    (version.term === unsearchableTo.term || holdsEntry(past, by, version, answered.at));
  return [true, false].flatMap((isUnsearchable) => {
    const writes = missed.filter(({ version }) => wasApplied(version) === isUnsearchable);
    const write = writes.findLast(({ who }) => who === heard.who) ?? writes.at(-1);
    if (write === undefined) return [];
    const question = {
      kind: "unapplied",
      at: answered.at,
      replicaId: by,
      version: write.version,
      id: write.id,
    } as const;
    return [unappliedReasons(past, isUnsearchable ? { ...question, isUnsearchable } : question)];
  });
}
