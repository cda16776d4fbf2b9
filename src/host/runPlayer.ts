/**
 * Plays the open run in real time, does its background work while it is paused, and stops it if it throws. Timers go
 * through the session's queue. Callers must hold that queue to call a method that advances or replaces the run.
 */

import { errorMessage } from "../base/formatText.ts";
import type { ReplicaId } from "../base/ids.ts";
import type { SerialQueue } from "../base/serialQueue.ts";
import { type Micros, minTime, NEVER, ZERO } from "../base/units.ts";
import { traceLines } from "../model/cluster/applyEffects.ts";
import type { Frame, RunError } from "../model/protocol/frame.ts";
import { ReplicaError } from "./hostedRun.ts";
import type { AnyHostedRun } from "./hostedShardedRun.ts";
import { clampPlaybackRate, Pacer } from "./pacer.ts";
import type { RealClock } from "./realClock.ts";
import type { RunNavigator } from "./runNavigator.ts";

/** Wall-clock time to simulate before yielding. */
const SLICE_MS = 8;
/** How long a frame request may wait for the run to catch up. */
const PULL_BUDGET_MS = 4;
/** The tick interval while the run keeps up and no frames are requested. */
const TICK_MS = 40;
/** Time spent on checkpoints after each slice in which the run kept up. */
const CHECKPOINT_BUDGET_MS = 2;
/** The gap between slices of background work while paused. */
const IDLE_WORK_DELAY_MS = 16;

export interface OpenRun {
  readonly run: AnyHostedRun;
  readonly navigator: RunNavigator;
}

interface PlayerOwner {
  /** True while the run must wait, even if it is playing. Call {@link RunPlayer.beginPacing} when the wait ends. */
  readonly isSuspended: () => boolean;
  /** Cleans up after `run` threw. `replicaId` is the replica that threw, if it is known. */
  readonly onFailure: (run: AnyHostedRun, replicaId: ReplicaId | undefined) => Promise<void>;
}

export class RunPlayer {
  /** Playback pauses at this time. */
  limit: Micros = NEVER;
  readonly #queue: SerialQueue;
  readonly #clock: RealClock;
  readonly #owner: PlayerOwner;
  readonly #pacer = new Pacer();
  #openRun: OpenRun | undefined;
  #isPlaying = true;
  #isIdleWorkScheduled = false;
  #failure: RunError | undefined;
  #cancelTick: () => void = () => undefined;
  /** Prevents more than one tick from being queued. */
  #isTickQueued = false;
  #isClosed = false;

  constructor(queue: SerialQueue, clock: RealClock, owner: PlayerOwner) {
    this.#queue = queue;
    this.#clock = clock;
    this.#owner = owner;
  }

  get openRun(): OpenRun | undefined {
    return this.#openRun;
  }

  /** The exception that stopped the open run, if any. */
  get runError(): RunError | undefined {
    return this.#failure;
  }

  get rate(): number {
    return this.#pacer.rate;
  }

