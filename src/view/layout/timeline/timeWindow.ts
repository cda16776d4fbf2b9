/** Pans and zooms the timeline's visible range. All times are virtual microseconds, and may be fractional. */
import { type Micros, millis, seconds } from "../../../base/units.ts";

export interface TimeWindow {
  readonly start: number;
  readonly span: number;
}

/** The range that the user chose: fixed, or following the latest time. An infinite `span` means the whole run. */
export interface TimeView extends TimeWindow {
  readonly isFollowing: boolean;
}

/** Length of the window in microseconds when the page opens. */
export const DEFAULT_SPAN: number = seconds(20);

/** Shortest window in microseconds. A message that takes 10 ms fills it. */
export const MIN_SPAN: number = millis(5);

/** Shortest window in microseconds for the whole of a run that has just begun. */
const MIN_FULL_SPAN: number = seconds(5);

/** Position of the present in a window that follows it, from 0 to 1. There is some space after it for the playhead. */
const PLAYHEAD_FRACTION = 0.93;

export const INITIAL_TIME_VIEW: TimeView = { start: 0, span: DEFAULT_SPAN, isFollowing: true };

/** Number of real seconds of watching that the axis covers when a scenario opens. */
const VISIBLE_PLAYBACK_SECONDS = 60;

/** Covers a minute of playback at this speed, so that slow trends are visible. */
export function timeViewForSpeed(speed: number): TimeView {
  return { ...INITIAL_TIME_VIEW, span: Math.max(DEFAULT_SPAN, seconds(speed * VISIBLE_PLAYBACK_SECONDS)) };
}

/** The span that shows the whole run up to `now`. No window can be longer. */
export function longestSpan(now: number): number {
  return Math.max(MIN_FULL_SPAN, now / PLAYHEAD_FRACTION);
}

export function showsWholeRun(view: TimeView, now: number): boolean {
  return view.isFollowing && view.span >= longestSpan(now);
}

/** Clamps the chosen range to a run that has reached `now`. */
export function resolveTimeView(view: TimeView, now: number): TimeView {
  const span = Math.min(view.span, longestSpan(now));
  const latest = latestStart(span, now);
  // After a restart, the run may be shorter than the part that was visible.
  const isFollowing = view.isFollowing || view.start > latest;
  return { start: isFollowing ? latest : view.start, span, isFollowing };
}

/** Scales the span by `factor` around `anchor`. The view follows the run if it then reaches `now`. */
export function zoomTimeView(view: TimeView, factor: number, anchor: number, now: number): TimeView {
  const resolvedView = resolveTimeView(view, now);
  const span = Math.max(resolvedView.span * factor, MIN_SPAN);
  if (span >= longestSpan(now)) return { start: 0, span: Number.POSITIVE_INFINITY, isFollowing: true };
  const start = Math.max(0, anchor - (anchor - resolvedView.start) * (span / resolvedView.span));
  const latest = latestStart(span, now);
  // Allow about a pixel of rounding error, so that zooming does not stop the view from following the run.
  const isFollowing = start >= latest - span / 1_000;
  return { span, start: isFollowing ? latest : start, isFollowing };
}

/** Pans by `duration`. On reaching `now`, the view follows the run again. */
export function panTimeView(view: TimeView, duration: number, now: number): TimeView {
  const resolvedView = resolveTimeView(view, now);
  const start = Math.max(0, resolvedView.start + duration);
  return start >= latestStart(resolvedView.span, now)
    ? { ...view, isFollowing: true }
    : { start, span: resolvedView.span, isFollowing: false };
}

/** If `at` is out of view, pans to show it with a margin of a tenth of the span. */
export function revealTime(view: TimeView, at: number, now: number): TimeView {
  const { start, span } = resolveTimeView(view, now);
  const margin = span / 10;
  if (at < start) return panTimeView(view, at - margin - start, now);
  if (at > start + span) return panTimeView(view, at + margin - start - span, now);
  return view;
}

export function followRun(view: TimeView): TimeView {
  return { ...view, isFollowing: true };
}

export function timeToX(window: TimeWindow, width: number, at: number): number {
  return ((at - window.start) / window.span) * width;
}

export function xToTime(window: TimeWindow, width: number, x: number): number {
  return window.start + (x / width) * window.span;
}

/** The length of a window is rounded up by less than a 4,096th of it before drawing, which is less than a pixel. */
const LENGTH_RESOLUTION = 4_096;

/** The window aligned with the screen's pixels. A window that grows with a long run is then rarely drawn again. */
export function snapToPixels(window: TimeWindow, width: number, pixelRatio: number): TimeWindow {
  const unitLength = 2 ** Math.floor(Math.log2(window.span / LENGTH_RESOLUTION));
  const span = Math.ceil(window.span / unitLength) * unitLength;
  const pixel = span / (width * pixelRatio);
  return { start: Math.round(window.start / pixel) * pixel, span };
}

/** Microseconds by which an arrow key moves the selected time: a round number, about 1/200 of the window. */
export function cursorStep(window: TimeWindow): Micros {
  const targetLength = Math.max(1, window.span / 200);
  const power = 10 ** Math.floor(Math.log10(targetLength));
  const digit = targetLength / power;
  return millis(((digit < 1.5 ? 1 : digit < 3.5 ? 2 : digit < 7.5 ? 5 : 10) * power) / 1_000);
}

function latestStart(span: number, now: number): number {
  return Math.max(0, now - span * PLAYHEAD_FRACTION);
}
