/**
 * Builds a search index in time slices before applying the command that enables it. The run waits meanwhile, and
 * cancelling leaves it unchanged.
 */
import type { SerialQueue } from "../base/serialQueue.ts";
import type { UserCommand } from "../model/protocol/commands.ts";
import type { SearchIndexConfig } from "../model/protocol/config/config.ts";
import type { IndexBuildProgress } from "../model/protocol/frame.ts";
import type { IndexProgress } from "../model/protocol/search/indexReports.ts";
import { type RealClock, yieldToOtherTasks } from "./realClock.ts";
import type { RecordedOutcome } from "./sessionTypes.ts";

/** Builds the index for `budget` wall-clock milliseconds. Returns undefined if the run has failed. */
export type BuildSlice = (index: SearchIndexConfig, budget: number) => Promise<IndexProgress | undefined>;

/** Milliseconds of real time for one slice of work. Frames are pulled between two slices. */
const SLICE_MS = 40;

const CANCELLED_OUTCOME: RecordedOutcome = {
  isAccepted: false,
  problem: { field: "index", message: "Building the index was cancelled. Nothing has changed." },
};

export class IndexPrebuilder {
  readonly #queue: SerialQueue;
  readonly #clock: RealClock;
  readonly #build: BuildSlice;
  readonly #resume: () => void;
  #isOn = false;
  #isCancelled = false;
  #progress: IndexProgress | undefined;

  /** `resume` is called when the run may continue playing. */
  constructor(queue: SerialQueue, clock: RealClock, build: BuildSlice, resume: () => void) {
    this.#queue = queue;
    this.#clock = clock;
    this.#build = build;
    this.#resume = resume;
  }

  /** True while the run must wait for a build. */
  get isOn(): boolean {
    return this.#isOn;
  }

  cancel(): void {
    this.#isCancelled = true;
  }

  /** Calls `execute`, which executes `command`. If the command sets a search index, that index is built first. */
  async buildBefore(command: UserCommand, execute: () => Promise<RecordedOutcome>): Promise<RecordedOutcome> {
    if (command.kind !== "setSearchIndex" || command.index === undefined) return await execute();
    const { index } = command;
    this.#isOn = true;
    this.#isCancelled = false;
    try {
      for (let isBuilt = false; !isBuilt;) {
        if (this.#isCancelled) return CANCELLED_OUTCOME;
        const progress = await this.#queue.enqueue(() => this.#build(index, SLICE_MS));
        this.#progress = progress;
        isBuilt = progress === undefined || progress.done === progress.total;
        if (!isBuilt) await yieldToOtherTasks(this.#clock);
      }
      return this.#isCancelled ? CANCELLED_OUTCOME : await execute();
    } finally {
      this.#isOn = false;
      this.#progress = undefined;
      this.#resume();
    }
  }

  /**
   * Chooses the index progress to display: a replay's, then a pending command's, then the run's. Only the first two can
   * be cancelled.
   */
  indexProgress(
    replayProgress: IndexProgress | undefined,
    runProgress: IndexProgress | undefined,
  ): IndexBuildProgress | undefined {
    const progress = replayProgress ?? this.#progress;
    if (progress !== undefined) return { ...progress, canCancel: true };
    return runProgress && { ...runProgress, canCancel: false };
  }
}
