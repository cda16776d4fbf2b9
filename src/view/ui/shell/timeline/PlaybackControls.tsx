/** The expanded timeline's playback controls, as a block, as a row and for phones. */
import { ChevronFirst, ChevronLast, FastForward, GitBranch, RotateCcw, StepBack, StepForward } from "lucide-react";
import { isSameRate, REAL_RATE, SLOW_RATE } from "../../../layout/playbackSpeeds.ts";
import { formatRate } from "../../../layout/timeFormat.ts";
import { ActionButton } from "../../shared/controls/ActionButton.tsx";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useView } from "../../shared/hooks/appContext.ts";
import type { AxisStore } from "./axisStore.ts";
import { Clock } from "./Clock.tsx";
import { TimelineToggle } from "./CompactTimeline.tsx";
import { FaultButtons } from "./FaultButtons.tsx";
import { PlayButton } from "./PlayButton.tsx";
import { PhoneRunHashLabel, RunHashLabel } from "./RunHashLabel.tsx";
import { SpeedDescription, SpeedPresets, SpeedSlider } from "./SpeedControls.tsx";
import { TimeRangeControls } from "./TimeRangeControls.tsx";
import { usePlaybackRate } from "./usePlaybackRate.ts";

const RunToMenu = lazyPopup("The “Run to” menu", () => import("./RunToMenu.tsx"));
const BranchPopup = lazyPopup("The branch list", () => import("./BranchPopup.tsx"));
const BreakMenu = lazyPopup("The fault menu", () => import("./BreakMenu.tsx"));

/** Buttons for a step back, play or pause, and a step forward. */
function StepButtons() {
  return (
    <>
      <ActionButton id="stepBack" kind="icon">
        <StepBack size={18} aria-hidden="true" />
      </ActionButton>
      <PlayButton kind="main" />
      <ActionButton id="step" kind="icon">
        <StepForward size={18} aria-hidden="true" />
      </ActionButton>
    </>
  );
}

/** The button that opens the list of the run's branches. It shows their number when there are several. */
function Branches() {
  const others = useView((state) => state.branches.length);
  const current = useView((state) => state.currentBranch.name);
  // The name for screen readers contains the visible number.
  const name = others === 0 ? `Branches: ${current}` : `Branches: ${current}, ${others + 1} in total`;
  return (
    <PopupButton className="fine fixed" kind="icon" name={name} opens="dialog" popup={BranchPopup}>
      <GitBranch size={18} aria-hidden="true" />
      {others === 0 ? null : <span aria-hidden="true">{others + 1}</span>}
    </PopupButton>
  );
}

/** The stages in which the row shrinks when it overflows. Only phones reach the last. */
export const CONTROLS_COLLAPSE_STEP = { noZoom: 1, noSlider: 2, noTurns: 3, noStamp: 4, noBranches: 5, phone: 6 };

/** The buttons that move through the run, and the clock. `hasTurns` adds restart and the jumps between key events. */
function Transport({ hasTurns }: { readonly hasTurns: boolean }) {
  return (
    <>
      <div className="row gap-0" role="group" aria-label="Playback">
        {hasTurns ? (
          <>
            <ActionButton id="restartRun" kind="icon">
              <RotateCcw size={18} aria-hidden="true" />
            </ActionButton>
            <ActionButton id="turnBefore" kind="icon">
              <ChevronFirst size={18} aria-hidden="true" />
            </ActionButton>
          </>
        ) : null}
        <StepButtons />
        {hasTurns ? (
          <ActionButton id="turnAfter" kind="icon">
            <ChevronLast size={18} aria-hidden="true" />
          </ActionButton>
        ) : null}
        <PopupButton kind="icon" name="Run to…" opens="menu" popup={RunToMenu}>
          <FastForward size={18} aria-hidden="true" />
        </PopupButton>
      </div>
      <div className="time-now">
        <Clock />
        <SpeedDescription />
      </div>
    </>
  );
}

function FaultMenuButton() {
  return (
    <PopupButton opens="menu" popup={BreakMenu}>
      Faults
    </PopupButton>
  );
}

/** The controls as a block beside the axis, which leaves the whole height of the panel to the charts. */
export function PlaybackBlock({ axis }: { readonly axis: AxisStore }) {
  return (
    <div className="time-block column apart fixed">
      <div className="time-transport row apart">
        <Transport hasTurns />
      </div>
      <div className="time-transport row apart">
        <SpeedSlider />
        <div className="time-pace">
          <SpeedPresets />
        </div>
      </div>
      <div className="time-transport row apart">
        <Branches />
        <TimeRangeControls axis={axis} hasZoom />
        <RunHashLabel />
      </div>
      <div className="time-transport row">
        <FaultButtons isShort={false} />
      </div>
    </div>
  );
}

/** The controls as a row above the axis. Those that a narrow row omits are in a menu, or have keys and gestures. */
export function PlaybackControls({ axis, crowding }: { readonly axis: AxisStore; readonly crowding: number }) {
  return (
    <>
      <Transport hasTurns={crowding < CONTROLS_COLLAPSE_STEP.noTurns} />
      {crowding < CONTROLS_COLLAPSE_STEP.noBranches ? <FaultMenuButton /> : null}
      {crowding < CONTROLS_COLLAPSE_STEP.noBranches ? <Branches /> : null}
      {crowding < CONTROLS_COLLAPSE_STEP.noSlider ? <SpeedSlider /> : null}
      <div className="time-pace">
        <SpeedPresets />
      </div>
      <TimeRangeControls axis={axis} hasZoom={crowding < CONTROLS_COLLAPSE_STEP.noZoom} />
      {crowding < CONTROLS_COLLAPSE_STEP.noStamp ? <RunHashLabel /> : null}
      <TimelineToggle />
    </>
  );
}

/** The playback controls of a phone, with the menu of faults, because a phone has no keyboard. */
export function PhonePlaybackControls() {
  return (
    <>
      <div>
        <Clock />
        <PhoneSpeed />
      </div>
      <div className="rows centre gap-0">
        <div className="row gap-0" role="group" aria-label="Playback">
          <StepButtons />
        </div>
        <PhoneRunHashLabel />
      </div>
      <FaultMenuButton />
    </>
  );
}

/** The playback speed as text. A touch switches between slow and real speed. */
function PhoneSpeed() {
  const { rate, setRate } = usePlaybackRate();
  const other = isSameRate(rate, SLOW_RATE) ? REAL_RATE : SLOW_RATE;
  return (
    <button
      type="button"
      className="link-button quiet fine target"
      aria-label={`${formatRate(rate)} speed, switch to ${formatRate(other)}`}
      onClick={() => setRate(other)}
    >
      {formatRate(rate)} speed
    </button>
  );
}
