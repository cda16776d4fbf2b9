/**
 * The open run, for the length of one intention. Only this class sends commands and opens runs, and it records each as
 * an undo step. So the run and its history cannot disagree.
 */

import { assert, assertDefined } from "../../../base/assert.ts";
import { type Micros, maxTime } from "../../../base/units.ts";
import type { ClusterSession, CommandOutcome } from "../../../model/protocol/session.ts";
import type { FrameFeed } from "../../store/frameFeed.ts";
import { getStopTime, selectLessonProgress } from "../../store/lessons/lessonProgress.ts";
import type { RoutedCommand } from "../../store/shards/machineCommands.ts";
import type { Branch } from "../../store/timeline/branch.ts";
import type { UndoableChange } from "../../store/timeline/undoHistory.ts";
import type { SavedRun } from "../../store/timeline/undoState.ts";
import type { ViewStore } from "../../store/viewStore.ts";

/** What an undo step needs to know, apart from the run that it returns to. */
export type StepDetails = Omit<UndoableChange, "before" | "at" | "end">;

/** Why another run opens. The page's first run and a run that the browser's history returns to are no undo steps. */
export type Replacement =
  | { readonly kind: "first" | "new" | "undo" | "redo" }
  | { readonly kind: "branch"; readonly branch: Branch }
  | { readonly kind: "rewrite"; readonly details: StepDetails };

/** `change` is the undo step. It is missing if no command was applied. */
interface AppliedCommands {
  readonly outcome: CommandOutcome;
  readonly change?: UndoableChange;
}

type Playback = Pick<
  ClusterSession,
  "play" | "pause" | "setPlaybackRate" | "holdAt" | "step" | "stepBack" | "seek" | "seekNext" | "seekStep"
>;

export class RunTransaction implements Playback {
  readonly #openSession: ClusterSession;
  readonly #store: ViewStore;
  readonly #feed: Pick<FrameFeed, "refresh">;
  /** The playback at the beginning, to which Cancel returns. */
  #initial: SavedRun["playback"];
  #isStoreCurrent = false;
  #isClosed = false;

  constructor(session: ClusterSession, store: ViewStore, feed: Pick<FrameFeed, "refresh">) {
    this.#openSession = session;
    this.#store = store;
    this.#feed = feed;
  }

  /** The session, for a call that changes the run. */
  get #session(): ClusterSession {
    assert(!this.#isClosed, "the turn is over");
    this.#isStoreCurrent = false;
    return this.#openSession;
  }

  readonly play: Playback["play"] = () => this.#session.play();
  readonly pause: Playback["pause"] = () => this.#session.pause();
  readonly setPlaybackRate: Playback["setPlaybackRate"] = (rate) => this.#session.setPlaybackRate(rate);
  readonly holdAt: Playback["holdAt"] = (at) => this.#session.holdAt(at);
  readonly step: Playback["step"] = () => this.#session.step();
  readonly stepBack: Playback["stepBack"] = () => this.#session.stepBack();
  readonly seek: Playback["seek"] = (to) => this.#compute(this.#session.seek(to));
  readonly seekNext: Playback["seekNext"] = (kind, until) => this.#compute(this.#session.seekNext(kind, until));
  readonly seekStep: Playback["seekStep"] = (direction, scope) =>
    this.#compute(this.#session.seekStep(direction, scope));

