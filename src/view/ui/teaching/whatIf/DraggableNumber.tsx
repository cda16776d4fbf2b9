/** A what-if value that the user changes by dragging, by clicking either end, or with the keyboard. */
import { ChevronLeft, ChevronRight } from "lucide-react";
import { type PointerEvent, useRef } from "react";
import { formatWhatIfValue } from "../../../../data/scenarios/lessons/whatIfRuns.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import "./whatIf.css";

/** How far the pointer moves per value, as a multiple of the control's height. */
const STEP_PER_HEIGHT = 0.8;
/** Shorter movements count as a tap, because a finger always moves a little. */
const DRAG_THRESHOLD_PX = 5;

interface DragState {
  readonly x: number;
  readonly valueIndex: number;
  readonly step: number;
  /** The step for a click without a drag: -1 at the left end, 1 at the right end, and 0 in the middle. */
  readonly side: number;
  isDragged: boolean;
  hasChanged: boolean;
}

interface DraggableNumberProps {
  /** The index of this value among the current what-if values. */
  readonly index: number;
  /**
   * True for a pointer-only duplicate in a diagram. The original in the question serves keyboards and screen readers.
   */
  readonly isCopy?: boolean;
}

export function DraggableNumber({ index: at, isCopy = false }: DraggableNumberProps) {
  const services = useServices();
  const number = useViewState(({ whatIf }) => whatIf?.question.numbers[at]);
  const valueIndex = useViewState(({ whatIf }) => whatIf?.chosen[at] ?? 0);
  const isMarked = useViewState(
    ({ whatIf, isPresenting }) => whatIf?.activeIndex === at && whatIf.chosen.length > 1 && (isPresenting || at > 0),
  );
  const grip = useRef<DragState>(undefined);
  const slider = useRef<HTMLInputElement>(null);
  if (number === undefined) return null;
  const last = number.values.length - 1;
  const moveTo = (to: number, goesOn = false) => services.store.getState().chooseWhatIfValue(at, to, goesOn);
  const press = ({ currentTarget, pointerId, clientX, button }: PointerEvent<HTMLElement>) => {
    if (button !== 0) return;
    const { left, width, height } = currentTarget.getBoundingClientRect();
    const share = (clientX - left) / width;
    const side = Number(share > 0.6) - Number(share < 0.4);
    grip.current = {
      x: clientX,
      valueIndex,
      step: STEP_PER_HEIGHT * height,
      side,
      isDragged: false,
      hasChanged: false,
    };
    currentTarget.setPointerCapture(pointerId);
  };
  const move = ({ clientX }: PointerEvent) => {
    const drag = grip.current;
    if (drag === undefined) return;
    drag.isDragged ||= Math.abs(clientX - drag.x) >= DRAG_THRESHOLD_PX;
    const to = Math.max(0, Math.min(last, drag.valueIndex + Math.round((clientX - drag.x) / drag.step)));
    if (to === drag.valueIndex && !drag.hasChanged) return;
    moveTo(to, drag.hasChanged);
    drag.hasChanged = true;
  };
  const release = () => {
    if (grip.current?.isDragged === false) moveTo(valueIndex + grip.current.side);
    if (grip.current !== undefined) slider.current?.focus({ preventScroll: true });
    grip.current = undefined;
  };
  // The number keeps the width of its longest value, so that nothing moves under the pointer.
  const longest = Math.max(...number.values.map((_, index) => formatWhatIfValue(number, index).length));
  return (
    <span
      className="what-if-number bold tabular-nums nowrap"
      data-marked={isMarked && !isCopy ? "" : undefined}
      aria-hidden={isCopy ? true : undefined}
      onPointerDown={press}
      onPointerMove={move}
      onPointerUp={release}
      onLostPointerCapture={() => {
        grip.current = undefined;
      }}
    >
      <ChevronLeft aria-hidden="true" data-end={valueIndex === 0 ? "" : undefined} />
      <span className="what-if-value" aria-hidden="true" style={{ minWidth: `${longest}ch` }}>
        {formatWhatIfValue(number, valueIndex)}
        <span className="what-if-places">
          {number.values.map((value, index) => (
            <i key={value} data-chosen={index === valueIndex ? "" : undefined} />
          ))}
        </span>
      </span>
      <ChevronRight aria-hidden="true" data-end={valueIndex === last ? "" : undefined} />
      {isCopy ? null : (
        <input
          ref={slider}
          type="range"
          min={0}
          max={last}
          value={valueIndex}
          aria-label={number.label}
          aria-valuetext={formatWhatIfValue(number, valueIndex)}
          onChange={({ target }) => moveTo(target.valueAsNumber)}
        />
      )}
    </span>
  );
}
