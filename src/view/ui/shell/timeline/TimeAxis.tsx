/** The timeline's markup. `axisView.ts` finds these elements by class name, so change both files together. */
import { type RefObject, useCallback, useEffect, useMemo, useRef, useSyncExternalStore } from "react";
import { useStore } from "zustand";
import { assertDefined } from "../../../../base/assert.ts";
import {
  type AxisSize,
  fitsChosenLanes,
  layoutAxisRows,
  layoutShardRows,
} from "../../../layout/timeline/timelineRows.ts";
import { selectClusterKind } from "../../../store/clusterKind.ts";
import { readUiScale } from "../../drawing/figures/palette.ts";
import { AXIS_KINDS } from "../../drawing/timeAxis/axisKinds.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { AxisLabels } from "./AxisLabels.tsx";
import { MIN_NOTICEABLE_LAG_MICROS } from "./areaLanes.ts";
import type { AxisStore } from "./axisStore.ts";
import { AxisView, findAxisElements } from "./axisView.ts";
import { TimeSummary } from "./TimeSummary.tsx";
import "./timeAxis.css";

/** The scale is set on the root element, after a resize and for a presentation. Returns an unsubscribe function. */
function onScaleChange(changed: () => void): () => void {
  const observer = new MutationObserver(changed);
  observer.observe(document.documentElement, { attributeFilter: ["style", "data-projector", "data-presenter"] });
  return () => observer.disconnect();
}

/** The factor by which the page enlarges the text at `ref`; 1 until that element is on the page. */
function useUiScale(ref: RefObject<HTMLElement | null>): number {
  const readScale = useCallback(() => (ref.current === null ? 1 : readUiScale(ref.current)), [ref]);
  return useSyncExternalStore(onScaleChange, readScale);
}

interface TimeAxisProps {
  readonly axis: AxisStore;
  readonly size: AxisSize;
}

/** The timeline on the page. React creates its elements once, and {@link AxisView} updates them while time runs. */
export function TimeAxis({ axis, size }: TimeAxisProps) {
  const services = useServices();
  const kind = useViewState(selectClusterKind);
  const lanes = useStore(axis, (state) => state.lanes[kind]);
  const hasLag = useViewState(
    (state) => state.layout.isTimelineExpanded || state.peaks.lag >= MIN_NOTICEABLE_LAG_MICROS,
  );
  const isOfShards = useViewState((state) => state.allShards !== undefined);
  const root = useRef<HTMLDivElement>(null);
  const growth = useUiScale(root);
  const rows = useMemo(() => {
    if (isOfShards) return layoutShardRows(size, growth);
    if (fitsChosenLanes(size)) return layoutAxisRows(size, lanes, growth);
    return layoutAxisRows(size, hasLag ? ["lag"] : [], growth);
  }, [size, isOfShards, hasLag, lanes, growth]);

  useEffect(() => {
    const element = assertDefined(root.current, "the time axis");
    const panel = element.closest<HTMLElement>(".app-time");
    const sizes = {
      height: rows.height,
      marks: rows.marks.height,
      values: rows.valueWidth,
      ruler: rows.ruler?.height ?? 0,
    };
    for (const [name, pixels] of Object.entries(sizes)) panel?.style.setProperty(`--axis-${name}`, `${pixels}px`);
    const view = new AxisView({ services, axis, rows, elements: findAxisElements(element) });
    return () => view.destroy();
  }, [services, axis, rows]);

  return (
    <div className="time-axis grow min-w-0 flex gap-0 relative" ref={root}>
      {rows.valueWidth > 0 ? <AxisLabels isSharded={isOfShards} kind={AXIS_KINDS[kind]} rows={rows} /> : null}
      <div className="time-plot grow min-w-0 relative">
        <canvas className="fill-parent full-width full-height" />
        <div
          className="time-surface"
          role="slider"
          tabIndex={0}
          aria-label="Playhead"
          aria-valuemin={0}
          aria-valuemax={0}
          aria-valuenow={0}
          aria-description="Left and Right step by one change, or by one second with Shift. Page Up and Page Down jump between key events. Home goes to the start, and End returns to now. Up and Down read the values at other times without moving the playhead, and Enter jumps there. Plus and minus zoom."
        />
        <div className="time-playhead" aria-hidden="true">
          <svg className="time-handle" width="17" height="15" viewBox="0 0 17 15" aria-hidden="true">
            <path d="M8.5 1L16 7.5V14.5H1V7.5Z" />
          </svg>
        </div>
        <div className="time-hairline-clip" aria-hidden="true">
          <div className="time-hairline" hidden />
          <div className="time-hairline-label nowrap small rounded pad-x-2" />
        </div>
        <div className="time-marks" role="group" aria-label="Timeline markers">
          <svg width="1" height="1" tabIndex={-1} />
        </div>
        <div className="time-mark-label box small pad-y-1 pad-x-2" hidden aria-hidden="true" />
      </div>
      <TimeSummary />
    </div>
  );
}
