/**
 * The animation loop of the open run. It requests frames, passes them to the functions that draw, and updates the
 * view's state at most ten times per second. A frame that shows the effect of a person's action updates it immediately,
 * so that texts and picture change together. There is at most one request at a time. In a hidden tab, a frame is
 * requested about once per second, so that no event is lost.
 */
import { type Micros, micros } from "../../base/units.ts";
import { errorWords } from "../../base/wording.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import type { ClusterSession } from "../../model/protocol/session.ts";
import { frameApplier } from "../store/applyFrame.ts";
import { FrameCollector } from "../store/frameCollector.ts";
import type { FrameSource } from "../store/frameSource.ts";
import type { ViewStore } from "../store/viewStore.ts";

/** Duration of the animation from one frame to another, in real milliseconds. */
const TWEEN_TIME = 160;

interface StepTween {
  /** Returns the frame to draw after this share of the animation, from 0 to 1. */
  readonly at: (share: number) => Frame;
}

/** The animation between two frames of a paused run that are one event apart; undefined for all others. */
export function tweenOf(before: Frame | undefined, now: Frame): StepTween | undefined {
  if (before === undefined || before.runId !== now.runId || before.playing || now.playing) return undefined;
  if (before.travelled.branch !== now.travelled.branch || before.virtualNow === now.virtualNow) return undefined;
  if (before.preview !== now.preview) return undefined;
  if (Math.abs(before.counters.eventsProcessed - now.counters.eventsProcessed) !== 1) return undefined;
  // Only the earlier frame has every message that is under way between them.
  const earlier = before.virtualNow < now.virtualNow ? before : now;
  const clock = (share: number): Micros =>
    micros(Math.round(before.virtualNow + (now.virtualNow - before.virtualNow) * share));
  return { at: (share) => ({ ...earlier, travelled: now.travelled, virtualNow: clock(share) }) };
}

/** The clock and timers of the browser, which tests replace. */
export interface FrameClock {
  /** Real time in milliseconds. */
  readonly now: () => number;
  /** Calls `run` before the browser next updates the screen. Returns a function that cancels this. */
  readonly beforePaint: (run: () => void) => () => void;
  /** Calls `run` at regular intervals; returns a function that stops this. */
  readonly every: (milliseconds: number, run: () => void) => () => void;
  readonly isHidden: () => boolean;
  /** True when the person prefers reduced motion. */
  readonly isCalm?: () => boolean;
}

/** Shortest real time in milliseconds between two updates of the view's state. */
export const FOLD_INTERVAL = 100;

/** Real time in milliseconds between two requests in a hidden tab. */
const HIDDEN_INTERVAL = 1_000;

const browserClock: FrameClock = {
  now: () => performance.now(),
  beforePaint: (run) => {
    const handle = requestAnimationFrame(run);
    return () => cancelAnimationFrame(handle);
  },
  every: (milliseconds, run) => {
    const handle = setInterval(run, milliseconds);
    return () => clearInterval(handle);
  },
  isHidden: () => document.hidden,
  isCalm: () => matchMedia("(prefers-reduced-motion: reduce)").matches,
};

interface LoopParts {
  readonly session: ClusterSession;
  readonly frames: FrameSource;
  readonly store: ViewStore;
  readonly clock?: FrameClock;
}

/** True when a command was given by a person, not by the script, the game day, or the end of a limited duration. */
function isPersonal({ fact }: ClusterEvent): boolean {
  return fact.kind === "commandDone" && fact.by === undefined;
}

/** True when two frames are about different shards, or when a preview has come or gone between them. */
function hasOtherHistory(before: Frame | undefined, now: Frame): boolean {
  return before?.store?.shown !== now.store?.shown || before?.preview !== now.preview;
}

/** True when `now` shows the effect of a person's action since `before`. */
function showsCommand(before: Frame, now: Frame): boolean {
  const isOther = before.runId !== now.runId || before.travelled.branch !== now.travelled.branch;
  return isOther || hasOtherHistory(before, now) || before.playing !== now.playing || now.events.some(isPersonal);
}

/** True when a person has moved the playhead of a paused run. */
function isSought(before: Frame, now: Frame): boolean {
  return !before.playing && !now.playing && before.virtualNow !== now.virtualNow;
}

/** Gets and draws a frame of the run for each frame of the screen, until the returned function is called. */
export function startFrameLoop({ session, frames, store, clock = browserClock }: LoopParts): () => void {
  const collector = new FrameCollector();
  const apply = frameApplier(store);
  let isPulling = false;
  let isStopped = false;
  let wasSought = false;
  let foldedAt = Number.NEGATIVE_INFINITY;
  let cancelPaint = () => {};

  /**
   * True when a frame shows the effect of a person's action. While a person drags the playhead, all frames do. Then
   * only the first one updates the state immediately, and the others ten times per second.
   */
  const isAnswer = (frame: Frame): boolean => {
    const { latest = frame } = frames;
    const soughtBefore = wasSought;
    wasSought = isSought(latest, frame);
    return showsCommand(latest, frame) || (wasSought && !soughtBefore);
  };

  const fold = (atOnce: boolean) => {
    if (!atOnce && clock.now() - foldedAt < FOLD_INTERVAL) return;
    const batch = collector.take();
    if (batch === undefined) return;
    foldedAt = clock.now();
    apply(batch);
  };

  const move = async (tween: StepTween, frame: Frame) => {
    const began = clock.now();
    for (let share = 0; share < 1 && !isStopped; share = (clock.now() - began) / TWEEN_TIME) {
      frames.show(tween.at(share));
      await new Promise<void>((resolve) => clock.beforePaint(resolve));
    }
    frames.publish(frame);
  };

  const pull = async () => {
    if (isPulling || isStopped) return;
    isPulling = true;
    try {
      const frame = await session.pull();
      if (isStopped) return;
      // The frames collected until now belong to another history, so the store gets them before the new frame.
      if (hasOtherHistory(frames.latest, frame)) fold(true);
      collector.add(frame);
      const atOnce = isAnswer(frame);
      const moves = clock.isCalm?.() === false && !clock.isHidden();
      const tween = moves ? tweenOf(frames.latest, frame) : undefined;
      if (tween === undefined) frames.publish(frame);
      else await move(tween, frame);
      fold(atOnce);
    } catch (error) {
      reportLost(store, error);
    } finally {
      isPulling = false;
    }
  };

  const onPaint = () => {
    cancelPaint = clock.beforePaint(onPaint);
    void pull();
  };

  onPaint();
  const cancelTimer = clock.every(HIDDEN_INTERVAL, () => {
    if (clock.isHidden()) void pull();
  });
  return () => {
    isStopped = true;
    cancelPaint();
    cancelTimer();
  };
}

/** Shows the error banner after the session could not return a frame. The next request may succeed. */
function reportLost(store: ViewStore, error: unknown): void {
  const { failure, virtualNow, config } = store.getState();
  if (failure !== undefined) return;
  const message = errorWords(error);
  store.setState({
    failure: { replicaId: undefined, at: virtualNow, seed: config?.seed ?? 0, message, trace: [] },
    playing: false,
  });
}
