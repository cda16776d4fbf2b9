/**
 * The slider for the playback speed, from 1/1000 to 100 times, on a logarithmic scale. A pointer can choose any speed,
 * and snaps to the speeds "slow" and "real". Arrow keys go through 1, 2 and 5 of every power of ten, Page Up and Page
 * Down change the speed tenfold.
 */
import type { KeyboardEvent } from "react";
import {
  isSameRate,
  MAX_SLIDER_POSITION,
  MIN_SLIDER_POSITION,
  nextSpeedStep,
  REAL_RATE,
  rateToSliderPosition,
  SLOW_RATE,
  sliderPositionToRate,
} from "../../../layout/timeline/playbackSpeeds.ts";
import {
  describeRate,
  describeRateBriefly,
  describeRateShortfall,
  formatRate,
} from "../../../layout/timeline/timeFormat.ts";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { usePlaybackRate, useSpeedShortfall } from "./usePlaybackRate.ts";

/** Smallest step of the slider, as a power of ten. It is finer than one pixel. */
const SLIDER_STEP = 0.01;

/** The playback speed after a key was pressed on the slider; undefined for a key that does not change the speed. */
function rateOfKey(key: string, rate: number): number | undefined {
  switch (key) {
    case "ArrowRight":
    case "ArrowUp":
      return nextSpeedStep(rate, 1);
    case "ArrowLeft":
    case "ArrowDown":
      return nextSpeedStep(rate, -1);
    case "PageUp":
      return sliderPositionToRate(Math.min(MAX_SLIDER_POSITION, rateToSliderPosition(rate) + 1));
    case "PageDown":
      return sliderPositionToRate(Math.max(MIN_SLIDER_POSITION, rateToSliderPosition(rate) - 1));
    case "Home":
      return sliderPositionToRate(MIN_SLIDER_POSITION);
    case "End":
      return sliderPositionToRate(MAX_SLIDER_POSITION);
    default:
      return undefined;
  }
}

export function SpeedSlider() {
  const [rate, setRate] = usePlaybackRate();
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const nextRate = rateOfKey(event.key, rate);
    if (nextRate === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    setRate(nextRate);
  };
  return (
    <div className="time-speed grow min-w-0">
      <input
        type="range"
        className="full-width"
        aria-label="Speed"
        aria-valuetext={describeRate(rate)}
        min={MIN_SLIDER_POSITION}
        max={MAX_SLIDER_POSITION}
        step={SLIDER_STEP}
        value={rateToSliderPosition(rate)}
        onChange={({ target }) => setRate(sliderPositionToRate(target.valueAsNumber))}
        onKeyDown={onKeyDown}
      />
      <SpeedDescription rate={rate} />
    </div>
  );
}

/** The name of a playback speed; "other" for one without a name. */
function speedPresetName(rate: number): "slow" | "real" | "other" {
  if (isSameRate(rate, SLOW_RATE)) return "slow";
  return isSameRate(rate, REAL_RATE) ? "real" : "other";
}

const SPEED_PRESETS = [
  { value: "slow", label: "slow" },
  { value: "real", label: "real" },
] as const;

/**
 * Two buttons for playback speeds: "slow", at which a message can be followed, and "real", as fast as real time. Any
 * other speed is shown beside them.
 */
export function SpeedPresets() {
  const [rate, setRate] = usePlaybackRate();
  const presetName = speedPresetName(rate);
  return (
    <>
      <span className="grow min-w-0 small strong nowrap text-right">
        {presetName === "other" ? formatRate(rate) : null}
      </span>
      <SegmentedControl<"slow" | "real" | "other">
        label="Speed presets"
        value={presetName}
        choices={SPEED_PRESETS}
        onChoose={(choice) => setRate(choice === "real" ? REAL_RATE : SLOW_RATE)}
      />
    </>
  );
}

/** The presets as a drop-down list, for a footer with a single row. */
export function SpeedSelect() {
  const [rate, setRate] = usePlaybackRate();
  const presetName = speedPresetName(rate);
  return (
    <select
      className="foot-speed field-input strong"
      aria-label="Speed presets"
      value={presetName}
      onChange={({ target }) => setRate(target.value === "real" ? REAL_RATE : SLOW_RATE)}
    >
      {SPEED_PRESETS.map(({ value, label }) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
      {presetName === "other" ? <option value="other">{formatRate(rate)}</option> : null}
    </select>
  );
}

/**
 * The playback speed in words: the virtual time that passes in one real second. While the workers are too slow for the
 * chosen speed, the text names the speed that they reach.
 */
function SpeedDescription({ rate }: { readonly rate: number }) {
  const shortfall = useSpeedShortfall(rate);
  return (
    <p className="small muted nowrap text-centre">
      <span aria-hidden="true">Speed: </span>
      {shortfall === undefined ? describeRateBriefly(rate) : describeRateShortfall(rate, shortfall)}
    </p>
  );
}
