/** Steps that explain an answer to a client in a leaderless cluster. */

import { type Address, isReplica, type ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { ChronicleEvent, ChronicleMessage } from "../protocol/events/chronicle.ts";
import type { Version } from "../protocol/item.ts";
import type { LeaderlessMessage } from "../protocol/leaderless/leaderless.ts";
import { isStandIn, listStandIns } from "../protocol/leaderless/standIns.ts";
import { type ChronicleIndex, contentOf, type FactOf, findFact } from "./directCauses.ts";
import { explainMissingVersion, replicatedStep } from "./explainLeaderlessWrites.ts";
import { CAUSE_BEFORE_CHRONICLE, type ExplanationStep } from "./explainSilence.ts";
import { ItemHistory, includesVersion, isSameWrite } from "./leaderlessItemHistory.ts";
import { quorumReplicasFor, readRemedies, remedyStep } from "./leaderlessRemedies.ts";

/** A read and its answer, reconstructed from the chronicle. */
interface Answer {
  /** The event in which the coordinator sent the answer. */
  readonly event: ChronicleEvent;
  readonly cluster: ClusterConfig;
  /** Replicas whose answers counted towards the quorum, in the order in which they answered. */
  readonly responders: readonly ReplicaId[];
  /** The event in which the client sent the read. */
  readonly requestEvent: ChronicleEvent;
}

/** The coordinator's number for the operation of a message of this kind; undefined for other messages. */
function operationOf({ content }: ChronicleMessage, kind: LeaderlessMessage["kind"]): number | undefined {
  return content.kind === kind && "operation" in content ? content.operation : undefined;
}

/** The answer that a client received in `receiveEvent`; undefined if the question is older than the chronicle. */
function reconstructAnswer(
  history: ChronicleIndex,
  receiveEvent: ChronicleEvent,
  { requestId, question }: FactOf<"answered">,
): Answer | undefined {
  const event = history.event(history.received(receiveEvent)?.sentIn);
  const { actor: coordinator, leaderlessEffects } = event ?? {};
  if (event === undefined || leaderlessEffects === undefined || coordinator === undefined || !isReplica(coordinator))
    return undefined;
  const { cluster } = leaderlessEffects;
  const request = history.chronicle.messages.findLast(
    (message) => message.to === coordinator && contentOf(message, "readRequest")?.requestId === requestId,
  );
  const [requestEvent, startEventId] = [history.event(request?.sentIn), request?.arrivedIn];
  if (requestEvent === undefined || startEventId === undefined) return undefined;
  const isBegun = (id: number | undefined) =>
    id !== undefined && (id === startEventId || history.event(id)?.continuesEvent === startEventId);
  const [kind, reply] =
    question === "get" ? (["askVersions", "heldVersions"] as const) : (["askNearest", "heldNearest"] as const);
  const operation = history.chronicle.messages
    .map((message) =>
      message.from === coordinator && isBegun(message.sentIn) ? operationOf(message, kind) : undefined,
    )
    .find((value) => value !== undefined);
  const replies = history.chronicle.messages.flatMap((message) => {
    const arrivalEvent = history.event(message.arrivedIn);
    const isReply = message.to === coordinator && operationOf(message, reply) === operation && operation !== undefined;
    return isReply && arrivalEvent !== undefined && !history.isBefore(event, arrivalEvent)
      ? [{ arrivalEvent, from: message.from }]
      : [];
  });
  const responders = replies
    .sort((a, b) => (history.isBefore(a.arrivalEvent, b.arrivalEvent) ? -1 : 1))
    .map(({ from }) => from);
  const quorumReplicas = [...quorumReplicasFor(cluster, coordinator), ...listStandIns(cluster)];
  const countedReplicas = [coordinator, ...responders].filter(
    (address: Address): address is ReplicaId => isReplica(address) && quorumReplicas.includes(address),
  );
  return { event, cluster, responders: [...new Set(countedReplicas)].slice(0, cluster.readQuorum), requestEvent };
}

/** A write that an answer should have shown, but did not. */
interface MissedVersion {
  readonly version: Version;
  /** True if the client had read the write before: the answer then goes back in time. */
  readonly wasRead: boolean;
  /** Replica that coordinated the write, or that had answered the client with it. */
  readonly sourceReplica: ReplicaId | undefined;
}

/**
 * A write that is newer in real time than `returnedVersion`, and that the answer therefore missed; undefined if there
 * is none.
 */
function findMissedVersion(
  item: ItemHistory,
  client: Address | undefined,
  { requestEvent }: Answer,
  returnedVersion: Version,
): MissedVersion | undefined {
  const { history, id } = item;
  const startTimeOf = (version: Version) => {
    const requestId = item.findAcceptedWrite(version)?.write.requestId;
    return history.chronicle.messages.find((message) => contentOf(message, "writeRequest")?.requestId === requestId)
      ?.sentAt;
  };
  const shownIn = item.findAcceptedWrite(returnedVersion);
  const acknowledgedAt =
    shownIn === undefined ? -1 : (item.acknowledged(returnedVersion, requestEvent.at)?.at ?? Number.POSITIVE_INFINITY);
  const isAfter = (version: Version) =>
    !isSameWrite(version, returnedVersion) && (startTimeOf(version) ?? -1) > acknowledgedAt;
  const acknowledged = item.acceptedWrites.filter(
    ({ write }) => item.acknowledged(write.version, requestEvent.at) !== undefined,
  );
  const last = acknowledged.findLast(({ write }) => isAfter(write.version));
  if (last !== undefined) {
    const { version } = last.write;
    return { version, wasRead: false, sourceReplica: version.stamp?.coordinator };
  }
  // A client may have read the write before its writer hears that it is acknowledged.
  const isOwnRead = (event: ChronicleEvent) => {
    const answerFact = findFact(event, "answered");
    const question = history.chronicle.messages.find(
      (message) => contentOf(message, "readRequest")?.requestId === answerFact?.requestId,
    );
    const { trigger } = history.event(question?.sentIn) ?? {};
    return answerFact?.question === "get" && trigger?.kind === "ask" && trigger.id === id;
  };
  const previousRead =
    client === undefined ? undefined : findFact(history.last(client, requestEvent, isOwnRead), "answered");
  const previousVersion = previousRead?.appliedTo;
  const previousWrite =
    previousVersion === undefined || isSameWrite(previousVersion, returnedVersion)
      ? undefined
      : item.findAcceptedWrite(previousVersion);
  if (previousVersion === undefined || previousWrite === undefined) return undefined;
  const isLater = shownIn === undefined || history.isBefore(shownIn.event, previousWrite.event);
  return isLater ? { version: previousVersion, wasRead: true, sourceReplica: previousRead?.by } : undefined;
}

function readReasons(
  history: ChronicleIndex,
  receiveEvent: ChronicleEvent,
  answer: Answer,
  returnedVersion: Version,
): readonly ExplanationStep[] {
  const { event, responders: who, cluster, requestEvent } = answer;
  const quorumStep: ExplanationStep = { claim: { kind: "counted", actor: who, question: "get" }, event, because: [] };
  if (requestEvent.trigger.kind !== "ask") return [quorumStep];
  const item = new ItemHistory(history, requestEvent.trigger.id);
  const missedVersion = findMissedVersion(item, receiveEvent.actor, answer, returnedVersion);
  if (missedVersion === undefined)
    return item.hasLostHintOfEarlierWrite() ? [quorumStep, CAUSE_BEFORE_CHRONICLE] : [quorumStep];
  const { version, wasRead, sourceReplica } = missedVersion;
  const lackingReplicas = who.filter((id) => !includesVersion(item.versionsOn(id, event) ?? [], version));
  const holders = item.holders(version, event);
  const writeQuorum =
    item.findAcceptedWrite(version)?.event.leaderlessEffects?.cluster.writeQuorum ?? cluster.writeQuorum;
  const remedies = readRemedies(cluster, who[0], { sourceReplica, wasRead, writeQuorum });
  const reasons = lackingReplicas
    .filter((id) => !isStandIn(cluster, id))
    .map((id) => explainMissingVersion(item, id, version, event.at));
  const clocks = reasons.find((steps) => steps.some(({ claim }) => claim.kind === "outstamped"));
  if (clocks !== undefined) return [quorumStep, ...clocks];
  const claim = { kind: "missedBy", id: item.id, actor: lackingReplicas, holders, wasRead } as const;
  const copiedStep = replicatedStep(history, item.acknowledged(version, event.at), item.id, version);
  const sloppySteps = copiedStep.claim.kind === "copied" && copiedStep.claim.standIns ? [copiedStep] : [];
  return [quorumStep, { claim, event, because: [...sloppySteps, ...reasons.flat()] }, ...remedyStep(remedies)];
}

function searchReasons({ event, responders: who, cluster }: Answer): readonly ExplanationStep[] {
  const { confirmNeighbours } = leaderlessConfigOf(cluster);
  const models = event.leaderlessEffects?.models;
  return [
    { claim: { kind: "counted", actor: who, question: "search" }, event, because: [] },
    ...(confirmNeighbours ? [] : [{ claim: { kind: "unconfirmed" }, because: [] } as const]),
    ...(models === undefined || models.otherModelCount === 0
      ? []
      : [{ claim: { kind: "modelsMixed", models }, event, because: [] } as const]),
  ];
}

export function leaderlessAnswerReasons(
  history: ChronicleIndex,
  receiveEvent: ChronicleEvent,
  fact: FactOf<"answered">,
): readonly ExplanationStep[] {
  const answer = reconstructAnswer(history, receiveEvent, fact);
  if (answer === undefined) return [CAUSE_BEFORE_CHRONICLE];
  return fact.question === "get" ? readReasons(history, receiveEvent, answer, fact.appliedTo) : searchReasons(answer);
}
