/** The timeline's lane menu and zoom buttons. */
import { Minus, Plus } from "lucide-react";
import { useCallback } from "react";
import { useStore } from "zustand";
import { formatDuration } from "../../../../base/formatTime.ts";
import { showsWholeRun } from "../../../layout/timeline/timeWindow.ts";
import { TooltipButton } from "../../shared/controls/ActionButton.tsx";
import { lazyPopup, PopupButton, type PopupProps } from "../../shared/controls/PopupButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import type { AxisStore } from "./axisStore.ts";

const LaneMenu = lazyPopup("The lane menu", () => import("./LaneMenu.tsx"));

/** Factor by which one press of a button changes the length of the visible time. */
const ZOOM_FACTOR = 2;

export function TimeRangeControls({ axis }: { readonly axis: AxisStore }) {
  const { frames } = useServices();
  const view = useStore(axis, (state) => state.view);
  const hasAll = useViewState(({ extent }) => showsWholeRun(view, extent.end));
  const Lanes = useCallback((props: PopupProps) => <LaneMenu {...props} axis={axis} />, [axis]);
  const zoom = (factor: number) => {
    const now = frames.latest?.extent.end ?? 0;
    const { start, span, isFollowing } = axis.getState().visibleRangeAt(now);
    axis.getState().zoomBy(factor, isFollowing ? (frames.latest?.virtualNow ?? now) : start + span / 2, now);
  };
  return (
    <div className="row gap-0" role="group" aria-label="Timeline range">
      <PopupButton kind="quiet" name="Lanes and values" popupKind="menu" popup={Lanes}>
        Lanes
      </PopupButton>
      <TooltipButton name="Show a longer period" kind="icon" onClick={() => zoom(ZOOM_FACTOR)}>
        <Minus size={16} aria-hidden="true" />
      </TooltipButton>
      <output className="time-span small nowrap text-centre" aria-label="Visible period">
        {hasAll ? "all" : formatDuration(view.span)}
      </output>
      <TooltipButton
        name="Show a shorter period"
        tip="Show a shorter period in more detail"
        kind="icon"
        onClick={() => zoom(1 / ZOOM_FACTOR)}
      >
        <Plus size={16} aria-hidden="true" />
      </TooltipButton>
    </div>
  );
}
