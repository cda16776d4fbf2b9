/**
 * Explains why an acknowledged write is lost, or missing on a replica, in a leaderless cluster. The last step names the
 * settings that would have prevented it (`leaderlessRemedies.ts`).
 */
import type { ReplicaId } from "../../base/ids.ts";
import { after, type Micros, micros, millis } from "../../base/units.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { ChronicleEvent, ChronicleMessage, WhyQuestion } from "../protocol/events/chronicle.ts";
import type { Version } from "../protocol/item.ts";
import { COORDINATION_TIMEOUT, HINT_AFTER } from "../protocol/leaderless/leaderless.ts";
import type { VersionChange } from "../protocol/leaderless/leaderlessChronicle.ts";
import { type ChronicleIndex, type FactOf, factOf } from "./directCauses.ts";
import {
  CAUSE_BEFORE_CHRONICLE,
  type ExplanationStep,
  explainMessageLosses,
  factStep,
  findCrashCommand,
  findPauseCommand,
  findRefuseWritesCommand,
  lostBetween,
  lostStep,
} from "./explainSilence.ts";
import { type AcceptedWrite, ItemHistory, isSameWrite } from "./leaderlessItemHistory.ts";
import { copyRemedies, remedyStep, stampRemedies } from "./leaderlessRemedies.ts";

/** A step about the stamp that a coordinator gave to a write, and the command that had set the coordinator's clock. */
function stampedStep(
  past: ChronicleIndex,
  which: "older" | "newer",
  version: Version,
  taking: AcceptedWrite | undefined,
): ExplanationStep {
  const { stamp } = version;
  if (stamp === undefined || taking === undefined) return CAUSE_BEFORE_CHRONICLE;
  const { event, took } = taking;
  const { coordinator: who } = stamp;
  const { clockAhead } = took;
  const claim = { kind: "stamped", which, who, takenAt: event.at, stamp: stamp.at, clockAhead } as const;
  if (clockAhead === 0) return { claim, event, because: [] };
  const set = past.lastFault(["clock"], who, event);
  return { claim, event, because: [factStep(past, set, "commandDone")] };
}

/** True if a write's stamp differs from the true time by over 1 ms, because the clock of some coordinator was wrong. */
function hasSkewedStamp({ event, took: { version } }: AcceptedWrite): boolean {
  return Math.abs((version.stamp?.at ?? event.at) - event.at) > millis(1);
}

/** Steps that explain why an older write won against `version`: how both writes got their stamps. */
function explainStampInversion(
  item: ItemHistory,
  version: Version,
  rival: Version,
  at: Micros,
): readonly ExplanationStep[] {
  const { past, id } = item;
  const [newer, older] = [item.taking(version), item.taking(rival)];
  const where = item.holders(rival, at);
  const cluster = newer?.event.peerEffects?.cluster;
  const copies = older?.event.peerEffects?.cluster.writeQuorum;
  const isWrong = [newer, older].some((taking) => taking !== undefined && hasSkewedStamp(taking));
  const remedies =
    cluster === undefined || copies === undefined
      ? []
      : stampRemedies(cluster, version.stamp?.coordinator, copies, isWrong);
  return [
    { claim: { kind: "outstamped", id, where }, event: newer?.event, because: [] },
    stampedStep(past, "older", rival, older),
    stampedStep(past, "newer", version, newer),
    ...remedyStep(remedies),
  ];
}

/** A step for the last command up to `at` that removed data from the disk of `who`; empty if there is none. */
function diskLostStep(past: ChronicleIndex, who: ReplicaId, at: Micros): readonly ExplanationStep[] {
  const last = past.lastFault(["wipe", "crash", "corrupt"], who, at);
  const kind = factOf(last, "commandDone")?.command.kind;
  if (last === undefined) return [];
  const how = kind === "wipe" ? "wiped" : kind === "corrupt" ? "damaged" : "crashed";
  return [{ claim: { kind: "diskLost", who, how }, event: last, because: [factStep(past, last, "commandDone")] }];
}

/** The messages that carried `version` of the item `id` to a replica. */
function messagesCarrying(past: ChronicleIndex, id: string, version: Version): readonly ChronicleMessage[] {
  return past.chronicle.messages.filter(({ carries = [] }) =>
    carries.some(([item, carried]) => item === id && isSameWrite(carried, version)),
  );
}

