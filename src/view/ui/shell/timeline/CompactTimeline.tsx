/** The collapsed timeline at the bottom of the page: play/pause, fault buttons, speed and a compact time axis. */

import { ChevronDown, ChevronUp, Search, StepBack, StepForward } from "lucide-react";
import { useRef } from "react";
import { isLessonOpen } from "../../../store/lessonProgress.ts";
import { PHONE_VIEWPORT, SHORT_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { ActionButton } from "../../shared/controls/ActionButton.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { useCollapseLevel } from "../../shared/controls/useCollapseLevel.ts";
import { useServices, useView } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import type { AxisStore } from "./axisStore.ts";
import { Clock } from "./Clock.tsx";
import { FaultButtons } from "./FaultButtons.tsx";
import { NowButton, PlayButton } from "./PlayButton.tsx";
import { SpeedPresets, speedPresetName } from "./SpeedControls.tsx";
import { TimeAxis } from "./TimeAxis.tsx";
import "./foot.css";

/** Shows the speed presets or, while paused outside a lesson, the single-step buttons. */
function SpeedOrStepButtons() {
  const stands = useView((state) => state.runId !== 0 && !state.playing && !isLessonOpen(state));
  const hasOther = useView((state) => speedPresetName(state.playbackRate) === "other");
  return (
    <div className="foot-pace line gap-1" data-other={hasOther}>
      {stands ? (
        <>
          <ActionButton id="stepBack">
            <StepBack size={18} aria-hidden="true" />
          </ActionButton>
          <ActionButton id="step">
            <StepForward size={18} aria-hidden="true" />
          </ActionButton>
        </>
      ) : (
        <SpeedPresets />
      )}
    </div>
  );
}

/** Expands or collapses the timeline. */
export function TimelineToggle() {
  const { store } = useServices();
  const isOpen = useView((state) => state.footOpen);
  return (
    <IconButton
      className="fixed"
      name="Timeline"
      Icon={isOpen ? ChevronDown : ChevronUp}
      aria-expanded={isOpen}
      title={isOpen ? "Collapse the timeline" : "Expand the timeline"}
      onClick={() => store.setState({ footOpen: !isOpen })}
    />
  );
}

/** The stages in which the row shrinks when it overflows. Only phones reach the last. */
const COLLAPSE_STEP = { noClock: 1, shortWords: 2, stacked: 3 };

/** If one row does not fit on a phone, the time axis goes above the buttons. */
export function CompactTimeline({ axis }: { readonly axis: AxisStore }) {
  const isLow = useMediaQuery(SHORT_VIEWPORT);
  const isPast = useView((state) => state.virtualNow < state.travelled.end && !isLessonOpen(state));
  const showsMarks = useView((state) => state.showsMarks);
  const row = useRef<HTMLDivElement>(null);
  const crowding = useCollapseLevel(
    row,
    useMediaQuery(PHONE_VIEWPORT) ? COLLAPSE_STEP.stacked : COLLAPSE_STEP.shortWords,
    useView(isLessonOpen),
  );
  const isStacked = crowding === COLLAPSE_STEP.stacked;
  return (
    <div
      ref={row}
      className="foot row gap-4 tall pad-x-4"
      data-tight={crowding >= COLLAPSE_STEP.shortWords}
      data-stacked={isStacked}
    >
      <div className="foot-buttons row gap-3 fixed" role="group" aria-label="Actions">
        <PlayButton />
        <FaultButtons isShort={crowding >= COLLAPSE_STEP.shortWords} />
        {isStacked ? (
          <ActionButton id="search" name="Search">
            <Search size={20} aria-hidden="true" />
          </ActionButton>
        ) : (
          <SpeedOrStepButtons />
        )}
      </div>
      {crowding < COLLAPSE_STEP.noClock ? <Clock /> : null}
      <div className="foot-axis grow relative">
        <TimeAxis axis={axis} isBrief scale={isStacked ? "none" : isLow ? "ruler" : "lag"} />
        {isPast ? <NowButton axis={axis} /> : null}
      </div>
      {isStacked && !showsMarks ? null : <TimelineToggle />}
    </div>
  );
}
