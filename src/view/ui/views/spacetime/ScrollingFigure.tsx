/** The message diagram in the page: it scrolls below its column heads, and its rows and arrows can be chosen. */
import { type ReactNode, type UIEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import type { Explanation } from "../../../../model/protocol/events/chronicle.ts";
import { clampBetween } from "../../../layout/geometry.ts";
import type { DiagramContent } from "../../../layout/messageDiagram/diagramContent.ts";
import { type DiagramLayout, layoutDiagram } from "../../../layout/messageDiagram/diagramLayout.ts";
import { SMALL_FONT_SIZE } from "../../../layout/messageDiagram/diagramText.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { CSS_PALETTE } from "../../drawing/figures/palette.ts";
import { stableTermHues } from "../../drawing/figures/termHues.ts";
import { DiagramBody, DiagramHeads, formatPath } from "../../drawing/messageDiagram/DiagramFigure.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useBoxSize } from "../../shared/hooks/useBoxSize.ts";
import { chooseArrow } from "./diagramSelection.ts";
import { StepList } from "./StepList.tsx";

interface ScrollingFigureProps {
  readonly content: DiagramContent;
  readonly pixelsPerMs: number | undefined;
  readonly explanation: Explanation | undefined;
  /** What to scroll to. Without it, the figure shows its end. */
  readonly target: DiagramSelection | undefined;
  /** The buttons above and below the rows. */
  readonly earlier: ReactNode;
  readonly later: ReactNode;
  readonly onScrollBack: () => void;
}

/** Only this many pixels above and below the visible part are drawn. */
const OVERSCAN = 600;

/** Wide, invisible lines that take the clicks on arrows, and that highlight them. */
function ArrowTargets({ layout, explanation }: { layout: DiagramLayout; explanation: Explanation | undefined }) {
  const services = useServices();
  const { hoverMessage } = services.store.getState();
  const hoveredId = useViewState((state) => state.hoveredMessage);
  const selection = useViewState((state) => state.spacetimeSelection);
  useEffect(() => () => hoverMessage(undefined), [hoverMessage]);
  const causes = new Set(explanation?.messages.map(({ id }) => id));
  return layout.arrows.map(({ arrow, points }) => (
    // biome-ignore lint/a11y/noStaticElementInteractions: the details of a row have a button for each of its arrows.
    <path
      key={arrow.id}
      className="spacetime-arrow"
      d={formatPath(points)}
      data-cause={causes.has(arrow.id) ? "" : undefined}
      data-selected={
        arrow.id === hoveredId || (selection?.kind === "message" && arrow.id === selection.flight) || undefined
      }
      onPointerEnter={() => hoverMessage(arrow.id)}
      onPointerLeave={() => hoverMessage(undefined)}
      onClick={() => chooseArrow(services, arrow)}
    />
  ));
}

/** The point of the figure that should be visible. */
function findFocus({ rows, arrows, columns }: DiagramLayout, target: DiagramSelection | undefined) {
  const row = rows.find(({ step }) => target?.kind === "event" && step.id === target.event);
  const tail = arrows.find(({ arrow }) => target?.kind === "message" && arrow.id === target.flight)?.points[0];
  const x = columns.find(({ address }) => address === (row ?? rows.at(-1))?.step.actor)?.x;
  return tail ?? { x, y: row?.y };
}

export function ScrollingFigure(props: ScrollingFigureProps): ReactNode {
  const { content, pixelsPerMs, explanation, target, earlier, later, onScrollBack } = props;
  const services = useServices();
  const [{ width, height, em }, observe] = useBoxSize();
  const scale = em / SMALL_FONT_SIZE;
  const layout = useMemo(
    () => layoutDiagram(content, { width: Math.floor(width / scale), pixelsPerMs }),
    [content, width, scale, pixelsPerMs],
  );
  const leaderships = useViewState(({ lanes }) => lanes.leaderships);
  const hueOf = useMemo(() => stableTermHues(leaderships), [leaderships]);
  const selection = useViewState((state) => state.spacetimeSelection);
  const scroller = useRef<HTMLDivElement>(null);
  const isAtEnd = useRef(true);
  const body = useRef<HTMLDivElement>(null);
  /** The height in the figure that lies just below the column heads. */
  const [visibleTop, setVisibleTop] = useState(0);
  const readScroll = (element: HTMLElement): void =>
    setVisibleTop((element.scrollTop - (body.current?.offsetTop ?? 0)) / scale + layout.headHeight);
  const onScroll = ({ currentTarget: element }: UIEvent<HTMLElement>): void => {
    readScroll(element);
    isAtEnd.current = element.scrollHeight - element.scrollTop < 1.1 * element.clientHeight;
    if (!isAtEnd.current) onScrollBack();
  };
  const { x, y } = findFocus(layout, target);
  const lastId = content.steps.at(-1)?.id;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the figure scrolls when it grows, but not when a row is only highlighted.
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return;
    const bodyTop = body.current?.offsetTop ?? 0;
    element.scrollTop = y === undefined ? element.scrollHeight : bodyTop + y * scale - 0.6 * height;
    isAtEnd.current = y === undefined;
    if (x !== undefined && !services.store.getState().isPlaying)
      element.scrollLeft = clampBetween(x * scale - 0.85 * width, element.scrollLeft, x * scale - 0.15 * width);
    readScroll(element);
  }, [y, lastId, content.now, pixelsPerMs, scale]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a figure that shows its end keeps it in view when either size changes.
  useLayoutEffect(() => {
    if (scroller.current !== null && isAtEnd.current) scroller.current.scrollTop = scroller.current.scrollHeight;
  }, [layout, height]);
  const figure = { layout, palette: CSS_PALETTE, hueOf };
  const page = Math.floor(visibleTop / OVERSCAN);
  const drawing = useMemo(() => {
    const range = { top: (page - 1) * OVERSCAN, bottom: (page + 2) * OVERSCAN + height / scale };
    return <DiagramBody layout={layout} palette={CSS_PALETTE} hueOf={hueOf} range={range} />;
  }, [layout, hueOf, page, height, scale]);
  const status = (layout.rows.findLast((row) => row.y <= visibleTop) ?? layout.rows[0])?.step.status;
  const sizeTo = (figureHeight: number) => ({
    width: layout.width * scale,
    height: figureHeight * scale,
    viewBox: `0 0 ${layout.width} ${figureHeight}`,
  });
  return (
    <div className="spacetime-scroller relative" ref={scroller} onScroll={onScroll}>
      <div className="spacetime-measure" ref={observe} />
      <svg className="spacetime-heads" {...sizeTo(layout.headHeight)} aria-hidden="true">
        {status && <DiagramHeads {...figure} status={status} />}
      </svg>
      {earlier}
      <div className="spacetime-body relative" ref={body}>
        <StepList
          rows={layout.rows}
          isToScale={pixelsPerMs !== undefined}
          scale={scale}
          selectedId={selection?.kind === "event" ? selection.event : undefined}
          causes={new Set(explanation?.events.map(({ id }) => id))}
        />
        <svg className="relative" {...sizeTo(layout.height)} aria-hidden="true">
          <ArrowTargets layout={layout} explanation={explanation} />
          {drawing}
        </svg>
      </div>
      {later}
    </div>
  );
}
