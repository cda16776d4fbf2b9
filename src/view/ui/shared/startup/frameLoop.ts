/**
 * The run's only animation loop. It pulls one frame at a time from the session, publishes it for drawing, and updates
 * the view store at most ten times a second. A frame that shows the effect of a user action updates the store
 * immediately, so that text and graphics change together. A hidden tab still pulls about once a second, so that no
 * events are lost.
 *
 * During playback, the frames that update the store and one frame between them are key frames. So is every frame after
 * user input, so that hovering and dragging stay smooth.
 *
 * The loop sleeps while the run is paused and the session has no work left. It wakes on session activity, a change of
 * the view store, a new frame subscriber, and user input.
 */

import { errorMessage } from "../../../../base/formatText.ts";
import type { ClusterEvent } from "../../../../model/protocol/events/events.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { SessionActivity } from "../../../../model/protocol/session.ts";
import { controllerStories, regionStories } from "../../../narration/lazyStories.ts";
import { type FrameFeed, hasOtherHistory } from "../../../store/frameFeed.ts";
import { type FrameSource, KEY_FRAME_INTERVAL_MS } from "../../../store/frameSource.ts";
import type { ViewStore } from "../../../store/viewStore.ts";
import { REDUCED_MOTION_QUERY } from "../browser/reducedMotion.ts";
import { retryWithBackoff } from "../browser/retry.ts";
import { createStepTween, isStepBetween, type StepTween } from "./stepTween.ts";

/** The clock and timers of the browser, which tests replace. */
export interface FrameClock {
  /** Real time in milliseconds. */
  readonly now: () => number;
  /** Calls `run` before the browser next updates the screen. Returns a function that cancels this. */
  readonly beforePaint: (run: () => void) => () => void;
  /** Calls `run` at regular intervals; returns a function that stops this. */
  readonly every: (milliseconds: number, run: () => void) => () => void;
  readonly isHidden: () => boolean;
  /** Calls `run` on user input and when the window changes. Returns a function that stops this. */
  readonly onInput: (run: () => void) => () => void;
  /** True if the user prefers reduced motion. */
  readonly isCalm?: () => boolean;
}

export const STORE_UPDATE_INTERVAL_MS = 2 * KEY_FRAME_INTERVAL_MS;

const HIDDEN_POLL_INTERVAL_MS = 1_000;

/** How long the loop goes on after the last activity, so that throttled texts and late React renders catch up. */
export const SETTLE_MS = 300;

/**
 * The number of frames pulled between settling and sleeping. The first brings the store up to date, and the others
 * redraw whatever depends on the store.
 */
export const FINAL_FRAMES = 3;

const INPUT_EVENTS = [
  "pointerdown",
  "pointermove",
  "pointerup",
  "pointercancel",
  "click",
  "wheel",
  "keydown",
  "input",
  "focusin",
  "resize",
  "visibilitychange",
] as const;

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
  onInput: (run) => {
    const listeners = new AbortController();
    const options = { capture: true, passive: true, signal: listeners.signal };
    for (const type of INPUT_EVENTS) addEventListener(type, run, options);
    return () => listeners.abort();
  },
  isCalm: () => matchMedia(REDUCED_MOTION_QUERY).matches,
};

export interface FrameLoopOptions {
  readonly session: SessionActivity;
  readonly feed: FrameFeed;
  readonly frames: FrameSource;
  readonly store: ViewStore;
  readonly clock?: FrameClock;
}

/** True for a command issued by the user, rather than by a script, random faults or an expiring fault. */
function isUserCommand({ fact }: ClusterEvent): boolean {
  return fact.kind === "commandDone" && fact.by === undefined;
}

/** True if a user action took effect between the two frames. */
function showsCommand(before: Frame, frame: Frame): boolean {
  const isOther = before.runId !== frame.runId || before.extent.branch !== frame.extent.branch;
  return (
    isOther ||
    hasOtherHistory(before, frame) ||
    before.isPlaying !== frame.isPlaying ||
    frame.events.some(isUserCommand)
  );
}

/** True if the user has moved the playhead of a paused run. */
function didSeek(before: Frame, frame: Frame): boolean {
  return !before.isPlaying && !frame.isPlaying && before.virtualNow !== frame.virtualNow;
}

/** True if the session will change the frame without being asked to. */
function isInProgress({ isPlaying, loadProgress, indexProgress, runError, isTracing = false }: Frame): boolean {
  return (
    isPlaying || isTracing || loadProgress !== undefined || (indexProgress !== undefined && runError === undefined)
  );
}

