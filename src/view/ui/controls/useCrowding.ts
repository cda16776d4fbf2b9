/** Keeps a row of controls on one line. The browser measures the row, so that no width of a window is written down. */
import { type RefObject, useLayoutEffect, useState } from "react";
import { useMedia } from "../useMedia.ts";
import { LOW, PHONE } from "../windows.ts";

/** Whole pixels by which the parts of a row reach beyond its padding; 0 or less if they fit. */
function excessOf(row: HTMLElement): number {
  const parts = [...row.children].filter((part) => getComputedStyle(part).position !== "absolute");
  const end = row.getBoundingClientRect().right - Number.parseFloat(getComputedStyle(row).paddingRight);
  return Math.round(Math.max(...parts.map((part) => part.getBoundingClientRect().right)) - end);
}

/**
 * Calls `changed` whenever a row or one of its parts has another size, and `refilled` when parts come or go. The
 * returned function ends this.
 */
export function watchRow(row: HTMLElement, changed: () => void, refilled?: () => void): () => void {
  const sizes = new ResizeObserver(changed);
  const watchAll = () => {
    for (const element of [row, ...row.children]) sizes.observe(element);
  };
  const parts = new MutationObserver(() => {
    watchAll();
    refilled?.();
  });
  parts.observe(row, { childList: true });
  watchAll();
  return () => {
    sizes.disconnect();
    parts.disconnect();
  };
}

/**
 * The number of steps, from 0 to `most`, by which a row has to get shorter in order to fit. The component decides what
 * each step leaves out. A step is taken back when the row has the width that it lacked, or when `content` or the
 * kind of window changes. A text that gets shorter takes no step back, so that controls do not come and go while a
 * run plays.
 */
export function useCrowding(row: RefObject<HTMLElement | null>, most: number, content = false): number {
  const isPhone = useMedia(PHONE);
  // For each step that was taken, the width that the row needed without it; 0 until that was tried.
  const [needs, setNeeds] = useState<readonly number[]>(() => Array.from({ length: isPhone ? most : 0 }, () => 0));
  const conditions = [content, isPhone, useMedia(LOW)].join();
  const [measured, setMeasured] = useState(conditions);
  if (conditions !== measured) {
    setMeasured(conditions);
    setNeeds(needs.slice(0, most).map(() => 0));
  }
  useLayoutEffect(() => {
    const { current: element } = row;
    if (element === null) return undefined;
    const measure = () => {
      const width = element.clientWidth;
      // A row that is hidden has no width.
      if (width === 0) return;
      const excess = excessOf(element);
      if (excess > 0 && needs.length < most) setNeeds([...needs, width + excess]);
      else if (excess <= 0 && width >= (needs.at(-1) ?? Number.POSITIVE_INFINITY)) setNeeds(needs.slice(0, -1));
    };
    measure();
    return watchRow(element, measure);
  }, [row, most, needs]);
  return needs.length;
}
