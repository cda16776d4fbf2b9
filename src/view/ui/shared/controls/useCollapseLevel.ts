/** Keeps a row of controls on one line by measuring its overflow rather than using fixed breakpoints. */
import { type RefObject, useLayoutEffect, useState, useSyncExternalStore } from "react";
import { PHONE_VIEWPORT, SHORT_VIEWPORT } from "../browser/breakpoints.ts";
import { useMediaQuery } from "../hooks/useMediaQuery.ts";

/** Returns how many pixels the children overflow the row. Zero or less means that they fit. */
function measureOverflow(row: HTMLElement): number {
  const parts = [...row.children].filter((part) => getComputedStyle(part).position !== "absolute");
  const end = row.getBoundingClientRect().right - Number.parseFloat(getComputedStyle(row).paddingRight);
  return Math.round(Math.max(...parts.map((part) => part.getBoundingClientRect().right)) - end);
}

/** Observes size changes of a row and its children, and added or removed children. Returns a cleanup function. */
export function observeRow(row: HTMLElement, onResize: () => void, onChildrenChange?: () => void): () => void {
  const sizes = new ResizeObserver(onResize);
  const observeAll = () => {
    for (const element of [row, ...row.children]) sizes.observe(element);
  };
  const parts = new MutationObserver(() => {
    observeAll();
    onChildrenChange?.();
  });
  parts.observe(row, { childList: true });
  observeAll();
  return () => {
    sizes.disconnect();
    parts.disconnect();
  };
}

function onFontStatusChange(onChange: () => void): () => void {
  const events = ["loading", "loadingdone"];
  for (const event of events) document.fonts?.addEventListener(event, onChange);
  return () => {
    for (const event of events) document.fonts?.removeEventListener(event, onChange);
  };
}

/**
 * Returns how far a row must collapse to fit, from 0 to `maxLevel`. The caller decides what each level hides. The row
 * expands again when it gains the width it lacked, or when `content`, the font or the breakpoint changes. It does not
 * expand when a label gets shorter, so controls do not flicker while a run plays.
 */
export function useCollapseLevel(
  row: RefObject<HTMLElement | null>,
  maxLevel: number,
  content: boolean | string = false,
): number {
  const isPhone = useMediaQuery(PHONE_VIEWPORT);
  // For each active level, the width needed to undo it, or 0 if that has not been measured.
  const [neededWidths, setNeededWidths] = useState<readonly number[]>(() =>
    Array.from({ length: isPhone ? maxLevel : 0 }, () => 0),
  );
  // The fallback font is wider than the page's own, which may arrive later.
  const fontStatus = useSyncExternalStore(onFontStatusChange, () => document.fonts?.status);
  const conditions = [content, fontStatus, isPhone, useMediaQuery(SHORT_VIEWPORT)].join();
  const [measured, setMeasured] = useState(conditions);
  if (conditions !== measured) {
    setMeasured(conditions);
    setNeededWidths(neededWidths.slice(0, maxLevel).map(() => 0));
  }
  useLayoutEffect(() => {
    const { current: element } = row;
    if (element === null) return undefined;
    const measure = () => {
      const width = element.clientWidth;
      // A row that is hidden has no width.
      if (width === 0) return;
      const excess = measureOverflow(element);
      if (excess > 0 && neededWidths.length < maxLevel) setNeededWidths([...neededWidths, width + excess]);
      else if (excess <= 0 && width >= (neededWidths.at(-1) ?? Number.POSITIVE_INFINITY))
        setNeededWidths(neededWidths.slice(0, -1));
    };
    measure();
    return observeRow(element, measure);
  }, [row, maxLevel, neededWidths]);
  return neededWidths.length;
}