/** Pulls one frame per screen refresh for as long as anything may change. Returns a function that stops the loop. */
export function startFrameLoop({ session, feed, frames, store, clock = browserClock }: FrameLoopOptions): () => void {
  let storyRequest: Promise<void> | undefined;
  let regionRequest: Promise<void> | undefined;
  let isPulling = false;
  let isStopped = false;
  let wasSought = false;
  let flushedAt = Number.NEGATIVE_INFINITY;
  let keyFrameAt = Number.NEGATIVE_INFINITY;
  let isApplying = false;
  let activeAt = clock.now();
  /** The number of frames requested since the loop settled. */
  let finalFrames = 0;
  let cancelPaint = () => {};
  /** Undefined while the loop sleeps. */
  let cancelTimer: (() => void) | undefined;

  /**
   * True if the frame shows the effect of a user action. While the playhead is being dragged every frame does, so only
   * the first frame of a drag counts.
   */
  const needsImmediateUpdate = (frame: Frame): boolean => {
    const { latest = frame } = frames;
    const soughtBefore = wasSought;
    wasSought = didSeek(latest, frame);
    return showsCommand(latest, frame) || (wasSought && !soughtBefore) || isStepBetween(latest, frame);
  };

  const flushToStore = () => {
    isApplying = true;
    try {
      feed.flush();
    } finally {
      isApplying = false;
    }
  };

  const move = async (tween: StepTween, frame: Frame) => {
    const began = clock.now();
    for (
      let share = 0;
      share < 1 && !isStopped && frame === feed.newest;
      share = (clock.now() - began) / tween.durationMs
    ) {
      frames.show(tween.frameAt(share));
      await new Promise<void>((resolve) => clock.beforePaint(resolve));
    }
  };

  const pull = async () => {
    if (isPulling || isStopped) return;
    isPulling = true;
    if (clock.now() - activeAt >= SETTLE_MS) finalFrames += 1;
    try {
      const frame = await feed.pull();
      if (isStopped) return;
      if (session.isBusy || isInProgress(frame)) wake();
      // A new state object makes the components select their story again.
      if (frame.controller !== undefined && storyRequest === undefined)
        storyRequest = retryWithBackoff(controllerStories.load).then(store.getState().storiesLoaded);
      if (frame.config.cluster.regions.length > 0 && regionRequest === undefined)
        regionRequest = retryWithBackoff(regionStories.load).then(store.getState().storiesLoaded);
      const now = clock.now();
      const updatesStore =
        needsImmediateUpdate(frame) || finalFrames === 1 || now - flushedAt >= STORE_UPDATE_INTERVAL_MS;
      const isKeyFrame = updatesStore || !frame.isPlaying || now - keyFrameAt >= KEY_FRAME_INTERVAL_MS;
      if (isKeyFrame) keyFrameAt = now;
      if (updatesStore) flushedAt = now;
      const animates = !frame.isPlaying && clock.isCalm?.() === false && !clock.isHidden();
      const tween = animates ? createStepTween(frames.latest, frame) : undefined;
      if (tween !== undefined) await move(tween, frame);
      // An action of the user may have pulled a newer frame meanwhile.
      if (frame !== feed.newest) return;
      frames.publish(frame, isKeyFrame);
      if (updatesStore) flushToStore();
      if (finalFrames >= FINAL_FRAMES) sleep();
    } catch (error) {
      wake();
      store.getState().frameFailed(errorMessage(error));
    } finally {
      isPulling = false;
    }
  };

  const onPaint = () => {
    cancelPaint = clock.beforePaint(onPaint);
    void pull();
  };

  const wake = () => {
    activeAt = clock.now();
    finalFrames = 0;
    if (cancelTimer !== undefined || isStopped) return;
    cancelPaint = clock.beforePaint(onPaint);
    cancelTimer = clock.every(HIDDEN_POLL_INTERVAL_MS, () => {
      if (clock.isHidden()) void pull();
    });
  };

  const sleep = () => {
    cancelPaint();
    cancelTimer?.();
    cancelTimer = undefined;
  };

  const subscriptions = [
    session.onActivity(wake),
    frames.onSubscription(wake),
    clock.onInput(() => {
      keyFrameAt = Number.NEGATIVE_INFINITY;
      wake();
    }),
    store.subscribe(() => {
      if (!isApplying) wake();
    }),
  ];
  wake();
  void pull();
  return () => {
    isStopped = true;
    sleep();
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}
