/** Buttons shared by the compact and expanded timelines. */
import { ChevronsRight, Pause, Play } from "lucide-react";
import { useStore } from "zustand";
import { ActionButton, useAction } from "../../shared/controls/ActionButton.tsx";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useView } from "../../shared/hooks/appContext.ts";
import type { AxisStore } from "./axisStore.ts";

export function PlayButton({ kind }: { readonly kind?: "main" }) {
  const isPlaying = useView((state) => state.playing);
  const Sign = isPlaying ? Pause : Play;
  return (
    <ActionButton id="playPause" kind={kind} name={isPlaying ? "Pause" : "Play"}>
      <Sign size={20} aria-hidden="true" />
    </ActionButton>
  );
}

/** The button "now". It moves the playhead to the end of the run, and keeps the end visible on the timeline. */
export function NowButton({ axis }: { readonly axis: AxisStore }) {
  const { isAllowed: isPast, perform } = useAction("backToNow");
  const isFollowing = useStore(axis, (state) => state.view.isFollowing);
  const toNow = () => {
    axis.getState().follow();
    perform();
  };
  return (
    <Button
      className="fine"
      {...ariaButtonProps(!isFollowing || isPast, toNow)}
      aria-label={isPast ? "Back to now" : "Follow now"}
    >
      now
      <ChevronsRight size={16} aria-hidden="true" />
    </Button>
  );
}
