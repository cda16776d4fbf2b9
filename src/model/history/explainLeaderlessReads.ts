/** Steps that explain an answer to a client in a leaderless cluster. */
import { type Address, isReplica, type ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import { leaderlessConfigOf } from "../protocol/config/effectiveConfig.ts";
import type { ChronicleEvent, ChronicleMessage } from "../protocol/events/chronicle.ts";
import type { Version } from "../protocol/item.ts";
import type { LeaderlessMessage } from "../protocol/leaderless/leaderless.ts";
import { type ChronicleIndex, contentOf, type FactOf, factOf } from "./directCauses.ts";
import { explainMissingVersion } from "./explainLeaderlessWrites.ts";
import { CAUSE_BEFORE_CHRONICLE, type ExplanationStep } from "./explainSilence.ts";
import { ItemHistory, includesVersion, isSameWrite } from "./leaderlessItemHistory.ts";
import { quorumReplicasFor, readRemedies, remedyStep } from "./leaderlessRemedies.ts";

/** A read and its answer, reconstructed from the chronicle. */
interface Answer {
  /** The event in which the coordinator sent the answer. */
  readonly event: ChronicleEvent;
  readonly cluster: ClusterConfig;
  /** Replicas whose answers counted towards the quorum, in the order in which they answered. */
  readonly who: readonly ReplicaId[];
  /** The event in which the client sent the read. */
  readonly asked: ChronicleEvent;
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
  const { who: coordinator, peerEffects } = event ?? {};
  if (event === undefined || peerEffects === undefined || coordinator === undefined || !isReplica(coordinator))
    return undefined;
  const { cluster } = peerEffects;
  const request = history.chronicle.messages.findLast(
    (message) => message.to === coordinator && contentOf(message, "readRequest")?.requestId === requestId,
  );
  const [requestEvent, startEventId] = [history.event(request?.sentIn), request?.arrivedIn];
  if (requestEvent === undefined || startEventId === undefined) return undefined;
  const isBegun = (id: number | undefined) =>
    id !== undefined && (id === startEventId || history.event(id)?.continues === startEventId);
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
      ? [{ arrived: arrivalEvent, from: message.from }]
      : [];
  });
  const responders = replies.sort((a, b) => (history.isBefore(a.arrived, b.arrived) ? -1 : 1)).map(({ from }) => from);
  const quorumReplicas = quorumReplicasFor(cluster, coordinator);
  const countedReplicas = [coordinator, ...responders].filter(
    (address: Address): address is ReplicaId => isReplica(address) && quorumReplicas.includes(address),
  );
  return { event, cluster, who: [...new Set(countedReplicas)].slice(0, cluster.readQuorum), asked: requestEvent };
}

/** A write that an answer should have shown, but did not. */
interface MissedVersion {
  readonly version: Version;
  /** True if the client had read the write before: the answer then goes back in time. */
  readonly wasRead: boolean;
  /** Replica that coordinated the write, or that had answered the client with it. */
  readonly by: ReplicaId | undefined;
}

/**
 * A write that is newer in real time than `returnedVersion`, and that the answer therefore missed; undefined if there
 * is none.
 */