  /** Stops virtual time, closes any preview, and brings the store up to date. */
  async begin(): Promise<void> {
    if (this.#initial !== undefined) return await this.refresh();
    this.#store.getState().resetWhatIf();
    await Promise.all([this.#session.setFrozen(true), this.refresh()]);
    const { playbackRate: rate, isPlaying: playing } = this.#store.getState();
    this.#initial = { rate, playing };
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Call this before you read the store after a seek or a change of playback. Commands and new runs include it. */
  async refresh(): Promise<void> {
    const { shard, sharded } = this.#store.getState();
    if (this.#isStoreCurrent && (shard ?? sharded?.selectedShard) === sharded?.selectedShard) return;
    await this.#feed.refresh();
    this.#isStoreCurrent = true;
  }

  /**
   * Sends commands at one instant, as one undo step. If one is refused, none is applied. With `areIndependent`, the
   * others are applied all the same.
   */
  async command(
    [first, ...others]: readonly [RoutedCommand, ...RoutedCommand[]],
    describe: (at: Micros) => StepDetails,
    areIndependent = false,
  ): Promise<AppliedCommands> {
    await this.refresh();
    const { end } = this.#store.getState().extent;
    const send = ({ command, shard }: RoutedCommand): Promise<CommandOutcome> => this.#session.command(command, shard);
    const [before, outcome] = await Promise.all([this.#session.inputs(), send(first)]);
    if (!outcome.isAccepted) {
      const [next, ...rest] = others;
      return areIndependent && next ? await this.command([next, ...rest], describe, true) : { outcome };
    }
    const change = { ...describe(outcome.at), before: before.inputs, at: outcome.at, end };
    let isTakenBack = false;
    try {
      for (const next of others) {
        const also = await send(next);
        isTakenBack = !also.isAccepted && !areIndependent && (await this.#open({ ...before, end }));
        if (isTakenBack) return { outcome: also };
      }
      return { outcome, change };
    } finally {
      // If the worker has died halfway, Undo takes back the commands that it had applied.
      if (!isTakenBack) this.#store.getState().recordCommand(change);
      await this.refresh();
    }
  }

  /** Opens `run` instead of the open run. Returns false if the user cancels, which changes nothing. */
  async replace(run: SavedRun, replacement: Replacement): Promise<boolean> {
    await this.refresh();
    const { shownViolation, scenario, extent, view } = this.#store.getState();
    const { inputs, at: now } = await this.#session.inputs();
    const { rate, playing } = assertDefined(this.#initial, "the playback");
    const previous: SavedRun = {
      inputs,
      // Viewing a violation neither moves the playhead nor pauses.
      at: replacement.kind === "rewrite" ? now : (shownViolation?.from ?? now),
      end: maxTime(extent.end, now),
      scenario,
      playback: { rate, playing: playing || shownViolation?.wasPlaying === true },
      view: (run.view ?? (replacement.kind === "new" ? run.scenario?.initialView?.picture : undefined)) && view,
    };
    const isOpen = await this.#open(run, () => this.#record(replacement, previous, run));
    await this.refresh();
    return isOpen;
  }

  #record(replacement: Replacement, previous: SavedRun, run: SavedRun): void {
    const state = this.#store.getState();
    const { inputs: before, at, end = at, playback } = previous;
    if (replacement.kind === "first") state.openScenario(run.scenario);
    else state.runOpened(run.scenario);
    // Undo restores the speed too, if the new run has its own.
    if (replacement.kind === "new") state.recordRunOpened({ ...previous, rate: run.playback && playback?.rate });
    if (replacement.kind === "rewrite") state.recordChange({ ...replacement.details, before, at, end });
    if (replacement.kind === "branch") state.enterBranch(replacement.branch, previous);
    // The opposite step restores the speed and the pause only if this step does.
    const opposite = { ...previous, rate: run.rate && playback?.rate, playback: run.playback && playback };
    if (replacement.kind === "undo") state.recordUndo(opposite);
    if (replacement.kind === "redo") state.recordRedo(opposite);
  }

  /** Computes the run up to its end, and then returns to its playhead. */
  async #open({ inputs, at, end = at }: SavedRun, onOpened?: () => void): Promise<boolean> {
    if (!(await this.#compute(this.#session.open(inputs, maxTime(at, end))))) return false;
    onOpened?.();
    if (end > at) {
      // The timeline learns of the later leaders only from a frame at the end.
      await this.refresh();
      const { isPlaying } = this.#store.getState();
      // The former run is gone, so it is too late to cancel.
      if (!(await this.#session.seek(at))) await this.#session.seek(at);
      if (isPlaying) await this.#session.play();
    }
    await this.restoreLimit();
    return true;
  }

  /** Stops the run at the end of the open puzzle, or at the open lesson's next scene. Opening a run removes that limit. */
  async restoreLimit(): Promise<void> {
    const state = this.#store.getState();
    const progress = selectLessonProgress(state);
    const limit = state.scenario?.puzzle?.until ?? (progress && getStopTime(progress));
    if (limit !== undefined) await this.holdAt(limit);
  }

  /** Awaits a replay. If the user cancels it, the run plays or pauses as it did before the intention. */
  async #compute<Result>(replay: Promise<Result>): Promise<Result> {
    const result = await replay;
    if ((result === false || result === "given up") && this.#initial !== undefined) {
      await this.#session.setPlaybackRate(this.#initial.rate);
      await (this.#initial.playing ? this.#session.play() : this.#session.pause());
    }
    return result;
  }
}
