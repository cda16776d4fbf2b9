/** The row of playback controls above the time axis, and the shorter one of a phone. */
import { ChevronFirst, ChevronLast, FastForward, GitBranch, RotateCcw, StepBack, StepForward } from "lucide-react";
import { isSameRate, REAL_RATE, SLOW_RATE } from "../../layout/timeSpeed.ts";
import { formatRate } from "../../layout/timeWords.ts";
import { useView } from "../appContext.ts";
import { ActionButton } from "../controls/ActionButton.tsx";
import { PopupButton, popup } from "../controls/PopupButton.tsx";
import type { AxisStore } from "./axisStore.ts";
import { Clock } from "./Clock.tsx";
import { FootToggle } from "./Foot.tsx";
import { PlayButton } from "./PlayButton.tsx";
import { PhoneStamp, RunStamp } from "./RunStamp.tsx";
import { NamedSpeeds, SpeedRuler, SpeedSentence } from "./SpeedRuler.tsx";
import { usePlaybackRate } from "./usePlaybackRate.ts";
import { WindowControls } from "./WindowControls.tsx";

const RunToMenu = popup("The list of what to run to", () => import("./RunToMenu.tsx"));
const BranchPopup = popup("The list of branches", () => import("./BranchPopup.tsx"));
const BreakMenu = popup("The menu of faults", () => import("./BreakMenu.tsx"));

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
  const name = others === 0 ? `Branches: ${current}` : `Branches: ${current}, ${others + 1} in all`;
  return (
    <PopupButton className="fine fixed" kind="icon" name={name} opens="dialog" popup={BranchPopup}>
      <GitBranch size={18} aria-hidden="true" />
      {others === 0 ? null : <span aria-hidden="true">{others + 1}</span>}
    </PopupButton>
  );
}

/** The steps by which the row gets shorter where it has no room. Only a phone takes the last one. */
export const TRANSPORT_STEP = { noZoom: 1, noSlider: 2, noTurns: 3, noStamp: 4, noBranches: 5, phone: 6 };

/** The playback controls. Those that a narrow row leaves out are in a menu, or have keys and gestures. */
export function Transport({ axis, crowding }: { readonly axis: AxisStore; readonly crowding: number }) {
  const hasTurns = crowding < TRANSPORT_STEP.noTurns;
  return (
    <>
      <div className="row gap-0" role="group" aria-label="Transport">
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
        <SpeedSentence />
      </div>
      {crowding < TRANSPORT_STEP.noBranches ? <Branches /> : null}
      {crowding < TRANSPORT_STEP.noSlider ? <SpeedRuler /> : null}
      <div className="time-pace">
        <NamedSpeeds />
      </div>
      <WindowControls axis={axis} hasZoom={crowding < TRANSPORT_STEP.noZoom} />
      {crowding < TRANSPORT_STEP.noStamp ? <RunStamp /> : null}
      <FootToggle />
    </>
  );
}

/** The playback controls of a phone, with the menu of faults, because a phone has no keyboard. */
export function PhoneTransport() {
  return (
    <>
      <div>
        <Clock />
        <PhoneSpeed />
      </div>
      <div className="rows centre gap-0">
        <div className="row gap-0" role="group" aria-label="Transport">
          <StepButtons />
        </div>
        <PhoneStamp />
      </div>
      <PopupButton opens="menu" popup={BreakMenu}>
        Break
      </PopupButton>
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
