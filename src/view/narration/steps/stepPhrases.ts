/** The phrases that the captions of steps share. */
import { plural } from "../../../base/formatText.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { ClientAnswer, MessageShape } from "../../../model/protocol/network/messages.ts";
import type { ClusterStep, LogStep, StepMessage } from "../../../model/protocol/steps/steps.ts";
import { SHAPE_NAMES } from "../events/claimText.ts";
import { nameReplicas } from "../following/captionPhrases.ts";

/** The headline, followed by further sentences, the most important first. */
export type Sentences = readonly [string, ...(string | false | undefined)[]];

export interface StepContext {
  readonly step: ClusterStep;
  readonly config: ClusterConfig;
  /** The names of the actor, and of the sender of the message that it received. */
  readonly actorName: string;
  readonly sender: string;
}

export interface LogContext extends StepContext {
  readonly log: LogStep;
}

type EventPayload = ClusterEvent["fact"];

export function findEventOfKind<Kind extends EventPayload["kind"]>(
  { facts }: ClusterStep,
  kind: Kind,
): Extract<EventPayload, { kind: Kind }> | undefined {
  return facts
    .map(({ fact }) => fact)
    .find((fact): fact is Extract<EventPayload, { kind: Kind }> => fact.kind === kind);
}

export function nameEntries(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
}

/** These shapes need more than the short name that the message diagram has for them. */
const SHAPE_PHRASES: Partial<Record<MessageShape, string>> = {
  voteRefused: "a refusal",
  refused: "a refusal",
  accepted: "a confirmation",
  copied: "a confirmation",
  copy: "a copy of the write",
  probeReply: "an answer",
  snapshot: "a part of a snapshot",
};

const ANSWER_PHRASES: Readonly<Record<ClientAnswer["kind"], string>> = {
  acknowledged: "an acknowledgement",
  answered: "an answer",
  notLeader: "a refusal",
  logFull: "a refusal",
  tooFewFollowers: "a refusal",
  noMetadataLeader: "a refusal",
  unavailable: "a refusal",
  refused: "a connection error",
  undecided: "a timeout error",
};

/** A message for use inside a sentence: "a heartbeat", "entries 4 to 6". */
export function nameMessage({ shape, content }: StepMessage): string {
  switch (content.kind) {
    case "appendEntries": {
      const { entries, prevLogIndex, notice, leaderCommit } = content;
      if (entries.length > 0) return nameEntries(prevLogIndex + 1, prevLogIndex + entries.length);
      return notice ? `commit index ${leaderCommit}` : "a heartbeat";
    }
    case "clientReply":
      return ANSWER_PHRASES[content.answer];
    case "writeRequest":
      return content.operation === "put" ? "a write" : "a delete";
    case "leaderName":
      return "the leader's name";
    case "askNearest":
      return "a search";
    case "askVersions":
    case "sendVersions":
      return "a request for versions";
    case "readProbe":
    case "readWait":
      return "a quorum read";
    case "compareTrees":
      return "a hash tree";
    case "treesDiffer":
      return "a list of differences";
    case "snapshotReply":
      return "a snapshot reply";
    default: {
      if (content.kind === "store" && shape === "repair") return `a repair of ${plural(content.items ?? 0, "version")}`;
      const isPreVote = "preVote" in content && content.preVote;
      return SHAPE_PHRASES[shape] ?? `a ${isPreVote ? "pre-" : ""}${SHAPE_NAMES[shape]}`;
    }
  }
}

/** One sentence for each kind of message: "r1 sends entry 4 to r2 and r3." */
export function describeSending(actorName: string, sentMessages: readonly StepMessage[]): readonly string[] {
  return [...new Set(sentMessages.map(nameMessage))].map((name) => {
    const receivers = nameReplicas(
      sentMessages.filter((message) => nameMessage(message) === name).map(({ peer }) => peer),
    );
    return name.startsWith("entries")
      ? `${actorName} sends ${receivers} ${name}.`
      : `${actorName} sends ${name} to ${receivers}.`;
  });
}

export function describeObstacles({ sent }: ClusterStep): readonly string[] {
  return (["cut", "down"] as const).flatMap((obstacle) => {
    const peers = [...new Set(sent.filter((message) => message.obstacle === obstacle).map(({ peer }) => peer))];
    if (peers.length === 0) return [];
    const [names, isSingular] = [nameReplicas(peers), peers.length === 1];
    if (obstacle === "down") return `${names} ${isSingular ? "is" : "are"} down.`;
    return isSingular ? `The link to ${names} is cut.` : `The links to ${names} are cut.`;
  });
}

/** Undefined if the replica has kept both its term and its role. */
export function describeNewTerm({ actorName, log: { before, after }, step }: LogContext): string | undefined {
  const hasSteppedDown = findEventOfKind(step, "steppedDown") !== undefined;
  const actionText = before.role === "leader" ? "steps down" : "ends its own election";
  if (after.currentTerm === before.currentTerm) return hasSteppedDown ? `${actorName} ${actionText}.` : undefined;
  return `${actorName} adopts term ${after.currentTerm}${hasSteppedDown ? ` and ${actionText}` : ""}.`;
}
