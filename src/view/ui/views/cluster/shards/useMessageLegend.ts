/**
 * Finds the kinds of message in flight, for the shard grid's legend. They are listed only while paused, when they can
 * be read.
 */
import { useEffect, useState } from "react";
import { keepIfEqual } from "../../../../../base/equality.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { isInFlight } from "../../../../layout/network/messagePositions.ts";
import { countLabelThreshold } from "../../../drawing/figures/messageShapes.ts";
import { useServices } from "../../../shared/hooks/appContext.ts";

interface MessageLegend {
  /** True if an election message, drawn as a diamond, is in flight. */
  readonly hasVotes: boolean;
  /** True if a snapshot chunk is in flight. */
  readonly hasSnapshotChunks: boolean;
  /** The largest entry count shown beside a message, or 0 if none is shown. */
  readonly maxEntryCount: number;
}

function deriveMessageLegend(frame: Frame | undefined): MessageLegend {
  const pausedMessages = frame === undefined || frame.isPlaying ? [] : (frame.shardFlights ?? []).flat();
  const visibleMessages = pausedMessages.filter(
    (flight) => frame !== undefined && isInFlight(flight, frame.virtualNow),
  );
  return {
    hasVotes: visibleMessages.some(({ shape }) => shape.startsWith("vote") || shape === "handover"),
    hasSnapshotChunks: visibleMessages.some(({ shape }) => shape === "snapshot"),
    maxEntryCount: visibleMessages.reduce(
      (max, { shape, entryCount }) => (entryCount > countLabelThreshold(shape) ? Math.max(max, entryCount) : max),
      0,
    ),
  };
}

export function useMessageLegend(): MessageLegend {
  const { frames } = useServices();
  const [legend, setLegend] = useState(() => deriveMessageLegend(frames.latest));
  useEffect(
    () => frames.subscribe((frame) => setLegend((previous) => keepIfEqual(previous, deriveMessageLegend(frame)))),
    [frames],
  );
  return legend;
}
