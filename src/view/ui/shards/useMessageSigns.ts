/** The signs of the messages in the rows, for the legend. They are named while the run stands, when they can be read. */
import { useEffect, useState } from "react";
import { keepIfEqual } from "../../../base/equality.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { isUnderWay } from "../../layout/flights.ts";
import { useServices } from "../appContext.ts";
import { mostUncounted } from "../draw/messageShapes.ts";

interface MessageSigns {
  /** True if a message is a diamond, which is about votes. */
  readonly hasVotes: boolean;
  /** True if a message is a piece of a snapshot. */
  readonly hasPieces: boolean;
  /** The largest number that stands beside a message; 0 if none has a number. */
  readonly mostCounted: number;
}

function messageSignsOf(frame: Frame | undefined): MessageSigns {
  const standing = frame === undefined || frame.playing ? [] : (frame.shardFlights ?? []).flat();
  const drawn = standing.filter((flight) => frame !== undefined && isUnderWay(flight, frame.virtualNow));
  return {
    hasVotes: drawn.some(({ shape }) => shape.startsWith("vote") || shape === "handover"),
    hasPieces: drawn.some(({ shape }) => shape === "snapshot"),
    mostCounted: drawn.reduce(
      (most, { shape, entries }) => (entries > mostUncounted(shape) ? Math.max(most, entries) : most),
      0,
    ),
  };
}

export function useMessageSigns(): MessageSigns {
  const { frames } = useServices();
  const [signs, setSigns] = useState(() => messageSignsOf(frames.latest));
  useEffect(
    () => frames.subscribe((frame) => setSigns((before) => keepIfEqual(before, messageSignsOf(frame)))),
    [frames],
  );
  return signs;
}
