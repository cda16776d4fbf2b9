/** Explains why an acknowledged write is lost, or missing on a replica, in a leaderless cluster. */
import type { ReplicaId } from "../../base/ids.ts";
import { addTime, type Micros, micros } from "../../base/units.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { ChronicleEvent, WhyQuestion } from "../protocol/events/chronicle.ts";
import type { Version } from "../protocol/item.ts";
import { COORDINATION_TIMEOUT, HINT_AFTER } from "../protocol/leaderless/leaderless.ts";
import type { VersionChange } from "../protocol/leaderless/leaderlessChronicle.ts";
import { type ChronicleIndex, type FactOf, findFact } from "./directCauses.ts";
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
import { type AcceptedWrite, ItemHistory } from "./leaderlessItemHistory.ts";

/** A step about the stamp that a coordinator gave to a write, and the command that had set the coordinator's clock. */
function stampedStep(
  history: ChronicleIndex,
  which: "older" | "newer",
  version: Version,
  write: AcceptedWrite | undefined,
): ExplanationStep {
  const { stamp } = version;
  if (stamp === undefined || write === undefined) return CAUSE_BEFORE_CHRONICLE;
  const { event, write: took } = write;
  const { coordinator: replica } = stamp;
  const { clockAhead } = took;
  const claim = { kind: "stamped", which, actor: replica, takenAt: event.at, stamp: stamp.at, clockAhead } as const;
  if (clockAhead === 0) return { claim, event, because: [] };
  const clockEvent = history.lastFault(["clock"], replica, event);
  return { claim, event, because: [factStep(history, clockEvent, "commandDone")] };
}

/** Steps that explain why an older write won against `version`: how both writes got their stamps. */
function explainStampInversion(
  item: ItemHistory,
  version: Version,
  rivalVersion: Version,
  at: Micros,
): readonly ExplanationStep[] {
  const { history, id } = item;
  const [newerWrite, olderWrite] = [item.findAcceptedWrite(version), item.findAcceptedWrite(rivalVersion)];
  const holders = item.holders(rivalVersion, at);
  return [
    { claim: { kind: "outstamped", id, where: holders }, event: newerWrite?.event, because: [] },
    stampedStep(history, "older", rivalVersion, olderWrite),
    stampedStep(history, "newer", version, newerWrite),
  ];
}

/** A step for the last command up to `at` that removed data from the disk of `replica`; empty if there is none. */
function diskLostStep(history: ChronicleIndex, replica: ReplicaId, at: Micros): readonly ExplanationStep[] {
  const last = history.lastFault(["wipe", "crash", "corrupt"], replica, at);
  const kind = findFact(last, "commandDone")?.command.kind;
  if (last === undefined) return [];
  const cause = kind === "wipe" ? "wiped" : kind === "corrupt" ? "damaged" : "crashed";
  return [
    {
      claim: { kind: "diskLost", actor: replica, cause },
      event: last,
      because: [factStep(history, last, "commandDone")],
    },
  ];
}

/** A step for the lost messages that carried a write, with their causes; empty if none were lost. */
function copiesLostStep(item: ItemHistory, { event, write }: AcceptedWrite, at: Micros): readonly ExplanationStep[] {
  const { history } = item;
  const from = write.version.stamp?.coordinator;
  const lostMessages = item
    .messagesCarrying(write.version)
    .filter((message) => message.lost !== undefined && message.from === from && message.sentAt <= at);
  const message = lostMessages.at(-1);
  if (from === undefined || message === undefined) return [];
  const to = history.replicas.filter((replica) => lostMessages.some((lostMessage) => lostMessage.to === replica));
  return [
    {
      claim: { kind: "copiesLost", from, to },
      event,
      message,
      because: explainMessageLosses(history, lostMessages, to),
    },
  ];
}

/** A step that names the replicas with an acknowledged write on disk. Its client was told so in `acknowledgedIn`. */
export function replicatedStep(
  history: ChronicleIndex,
  acknowledgedIn: ChronicleEvent | undefined,
  id: string,
  version: Version,
): ExplanationStep {
  const answer = history.event(history.received(acknowledgedIn)?.sentIn);
  if (answer?.leaderlessEffects === undefined) return CAUSE_BEFORE_CHRONICLE;
  const item = new ItemHistory(history, id);
  const [holders, needed] = [item.holders(version, answer), answer.leaderlessEffects.cluster.writeQuorum];
  const standIns = item.findStandInCopies(version, answer.at).map(({ standIn }) => standIn);
  return {
    claim: { kind: "copied", actor: holders, needed, ...(standIns.length > 0 && { standIns }) },
    event: answer,
    because: [],
  };
}

