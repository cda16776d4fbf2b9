/**
 * Marks conflicting writes on the timeline. The marks are added afterwards, because a conflict is detected only when
 * the partition heals.
 */
import { nameOf } from "../../../base/ids.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { PartitionConflict } from "../../../model/protocol/leaderless/conflict.ts";
import type { LaneMark, LaneSeries } from "../runState.ts";
import { findConflictPrices } from "./conflictPrices.ts";

/** Adds a mark for each conflicting write that is still in the event feed. */
export function addConflictMarks(
  lanes: LaneSeries,
  { id, at, texts }: PartitionConflict,
  feed: readonly ClusterEvent[],
): LaneSeries {
  const prices = findConflictPrices(texts);
  const added = texts.flatMap(({ payload, writer, client }, side): readonly LaneMark[] => {
    const event = feed.findLast(
      ({ at: writtenAt, fact }) =>
        writtenAt <= at &&
        fact.kind === "writeAcknowledged" &&
        fact.operation.id === id &&
        fact.version.stamp?.coordinator === writer,
    );
    if (event === undefined || lanes.marks.some((mark) => mark.event === event)) return [];
    const ownText = prices?.[side] ?? `“${payload.name}”`;
    // The marks outlast a change of the conflict rule, so the sentence must hold under every rule.
    const otherText = prices
      ? `${prices[1 - side]}. If the last write wins, ${prices[0]} is discarded`
      : "a different version";
    const description = `${nameOf(writer)} accepted ${ownText} from ${nameOf(client)}, and the other side wrote ${otherText}`;
    return [{ at: event.at, kind: "text", event, description, label: prices?.[side] ?? payload.name }];
  });
  if (added.length === 0) return lanes;
  return { ...lanes, marks: [...lanes.marks, ...added].sort((a, b) => a.event.sequence - b.event.sequence) };
}
