/**
 * Plays the default run while the page's script is still on its way. The view store and the frame loop are part of that
 * script, so that the first picture need not wait for them.
 */

import type { ClusterSession } from "../../../../model/protocol/session.ts";
import { FrameCollector } from "../../../store/frameCollector.ts";
import { type FrameSource, KEY_FRAME_INTERVAL_MS } from "../../../store/frameSource.ts";

interface StartupFrames {
  /** Resolves once the first frame is published, or the session has failed to return it. */
  readonly firstFrame: Promise<void>;
  /** Stops, and returns the events and samples so far, because each of them arrives in only one frame. */
  readonly stop: () => Promise<FrameCollector>;
}

/** Pulls one frame for each screen refresh. */
export function playStartupFrames(session: Pick<ClusterSession, "pull">, frames: FrameSource): StartupFrames {
  const collector = new FrameCollector();
  let isStopped = false;
  let keyFrameMs = Number.NEGATIVE_INFINITY;
  const pull = async (): Promise<void> => {
    try {
      const frame = await session.pull();
      collector.add(frame);
      const isKeyFrame = performance.now() - keyFrameMs >= KEY_FRAME_INTERVAL_MS;
      if (isKeyFrame) keyFrameMs = performance.now();
      frames.publish(frame, isKeyFrame);
    } catch {
      // The frame loop tries again, and shows the error if it remains.
    }
    requestAnimationFrame(() => {
      if (!isStopped) lastPull = pull();
    });
  };
  let lastPull = pull();
  return {
    firstFrame: lastPull,
    stop: async () => {
      isStopped = true;
      await lastPull;
      return collector;
    },
  };
}