/** A step for the lost messages that carried a write, with their causes; empty if none were lost. */
function copiesLostStep(
  { past, id }: ItemHistory,
  { event, took }: AcceptedWrite,
  at: Micros,
): readonly ExplanationStep[] {
  const from = took.version.stamp?.coordinator;
  const lost = messagesCarrying(past, id, took.version).filter(
    (message) => message.lost !== undefined && message.from === from && message.sentAt <= at,
  );
  const message = lost.at(-1);
  if (from === undefined || message === undefined) return [];
  const to = past.replicas.filter((replica) => lost.some((one) => one.to === replica));
  return [{ claim: { kind: "copiesLost", from, to }, event, message, because: explainMessageLosses(past, lost, to) }];
}

/** A step that names the replicas with an acknowledged write on disk. Its client heard of that in the event `told`. */
export function copiedStep(
  past: ChronicleIndex,
  told: ChronicleEvent | undefined,
  id: string,
  version: Version,
): ExplanationStep {
  const answer = past.event(past.received(told)?.sentIn);
  if (answer?.peerEffects === undefined) return CAUSE_BEFORE_CHRONICLE;
  const who = new ItemHistory(past, id).holders(version, answer);
  return { claim: { kind: "copied", who, needed: answer.peerEffects.cluster.writeQuorum }, event: answer, because: [] };
}

/** Steps that explain why an acknowledged write is lost in a leaderless cluster. */
export function explainLeaderlessLoss(
  past: ChronicleIndex,
  event: ChronicleEvent,
  fact: FactOf<"writeLost">,
): readonly ExplanationStep[] {
  const { id, version } = fact;
  const item = new ItemHistory(past, id);
  const taking = item.taking(version);
  if (taking === undefined) return [CAUSE_BEFORE_CHRONICLE];
  // A write from before the chronicle is known only from the fact of the loss. A chronicle that begins earlier explains
  // it.
  const earlier = fact.to !== undefined && item.taking(fact.to) === undefined ? fact.to : undefined;
  const rival = item.rivalOf(version, event.at) ?? earlier;
  if (rival !== undefined) return explainStampInversion(item, version, rival, event.at);
  if (item.isForgotten(version, event.at)) return explainResurrection(past, event, id);
  const told = item.acknowledged(version, event.at);
  const had = item.onceHeldBy(version, event.at);
  const gone = had.flatMap((who) => diskLostStep(past, who, event.at));
  const { cluster } = taking.event.peerEffects ?? {};
  const coordinator = version.stamp?.coordinator;
  return [
    copiedStep(past, told, id, version),
    ...copiesLostStep(item, taking, event.at),
    ...gone,
    ...remedyStep(cluster === undefined || coordinator === undefined ? [] : copyRemedies(cluster, coordinator, had)),
  ];
}

/** The event in which a deleted item first came back to a disk, from a replica that still had it; else undefined. */
function findResurrection(past: ChronicleIndex, event: ChronicleEvent, id: string): ChronicleEvent | undefined {
  const has = ({ peerEffects }: ChronicleEvent, isIt: (change: VersionChange) => boolean) =>
    peerEffects?.changed.some((change) => change.id === id && isIt(change)) === true;
  const brings = (other: ChronicleEvent) =>
    other.who !== undefined &&
    past.received(other)?.carries !== undefined &&
    has(other, ({ before, after: held }) => before.length === 0 && held.length > 0) &&
    past.last(other.who, other, (earlier) => has(earlier, ({ after: held }) => held.length === 0)) !== undefined;
  let back = past.chronicle.events.findLast((other) => !past.isBefore(event, other) && brings(other));
  for (;;) {
    const from = past.received(back)?.from;
    const earlier = back === undefined || from === undefined ? undefined : past.last(from, back, brings);
    if (earlier === undefined) return back;
    back = earlier;
  }
}

/** Steps that explain why a deleted item is there again: a replica had kept it, since it had missed the delete. */
export function explainResurrection(
  past: ChronicleIndex,
  event: ChronicleEvent,
  id: string,
): readonly ExplanationStep[] {
  const back = findResurrection(past, event, id);
  const message = past.received(back);
  // If no message brought the item, a replica still had it when it was started again.
  const who = message?.from ?? commandTargetOf(past.lastCommand(["restart", "wipe"], event.at, () => true));
  const { peerEffects } = back ?? past.chronicle.events.findLast((other) => other.peerEffects !== undefined) ?? {};
  if (who === undefined || peerEffects === undefined) return [CAUSE_BEFORE_CHRONICLE];
  const { tombstoneGrace: remembered } = leaderlessConfigOf(peerEffects.cluster);
  const away = past.lastCommand(["crash", "pause", "isolate", "partition"], event.at, (command) =>
    "groups" in command ? command.groups.some((group) => group.includes(who)) : command.replicaId === who,
  );
  const claim = { kind: "cameBack", id, from: who, remembered } as const;
  return [
    { claim, event: back ?? event, message, because: [] },
    factStep(past, away, "commandDone"),
    ...remedyStep([{ kind: "longerMemory" }]),
  ];
}

