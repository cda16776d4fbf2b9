/** Keeps the line of the playhead visible in the feed after every jump, and until a person scrolls. */
import { type RefObject, useEffect, useRef } from "react";

/** The playhead, at `now` microseconds. `isBack` is true while it is before the end of the run. */
interface FollowedInstant {
  readonly now: number;
  readonly playing: boolean;
  readonly isBack: boolean;
}

/** True when a person has moved the playhead: time itself never runs backwards, and stands still in a pause. */
export function isTakenElsewhere(before: FollowedInstant, after: FollowedInstant): boolean {
  const stands = !before.playing && !after.playing;
  return after.now < before.now || (stands && after.now !== before.now);
}

/** Scroll position in CSS pixels with the line in the middle of the panel; the present one if the line is visible. */
export function scrollTo(
  panel: { readonly top: number; readonly height: number; readonly scrolled: number },
  line: { readonly top: number; readonly height: number },
): number {
  const above = line.top - panel.top;
  if (above >= 0 && above + line.height <= panel.height) return panel.scrolled;
  return Math.max(0, panel.scrolled + above - (panel.height - line.height) / 2);
}

const SCROLL_KEYS: ReadonlySet<string> = new Set(["ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End", " "]);

function watchHand(panel: HTMLElement, isByHand: { current: boolean }): () => void {
  const stop = new AbortController();
  const byHand = () => {
    isByHand.current = true;
  };
  for (const kind of ["wheel", "touchmove"] as const) {
    panel.addEventListener(kind, byHand, { passive: true, signal: stop.signal });
  }
  panel.addEventListener("pointerdown", ({ target }) => target === panel && byHand(), { signal: stop.signal });
  panel.addEventListener("keydown", ({ key }) => SCROLL_KEYS.has(key) && byHand(), { signal: stop.signal });
  return () => stop.abort();
}

function showLine(panel: HTMLElement, line: Element | null): void {
  if (line === null) {
    panel.scrollTop = 0;
    return;
  }
  const [outer, inner] = [panel.getBoundingClientRect(), line.getBoundingClientRect()];
  panel.scrollTop = scrollTo({ top: outer.top, height: panel.clientHeight, scrolled: panel.scrollTop }, inner);
}

/** Scrolls the panel around `list` to the line of the playhead, or to the top without such a line. */
export function useFollowNow(list: RefObject<HTMLElement | null>, standing: FollowedInstant): void {
  const isByHand = useRef(false);
  const before = useRef<FollowedInstant>({ now: standing.now, playing: standing.playing, isBack: false });
  useEffect(() => {
    const panel = list.current?.closest<HTMLElement>(".panel-body");
    return panel ? watchHand(panel, isByHand) : undefined;
  }, [list]);
  useEffect(() => {
    const { current: last } = before;
    before.current = standing;
    if (isTakenElsewhere(last, standing)) isByHand.current = false;
    // At the end of the run, new events appear at the top. If a person has scrolled down to read, the panel stays.
    const moves = isTakenElsewhere(last, standing) || standing.isBack || last.isBack;
    const panel = list.current?.closest<HTMLElement>(".panel-body");
    if (!moves || isByHand.current || !panel) return;
    showLine(panel, list.current?.querySelector(".event-now") ?? null);
  });
}