  requireRun(): OpenRun {
    if (this.#isClosed) throw new Error("the session is closed");
    if (this.#openRun === undefined) throw new Error("no run is open");
    return this.#openRun;
  }

  /** Replaces the open run, without changing whether the player is paused. */
  load(openRun: OpenRun): void {
    this.#openRun = openRun;
    this.#failure = undefined;
    this.#scheduleIdleWork();
  }

  play(): void {
    if (this.#openRun !== undefined && this.#openRun.run.at >= this.limit) return;
    this.#isPlaying = true;
    this.beginPacing();
  }

  pause(): void {
    this.#isPlaying = false;
    this.#scheduleIdleWork();
    this.#cancelTick();
  }

  setRate(rate: number): void {
    const requestedRate = Number.isFinite(rate) ? clampPlaybackRate(rate) : this.#pacer.rate;
    this.#pacer.begin(this.#clock.now(), this.#openRun?.run.at ?? ZERO, requestedRate);
  }

  /** Paces the run from this moment, so that it does not try to make up for the time that it stood still. */
  beginPacing(): void {
    if (this.#openRun === undefined) return;
    this.#pacer.begin(this.#clock.now(), this.#openRun.run.at);
    this.#scheduleTick(0);
  }

  /** Lets the run catch up briefly before a frame is built. */
  async advanceForFrame(): Promise<void> {
    const { run } = this.requireRun();
    await this.#catchUp(run, PULL_BUDGET_MS, false);
    if (run.indexProgress !== undefined) this.#scheduleIdleWork();
  }

  /** True if the run is paused, rather than waiting for an index, and no lesson or puzzle controls its time. */
  get isPausedFreely(): boolean {
    return !this.#isPlaying && this.limit === NEVER;
  }

  /** A run that has to wait still counts as playing, because it goes on by itself. */
  status(): Pick<Frame, "isPlaying" | "playbackRate" | "actualRate" | "runError"> {
    const isPlaying = this.#isPlaying && this.#failure === undefined;
    const reachedRate = this.#owner.isSuspended()
      ? this.rate
      : this.#pacer.reachedRate(this.#clock.now(), this.#openRun?.run.at ?? ZERO);
    return { isPlaying, playbackRate: this.rate, actualRate: isPlaying ? reachedRate : 0, runError: this.#failure };
  }

  /** Calls `work`. An exception stops the run and is reported in the next frame. */
  async guard<Result>(run: AnyHostedRun, work: () => Promise<Result>): Promise<Result | undefined> {
    try {
      return await work();
    } catch (error) {
      const replicaId = error instanceof ReplicaError ? error.replicaId : undefined;
      await this.#owner.onFailure(run, replicaId);
      this.#failure = {
        replicaId,
        at: run.at,
        seed: run.state.config.seed,
        message: errorMessage(error),
        trace: traceLines(run.state),
      };
      return undefined;
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTick();
  }

  #isMoving(): boolean {
    return this.#isPlaying && this.#failure === undefined && !this.#owner.isSuspended();
  }

  /**
   * Advances towards the pacer's target for at most `budget` wall-clock milliseconds, then schedules the next tick.
   * With `shouldYield`, it also stops as soon as another operation is queued.
   */
  async #catchUp(run: AnyHostedRun, budget: number, shouldYield: boolean): Promise<void> {
    if (!this.#isMoving()) return;
    const began = this.#clock.now();
    const target = minTime(this.#pacer.targetAt(began, run.at), this.limit);
    const shouldStop = () => (shouldYield && this.#queue.isContended) || this.#clock.now() - began >= budget;
    const hasArrived = await this.guard(run, async () => {
      const isThere = await run.advance(target, shouldStop);
      if (!isThere) await run.settle();
      return isThere;
    });
    this.#pacer.note(this.#clock.now(), run.at);
    if (run.at >= this.limit) this.pause();
    if (hasArrived === true && !this.#queue.isContended) this.#openRun?.navigator.catchUp(run.at, CHECKPOINT_BUDGET_MS);
    this.#scheduleTick(hasArrived === true ? TICK_MS : 0);
  }

  #scheduleTick(delay: number): void {
    if (this.#isClosed || this.#isTickQueued || !this.#isMoving()) return;
    this.#cancelTick();
    this.#cancelTick = this.#clock.after(delay, () => void this.#tick());
  }

  async #tick(): Promise<void> {
    this.#isTickQueued = true;
    await this.#queue.enqueue(async () => {
      this.#isTickQueued = false;
      if (!this.#isClosed && this.#openRun !== undefined) await this.#catchUp(this.#openRun.run, SLICE_MS, true);
    });
  }

  /** Schedules index building and checkpointing for while the run is paused. */
  #scheduleIdleWork(): void {
    if (this.#isIdleWorkScheduled || this.#isClosed) return;
    this.#isIdleWorkScheduled = true;
    this.#clock.after(IDLE_WORK_DELAY_MS, () => {
      void this.#queue.enqueue(async () => {
        this.#isIdleWorkScheduled = false;
        if (this.#isClosed || this.#openRun === undefined || this.#isMoving() || this.#failure !== undefined) return;
        const { run, navigator } = this.#openRun;
        const end = this.#clock.now() + SLICE_MS;
        const isBuilt = await this.guard(run, () => run.buildIndexes(() => this.#clock.now() >= end));
        if (isBuilt !== true || !navigator.catchUp(navigator.extentOf(run, run.shard).end, SLICE_MS))
          this.#scheduleIdleWork();
      });
    });
  }
}