/** The replica of the command that `event` reports; undefined without such a command. */
function commandTargetOf(event: ChronicleEvent | undefined): ReplicaId | undefined {
  const command = factOf(event, "commandDone")?.command;
  return command !== undefined && "replicaId" in command ? command.replicaId : undefined;
}

/** Steps that explain why the replica `who` did not have `version` at time `at`. */
export function explainMissingVersion(
  item: ItemHistory,
  who: ReplicaId,
  version: Version,
  at: Micros,
): readonly ExplanationStep[] {
  const { past, id } = item;
  const stopped =
    findCrashCommand(past, who, at) ?? findPauseCommand(past, who, at) ?? findRefuseWritesCommand(past, who, at);
  if (stopped !== undefined)
    return [factStep(past, stopped, "commandDone"), ...explainPendingHint(item, who, version, at)];
  const sent = messagesCarrying(past, id, version).filter((message) => message.to === who && message.sentAt <= at);
  // A coordinator sends no message to itself.
  const hasHeard =
    version.stamp?.coordinator === who || sent.some((message) => message.lost === undefined && message.arrivesAt <= at);
  const rival = item.rivalOf(version, at);
  if (hasHeard && rival !== undefined) return explainStampInversion(item, version, rival, at);
  const wiped = past.lastFault(["wipe"], who, at);
  if (hasHeard) return [factStep(past, wiped, "commandDone")];
  const under = sent.find((message) => message.lost === undefined);
  if (under !== undefined) return [{ claim: { kind: "underWay", message: under }, message: under, because: [] }];
  const lost = lostStep(past, sent);
  if (lost.length > 0) return [...lost, ...explainPendingHint(item, who, version, at)];
  return [wiped === undefined ? CAUSE_BEFORE_CHRONICLE : factStep(past, wiped, "commandDone")];
}

/** A step that says that the coordinator still keeps the write as a hint for `who`; empty if it does not. */
function explainPendingHint(
  item: ItemHistory,
  who: ReplicaId,
  version: Version,
  at: Micros,
): readonly ExplanationStep[] {
  const { past } = item;
  const taking = item.taking(version);
  const keeper = version.stamp?.coordinator;
  if (taking === undefined || keeper === undefined || keeper === who || after(taking.event.at, HINT_AFTER) > at)
    return [];
  const kept = past.last(keeper, at, (event) =>
    event.facts.some(
      ({ fact }) =>
        (fact.kind === "letterKept" && fact.for === who) || (fact.kind === "lettersHandedOver" && fact.to === who),
    ),
  );
  const begun = factOf(kept, "letterKept");
  if (begun?.for !== who || findCrashCommand(past, keeper, at) !== undefined) return [];
  return [{ claim: { kind: "keptFor", who: keeper, to: who }, event: kept, because: [] }];
}

/** A step that explains why a replica in a leaderless cluster lacked a write when it answered. */
export function explainStaleReplica(
  past: ChronicleIndex,
  { replicaId: who, version, id, at }: Extract<WhyQuestion, { kind: "unapplied" }>,
): ExplanationStep {
  return {
    claim: { kind: "lacked", who, id },
    because: explainMissingVersion(new ItemHistory(past, id), who, version, at),
  };
}

/** Steps that explain why the replica `silent` did not confirm a write to the coordinator `keeper`. */
export function explainMissingAck(
  past: ChronicleIndex,
  keeper: ReplicaId,
  silent: ReplicaId,
  at: Micros,
): readonly ExplanationStep[] {
  const refused = findRefuseWritesCommand(past, silent, at);
  if (refused !== undefined) return [factStep(past, refused, "commandDone")];
  const since = micros(Math.max(0, at - COORDINATION_TIMEOUT));
  const unheard = findCrashCommand(past, silent, at) ?? findPauseCommand(past, silent, at);
  if (unheard !== undefined) return [factStep(past, unheard, "commandDone")];
  const lost = lostBetween(past, keeper, silent, since, at);
  return lost.length > 0 ? lost : lostBetween(past, silent, keeper, since, at);
}

/** A step for the command after which the replica `silent` could be heard again. */
export function explainReconnection(
  past: ChronicleIndex,
  silent: ReplicaId,
  event: ChronicleEvent,
): readonly ExplanationStep[] {
  const back = past.lastCommand(["restart", "wipe", "resume", "heal", "restore", "acceptWrites"], event, (command) =>
    "replicaId" in command ? command.replicaId === silent : true,
  );
  return [factStep(past, back, "commandDone")];
}