function findMissedVersion(
  item: ItemHistory,
  client: Address | undefined,
  { asked }: Answer,
  returnedVersion: Version,
): MissedVersion | undefined {
  const { past, id } = item;
  const startTimeOf = (version: Version) => {
    const requestId = item.taking(version)?.took.requestId;
    return past.chronicle.messages.find((message) => contentOf(message, "writeRequest")?.requestId === requestId)
      ?.sentAt;
  };
  const shownIn = item.taking(returnedVersion);
  const acknowledgedAt =
    shownIn === undefined ? -1 : (item.acknowledged(returnedVersion, asked.at)?.at ?? Number.POSITIVE_INFINITY);
  const isAfter = (version: Version) =>
    !isSameWrite(version, returnedVersion) && (startTimeOf(version) ?? -1) > acknowledgedAt;
  const acknowledged = item.takings.filter(({ took }) => item.acknowledged(took.version, asked.at) !== undefined);
  const last = acknowledged.findLast(({ took }) => isAfter(took.version));
  if (last !== undefined) {
    const { version } = last.took;
    return { version, wasRead: false, by: version.stamp?.coordinator };
  }
  // A client may have read the write before its writer hears that it is acknowledged.
  const isOwnRead = (event: ChronicleEvent) => {
    const answerFact = factOf(event, "answered");
    const question = past.chronicle.messages.find(
      (message) => contentOf(message, "readRequest")?.requestId === answerFact?.requestId,
    );
    const { trigger } = past.event(question?.sentIn) ?? {};
    return answerFact?.question === "get" && trigger?.kind === "ask" && trigger.id === id;
  };
  const previousRead = client === undefined ? undefined : factOf(past.last(client, asked, isOwnRead), "answered");
  const previousVersion = previousRead?.appliedTo;
  const previousWrite =
    previousVersion === undefined || isSameWrite(previousVersion, returnedVersion)
      ? undefined
      : item.taking(previousVersion);
  if (previousVersion === undefined || previousWrite === undefined) return undefined;
  const isLater = shownIn === undefined || past.isBefore(shownIn.event, previousWrite.event);
  return isLater ? { version: previousVersion, wasRead: true, by: previousRead?.by } : undefined;
}

function readReasons(
  history: ChronicleIndex,
  receiveEvent: ChronicleEvent,
  answer: Answer,
  returnedVersion: Version,
): readonly ExplanationStep[] {
  const { event, who, cluster, asked } = answer;
  const quorumStep: ExplanationStep = { claim: { kind: "counted", who, question: "get" }, event, because: [] };
  if (asked.trigger.kind !== "ask") return [quorumStep];
  const item = new ItemHistory(history, asked.trigger.id);
  const missedVersion = findMissedVersion(item, receiveEvent.who, answer, returnedVersion);
  if (missedVersion === undefined) return [quorumStep];
  const { version, wasRead, by } = missedVersion;
  const lackingReplicas = who.filter((id) => !includesVersion(item.held(id, event) ?? [], version));
  const holders = item.holders(version, event);
  const writeQuorum = item.taking(version)?.event.peerEffects?.cluster.writeQuorum ?? cluster.writeQuorum;
  const remedies = readRemedies(cluster, who[0], { by, wasRead, copies: writeQuorum });
  const reasons = lackingReplicas.map((id) => explainMissingVersion(item, id, version, event.at));
  const clocks = reasons.find((steps) => steps.some(({ claim }) => claim.kind === "outstamped"));
  if (clocks !== undefined) return [quorumStep, ...clocks];
  const claim = { kind: "missedBy", id: item.id, who: lackingReplicas, holders, wasRead } as const;
  return [quorumStep, { claim, event, because: reasons.flat() }, ...remedyStep(remedies)];
}

function searchReasons({ event, who, cluster }: Answer): readonly ExplanationStep[] {
  const { confirmNeighbours } = leaderlessConfigOf(cluster);
  const models = event.peerEffects?.models;
  return [
    { claim: { kind: "counted", who, question: "search" }, event, because: [] },
    ...(confirmNeighbours ? [] : [{ claim: { kind: "unconfirmed" }, because: [] } as const]),
    ...(models === undefined || models.others === 0
      ? []
      : [{ claim: { kind: "modelsMixed", models }, event, because: [] } as const]),
  ];
}

/** Reasons for the answer that a client received in `receiveEvent`. */
export function leaderlessAnswerReasons(
  history: ChronicleIndex,
  receiveEvent: ChronicleEvent,
  fact: FactOf<"answered">,
): readonly ExplanationStep[] {
  const answer = reconstructAnswer(history, receiveEvent, fact);
  if (answer === undefined) return [CAUSE_BEFORE_CHRONICLE];
  return fact.question === "get" ? readReasons(history, receiveEvent, answer, fact.appliedTo) : searchReasons(answer);
}