export function explainLeaderlessLoss(
  history: ChronicleIndex,
  event: ChronicleEvent,
  fact: FactOf<"writeLost">,
): readonly ExplanationStep[] {
  const { id, version } = fact;
  const item = new ItemHistory(history, id);
  const write = item.findAcceptedWrite(version);
  if (write === undefined) return [CAUSE_BEFORE_CHRONICLE];
  // A write from before the chronicle is known only from the fact of the loss. A chronicle that begins earlier explains
  // it.
  const earlierVersion = fact.to !== undefined && item.findAcceptedWrite(fact.to) === undefined ? fact.to : undefined;
  const rivalVersion = item.findOlderWinner(version, event.at) ?? earlierVersion;
  if (rivalVersion !== undefined) return explainStampInversion(item, version, rivalVersion, event.at);
  if (item.isForgotten(version, event.at)) return explainResurrection(history, event, id);
  const acknowledgedIn = item.acknowledged(version, event.at);
  // A hint may also have expired, so only a wipe is certain to have removed it.
  const wipedStandIns = item
    .findStandInCopies(version, event.at)
    .filter((copy) => (history.lastFault(["wipe"], copy.standIn, event.at)?.at ?? 0) >= copy.event.at);
  const formerHolders = [...item.onceHeldBy(version, event.at), ...wipedStandIns.map(({ standIn }) => standIn)];
  const diskLossSteps = formerHolders.flatMap((replica) => diskLostStep(history, replica, event.at));
  return [
    replicatedStep(history, acknowledgedIn, id, version),
    ...copiesLostStep(item, write, event.at),
    ...diskLossSteps,
  ];
}

/** The event in which a deleted item first came back to a disk, from a replica that still had it; else undefined. */
function findResurrection(history: ChronicleIndex, event: ChronicleEvent, id: string): ChronicleEvent | undefined {
  const hasChange = ({ leaderlessEffects }: ChronicleEvent, matches: (change: VersionChange) => boolean) =>
    leaderlessEffects?.changed.some((change) => change.id === id && matches(change)) === true;
  const restoresItem = (candidate: ChronicleEvent) =>
    candidate.actor !== undefined &&
    history.received(candidate)?.carriedVersions !== undefined &&
    hasChange(candidate, ({ before, after: versions }) => before.length === 0 && versions.length > 0) &&
    history.last(candidate.actor, candidate, (earlierEvent) =>
      hasChange(earlierEvent, ({ after: versions }) => versions.length === 0),
    ) !== undefined;
  let restoreEvent = history.chronicle.events.findLast(
    (candidate) => !history.isBefore(event, candidate) && restoresItem(candidate),
  );
  for (;;) {
    const from = history.received(restoreEvent)?.from;
    const earlierEvent =
      restoreEvent === undefined || from === undefined ? undefined : history.last(from, restoreEvent, restoresItem);
    if (earlierEvent === undefined) return restoreEvent;
    restoreEvent = earlierEvent;
  }
}

/** Steps that explain why a deleted item is there again: a replica had kept it, since it had missed the delete. */
export function explainResurrection(
  history: ChronicleIndex,
  event: ChronicleEvent,
  id: string,
): readonly ExplanationStep[] {
  const restoreEvent = findResurrection(history, event, id);
  const message = history.received(restoreEvent);
  // If no message brought the item, a replica still had it when it was started again.
  const source = message?.from ?? commandTargetOf(history.lastCommand(["restart", "wipe"], event.at, () => true));
  const { leaderlessEffects } =
    restoreEvent ?? history.chronicle.events.findLast((candidate) => candidate.leaderlessEffects !== undefined) ?? {};
  if (source === undefined || leaderlessEffects === undefined) return [CAUSE_BEFORE_CHRONICLE];
  const { tombstoneGrace } = leaderlessConfigOf(leaderlessEffects.cluster);
  const outageEvent = history.lastCommand(["crash", "pause", "isolate", "partition"], event.at, (command) =>
    "groups" in command ? command.groups.some((group) => group.includes(source)) : command.replicaId === source,
  );
  const claim = { kind: "cameBack", id, from: source, tombstoneGrace } as const;
  return [{ claim, event: restoreEvent ?? event, message, because: [] }, factStep(history, outageEvent, "commandDone")];
}

/** The replica of the command that `event` reports; undefined without such a command. */
function commandTargetOf(event: ChronicleEvent | undefined): ReplicaId | undefined {
  const command = findFact(event, "commandDone")?.command;
  return command !== undefined && "replicaId" in command ? command.replicaId : undefined;
}

