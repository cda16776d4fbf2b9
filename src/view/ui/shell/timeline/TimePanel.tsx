/** The footer: fault, write and search buttons, playback controls and the time axis. Expanding it adds controls and lanes. */
import { lazyComponent } from "../../shared/controls/lazyComponent.tsx";
import "./foot.css";
import { ChevronDown, ChevronUp } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import type { RecallSample } from "../../../../model/protocol/samples.ts";
import type { AxisSize } from "../../../layout/timeline/timelineRows.ts";
import { INITIAL_TIME_VIEW, timeViewForSpeed } from "../../../layout/timeline/timeWindow.ts";
import {
  INLINE_AXIS_VIEWPORT,
  NARROW_VIEWPORT,
  SHORT_VIEWPORT,
  SINGLE_ROW_VIEWPORT,
} from "../../shared/browser/breakpoints.ts";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { type AxisStore, createAxisStore } from "./axisStore.ts";
import { Clock } from "./Clock.tsx";
import { FaultButtons } from "./FaultButtons.tsx";
import { PastNotice } from "./PastNotice.tsx";
import { NowButton, PlayButton, StepButtons } from "./PlaybackButtons.tsx";
import { SearchButton } from "./SearchButton.tsx";
import { SpeedPresets, SpeedSelect } from "./SpeedControls.tsx";
import { TimeAxis } from "./TimeAxis.tsx";
import { WriteButton } from "./WriteButton.tsx";

const ExpandedControls = lazyComponent<{ readonly axis: AxisStore }>(
  "The timeline’s controls",
  () => import("./ExpandedControls.tsx"),
);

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
  const hasFallen = useViewState(({ lanes }) => recallFell(lanes.recalls));
  const wasShown = useRef(false);
  useEffect(() => {
    if (!hasFallen || wasShown.current) return;
    wasShown.current = true;
    axis.getState().showLane("recall", true);
  }, [hasFallen, axis]);
}

/** The size of the axis, or undefined if the collapsed footer has no space for it. */
function useAxisSize(isOpen: boolean, isSpacious: boolean): AxisSize | undefined {
  const isLow = useMediaQuery(SHORT_VIEWPORT);
  const fitsInline = useMediaQuery(INLINE_AXIS_VIEWPORT);
  if (isSpacious) return isOpen ? "full" : "compact";
  if (isOpen) return isLow ? "low" : "stacked";
  return fitsInline ? "inline" : undefined;
}

function TimelineToggle({ isOpen }: { readonly isOpen: boolean }) {
  const { store } = useServices();
  return (
    <IconButton
      className="foot-toggle"
      name="Timeline"
      Icon={isOpen ? ChevronDown : ChevronUp}
      aria-expanded={isOpen}
      title={isOpen ? "Collapse the timeline" : "Expand the timeline"}
      onClick={() => store.getState().toggleTimeline()}
    />
  );
}

function ActionButtons({ isShort }: { readonly isShort: boolean }) {
  return (
    <div className="foot-actions" role="group" aria-label="Actions">
      <FaultButtons isCompact={isShort} />
      <WriteButton />
      <SearchButton />
    </div>
  );
}

function BasicControls({ isSpacious }: { readonly isSpacious: boolean }) {
  return (
    <>
      <ActionButtons isShort={!isSpacious} />
      <div className="foot-playback row gap-1" role="group" aria-label="Playback">
        <PlayButton />
        <StepButtons />
        {isSpacious ? <SpeedPresets /> : <SpeedSelect />}
        <Clock />
      </div>
    </>
  );
}

/** A phone's single row has no space for the clock and the steps, which appear above it when the timeline expands. */
function PhoneControls() {
  return (
    <>
      <div className="foot-clock row">
        <Clock />
        <StepButtons />
      </div>
      <div className="foot-playback row gap-1" role="group" aria-label="Playback">
        <PlayButton />
        <SpeedSelect />
      </div>
      <ActionButtons isShort />
    </>
  );
}

export function TimePanel() {
  const [axis] = useState(createAxisStore);
  const scenario = useViewState((state) => state.scenario);
  useEffect(
    () => axis.getState().open(scenario === undefined ? INITIAL_TIME_VIEW : timeViewForSpeed(scenario.speed)),
    [axis, scenario],
  );
  useRecallLane(axis);
  const isOpen = useViewState((state) => state.layout.isTimelineExpanded);
  const isSpacious = !useMediaQuery(SINGLE_ROW_VIEWPORT);
  const isNarrow = useMediaQuery(NARROW_VIEWPORT);
  const size = useAxisSize(isOpen, isSpacious);
  return (
    <>
      {size === undefined ? <PastNotice /> : null}
      <div className="foot" data-open={isOpen}>
        {isOpen ? <ExpandedControls axis={axis} /> : null}
        {isNarrow ? <PhoneControls /> : <BasicControls isSpacious={isSpacious} />}
        {size === undefined ? null : (
          <div className="foot-axis relative">
            <TimeAxis axis={axis} size={size} />
            <NowButton axis={axis} />
          </div>
        )}
        {isNarrow && !isOpen ? null : <TimelineToggle isOpen={isOpen} />}
      </div>
    </>
  );
}
