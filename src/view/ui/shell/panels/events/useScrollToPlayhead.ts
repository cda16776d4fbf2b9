/** Keeps the playhead marker visible in the event list. Manual scrolling suspends this until the next seek. */
import { type RefObject, useEffect, useRef } from "react";

/** The playhead, at `now` microseconds. `isRewound` is true while it is before the end of the run. */
interface PlayheadState {
  readonly now: number;
  readonly isPlaying: boolean;
  readonly isRewound: boolean;
}

/** Playback never runs backwards or advances while paused, so either one means that the user moved the playhead. */
export function hasUserSeeked(previous: PlayheadState, next: PlayheadState): boolean {
  const isPaused = !previous.isPlaying && !next.isPlaying;
  return next.now < previous.now || (isPaused && next.now !== previous.now);
}

/** The scroll offset that centres the marker, or the current offset if the marker is already visible. */
export function computeScrollTop(
  panel: { readonly top: number; readonly height: number; readonly scrolled: number },
  line: { readonly top: number; readonly height: number },
): number {
  const offsetTop = line.top - panel.top;
  if (offsetTop >= 0 && offsetTop + line.height <= panel.height) return panel.scrolled;
  return Math.max(0, panel.scrolled + offsetTop - (panel.height - line.height) / 2);
}

const SCROLL_KEYS: ReadonlySet<string> = new Set(["ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End", " "]);

function watchManualScroll(panel: HTMLElement, hasUserScrolled: { current: boolean }): () => void {
  const stop = new AbortController();
  const onManualScroll = () => {
    hasUserScrolled.current = true;
  };
  for (const kind of ["wheel", "touchmove"] as const) {
    panel.addEventListener(kind, onManualScroll, { passive: true, signal: stop.signal });
  }
  panel.addEventListener("pointerdown", ({ target }) => target === panel && onManualScroll(), { signal: stop.signal });
  panel.addEventListener("keydown", ({ key }) => SCROLL_KEYS.has(key) && onManualScroll(), { signal: stop.signal });
  return () => stop.abort();
}

function revealMarker(panel: HTMLElement, line: Element | null): void {
  if (line === null) {
    panel.scrollTop = 0;
    return;
  }
  const [outer, inner] = [panel.getBoundingClientRect(), line.getBoundingClientRect()];
  panel.scrollTop = computeScrollTop({ top: outer.top, height: panel.clientHeight, scrolled: panel.scrollTop }, inner);
}

/** Scrolls the panel that contains `list` to the playhead marker, or to the top if there is no marker. */
export function useScrollToPlayhead(list: RefObject<HTMLElement | null>, playhead: PlayheadState): void {
  const hasUserScrolled = useRef(false);
  const previous = useRef<PlayheadState>({ now: playhead.now, isPlaying: playhead.isPlaying, isRewound: false });
  useEffect(() => {
    const panel = list.current?.closest<HTMLElement>(".panel-body");
    return panel ? watchManualScroll(panel, hasUserScrolled) : undefined;
  }, [list]);
  useEffect(() => {
    const { current: last } = previous;
    previous.current = playhead;
    if (hasUserSeeked(last, playhead)) hasUserScrolled.current = false;
    // During live playback, new events appear at the top. Do not scroll away from what the user is reading.
    const shouldScroll = hasUserSeeked(last, playhead) || playhead.isRewound || last.isRewound;
    const panel = list.current?.closest<HTMLElement>(".panel-body");
    if (!shouldScroll || hasUserScrolled.current || !panel) return;
    revealMarker(panel, list.current?.querySelector(".event-now") ?? null);
  });
}
