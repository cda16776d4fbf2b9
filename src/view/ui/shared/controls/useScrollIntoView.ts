import { type RefObject, useEffect } from "react";

/** Scrolls the panel to `element` when `key` changes, no further than necessary; never while `key` is undefined. */
export function useScrollIntoView(element: RefObject<HTMLElement | null>, key: string | undefined): void {
  useEffect(() => {
    const panel = element.current?.closest(".panel-body");
    if (key === undefined || element.current === null || !panel) return;
    const [own, viewport] = [element.current.getBoundingClientRect(), panel.getBoundingClientRect()];
    // The scroll margin is the height of everything that stays visible above the element.
    const head = Number.parseFloat(getComputedStyle(element.current).scrollMarginTop) || 0;
    const below = Math.min(own.bottom - viewport.bottom, own.top - viewport.top - head);
    if (below > 0) panel.scrollTop += below;
  }, [element, key]);
}
