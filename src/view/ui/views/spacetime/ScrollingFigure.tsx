/** The message diagram in the page: it scrolls below its column heads, and its rows and arrows can be chosen. */

import { memo, type ReactNode, useEffect, useMemo } from "react";
import type { Explanation } from "../../../../model/protocol/events/chronicle.ts";
import type { DiagramContent } from "../../../layout/messageDiagram/diagramContent.ts";
import { placeColumns } from "../../../layout/messageDiagram/diagramGrid.ts";
import { type DiagramLayout, layoutDiagram } from "../../../layout/messageDiagram/diagramLayout.ts";
import { SMALL_FONT_SIZE } from "../../../layout/messageDiagram/diagramText.ts";
import { describeArrow } from "../../../narration/messageDiagram/rowText.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { CSS_PALETTE } from "../../drawing/figures/palette.ts";
import { useTermHues } from "../../drawing/figures/useTermHues.ts";
import { DiagramBody, DiagramHeads, formatPath } from "../../drawing/messageDiagram/DiagramFigure.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useBoxSize } from "../../shared/hooks/useBoxSize.ts";
import { chooseArrow } from "./diagramSelection.ts";
import { StepList } from "./StepList.tsx";
import { useFigureScroll } from "./useFigureScroll.ts";

interface ScrollingFigureProps {
  readonly content: DiagramContent;
  readonly pixelsPerMs: number | undefined;
  readonly explanation: Explanation | undefined;
  /** What to scroll to. Without it, the figure shows its end. */
  readonly target: DiagramSelection | undefined;
  /** The buttons above and below the rows. */
  readonly earlier: ReactNode;
  readonly later: ReactNode;
  readonly isTurningPage: boolean;
  readonly onScrollBack: () => void;
}

/** Only this many pixels above and below the visible part are drawn. */
const OVERSCAN = 600;

type ArrowTargetsProps = Pick<ScrollingFigureProps, "explanation"> & { readonly layout: DiagramLayout };

/** Wide, invisible lines that take the clicks on arrows, and that highlight them. */
const ArrowTargets = memo(function ArrowTargets({ layout, explanation }: ArrowTargetsProps) {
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
    >
      <title>{describeArrow(arrow)}</title>
    </path>
  ));
});

/** Enlarged text, as in Present, may shrink to this share of its size. */
const MIN_SHRINK = 0.8;

/** Shrinks an enlarged diagram a little if that brings all its columns into view. */
function fitScale(content: DiagramContent, width: number, scale: number): number {
  const fittingScale = width / Math.ceil(placeColumns(content, 0, 0).width + 1);
  return fittingScale >= Math.max(1, scale * MIN_SHRINK) ? Math.min(scale, fittingScale) : scale;
}

export function ScrollingFigure(props: ScrollingFigureProps): ReactNode {
  const { content, pixelsPerMs, explanation, target, earlier, later, isTurningPage, onScrollBack } = props;
  const [{ width, height, em }, observe] = useBoxSize();
  const scale = useMemo(() => fitScale(content, width, em / SMALL_FONT_SIZE), [content, width, em]);
  const layout = useMemo(
    () => layoutDiagram(content, { width: Math.floor(width / scale), pixelsPerMs }),
    [content, width, scale, pixelsPerMs],
  );
  const hueOf = useTermHues();
  const selection = useViewState((state) => state.spacetimeSelection);
  const scrolling = useFigureScroll({
    layout,
    now: content.now,
    scale,
    size: { width, height },
    pixelsPerMs,
    target,
    isTurningPage,
    onScrollBack,
  });
  const { scroller, body, visibleTop, onScroll } = scrolling;
  const figure = { layout, palette: CSS_PALETTE, hueOf };
  const page = Math.floor(visibleTop / OVERSCAN);
  const drawing = useMemo(() => {
    const range = { top: (page - 1) * OVERSCAN, bottom: (page + 2) * OVERSCAN + height / scale };
    return <DiagramBody layout={layout} palette={CSS_PALETTE} hueOf={hueOf} range={range} />;
  }, [layout, hueOf, page, height, scale]);
  // Once the beginning has scrolled away, the heads follow the newest visible row, which the caption and the stage show.
  const [firstRow] = layout.rows;
  const isScrolled = firstRow !== undefined && firstRow.y < visibleTop;
  const visibleBottom = visibleTop + height / scale - layout.headHeight;
  const status = (isScrolled ? layout.rows.findLast((row) => row.y <= visibleBottom) : firstRow)?.step.status;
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
          explanation={explanation}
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
