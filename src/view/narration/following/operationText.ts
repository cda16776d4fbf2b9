/** Describes a write or read of the followed item, and how it ended. */

import type { FollowedOperation, ItemRead, ItemWrite } from "../../../model/protocol/following/followedItem.ts";
import { displayName } from "../../names/shownNames.ts";
import { describeReadSource } from "./captionPhrases.ts";
import { formatAnswer, formatVersion, nameVersion } from "./versionText.ts";

export interface OperationEnding {
  readonly text: string;
  readonly tone: "muted" | "warning" | "lost";
}

const MAX_NAMED_HOLDERS = 3;

/** "c1 writes €149". The past tense is for an operation whose success the client has seen. */
export function describeOperation(operation: FollowedOperation): string {
  const client = displayName(operation.clientId);
  if (operation.kind === "read")
    return operation.outcome === "answered" ? `${client} read ${formatAnswer(operation.versions)}` : `${client} reads`;
  const isDone = operation.outcome === "acknowledged";
  if (operation.version.payload === undefined) return `${client} ${isDone ? "deleted" : "deletes"} it`;
  return `${client} ${isDone ? "wrote" : "writes"} ${formatVersion(operation.version)}`;
}

function describeReadEnding(read: ItemRead): OperationEnding {
  const { outcome, replicaId, missed } = read;
  if (outcome === "unanswered") return { text: "no answer", tone: "warning" };
  const replica = replicaId === undefined ? "a replica" : displayName(replicaId);
  if (outcome === "pending") return { text: `waiting for ${replica}`, tone: "muted" };
  const source = describeReadSource(read, replica);
  if (missed === undefined) return { text: source, tone: "muted" };
  return { text: `${source}, ${missed.isOwn ? "missed its own write" : "stale"}`, tone: "warning" };
}

function describeWriteEnding(write: ItemWrite, replicaCount: number): OperationEnding {
  const { fate, outcome, holders, replacedBy, wasConcurrent } = write;
  const count = `on ${holders.length} of ${replicaCount}`;
  switch (fate) {
    case "waiting":
      return { text: `waiting, ${count}`, tone: "muted" };
    case "spreading": {
      const isNamed = holders.length > 0 && holders.length <= MAX_NAMED_HOLDERS;
      return { text: isNamed ? `✓ on ${holders.map(displayName).join(", ")}` : `✓ ${count}`, tone: "muted" };
    }
    case "everywhere":
      return {
        text: outcome === "acknowledged" ? "✓ on all replicas" : "on all replicas, unacknowledged",
        tone: "muted",
      };
    case "replaced":
      return {
        text: replacedBy ? `replaced by ${nameVersion(replacedBy)}` : "replaced",
        tone: wasConcurrent ? "warning" : "muted",
      };
    case "atRisk":
      return { text: `at risk, ${count}`, tone: "warning" };
    case "unknown":
      return { text: `unknown, ${count}`, tone: "warning" };
    case "refused":
      return { text: "refused", tone: "warning" };
    case "rolledBack":
      return { text: "rolled back", tone: "warning" };
    case "discarded":
      return { text: "discarded by a restore", tone: "warning" };
    case "resurrected":
      return { text: "undone by an older version", tone: "lost" };
    case "lost":
      return { text: "acknowledged, then lost", tone: "lost" };
  }
}

export function describeEnding(operation: FollowedOperation, replicaCount: number): OperationEnding {
  if (operation.outcome === "skipped") return { text: "not sent, the client is busy", tone: "warning" };
  return operation.kind === "read" ? describeReadEnding(operation) : describeWriteEnding(operation, replicaCount);
}
