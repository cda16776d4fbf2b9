/** Says, in the notation of the labels, why one version replaces another or why both are kept. */
import { formatDuration } from "../../../base/formatTime.ts";
import type { FollowedItem, StampedVersion } from "../../../model/protocol/following/followedItem.ts";
import { compareStamps } from "../../../model/protocol/item.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatSeen, formatTimestamp, formatWriteId, listStampParts } from "./stampText.ts";
import { nameVersion } from "./versionText.ts";

function describeClock({ stamp, origin }: StampedVersion): string {
  const ahead = origin?.clockAhead ?? 0;
  return `${displayName(stamp.coordinator)}'s clock was ${formatDuration(Math.abs(ahead))} ${ahead > 0 ? "ahead" : "behind"}`;
}

/** Introduces the notation, in the step in which a coordinator stamps a write. */
export function explainStamp(item: FollowedItem, stamped: StampedVersion): string {
  const { stamp, ordinal, origin } = stamped;
  const [name, [label]] = [displayName(stamp.coordinator), listStampParts(item, stamped)];
  if (!item.isLastWriteWins) return `Its label ${label} means write ${ordinal} through ${name}.`;
  const isByClock = origin !== undefined && origin.at + origin.clockAhead === stamp.at;
  return `Its timestamp is ${label}${isByClock ? `, by ${name}'s clock` : ""}.`;
}

function compareTimestamps(item: FollowedItem, winner: StampedVersion, loser: StampedVersion): readonly string[] {
  const [later, earlier] = [formatTimestamp(item, winner.stamp), formatTimestamp(item, loser.stamp)];
  const inequality = `${later} > ${earlier}`.replaceAll(" ", "\u00a0");
  const comparison =
    later === earlier
      ? `Both have t = ${later}, so the coordinator with the higher number wins.`
      : `${nameVersion(winner.version)} has the later timestamp: ${inequality}.`;
  if (!winner.origin || !loser.origin || loser.origin.at <= winner.origin.at) return [comparison];
  const [ahead, behind] = [winner.origin.clockAhead, -loser.origin.clockAhead];
  const cause = Math.max(ahead, behind) > 0 ? `, but ${describeClock(ahead > behind ? winner : loser)}` : "";
  return [comparison, `${nameVersion(loser.version)} was written later${cause}.`];
}

export function supersedes(item: FollowedItem, winner: StampedVersion, { stamp, ordinal }: StampedVersion): boolean {
  if (item.isLastWriteWins) return compareStamps(winner.stamp, stamp) > 0;
  return winner.seen.some(
    (range) => range.coordinator === stamp.coordinator && range.first <= ordinal && ordinal <= range.last,
  );
}

/** Why `kept` remain, and the other `rivals` do not. Empty if there is nothing to compare. */
export function explainSurvivors(
  item: FollowedItem,
  kept: readonly StampedVersion[],
  rivals: readonly StampedVersion[] = [],
): readonly string[] {
  const [first, second, third] = kept.map(formatWriteId).sort();
  const replacements = kept.flatMap((successor) => {
    const losers = [...new Set(rivals)].filter((rival) => !kept.includes(rival) && supersedes(item, successor, rival));
    const loser = losers.at(-1);
    if (loser === undefined) return [];
    if (item.isLastWriteWins) return compareTimestamps(item, successor, loser);
    const object = losers.length > 2 ? "them all" : losers.map(({ version }) => nameVersion(version)).join(" and ");
    const isMerge = losers.some(
      (rival) => rival !== loser && !supersedes(item, rival, loser) && !supersedes(item, loser, rival),
    );
    return `${formatWriteId(successor)} ${formatSeen(successor, " and ")}, so it ${isMerge ? "merges" : "replaces"} ${object}.`;
  });
  if (item.isLastWriteWins || first === undefined || second === undefined) return replacements;
  const ignorance = third ? "No write saw another" : `Neither ${first} nor ${second} saw the other`;
  return [`${ignorance}, so they are concurrent.`, ...replacements];
}
