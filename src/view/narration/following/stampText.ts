/** The notation of a leaderless write: "t = 2.0 s" under last write wins, and otherwise "r1:2, saw r1:1 r3:1". */
import { formatTime } from "../../../base/formatTime.ts";
import type {
  FollowedItem,
  ItemVersion,
  StampedVersion,
  WriteRange,
} from "../../../model/protocol/following/followedItem.ts";
import { compareStamps, type Stamp } from "../../../model/protocol/item.ts";
import { displayName } from "../../names/shownNames.ts";

/** A coordinator that has read a later timestamp than its own goes only one microsecond beyond it. */
const MAX_DECIMALS = 6;

export function findStamps(item: FollowedItem | undefined, stamps: readonly Stamp[] = []): readonly StampedVersion[] {
  return stamps.flatMap((stamp) => item?.stamps?.find((known) => compareStamps(known.stamp, stamp) === 0) ?? []);
}

/** The latest stamp of `version` in a copy or a message or, without `holder`, anywhere. A retry has several. */
export function findStamp(
  item: FollowedItem | undefined,
  version: ItemVersion | undefined,
  holder?: { readonly stamps?: readonly Stamp[] | undefined },
): StampedVersion | undefined {
  const candidates = holder === undefined ? item?.stamps : findStamps(item, holder.stamps);
  return candidates?.findLast((stamped) => stamped.version.number === version?.number);
}

/** In tenths of a second, unless another write of the item would then look the same. */
export function formatTimestamp({ stamps = [] }: FollowedItem, { at }: Stamp): string {
  const isDistinct = (decimals: number): boolean =>
    stamps.every(({ stamp }) => stamp.at === at || formatTime(stamp.at, decimals) !== formatTime(at, decimals));
  return formatTime(at, [1, 3].find(isDistinct) ?? MAX_DECIMALS);
}

function formatRange({ coordinator, first, last }: WriteRange): string {
  return `${displayName(coordinator)}:${first === last ? last : `${first}–${last}`}`;
}

export function formatWriteId({ stamp, ordinal }: StampedVersion): string {
  return formatRange({ ...stamp, first: ordinal, last: ordinal });
}

export function formatSeen({ seen }: StampedVersion, separator = " "): string {
  return `saw ${seen.map(formatRange).join(separator) || "nothing"}`;
}

/** The write comes first, and then what it saw. Empty for the initial data. */
export function listStampParts(item: FollowedItem | undefined, stamped: StampedVersion | undefined): readonly string[] {
  if (item === undefined || stamped === undefined) return [];
  return item.isLastWriteWins
    ? [`t = ${formatTimestamp(item, stamped.stamp)}`]
    : [formatWriteId(stamped), formatSeen(stamped)];
}

/** The same in words, for a screen reader. */
export function describeStamp(item: FollowedItem, { stamp, ordinal, seen }: StampedVersion): string {
  const name = displayName(stamp.coordinator);
  if (item.isLastWriteWins) return `timestamp ${formatTimestamp(item, stamp)} from ${name}`;
  const seenTexts = seen.map(
    ({ coordinator, first, last }) =>
      `${first === last ? "write" : `writes ${first} to`} ${last} through ${displayName(coordinator)}`,
  );
  return `write ${ordinal} through ${name}, which saw ${seenTexts.join(" and ") || "no other write"}`;
}
