// Records the events and messages in a span of a run in one call, instead of incrementally.

import type { Timeline } from "../../src/model/history/checkpointTimeline.ts";
import { ChronicleJob, type WrittenChronicle } from "../../src/model/history/chronicleJob.ts";
import type { ChronicleSpan } from "../../src/model/protocol/events/chronicle.ts";

export function recordChronicle(timeline: Timeline, span: ChronicleSpan): WrittenChronicle {
  const recording = new ChronicleJob(timeline, span);
  recording.advance();
  return recording.result();
}
