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

/** The answer that a client received in the event `heard`; undefined if the question is older than the chronicle. */
function reconstructAnswer(
  past: ChronicleIndex,
  heard: ChronicleEvent,
  { requestId, question }: FactOf<"answered">,
): Answer | undefined {
  const event = past.event(past.received(heard)?.sentIn);
  const { who: by, peerEffects } = event ?? {};
  if (event === undefined || peerEffects === undefined || by === undefined || !isReplica(by)) return undefined;
  const { cluster } = peerEffects;
  const request = past.chronicle.messages.findLast(
    (message) => message.to === by && contentOf(message, "readRequest")?.requestId === requestId,
  );
  const [asked, begun] = [past.event(request?.sentIn), request?.arrivedIn];
  if (asked === undefined || begun === undefined) return undefined;
  const isBegun = (id: number | undefined) => id !== undefined && (id === begun || past.event(id)?.continues === begun);
  const [kind, reply] =
    question === "get" ? (["askVersions", "heldVersions"] as const) : (["askNearest", "heldNearest"] as const);
  const operation = past.chronicle.messages
    .map((message) => (message.from === by && isBegun(message.sentIn) ? operationOf(message, kind) : undefined))
    .find((found) => found !== undefined);
  const replies = past.chronicle.messages.flatMap((message) => {
    const arrived = past.event(message.arrivedIn);
    const isOne = message.to === by && operationOf(message, reply) === operation && operation !== undefined;
    return isOne && arrived !== undefined && !past.isBefore(event, arrived) ? [{ arrived, from: message.from }] : [];
  });
  const others = replies.sort((a, b) => (past.isBefore(a.arrived, b.arrived) ? -1 : 1)).map(({ from }) => from);
  const counting = quorumReplicasFor(cluster, by);
  const counted = [by, ...others].filter((one: Address): one is ReplicaId => isReplica(one) && counting.includes(one));
  return { event, cluster, who: [...new Set(counted)].slice(0, cluster.readQuorum), asked };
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
 * A write that is newer in real time than the version `shown`, and that the answer therefore missed; undefined if there
 * is none.
 */
function findMissedVersion(
  item: ItemHistory,
  client: Address | undefined,
  { asked }: Answer,
  shown: Version,
): MissedVersion | undefined {
  const { past, id } = item;
  const began = (version: Version) => {
    const requestId = item.taking(version)?.took.requestId;
    return past.chronicle.messages.find((message) => contentOf(message, "writeRequest")?.requestId === requestId)
      ?.sentAt;
  };
  const shownIn = item.taking(shown);
  const ended = shownIn === undefined ? -1 : (item.acknowledged(shown, asked.at)?.at ?? Number.POSITIVE_INFINITY);
  const isAfter = (version: Version) => !isSameWrite(version, shown) && (began(version) ?? -1) > ended;
  const acknowledged = item.takings.filter(({ took }) => item.acknowledged(took.version, asked.at) !== undefined);
  const last = acknowledged.findLast(({ took }) => isAfter(took.version));
  if (last !== undefined) {
    const { version } = last.took;
    return { version, wasRead: false, by: version.stamp?.coordinator };
  }
  // A client may have read the write before its writer hears that it is acknowledged.
  const isOwnRead = (event: ChronicleEvent) => {
    const read = factOf(event, "answered");
    const question = past.chronicle.messages.find(
      (message) => contentOf(message, "readRequest")?.requestId === read?.requestId,
    );
    const { trigger } = past.event(question?.sentIn) ?? {};
    return read?.question === "get" && trigger?.kind === "ask" && trigger.id === id;
  };
  const earlier = client === undefined ? undefined : factOf(past.last(client, asked, isOwnRead), "answered");
  const before = earlier?.appliedTo;
  const read = before === undefined || isSameWrite(before, shown) ? undefined : item.taking(before);
  if (before === undefined || read === undefined) return undefined;
  const isLater = shownIn === undefined || past.isBefore(shownIn.event, read.event);
  return isLater ? { version: before, wasRead: true, by: earlier?.by } : undefined;
}

function readReasons(
  past: ChronicleIndex,
  heard: ChronicleEvent,
  answer: Answer,
  shown: Version,
): readonly ExplanationStep[] {
  const { event, who, cluster, asked } = answer;
  const counted: ExplanationStep = { claim: { kind: "counted", who, question: "get" }, event, because: [] };
  if (asked.trigger.kind !== "ask") return [counted];
  const item = new ItemHistory(past, asked.trigger.id);
  const missed = findMissedVersion(item, heard.who, answer, shown);
  if (missed === undefined) return [counted];
  const { version, wasRead, by } = missed;
  const lacking = who.filter((id) => !includesVersion(item.held(id, event) ?? [], version));
  const holders = item.holders(version, event);
  const copies = item.taking(version)?.event.peerEffects?.cluster.writeQuorum ?? cluster.writeQuorum;
  const remedies = readRemedies(cluster, who[0], { by, wasRead, copies });
  const reasons = lacking.map((id) => explainMissingVersion(item, id, version, event.at));
  const clocks = reasons.find((steps) => steps.some(({ claim }) => claim.kind === "outstamped"));
  if (clocks !== undefined) return [counted, ...clocks];
  const claim = { kind: "missedBy", id: item.id, who: lacking, holders, wasRead } as const;
  return [counted, { claim, event, because: reasons.flat() }, ...remedyStep(remedies)];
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

/** Reasons for the answer that a client received in the event `heard`. */
export function leaderlessAnswerReasons(
  past: ChronicleIndex,
  heard: ChronicleEvent,
  fact: FactOf<"answered">,
): readonly ExplanationStep[] {
  const answer = reconstructAnswer(past, heard, fact);
  if (answer === undefined) return [CAUSE_BEFORE_CHRONICLE];
  return fact.question === "get" ? readReasons(past, heard, answer, fact.appliedTo) : searchReasons(answer);
}
