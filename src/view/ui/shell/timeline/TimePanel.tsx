/**
 * The timeline panel: playback controls and the time axis. A new control must be added to each of its four layouts:
 * `CompactTimeline`, `PlaybackBlock`, `PlaybackControls` and `PhonePlaybackControls`.
 */
import "./time.css";
import { useEffect, useRef, useState } from "react";
import type { RecallSample } from "../../../../model/protocol/frame.ts";
import { INITIAL_TIME_VIEW, timeViewForSpeed } from "../../../layout/timeWindow.ts";
import { PHONE_VIEWPORT, SHORT_VIEWPORT, SPACIOUS_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { useCollapseLevel } from "../../shared/controls/useCollapseLevel.ts";
import { useView } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { type AxisStore, createAxisStore } from "./axisStore.ts";
import { CompactTimeline, TimelineToggle } from "./CompactTimeline.tsx";
import { CONTROLS_COLLAPSE_STEP, PhonePlaybackControls, PlaybackBlock, PlaybackControls } from "./PlaybackControls.tsx";
import { TimeAxis } from "./TimeAxis.tsx";

/** Consecutive samples below 100% that count as a drop in recall. Isolated ones occur in any run. */
const RECALL_DROP_SAMPLES = 3;

/** Whether some replica's recall was below 100% in each of the last {@link RECALL_DROP_SAMPLES} samples. */
function recallFell(recalls: readonly RecallSample[]): boolean {
  const last = recalls.slice(-RECALL_DROP_SAMPLES);
  const [first] = last;
  if (first === undefined || last.length < RECALL_DROP_SAMPLES) return false;
  return first.recall.some((_, slot) => last.every(({ recall }) => (recall[slot] ?? 1) < 1));
}

/** Shows the recall lane the first time recall drops. If the user then hides it, it stays hidden. */
function useRecallLane(axis: AxisStore): void {
  const hasFallen = useView(({ lanes }) => recallFell(lanes.recalls));
  const wasShown = useRef(false);
  useEffect(() => {
    if (!hasFallen || wasShown.current) return;
    wasShown.current = true;
    axis.getState().showLane("recall", true);
  }, [hasFallen, axis]);
}

/** On a narrow phone, the axis goes above a reduced row of controls. There and in short viewports, it has no lanes. */
function ExpandedTimeline({ axis }: { readonly axis: AxisStore }) {
  const isLow = useMediaQuery(SHORT_VIEWPORT);
  const row = useRef<HTMLDivElement>(null);
  const crowding = useCollapseLevel(
    row,
    useMediaQuery(PHONE_VIEWPORT) ? CONTROLS_COLLAPSE_STEP.phone : CONTROLS_COLLAPSE_STEP.noBranches,
  );
  const isStacked = crowding === CONTROLS_COLLAPSE_STEP.phone;
  return (
    <div className={`column tall pad-x-4 ${isStacked ? "upwards pad-y-1" : ""}`}>
      <div ref={row} className="time-transport row apart fixed" data-tight={crowding >= CONTROLS_COLLAPSE_STEP.noZoom}>
        {isStacked ? <PhonePlaybackControls /> : <PlaybackControls axis={axis} crowding={crowding} />}
      </div>
      <div className="row gap-1 fixed">
        <TimeAxis axis={axis} isBrief={isStacked || isLow} />
        {isStacked ? <TimelineToggle /> : null}
      </div>
    </div>
  );
}

/** In a spacious viewport, the controls are to the left of the axis, as in the compact timeline. */
function WideTimeline({ axis }: { readonly axis: AxisStore }) {
  return (
    <div className="row tall pad-x-4 relative">
      <PlaybackBlock axis={axis} />
      <TimeAxis axis={axis} isBrief={false} />
      <div className="time-wide-toggle">
        <TimelineToggle />
      </div>
    </div>
  );
}

export function TimePanel() {
  const [axis] = useState(createAxisStore);
  const lesson = useView((state) => state.lesson);
  useEffect(
    () => axis.getState().open(lesson === undefined ? INITIAL_TIME_VIEW : timeViewForSpeed(lesson.speed)),
    [axis, lesson],
  );
  useRecallLane(axis);
  const isOpen = useView((state) => state.footOpen);
  const isSpacious = useMediaQuery(SPACIOUS_VIEWPORT);
  if (!isOpen) return <CompactTimeline axis={axis} />;
  return isSpacious ? <WideTimeline axis={axis} /> : <ExpandedTimeline axis={axis} />;
}
