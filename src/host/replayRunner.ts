/** Runs the replay behind an open or a seek in time slices, so that the UI can show progress and cancel it. */
import { assert } from "../base/assert.ts";
import type { SerialQueue } from "../base/serialQueue.ts";
import { throttleCheck } from "../model/cluster/run.ts";
import type { Replay } from "../model/history/replay.ts";
import type { RunLoadProgress } from "../model/protocol/frame.ts";
import type { IndexProgress } from "../model/protocol/search/indexReports.ts";
import { type RealClock, yieldToOtherTasks } from "./realClock.ts";
import type { RunNavigator } from "./runNavigator.ts";

/** Long enough for a typical replay to finish in one slice. */
const FIRST_SLICE_MS = 80;
/** Allows about 30 progress updates per second. */
const SLICE_MS = 30;

/** A replay (`replay`), its run's navigator (`navigator`) and the callback that installs the result (`applyResult`). */
export interface ReplayJob {
  readonly replay: Replay;
  readonly navigator: RunNavigator;
  readonly applyResult: () => Promise<unknown>;
}

export class ReplayRunner {
  readonly #queue: SerialQueue;
  readonly #clock: RealClock;
  readonly #resume: () => void;
  #inProgress: ReplayJob | undefined;
  #isClosed = false;

  /** `resume` is called when the open run may continue playing. */
  constructor(queue: SerialQueue, clock: RealClock, resume: () => void) {
    this.#queue = queue;
    this.#clock = clock;
    this.#resume = resume;
  }

  /** Progress of the run that is being computed; undefined while there is none. */
  get progress(): RunLoadProgress | undefined {
    const replay = this.#inProgress?.replay;
    return replay === undefined ? undefined : { reachedAt: replay.run.at, end: replay.end };
  }

  /** Progress of the search indexes that this run waits for; undefined while it waits for none. */
  get indexProgress(): IndexProgress | undefined {
    return this.#inProgress?.replay.indexProgress;
  }

  /** A change during a replay would be lost with the run that the replay replaces. */
  assertIdle(): void {
    assert(this.#inProgress === undefined, "nothing changes the run during a replay");
  }

  /** Runs the job that `createJob` returns. Resolves to false if it is cancelled. */
  async run(createJob: () => Promise<ReplayJob>): Promise<boolean> {
    const job = await this.#queue.enqueue(async () => {
      this.assertIdle();
      const newJob = await createJob();
      // The session may have closed during planning.
      if (this.#isClosed) return false;
      if (!this.#runSlice(newJob, FIRST_SLICE_MS)) {
        this.#inProgress = newJob;
        return newJob;
      }
      await newJob.applyResult();
      return true;
    });
    if (typeof job === "boolean") return job;
    try {
      if (!(await this.#finish(job))) return false;
      return await this.#queue.enqueue(async () => {
        if (this.#isClosed) return false;
        await job.applyResult();
        return true;
      });
    } finally {
      this.#resume();
    }
  }

  /** Runs the remaining slices. Returns false if the job is cancelled. */
  async #finish(job: ReplayJob): Promise<boolean> {
    try {
      while (this.#inProgress === job) {
        if (this.#runSlice(job, SLICE_MS)) return true;
        await yieldToOtherTasks(this.#clock);
      }
      return false;
    } finally {
      this.#inProgress = undefined;
    }
  }

  cancel(): void {
    this.#inProgress = undefined;
  }

  /** Cancels the current job and refuses new ones. */
  close(): void {
    this.#isClosed = true;
    this.cancel();
  }

  #runSlice({ replay, navigator }: ReplayJob, budget: number): boolean {
    const deadline = this.#clock.now() + budget;
    const shouldStop = () => {
      navigator.checkpointIfDue(replay);
      return this.#clock.now() >= deadline;
    };
    return replay.advance(throttleCheck(shouldStop));
  }
}