/** Steps that explain why `replica` did not have `version` at time `at`. */
export function explainMissingVersion(
  item: ItemHistory,
  replica: ReplicaId,
  version: Version,
  at: Micros,
): readonly ExplanationStep[] {
  const { history } = item;
  const stopEvent =
    findCrashCommand(history, replica, at) ??
    findPauseCommand(history, replica, at) ??
    findRefuseWritesCommand(history, replica, at);
  if (stopEvent !== undefined)
    return [factStep(history, stopEvent, "commandDone"), ...explainPendingHint(item, replica, version, at)];
  const sentMessages = item
    .messagesCarrying(version)
    .filter((message) => message.to === replica && message.sentAt <= at);
  // A coordinator sends no message to itself.
  const hasHeard =
    version.stamp?.coordinator === replica ||
    sentMessages.some((message) => message.lost === undefined && message.arrivesAt <= at);
  const rivalVersion = item.findOlderWinner(version, at);
  if (hasHeard && rivalVersion !== undefined) return explainStampInversion(item, version, rivalVersion, at);
  const wipeEvent = history.lastFault(["wipe"], replica, at);
  if (hasHeard) return [factStep(history, wipeEvent, "commandDone")];
  const inFlightMessage = sentMessages.find((message) => message.lost === undefined);
  if (inFlightMessage !== undefined)
    return [{ claim: { kind: "underWay", message: inFlightMessage }, message: inFlightMessage, because: [] }];
  const lossSteps = lostStep(history, sentMessages);
  if (lossSteps.length > 0) return [...lossSteps, ...explainPendingHint(item, replica, version, at)];
  return [wipeEvent === undefined ? CAUSE_BEFORE_CHRONICLE : factStep(history, wipeEvent, "commandDone")];
}

/** A step that says that the coordinator or a stand-in still keeps the write as a hint for `replica`; else empty. */
function explainPendingHint(
  item: ItemHistory,
  replica: ReplicaId,
  version: Version,
  at: Micros,
): readonly ExplanationStep[] {
  const { history } = item;
  const write = item.findAcceptedWrite(version);
  const coordinator = version.stamp?.coordinator;
  if (
    write === undefined ||
    coordinator === undefined ||
    coordinator === replica ||
    addTime(write.event.at, HINT_AFTER) > at
  )
    return [];
  const keepers = [coordinator, ...item.findStandInCopies(version, at).map(({ standIn }) => standIn)];
  return keepers.flatMap((keeper): readonly ExplanationStep[] => {
    const hintEvent = history.last(keeper, at, (event) =>
      event.facts.some(
        ({ fact }) =>
          (fact.kind === "letterKept" && fact.for === replica) ||
          (fact.kind === "lettersHandedOver" && fact.to === replica),
      ),
    );
    if (hintEvent === undefined || findFact(hintEvent, "letterKept")?.for !== replica) return [];
    const isWiped = (history.lastFault(["wipe"], keeper, at)?.at ?? 0) > hintEvent.at;
    if (isWiped || findCrashCommand(history, keeper, at) !== undefined) return [];
    return [{ claim: { kind: "keptFor", actor: keeper, to: replica }, event: hintEvent, because: [] }];
  });
}

/** A step that explains why a replica in a leaderless cluster lacked a write when it answered. */
export function explainStaleReplica(
  history: ChronicleIndex,
  { replicaId: replica, version, id, at }: Extract<WhyQuestion, { kind: "unapplied" }>,
): ExplanationStep {
  return {
    claim: { kind: "lacked", actor: replica, id },
    because: explainMissingVersion(new ItemHistory(history, id), replica, version, at),
  };
}

/** Steps that explain why `silentReplica` did not confirm a write to `coordinator`. */
export function explainMissingAck(
  history: ChronicleIndex,
  coordinator: ReplicaId,
  silentReplica: ReplicaId,
  at: Micros,
): readonly ExplanationStep[] {
  const refused = findRefuseWritesCommand(history, silentReplica, at);
  if (refused !== undefined) return [factStep(history, refused, "commandDone")];
  const since = micros(Math.max(0, at - COORDINATION_TIMEOUT));
  const stopEvent = findCrashCommand(history, silentReplica, at) ?? findPauseCommand(history, silentReplica, at);
  if (stopEvent !== undefined) return [factStep(history, stopEvent, "commandDone")];
  const lossSteps = lostBetween(history, coordinator, silentReplica, since, at);
  return lossSteps.length > 0 ? lossSteps : lostBetween(history, silentReplica, coordinator, since, at);
}

/** A step for the command after which `silentReplica` could be heard again. */
export function explainReconnection(
  history: ChronicleIndex,
  silentReplica: ReplicaId,
  event: ChronicleEvent,
): readonly ExplanationStep[] {
  const restoreEvent = history.lastCommand(
    ["restart", "wipe", "resume", "heal", "restore", "acceptWrites"],
    event,
    (command) => ("replicaId" in command ? command.replicaId === silentReplica : true),
  );
  return [factStep(history, restoreEvent, "commandDone")];
}
