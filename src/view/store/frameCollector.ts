/**
 * Buffers events and samples between store updates. Each is delivered in only one frame, so skipping frames would lose
 * data.
 */
import type { Micros } from "../../base/units.ts";
import { type ClusterEvent, OBSERVER_SEQUENCE_STEP } from "../../model/protocol/events/events.ts";
import type { BranchPoint, Frame } from "../../model/protocol/frame.ts";
import type { LagSample, RecallSample, WriteSample } from "../../model/protocol/samples.ts";
import { getShownShard } from "./shards/shardSelection.ts";

/** Where a new branch starts. Any history already recorded after this point belongs to the previous branch. */
export interface BranchStart {
  /** The sequence number of the new branch's first event. */
  readonly sequence: number;
  readonly at: Micros;
}

/** True when `event` happened before the new branch began, so that both branches share it. */
export function isBeforeBranch(branchStart: BranchStart, { sequence }: ClusterEvent): boolean {
  return sequence < branchStart.sequence;
}

/** Where the branch starts in the history of one shard. */
export function getBranchStart({ at, sharedSequences }: BranchPoint, shard: number): BranchStart {
  return { at, sequence: (sharedSequences[shard] ?? 0) + OBSERVER_SEQUENCE_STEP };
}

/** The newest frame, and the events and samples of all frames since the last update of the store. */
export interface FrameBatch {
  readonly frame: Frame;
  readonly events: readonly ClusterEvent[];
  readonly eventsOmitted: number;
  readonly lanes: readonly LagSample[];
  readonly recalls: readonly RecallSample[];
  readonly writes: readonly WriteSample[];
  /** The beginning of a new branch since the last update; the earliest one if there were several. */
  readonly branchPoint: BranchPoint | undefined;
}

/** Limit of events that wait for an update of the store. Beyond it, the oldest are dropped and counted. */
const MAX_PENDING_EVENTS = 20_000;

export class FrameCollector {
  #frame: Frame | undefined;
  #events: ClusterEvent[] = [];
  #eventsOmitted = 0;
  #lanes: LagSample[] = [];
  #recalls: RecallSample[] = [];
  #writes: WriteSample[] = [];
  #branchPoint: BranchPoint | undefined;
  #position: { readonly runId: number; readonly branch: number } | undefined;

  /** Adds one frame. Content that was collected from another run or branch is dropped. */
  add(frame: Frame): void {
    const before = this.#position;
    const { branch, branchPoint } = frame.extent;
    this.#position = { runId: frame.runId, branch };
    if (before?.runId !== frame.runId) this.#clear();
    else if (before.branch !== branch && branchPoint !== undefined) this.#branch(branchPoint, getShownShard(frame));
    this.#frame = frame;
    for (const event of frame.events) this.#events.push(event);
    for (const sample of frame.lanes) this.#lanes.push(sample);
    for (const sample of frame.recalls) this.#recalls.push(sample);
    for (const write of frame.writes) this.#writes.push(write);
    this.#eventsOmitted += frame.eventsOmitted;
    const excess = this.#events.length - MAX_PENDING_EVENTS;
    if (excess > 0) {
      this.#events.splice(0, excess);
      this.#eventsOmitted += excess;
    }
  }

  /** Returns everything since the last call; undefined when there was no frame. */
  take(): FrameBatch | undefined {
    if (this.#frame === undefined) return undefined;
    const batch: FrameBatch = {
      frame: this.#frame,
      events: this.#events,
      eventsOmitted: this.#eventsOmitted,
      lanes: this.#lanes,
      recalls: this.#recalls,
      writes: this.#writes,
      branchPoint: this.#branchPoint,
    };
    this.#frame = undefined;
    this.#clear();
    return batch;
  }

  #branch(point: BranchPoint, shard: number): void {
    if (this.#branchPoint === undefined || point.at < this.#branchPoint.at) this.#branchPoint = point;
    const branchStart = getBranchStart(point, shard);
    this.#events = this.#events.filter((event) => isBeforeBranch(branchStart, event));
    this.#lanes = this.#lanes.filter(({ at }) => at <= branchStart.at);
    this.#recalls = this.#recalls.filter(({ at }) => at <= branchStart.at);
    this.#writes = this.#writes.filter(({ at }) => at <= branchStart.at);
  }

  #clear(): void {
    this.#branchPoint = undefined;
    this.#events = [];
    this.#eventsOmitted = 0;
    this.#lanes = [];
    this.#recalls = [];
    this.#writes = [];
  }
}
