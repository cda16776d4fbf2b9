/** Buttons for the visible part of the time axis: its length, and the return to the present. */
import { ChartLine, Minus, Plus } from "lucide-react";
import { useCallback } from "react";
import { useStore } from "zustand";
import { showsAll } from "../../layout/timeWindow.ts";
import { formatDuration } from "../../layout/timeWords.ts";
import { useServices, useView } from "../appContext.ts";
import { TipButton } from "../controls/ActionButton.tsx";
import { PopupButton, type PopupProps, popup } from "../controls/PopupButton.tsx";
import type { AxisStore } from "./axisStore.ts";
import { NowButton } from "./PlayButton.tsx";

const LaneMenu = popup("The list of lanes", () => import("./LaneMenu.tsx"));

/** Factor by which one press of a button changes the length of the visible time. */
const FACTOR = 2;

/** The length of the visible time, such as "20 s", with buttons that change it, the menu of lanes, and "now". */
export function WindowControls({ axis, hasZoom }: { readonly axis: AxisStore; readonly hasZoom: boolean }) {
  const { frames } = useServices();
  const view = useStore(axis, (state) => state.view);
  const hasAll = useView(({ travelled }) => showsAll(view, travelled.end));
  const Lanes = useCallback((props: PopupProps) => <LaneMenu {...props} axis={axis} />, [axis]);
  const zoom = (factor: number) => {
    const now = frames.latest?.travelled.end ?? 0;
    const { start, span, isFollowing } = axis.getState().shownAt(now);
    axis.getState().zoomBy(factor, isFollowing ? (frames.latest?.virtualNow ?? now) : start + span / 2, now);
  };
  return (
    <div className="row gap-0" role="group" aria-label="Window of the time axis">
      {hasZoom ? (
        <>
          <TipButton name="Show more time" kind="icon" onClick={() => zoom(FACTOR)}>
            <Minus size={16} aria-hidden="true" />
          </TipButton>
          <output className="time-span fine to-middle" aria-label="Length of the window">
            {hasAll ? "all" : formatDuration(view.span)}
          </output>
          <TipButton
            name="Show less time"
            tip="Show less time, in more detail"
            kind="icon"
            onClick={() => zoom(1 / FACTOR)}
          >
            <Plus size={16} aria-hidden="true" />
          </TipButton>
        </>
      ) : null}
      <PopupButton kind="icon" name="Lanes and values" opens="menu" popup={Lanes}>
        <ChartLine size={16} aria-hidden="true" />
      </PopupButton>
      <NowButton axis={axis} />
    </div>
  );
}
