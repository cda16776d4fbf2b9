/** The buttons that play, pause, step and return to the end of the run. */

import { ChevronsRight, Pause, Play, StepBack, StepForward } from "lucide-react";
import { useStore } from "zustand";
import { isLessonOpen } from "../../../store/lessons/lessonProgress.ts";
import { selectShownPlaying } from "../../../store/timeline/pendingActions.ts";
import { ActionButton, useAction } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import type { AxisStore } from "./axisStore.ts";

export function PlayButton() {
  const isPlaying = useViewState(selectShownPlaying);
  const Sign = isPlaying ? Pause : Play;
  return (
    <ActionButton id="playPause" name={isPlaying ? "Pause" : "Play"}>
      <Sign size={20} aria-hidden="true" />
    </ActionButton>
  );
}

/** Shown while paused, in reserved space. A lesson pauses by itself, so there they also need the expanded timeline. */
export function StepButtons() {
  const isShown = useViewState(
    (state) => state.runId !== 0 && !state.isPlaying && (state.layout.isTimelineExpanded || !isLessonOpen(state)),
  );
  return (
    <div className="foot-steps row gap-0 flex-none">
      {isShown ? (
        <>
          <ActionButton id="stepBack" kind="icon">
            <StepBack size={18} aria-hidden="true" />
          </ActionButton>
          <ActionButton id="step" kind="icon">
            <StepForward size={18} aria-hidden="true" />
          </ActionButton>
        </>
      ) : null}
    </div>
  );
}

/** The button "now". It moves the playhead to the end of the run, and keeps the end visible on the timeline. */
export function NowButton({ axis }: { readonly axis: AxisStore }) {
  const { isAllowed: isPast, perform } = useAction("backToNow");
  const isFollowing = useStore(axis, (state) => state.view.isFollowing);
  const isOffered = useViewState((state) => state.layout.isTimelineExpanded || !isLessonOpen(state));
  if (!isOffered || (isFollowing && !isPast)) return null;
  const toNow = () => {
    axis.getState().follow();
    perform();
  };
  return (
    <Button className="small-font" onClick={toNow} aria-label={isPast ? "Back to now" : "Follow now"}>
      now
      <ChevronsRight size={16} aria-hidden="true" />
    </Button>
  );
}
