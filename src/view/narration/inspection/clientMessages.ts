/** The messages of clients, and those with which replicas coordinate a client's quorum read. */

import { formatDuration } from "../../../base/formatTime.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, ReadPolicy } from "../../../model/protocol/config/config.ts";
import { forwardsSearches, metadataOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ClientAnswer } from "../../../model/protocol/network/messages.ts";
import { partsOfRequest } from "../../../model/protocol/replication/log.ts";
import type { Field, MessageContext, MessageKinds } from "./messageKind.ts";
import { roleField } from "./raftMessages.ts";
import { formatMembers, formatPosition, formatRecord, VERSION_COLUMNS } from "./recordText.ts";

const ANSWERS: Readonly<Record<ClientAnswer["kind"], readonly [label: string, meaning: string]>> = {
  acknowledged: ["acknowledged", "A client treats an acknowledged write as saved."],
  answered: ["answer", "A client takes the first answer to its request. It cannot tell whether newer data exists."],
  notLeader: ["redirect", "The replica cannot serve this request now. A client that still waits looks for the leader."],
  logFull: ["log is full", "The leader has written nothing, because its log is full."],
  tooFewFollowers: ["too few followers", "The leader has written nothing, because it hears too few followers."],
  noMetadataLeader: ["no metadata", "The coordinator refuses, because it cannot reach the leader of the metadata."],
  unavailable: ["unavailable", "The coordinator refuses, because it knows that too few replicas are up."],
  refused: ["refused", "The replica is not serving clients. A refusal spares the client the wait for a timeout."],
  undecided: [
    "no quorum",
    "Too few replicas confirmed in time. The write is not rolled back, so it may still survive.",
  ],
};

const READ_RULES: Readonly<Record<ReadPolicy, (cluster: ClusterConfig) => string>> = {
  any: () => "A replica that serves reads answers from its own data, however old.",
  session: () => "A replica answers only once it has applied this client’s last write.",
  monotonic: () => "A replica answers only once it has applied everything that this client has read.",
  bounded: ({ stalenessBound }) =>
    `A replica answers only while it believes its data to be at most ${formatDuration(stalenessBound)} old.`,
  leader: () => "A replica answers if it believes that it leads. Any other replica redirects the client.",
  linearizable: ({ rules }) =>
    rules.readConfirmation
      ? "Only a leader answers, after a round of heartbeats has confirmed that it still leads."
      : "Only a leader answers, but without confirming that it still leads (that rule is off).",
  quorum: () => "The replica asks the others, and needs answers from a read quorum (R).",
};

function leaderFields(context: MessageContext): readonly Field[] {
  const status = context.replica?.status;
  if (status === undefined || !hasLeader(context.cluster)) return [];
  return [roleField(context), ["leader", undefined, formatMembers(status.leaderId)]];
}

function subjectField({ payload, k }: MessageContext): Field {
  return k === undefined ? ["item", payload?.records.map(formatRecord).join()] : ["nearest items", k];
}

function compareApplied({ position, replica }: MessageContext): Field {
  return ["applied up to", formatPosition(position), formatPosition(replica?.status?.appliedTo)];
}

export const CLIENT_MESSAGES: MessageKinds<
  | ("writeRequest" | "readRequest" | "clientReply" | "leaderQuestion" | "leaderName")
  | ("readProbe" | "readProbeReply" | "readWait" | "readWaitReply")
