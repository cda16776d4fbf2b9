/** Playback controls shared by all compared runs: play, position and speed. */
import { Pause, Play } from "lucide-react";
import { useSyncExternalStore } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { COMPARISON_PLAYBACK_RATES, type Playhead } from "./playhead.ts";

const SLIDER_STEPS = 1_000;

function rateLabel(rate: number): string {
  return rate < 1 ? `1/${Math.round(1 / rate)}` : `${rate}×`;
}

export function PlayheadBar({ playhead }: { readonly playhead: Playhead }) {
  const at = useSyncExternalStore(playhead.onPanel, playhead.panelAt);
  const isPlaying = useSyncExternalStore(playhead.onPanel, () => playhead.isPlaying);
  const rate = useSyncExternalStore(playhead.onPanel, () => playhead.rate);
  const { from, to } = playhead.span;
  return (
    <div className="compare-transport row gap-3 wrap raised" role="group" aria-label="Shared playhead">
      <Button className="play-button" kind="main" onClick={() => (isPlaying ? playhead.pause() : playhead.play())}>
        {isPlaying ? <Pause size={16} aria-hidden="true" /> : <Play size={16} aria-hidden="true" />}
        {isPlaying ? "Pause" : "Play"}
      </Button>
      <span
        className="play-button large strong tabular-nums"
        role="timer"
        aria-label="Virtual time of the compared runs"
      >
        {formatClock(at)}
      </span>
      <label>
        <span className="sr-only">Speed</span>
        <select
          className="field-input"
          value={String(rate)}
          onChange={({ target }) => playhead.setRate(Number(target.value))}
        >
          {COMPARISON_PLAYBACK_RATES.map((value) => (
            <option key={value} value={String(value)}>
              {rateLabel(value)}
            </option>
          ))}
        </select>
      </label>
      <input
        type="range"
        className="grow tap-target"
        aria-label="Playhead of the compared runs"
        aria-valuetext={formatClock(at)}
        min={from}
        max={to}
        step={Math.max(1, Math.round((to - from) / SLIDER_STEPS))}
        value={at}
        onChange={({ target }) => playhead.seek(Number(target.value))}
      />
      <span className="faint">to {formatClock(to)}</span>
    </div>
  );
}
