/** The messages between leaderless replicas. The rules restate `model/leaderless`. */
import { forwardsSearches, leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { LeaderlessMessage, ReadRepair, SendReason } from "../../../model/protocol/leaderless/leaderless.ts";
import type { Field, MessageContext, MessageKinds } from "./messageKind.ts";
import { formatPosition, formatRecord, VERSION_COLUMNS } from "./recordText.ts";

const REASONS: Readonly<Record<SendReason, readonly [name: string, onConfirmation: string]>> = {
  write: ["write", "The coordinator acknowledges a write once a write quorum (W) has stored it."],
  repair: ["read repair", "A read waits for this confirmation only if read repair is blocking."],
  letter: ["hint", "A replica keeps a hint until its recipient confirms it, or until it expires."],
  antiEntropy: ["anti-entropy", "Nothing waits for this confirmation. A later comparison finds what is still missing."],
};

const READ_REPAIRS: Readonly<Record<ReadRepair, string>> = {
  off: "Read repair is off.",
  background: "A read repairs stale replicas in the background.",
  blocking: "A read repairs stale replicas before it answers.",
};

function compareFirstItem({ payload, replica, item }: MessageContext): readonly Field[] {
  const first = payload?.records[0];
  if (first === undefined) return [];
  const ownRecord = replica?.ownVersion;
  const ownValueText = ownRecord?.payload ? formatRecord(ownRecord) : ownRecord ? "deleted" : "absent";
  return [
    [payload?.total === 1 ? "item" : "first item", formatRecord(first), ownValueText],
    ["version", formatPosition(first.version, item), formatPosition(ownRecord?.version, item)],
  ];
}

export const LEADERLESS_MESSAGES: MessageKinds<LeaderlessMessage["kind"]> = {
  store: {
    name: () => "Store",
    label: ({ reason = "write" }) => (reason === "write" ? "store this" : REASONS[reason][0]),
    fields: ({ reason = "write" }, context) => [["reason", REASONS[reason][0]], ...compareFirstItem(context)],
    rule: ({ reason = "write" }, { cluster, replica }) => [
      leaderlessConfigOf(cluster).conflictRule === "lastWrite"
        ? "A replica keeps the version with the later timestamp, and confirms either way."
        : "A version replaces those that its writer had seen. A replica keeps concurrent versions side by side.",
      replica?.status?.conditions.refusesWrites && "A replica that rejects writes ignores the message.",
      reason === "write" &&
        leaderlessConfigOf(cluster).dropsLateWrites &&
        "It discards a write that has waited in its queue for longer than the coordinator waits.",
    ],
    recordTable: ["Versions", VERSION_COLUMNS],
  },
  stored: {
    name: () => "Store reply",
    label: () => "✓ received",
    fields: ({ operation, reason = "write" }) => [
      ["reason", REASONS[reason][0]],
      ["operation", operation],
    ],
    rule: ({ reason = "write" }) => [REASONS[reason][1]],
  },
  askVersions: {
    name: () => "Version request",
    label: () => "which version?",
    fields: ({ operation }, context) => [["operation", operation], ...compareFirstItem(context)],
    rule: ({ items }) => [
      items === 0
        ? "The sender is copying one range of the data. A replica answers with its versions where their hashes differ."
        : "A replica names its versions, and adds the contents of those that are newer than the sender’s.",
    ],
    recordTable: ["The sender’s versions", VERSION_COLUMNS],
  },
  heldVersions: {
    name: () => "Version reply",
    label: () => "my versions",
    fields: ({ operation, items }, context) => [
      ["operation", operation],
      ["with contents", items],
      ...compareFirstItem(context),
    ],
    rule: (_, { cluster }) => [
      "For a client’s request, the coordinator takes the newest versions from a read quorum (R).",
      READ_REPAIRS[leaderlessConfigOf(cluster).readRepair],
    ],
    recordTable: ["Versions", VERSION_COLUMNS],
  },
  askNearest: {
    name: () => "Replica search",
    label: () => "search",
    fields: ({ operation }, { k, replica }) => [
      ["operation", operation],
      ["nearest items", k],
      ["items stored", undefined, replica?.status?.vectorCount],
    ],
    rule: () => ["A replica searches its own data, however old, and names the nearest items with their versions."],
  },
  heldNearest: {
    name: () => "Replica search reply",
    label: () => "my results",
    fields: ({ operation }, context) => [["operation", operation], ...compareFirstItem(context)],
    rule: (_, { cluster }) => [
      forwardsSearches(cluster)
        ? "The coordinator uses the results of the one replica that it chose. Any other reply shows that its sender is back."
        : "The coordinator merges the results of a read quorum (R).",
      leaderlessConfigOf(cluster).confirmNeighbours && "It then checks that their versions are current.",
    ],
    recordTable: ["Results", VERSION_COLUMNS],
  },
  compareTrees: {
    name: () => "Merkle tree",
    label: () => "same data?",
    fields: (_, { replica }) => [
      ["content", "hashes of all items"],
      ["items stored", undefined, replica?.status?.vectorCount],
    ],
    rule: () => [
      "A replica compares the hashes with its own. It answers only if some differ, and lists its versions there.",
    ],
  },
  treesDiffer: {
    name: () => "Merkle tree reply",
    label: () => "we differ",
    fields: ({ items }, context) => [["versions", items], ...compareFirstItem(context)],
    rule: (_, { cluster }) => [
      "A replica sends the versions that the other replica needs, and asks for those that it needs itself.",
      Boolean(leaderlessConfigOf(cluster).repairDelay) && "It holds back recent writes.",
    ],
    recordTable: ["Versions", VERSION_COLUMNS],
  },
  sendVersions: {
    name: () => "Repair request",
    label: () => "send me these",
    fields: ({ items }, context) => [["items", items], ...compareFirstItem(context)],
    rule: (_, { cluster }) => [
      "A replica sends its versions of these items.",
      Boolean(leaderlessConfigOf(cluster).repairDelay) && "It holds back recent writes.",
    ],
    recordTable: ["Items", ["Content"]],
  },
};