> = {
  writeRequest: {
    name: () => "Write request",
    label: ({ operation }) => (operation === "put" ? "write" : "delete"),
    fields: ({ requestId, operation, id }, context) => [
      ["request", partsOfRequest(requestId).count],
      ["operation", `${operation} ${id}`],
      subjectField(context),
      ...leaderFields(context),
    ],
    rule: (_, { cluster }) => [
      hasLeader(cluster)
        ? "Only a leader appends a write, and it acknowledges the write once enough replicas have it. Any other replica redirects the client."
        : "Any replica can coordinate a write. It sends the write to all replicas, and acknowledges it once a write quorum (W) has stored it.",
      Boolean(cluster.controller?.minFollowers) && "A leader that hears too few followers refuses.",
      cluster.metadata && "The coordinator has to reach the leader of the metadata.",
    ],
  },
  readRequest: {
    name: ({ question }) => (question === "get" ? "Read request" : "Search request"),
    label: ({ question }) => (question === "get" ? "read" : "search"),
    fields: ({ requestId, policy }, context) => [
      ["request", partsOfRequest(requestId).count],
      subjectField(context),
      ["read policy", hasLeader(context.cluster) ? policy : undefined],
      ...(hasLeader(context.cluster) && (policy === "session" || policy === "monotonic")
        ? [compareApplied(context)]
        : leaderFields(context)),
    ],
    rule: ({ policy, question }, { cluster }) => [
      hasLeader(cluster)
        ? READ_RULES[policy](cluster)
        : question !== "get" && forwardsSearches(cluster)
          ? "The coordinator passes a search to one random replica that it believes alive, which may be itself."
          : "Any replica can coordinate a read. It answers with the newest versions that a read quorum (R) has.",
      metadataOf(cluster)?.neededToStart &&
        "A replica that has not reached the leader of the metadata since its start fails the request.",
    ],
  },
  clientReply: {
    name: () => "Reply",
    label: ({ answer }) => (answer === "acknowledged" ? "✓ ack" : ANSWERS[answer][0]),
    fields: ({ requestId, answer }, { client, position, leader, payload, item }) => [
      ["request", partsOfRequest(requestId).count, client?.awaited.includes(requestId) ? "waiting" : "not waiting"],
      ["result", ANSWERS[answer][0]],
      ["version", formatPosition(position, item)],
      ["items", payload?.total],
      ["leader", leader && formatMembers(leader), leader && formatMembers(client?.believedLeader)],
    ],
    rule: ({ answer }) => [ANSWERS[answer][1]],
    recordTable: ["Items", VERSION_COLUMNS],
  },
  leaderQuestion: {
    name: () => "Leader probe",
    label: () => "who leads?",
    fields: ({ tried }, context) => [["already tried", formatMembers(tried)], ...leaderFields(context)],
    rule: () => [
      "A replica holds the question until it takes writes itself, or knows a leader other than the one that the client tried.",
    ],
  },
  leaderName: {
    name: () => "Leader probe reply",
    label: ({ leader }) => `${formatMembers(leader)} leads`,
    fields: ({ leader, term }, { client }) => [
      ["leader", formatMembers(leader), formatMembers(client?.believedLeader)],
      ["term", term],
    ],
    rule: (_, { cluster }) => [
      "A client turns to the named leader, unless it knows of a later term.",
      cluster.controller?.client === "sticky" && "A sticky client does so only after its old leader has refused it.",
    ],
  },
  readProbe: {
    name: () => "Quorum read",
    label: () => "what do you have?",
    fields: ({ readId }, context) => [
      ["read", readId],
      subjectField(context),
      ["log ends at", undefined, formatPosition(context.replica?.lastLogVersion)],
    ],
    rule: () => ["A replica answers from its own data, and says where its log ends."],
  },
  readProbeReply: {
    name: () => "Quorum read reply",
    label: () => "my answer",
    fields: ({ readId }, { position, replica }) => [
      ["read", readId],
      ["log ends at", formatPosition(position), formatPosition(replica?.lastLogVersion)],
    ],
    rule: (_, { cluster }) => [
      "The coordinator collects answers from a read quorum (R).",
      cluster.rules.quorumReadWaits
        ? "It then needs one from a replica that has applied the last entry in any of their logs."
        : "It takes the newest, without waiting for entries that are not applied yet (that rule is off).",
    ],
    recordTable: ["Items", VERSION_COLUMNS],
  },
  readWait: {
    name: () => "Read wait",
    label: () => "apply, then answer",
    fields: ({ readId }, context) => [["read", readId], subjectField(context), compareApplied(context)],
    rule: () => ["A replica answers only once it has applied its log up to the entry in the message."],
  },
  readWaitReply: {
    name: () => "Read wait reply",
    label: () => "my answer",
    fields: ({ readId }, context) => [["read", readId], compareApplied(context)],
    rule: () => ["The coordinator passes the first such answer on to the client."],
    recordTable: ["Items", VERSION_COLUMNS],
  },
};
