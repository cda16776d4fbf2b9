/** The inspector's tables, and the values in them. */
import { formatCount } from "../../../base/formatText.ts";
import { formatClock } from "../../../base/formatTime.ts";
import type { Address } from "../../../base/ids.ts";
import { type Micros, toSeconds } from "../../../base/units.ts";
import type { FollowedItem } from "../../../model/protocol/following/followedItem.ts";
import type { DataRecord, RecordList } from "../../../model/protocol/inspection/inspection.ts";
import { isInitialVersion, type Version } from "../../../model/protocol/item.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatShortPrice, truncateName } from "../../store/format.ts";
import { findStamps, listStampParts } from "../following/stampText.ts";

/** Keeps a log entry on one line. */
const MAX_NAME_LENGTH = 24;

export type Cell = string | number | boolean | undefined;

/** The first cell of each row names the row. */
export interface TextTable {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

export function formatInstant(at: Micros): string {
  return `${toSeconds(at).toFixed(3)} s`;
}

export function formatMembers(...addresses: readonly (Address | undefined)[]): string {
  return addresses.flatMap((address) => (address === undefined ? [] : displayName(address))).join(", ") || "none";
}

/** Only the writes of the followed `item` are numbered, so any other write shows its timestamp. */
export function formatPosition(version: Version | undefined, item?: FollowedItem): string | undefined {
  if (version === undefined) return undefined;
  const { stamp, logIndex, term } = version;
  if (stamp !== undefined) {
    const [label = `t = ${formatClock(stamp.at)}`, seen] = listStampParts(item, findStamps(item, [stamp])[0]);
    return seen ? `${label}, ${seen}` : `${label} by ${displayName(stamp.coordinator)}`;
  }
  if (logIndex < 0) return "empty disk";
  return isInitialVersion(version) ? "initial data" : `${logIndex} (term ${term})`;
}

export function formatRecord({ kind, id = "", payload, voters = [] }: DataRecord): string {
  if (kind === "noop") return "no-op of a new leader";
  if (kind === "members") return `voters: ${formatMembers(...voters)}`;
  if (payload === undefined) return kind === "delete" ? `delete ${id}` : id;
  const hasPrice = payload.kind === "product" && payload.priceCents > 0;
  const name = truncateName(payload.name, MAX_NAME_LENGTH);
  return hasPrice ? `${name}, ${formatShortPrice(payload.priceCents)}` : name;
}

const RECORD_COLUMNS = {
  Index: ({ version }) => version?.logIndex,
  Term: ({ version }) => version?.term,
  Version: ({ version }, item) => formatPosition(version, item) ?? "none",
  For: ({ recipient }) => formatMembers(recipient),
  Content: formatRecord,
} satisfies Record<string, (record: DataRecord, item: FollowedItem | undefined) => Cell>;

export type RecordColumns = readonly (keyof typeof RECORD_COLUMNS)[];

export const ENTRY_COLUMNS: RecordColumns = ["Index", "Term", "Content"];
export const VERSION_COLUMNS: RecordColumns = ["Version", "Content"];

export function tabulateRecords(
  name: string,
  columns: RecordColumns,
  { records, total }: RecordList,
  item?: FollowedItem,
): TextTable {
  return {
    title: records.length < total ? `${name} (${records.length} of ${formatCount(total)})` : name,
    columns,
    rows: records.map((record) => columns.map((column) => RECORD_COLUMNS[column](record, item))),
  };
}
