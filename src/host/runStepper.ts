/** Finds the steps of the open run, and adds to frames what is known about the last step and the followed item. */
import { deepEqual } from "../base/equality.ts";
import { type Micros, ZERO } from "../base/units.ts";
import type { RunPosition } from "../model/cluster/run.ts";
import type { Timeline } from "../model/history/checkpointTimeline.ts";
import { StepTracer } from "../model/observers/steps/stepTracer.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { ItemSteps, ItemStepsQuestion } from "../model/protocol/following/itemSteps.ts";
import type { Frame } from "../model/protocol/frame.ts";
import type { RunInputs, RunMoment, SeekDestination } from "../model/protocol/session.ts";
import type {
  ClusterScope,
  ClusterStep,
  StepDirection,
  StepOutcome,
  StepScope,
} from "../model/protocol/steps/steps.ts";
import type { Checkpointer } from "./checkpointer.ts";
import { ItemFollower, type ShownMoment } from "./itemFollower.ts";
import { type RealClock, yieldToOtherTasks } from "./realClock.ts";
import { findHorizon, findStep, type ShardStep, type StepSearch, type StepSource } from "./stepSearch.ts";

/** How long a frame waits for the followed item. A longer wait is split over frames that lack the item. */
const FOLLOW_BUDGET_MS = 250;
/** How long a query traces before it lets a frame through. */
const QUERY_SLICE_MS = 12;

export interface StepRequest {
  readonly shown: ShownMoment;
  readonly position: RunPosition;
  readonly direction: StepDirection;
  readonly scope: StepScope;
  readonly limit: Micros;
  /** The checkpoints of the open run. */
  readonly timeline: Timeline;
}

export interface StepPlan {
  readonly to: SeekDestination;
  readonly step?: ClusterStep;
}

function toDestination({ shard, at, event, isFault }: ShardStep): SeekDestination {
  return isFault ? at : { shard, event };
}

function isSameMoment(a: ShownMoment | undefined, b: ShownMoment): boolean {
  return a?.inputs === b.inputs && deepEqual(a.moment, b.moment);
}

function isEarlier(a: RunMoment, b: RunMoment): boolean {
  return a.at < b.at || (a.eventCount ?? 0) < (b.eventCount ?? 0);
}

function traceCluster(timeline: Timeline, scope: ClusterScope): StepSource<ClusterStep> {
  return {
    timeline,
    watch: (run) => {
      const tracer = new StepTracer(run, scope);
      return () => tracer.read();
    },
  };
}

export class RunStepper {
  readonly #clock: RealClock;
  readonly #getDataset: (inputs: RunInputs) => DatasetContent;
  readonly #getCheckpointer: () => Checkpointer | undefined;
  #follower: ItemFollower | undefined;
  /** Where the last step led. */
  #lastStep: (ShownMoment & { readonly step: ClusterStep | undefined }) | undefined;
  /** Where the user began to step. Back stops there too, although it may lie between two steps. */
  #origin: RunMoment | undefined;
  /** Where Next step last found nothing. */
  #end: (ShownMoment & { readonly scope: StepScope }) | undefined;

  constructor(
    clock: RealClock,
    getDataset: (inputs: RunInputs) => DatasetContent,
    getCheckpointer: () => Checkpointer | undefined,
  ) {
    this.#clock = clock;
    this.#getDataset = getDataset;
    this.#getCheckpointer = getCheckpointer;
  }

