/** The few words on the arrow of any message. */
import { plural } from "../../../base/formatText.ts";
import type { ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { ClientAnswer } from "../../../model/protocol/network/messages.ts";
import { displayName } from "../../names/shownNames.ts";

/** A longer id, as an imported dataset may have, is left out. */
const MAX_ID_LENGTH = 10;

const ANSWER_LABELS: Readonly<Record<ClientAnswer["kind"], string>> = {
  acknowledged: "ok",
  answered: "answer",
  notLeader: "redirect",
  logFull: "refused",
  tooFewFollowers: "refused",
  noMetadataLeader: "refused",
  unavailable: "refused",
  refused: "refused",
  undecided: "no quorum",
};

const STORE_LABELS = { write: "copy", repair: "repair", letter: "hint", antiEntropy: "anti-entropy" } as const;
const REQUEST_LABELS = { setMembers: "new members?", transfer: "transfer?", promote: "promote me?" } as const;

export function labelMessage({ content }: Pick<ChronicleMessage, "content">): string {
  switch (content.kind) {
    case "requestVote":
      return content.preVote ? "pre-vote?" : "vote?";
    case "voteReply":
      return content.granted ? "yes" : "no";
    case "timeoutNow":
      return "take over";
    case "appendEntries": {
      const { entries, prevLogIndex, notice, leaderCommit } = content;
      if (entries.length === 0) return notice ? `commit ${leaderCommit}` : "heartbeat";
      const first = prevLogIndex + 1;
      return entries.length === 1 ? `entry ${first}` : `entries ${first}–${prevLogIndex + entries.length}`;
    }
    case "appendReply":
      return content.success ? `stored ${content.matchIndex}` : "rejected";
    case "installSnapshot":
      return "snapshot";
    case "snapshotReply":
    case "stored":
      return "stored";
    case "writeRequest":
      return `${content.operation === "put" ? "write" : "delete"} ${content.id.length > MAX_ID_LENGTH ? "" : content.id}`.trim();
    case "readRequest":
      return content.question === "get" ? "read" : "search";
    case "clientReply":
      return ANSWER_LABELS[content.answer];
    case "leaderQuestion":
      return "who leads?";
    case "leaderName":
      return content.leader === undefined ? "no leader" : `${displayName(content.leader)} leads`;
    case "ping":
      if (content.request?.kind === "setInSync")
        return `in sync: ${content.request.inSync.map(displayName).join(" ")}?`;
      return content.request === undefined ? "ping" : REQUEST_LABELS[content.request.kind];
    case "pingReply":
      return `${displayName(content.assignment.leader)} leads`;
    case "connectionClosed":
      return "connection closed";
    case "readProbe":
    case "readWait":
    case "askVersions":
      return "read";
    case "askNearest":
      return "search";
    case "readProbeReply":
    case "readWaitReply":
    case "heldVersions":
    case "heldNearest":
      return "answer";
    case "store":
      return STORE_LABELS[content.reason ?? "write"];
    case "compareTrees":
      return "hash tree";
    case "treesDiffer":
      return "differences";
    case "sendVersions":
      return `send ${plural(content.items ?? 0, "item")}`;
  }
}

/** Undefined for an event that is no decision of the controller. */
export function labelDecision({ fact }: ClusterEvent): string | undefined {
  switch (fact.kind) {
    case "leaderAppointed":
      return `appoints ${displayName(fact.leader)}`;
    case "inSyncChanged":
      return `in sync: ${fact.inSync.map(displayName).join(" ") || "none"}`;
    case "declaredDown":
      return `${displayName(fact.replicaId)} down`;
    case "declaredUp":
      return `${displayName(fact.replicaId)} up`;
    default:
      return undefined;
  }
}
