/**
 * Buffers events and samples until the view pulls the next frame. An hour may be simulated between two frames, so
 * samples are downsampled with their peaks kept. Routine client events are dropped first, and counted.
 */
import { collapseRecalls, collapseSamples, collapseWrites, downsample } from "../../base/downsample.ts";
import { type Micros, millis, ZERO } from "../../base/units.ts";
import type { ClusterView } from "../cluster/observer.ts";
import { reportObserverEvent } from "../cluster/reportEvents.ts";
import type { ClusterEvent, ObserverEvent } from "../protocol/events/events.ts";
import type { LagSample, RecallSample, WriteSample } from "../protocol/samples.ts";

/** Maximum number of facts that wait for a view, and of samples of each kind. */
export const OUTBOX_LIMIT = 5_000;
/** Virtual time between two samples of lag and queue depth. */
export const SAMPLE_INTERVAL = millis(100);

export interface Outbox {
  events: ClusterEvent[];
  eventsOmitted: number;
  lanes: LagSample[];
  recalls: RecallSample[];
  writes: WriteSample[];
  /** True if a view will pull the facts and samples; set before the first event. If false, none are kept. */
  hasViewer: boolean;
  /** The part of the run that the view knows already; its facts and samples are not kept again. */
  readonly known: ViewCursor;
}

/** How much of a run the view has already received. */
export interface ViewCursor {
  /** The sequence number of the last event received. */
  readonly lastSequence: number;
  readonly at: Micros;
  /** Time of the last known sample of lag and queue depth. Recall is sampled at some of the same instants. */
  readonly sampleAt: Micros;
}

/** The value for a view that has seen nothing of the run yet. */
export const INITIAL_VIEW_CURSOR: ViewCursor = { lastSequence: 0, at: ZERO, sampleAt: ZERO };

/** An empty outbox. It keeps facts and samples only if a view awaits them, and only those after `cursor`. */
export function createOutbox(isAwaited: boolean, cursor: ViewCursor = INITIAL_VIEW_CURSOR): Outbox {
  return { events: [], eventsOmitted: 0, lanes: [], recalls: [], writes: [], hasViewer: isAwaited, known: cursor };
}

/**
 * Takes over what the view has not yet pulled from `previous`, as far as `outbox` counts it as known. A frame carries
 * the events of only one shard, so the other shards' events must survive a seek.
 */
export function inheritBacklog(outbox: Outbox, previous: Outbox): void {
  if (outbox === previous) return;
  const { lastSequence, at, sampleAt } = outbox.known;
  outbox.events = [...previous.events.filter(({ sequence }) => sequence <= lastSequence), ...outbox.events];
  outbox.eventsOmitted += previous.eventsOmitted;
  outbox.lanes = [...previous.lanes.filter((sample) => sample.at <= sampleAt), ...outbox.lanes];
  outbox.recalls = [...previous.recalls.filter((sample) => sample.at <= sampleAt), ...outbox.recalls];
  outbox.writes = [...previous.writes.filter((sample) => sample.at <= at), ...outbox.writes];
}

/** Adds a fact to the outbox, unless the view knows the fact already. */
export function bufferEvent(outbox: Outbox, event: ClusterEvent): void {
  if (!outbox.hasViewer || event.sequence <= outbox.known.lastSequence) return;
  outbox.events.push(event);
  if (outbox.events.length <= OUTBOX_LIMIT) return;
  const keptEvents = trimEvents(outbox.events);
  outbox.eventsOmitted += outbox.events.length - keptEvents.length;
  outbox.events = keptEvents;
}

/** Reports a fact that the monitor has noticed to all observers and to the view. Returns the fact's number. */
export function reportToAll(outbox: Outbox, cluster: ClusterView, at: Micros, fact: ObserverEvent): number {
  const event = reportObserverEvent(cluster, at, fact);
  bufferEvent(outbox, event);
  return event.sequence;
}

/** Facts that stay if there are too many: the newest quarter of the limit, and older ones that are not from clients. */
function trimEvents(events: readonly ClusterEvent[]): ClusterEvent[] {
  const recent = events.slice(-OUTBOX_LIMIT / 4);
  const olderEvents = events.slice(0, -OUTBOX_LIMIT / 4).filter(({ source }) => source !== "client");
  return [...olderEvents.slice(-OUTBOX_LIMIT / 2), ...recent];
}

/** Adds a sample of every replica's lag and queue depth. Too many samples are thinned. */
export function bufferLagSample(outbox: Outbox, sample: LagSample): void {
  outbox.lanes.push(sample);
  if (outbox.lanes.length > OUTBOX_LIMIT) outbox.lanes = [...downsample(outbox.lanes, OUTBOX_LIMIT, collapseSamples)];
}

/** Adds a sample of every replica's recall. Too many samples are thinned. */
export function bufferRecallSample(outbox: Outbox, sample: RecallSample): void {
  outbox.recalls.push(sample);
  if (outbox.recalls.length > OUTBOX_LIMIT) {
    outbox.recalls = [...downsample(outbox.recalls, OUTBOX_LIMIT, collapseRecalls)];
  }
}

/** Adds the outcome and latency of a client's write. Too many of them are thinned. */
export function bufferWriteSample(outbox: Outbox, write: WriteSample): void {
  outbox.writes.push(write);
  if (outbox.writes.length > OUTBOX_LIMIT) outbox.writes = [...downsample(outbox.writes, OUTBOX_LIMIT, collapseWrites)];
}