  /** Undefined if the playhead should stay. */
  async plan({ shown, position, direction, scope, limit, timeline }: StepRequest): Promise<StepPlan | undefined> {
    const { inputs } = shown;
    if (direction === "next" && deepEqual(this.#findEndedScope(shown), scope)) return undefined;
    this.#end = undefined;
    const search: StepSearch = {
      dataset: this.#getDataset(inputs),
      clock: this.#clock,
      shown: position,
      direction,
      limit,
    };
    const plan =
      "item" in scope
        ? await this.#planItemStep(scope.item, inputs, search)
        : await this.#planClusterStep(traceCluster(timeline, scope), shown, search);
    if (plan !== undefined || direction === "back") return plan;
    if (limit <= findHorizon(inputs, position)) return "item" in scope ? undefined : { to: limit };
    this.#end = { ...shown, scope };
    return undefined;
  }

  async #planItemStep(id: string, inputs: RunInputs, search: StepSearch): Promise<StepPlan | undefined> {
    const step = await findStep(this.#getFollower(id, inputs).traceSteps(inputs), search);
    return step && { to: toDestination(step) };
  }

  async #planClusterStep(
    source: StepSource<ClusterStep>,
    shownMoment: ShownMoment,
    search: StepSearch,
  ): Promise<StepPlan | undefined> {
    const step = await findStep(source, search);
    const plan = step && { to: toDestination(step), step };
    if (!isSameMoment(this.#lastStep, shownMoment))
      this.#origin = search.direction === "next" ? shownMoment.moment : undefined;
    if (search.direction === "next" || shownMoment.moment.eventCount === 0) return plan;
    const origin = this.#origin;
    const isOriginCloser =
      origin !== undefined && (step?.at ?? 0) + 1 < origin.at && isEarlier(origin, shownMoment.moment);
    return isOriginCloser ? { to: origin } : (plan ?? { to: ZERO });
  }

  /** Call this before the first frame at the plan's destination. */
  arrive({ step }: StepPlan, shownMoment: ShownMoment): void {
    this.#lastStep = { ...shownMoment, step };
  }

  annotate(frame: Frame, capture: () => ShownMoment, followedId: string | undefined): Frame {
    if (followedId === undefined || frame.runError !== undefined) this.#follower = undefined;
    if (frame.runError !== undefined || (frame.isPlaying && followedId === undefined)) return frame;
    const shownMoment = capture();
    const endedScope = this.#findEndedScope(shownMoment);
    const step = isSameMoment(this.#lastStep, shownMoment) ? this.#lastStep?.step : undefined;
    const isAtEnd = endedScope !== undefined && "shard" in endedScope;
    const stepOutcome: StepOutcome | undefined = !frame.isPlaying && (step || isAtEnd) ? { step, isAtEnd } : undefined;
    if (followedId === undefined) return { ...frame, stepOutcome };
    const item = this.#getFollower(followedId, shownMoment.inputs).describe(shownMoment, FOLLOW_BUDGET_MS);
    const followedItem: Frame["followedItem"] =
      item && deepEqual(endedScope, { item: followedId }) ? { ...item, isAtEnd: true } : item;
    return { ...frame, stepOutcome, followedItem, isTracing: followedItem === undefined };
  }

  /** `capture` gives the run's present moment. During playback that is ahead of the page, which shows the last frame. */
  async listSteps(
    question: ItemStepsQuestion,
    capture: () => Promise<ShownMoment & { readonly isPlaying: boolean }>,
  ): Promise<ItemSteps> {
    let follower: ItemFollower | undefined;
    for (;;) {
      const present = await capture();
      const { inputs, isPlaying } = present;
      // A late question about another item must not replace the follower that frames use.
      follower =
        [this.#follower, follower].find((candidate) => candidate?.serves(question.id, inputs)) ??
        this.#createFollower(question.id, inputs);
      const shown = isPlaying ? (follower.lastMoment ?? present) : present;
      const steps = follower.listSteps(question, shown, QUERY_SLICE_MS);
      if (steps !== undefined) return steps;
      await yieldToOtherTasks(this.#clock);
    }
  }

  #findEndedScope(shownMoment: ShownMoment): StepScope | undefined {
    return isSameMoment(this.#end, shownMoment) ? this.#end?.scope : undefined;
  }

  #getFollower(id: string, inputs: RunInputs): ItemFollower {
    if (!this.#follower?.serves(id, inputs)) this.#follower = this.#createFollower(id, inputs);
    return this.#follower;
  }

  #createFollower(id: string, inputs: RunInputs): ItemFollower {
    return new ItemFollower(id, inputs, this.#getDataset(inputs), this.#clock, this.#getCheckpointer);
  }
}
