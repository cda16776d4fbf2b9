/** The short labels of an item's versions and messages. */
import type {
  FollowedItem,
  ItemMessage,
  ItemVersion,
  MessageRole,
} from "../../../model/protocol/following/followedItem.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatShortPrice } from "../../store/format.ts";
import { findStamp, listStampParts } from "./stampText.ts";

/** "€149", "€149 v3" if the price alone is ambiguous, "v3" for an item without a price, or "deleted". */
export function formatVersion({ number, payload, repeatsPrice }: ItemVersion): string {
  if (payload === undefined) return "deleted";
  if (payload.kind !== "product" || payload.priceCents === 0) return `v${number}`;
  const price = formatShortPrice(payload.priceCents);
  return repeatsPrice ? `${price} v${number}` : price;
}

/** A version as the subject or object of a sentence. */
export function nameVersion(version: ItemVersion): string {
  return version.payload === undefined ? "the delete" : formatVersion(version);
}

/** What a read returned: "€149", "€149 and €99", "3 siblings" or "nothing". */
export function formatAnswer(versions: readonly ItemVersion[]): string {
  const existingVersions = versions.filter(({ payload }) => payload !== undefined);
  if (existingVersions.length > 2) return `${existingVersions.length} siblings`;
  return existingVersions.map(formatVersion).join(" and ") || "nothing";
}

const MESSAGE_LABELS: Readonly<Record<Exclude<MessageRole, "answer">, (value: string) => string>> = {
  write: (value) => value,
  copy: (value) => value,
  read: () => "read",
  stored: () => "✓ stored",
  commit: (value) => `commit ${value}`,
  rollback: () => "new entries",
  snapshot: (value) => `snapshot ${value}`,
  hint: (value) => `hint ${value}`,
  repair: (value) => `repair ${value}`,
  antiEntropy: (value) => `anti-entropy ${value}`,
  acknowledged: () => "✓ acknowledged",
  undecided: () => "no quorum",
  notLeader: () => "redirect",
  logFull: () => "refused",
  tooFewFollowers: () => "refused",
  noMetadataLeader: () => "refused",
  unavailable: () => "refused",
  refused: () => "refused",
};

/** With `item`, a version between leaderless replicas has its timestamp or its write's id. */
export function formatMessageLabel(message: ItemMessage, item?: FollowedItem): string {
  const { role, versions, isSuperseded, hintFor } = message;
  if (isSuperseded) return "✓ received";
  if (role === "answer") return formatAnswer(versions);
  const [newest] = versions;
  const value = newest && (newest.payload === undefined ? "delete" : formatVersion(newest));
  const [stampText] = listStampParts(item, findStamp(item, newest, message));
  const label = MESSAGE_LABELS[role](value ?? "").trim();
  if (hintFor !== undefined) return `${label} for ${displayName(hintFor)}`;
  return stampText === undefined ? label : `${label}, ${stampText}`;
}
