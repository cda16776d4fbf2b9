/** The chart and its time axis. A chart that is too wide starts at its newest operations, and gets scroll buttons. */
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import type { ItemHistory } from "../../../../model/protocol/guarantees/itemHistory.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { describeExcerpt } from "./historyText.ts";

/** One press scrolls by this fraction of the visible width, so that some bars stay in view. */
const SCROLL_FRACTION = 0.6;

interface HistoryScrollerProps {
  readonly history: ItemHistory;
  readonly children: ReactNode;
}

export function HistoryScroller({ history, children }: HistoryScrollerProps) {
  const scroller = useRef<HTMLDivElement>(null);
  const [canScrollBack, setCanScrollBack] = useState(false);
  const [canScrollForward, setCanScrollForward] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new operation need not change the chart's size.
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    const measure = (): void => {
      setCanScrollBack(element.scrollLeft > 1);
      setCanScrollForward(element.scrollWidth - element.clientWidth - element.scrollLeft > 1);
    };
    let knownWidth: number | undefined;
    const sizes = new ResizeObserver(() => {
      // The height can change with the verdict, and that must not scroll a dot away while it is being dragged.
      if (element.clientWidth !== knownWidth) element.scrollLeft = element.scrollWidth;
      knownWidth = element.clientWidth;
      measure();
    });
    sizes.observe(element);
    element.addEventListener("scroll", measure);
    return () => {
      sizes.disconnect();
      element.removeEventListener("scroll", measure);
    };
  }, [history]);
  const scroll = (direction: 1 | -1): void =>
    scroller.current?.scrollBy({ left: direction * SCROLL_FRACTION * scroller.current.clientWidth });
  return (
    <>
      <div className="history-scroller" ref={scroller} data-scrolled={canScrollBack ? "" : undefined}>
        {children}
      </div>
      <p className="history-axis row wrap justify-between muted">
        {canScrollBack || canScrollForward ? (
          <span className="row">
            <button type="button" className="strong" {...ariaButtonProps(canScrollBack, () => scroll(-1))}>
              <span aria-hidden="true">←</span> Earlier
            </button>
            <button type="button" className="strong" {...ariaButtonProps(canScrollForward, () => scroll(1))}>
              Later <span aria-hidden="true">→</span>
            </button>
          </span>
        ) : null}
        <span>{describeExcerpt(history)}</span> <span className="nowrap">time (not to scale) →</span>
      </p>
    </>
  );
}
