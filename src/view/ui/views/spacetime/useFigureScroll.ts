/** Scrolls the message diagram to its latest step or to a target, and otherwise keeps the user's place in it. */
import { type RefObject, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import type { EventId } from "../../../../model/protocol/events/chronicle.ts";
import { type Box, clampBetween } from "../../../layout/geometry.ts";
import type { DiagramLayout } from "../../../layout/messageDiagram/diagramLayout.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { useServices } from "../../shared/hooks/appContext.ts";

interface ScrollOptions {
  readonly layout: DiagramLayout;
  /** The time at which the diagram ends. */
  readonly now: number;
  /** The factor by which the figure is enlarged. */
  readonly scale: number;
  readonly size: Pick<Box, "width" | "height">;
  readonly pixelsPerMs: number | undefined;
  readonly target: DiagramSelection | undefined;
  /** True while another page is loading. The rows shown meanwhile may lack the one that the user has scrolled to. */
  readonly isTurningPage: boolean;
  readonly onScrollBack: () => void;
}

interface FigureScroll {
  readonly scroller: RefObject<HTMLDivElement | null>;
  /** The element that holds the rows. */
  readonly body: RefObject<HTMLDivElement | null>;
  /** The height in the figure that lies just below the column heads. */
  readonly visibleTop: number;
  readonly onScroll: () => void;
}

/** The point of the figure that should be visible. */
function findFocus({ rows, arrows, columns }: DiagramLayout, target: DiagramSelection | undefined) {
  const row = rows.find(({ step }) => target?.kind === "event" && step.id === target.event);
  const tail = arrows.find(({ arrow }) => target?.kind === "message" && arrow.id === target.flight)?.points[0];
  const x = columns.find(({ address }) => address === (row ?? rows.at(-1))?.step.actor)?.x;
  return tail ?? { x, y: row?.y };
}

export function useFigureScroll(options: ScrollOptions): FigureScroll {
  const { layout, now, scale, size, pixelsPerMs, target, isTurningPage, onScrollBack } = options;
  const { store } = useServices();
  const scroller = useRef<HTMLDivElement>(null);
  const body = useRef<HTMLDivElement>(null);
  /** The first visible row and its distance from the heads. Undefined while the end is visible. */
  const anchor = useRef<{ readonly id: EventId | undefined; readonly offset: number }>(undefined);
  const [visibleTop, setVisibleTop] = useState(0);
  const readScroll = (): void => {
    const { scrollTop = 0, scrollHeight = 0, clientHeight = 0 } = scroller.current ?? {};
    const top = (scrollTop - (body.current?.offsetTop ?? 0)) / scale + layout.headHeight;
    const row = layout.rows.find(({ y, step }) => y >= top && step.id !== undefined);
    const isAtEnd = scrollHeight - scrollTop <= 1.1 * clientHeight;
    anchor.current = isAtEnd || row === undefined ? undefined : { id: row.step.id, offset: row.y - top };
    setVisibleTop(top);
  };
  /** Puts a height in the figure at `distance` pixels from the top of the viewport. */
  const scrollTo = (y: number, distance: number): void => {
    if (scroller.current !== null) scroller.current.scrollTop = (body.current?.offsetTop ?? 0) + y * scale - distance;
    readScroll();
  };
  const focus = findFocus(layout, target);
  const showFocus = (): void => {
    const { isPlaying } = store.getState();
    // When drawn to scale, the time since the last step may fill the whole viewport.
    const y = focus.y ?? (pixelsPerMs === undefined || isPlaying ? undefined : layout.rows.at(-1)?.y);
    if (y === undefined) scrollTo(layout.height, 0);
    else scrollTo(y, 0.7 * size.height);
    if (scroller.current === null || focus.x === undefined || isPlaying) return;
    const [x, margin] = [focus.x * scale, 0.15 * size.width];
    scroller.current.scrollLeft = clampBetween(x + margin - size.width, scroller.current.scrollLeft, x - margin);
  };
  const lastSubject = useRef("");
  const updateScroll = useEffectEvent((): void => {
    if (isTurningPage) return;
    // A paused figure goes to each new step. During playback, it does so only while its end is visible.
    const end = store.getState().isPlaying ? undefined : [layout.rows.at(-1)?.step.id, now];
    // A new figure is measured only after its first layout, which would otherwise push the target out of view.
    const subject = JSON.stringify([focus.y, pixelsPerMs, end, target && [scale, size.width]]);
    const { id, offset } = anchor.current ?? {};
    const row = layout.rows.find(({ step }) => step.id === id);
    if (subject !== lastSubject.current || offset === undefined || row === undefined) showFocus();
    else scrollTo(row.y, (offset + layout.headHeight) * scale);
    lastSubject.current = subject;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: these move the rows within the viewport.
  useLayoutEffect(() => updateScroll(), [layout, focus.y, size.width, size.height, scale, isTurningPage]);
  const onScroll = (): void => {
    // The browser also scrolls when the rows take less room, which must not replace the user's place.
    const isAnchorMissing = !layout.rows.some(({ step }) => step.id === anchor.current?.id);
    if (isTurningPage && isAnchorMissing) return;
    readScroll();
    if (anchor.current !== undefined) onScrollBack();
  };
  return { scroller, body, visibleTop, onScroll };
}
