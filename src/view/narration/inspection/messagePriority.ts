/** Decides which messages in flight are worth a label. */
import type { Frame, MessageFrame } from "../../../model/protocol/frame.ts";
import type { MessageShape } from "../../../model/protocol/network/messages.ts";

/** The most notable first. All other shapes are routine. */
const NOTABLE_SHAPES: readonly (readonly MessageShape[])[] = [
  ["voteRequest", "voteGranted", "voteRefused", "handover", "connectionClosed"],
  ["refused", "redirect"],
  ["entries", "snapshot", "copy", "repair", "letter", "write", "acknowledgement"],
];

const MAX_LABELS = 5;
/** Routine messages only fill up to this many labels. */
const MAX_ROUTINE_LABELS = 3;

function rankMessage({ shape }: MessageFrame): number {
  const rank = NOTABLE_SHAPES.findIndex((shapes) => shapes.includes(shape));
  return rank < 0 ? NOTABLE_SHAPES.length : rank;
}

/** The messages in flight. Among equally notable ones the newest come first, because the last step sent them. */
export function sortByInterest({
  flights,
  virtualNow,
}: Pick<Frame, "flights" | "virtualNow">): readonly MessageFrame[] {
  return flights
    .filter(({ sentAt, lostAt = Infinity }) => sentAt <= virtualNow && virtualNow < lostAt)
    .sort((a, b) => rankMessage(a) - rankMessage(b) || b.sentAt - a.sentAt || a.deliverAt - b.deliverAt);
}

/** Beside the labels of a followed item, only an election gets any. */
export function chooseLabelled(sorted: readonly MessageFrame[], isFollowing: boolean): readonly MessageFrame[] {
  return sorted.slice(0, MAX_LABELS).filter((message, index) => {
    const rank = rankMessage(message);
    return isFollowing ? rank === 0 : rank < NOTABLE_SHAPES.length || index < MAX_ROUTINE_LABELS;
  });
}
