/** A number that can be dragged through its values. */
import { ChevronLeft, ChevronRight } from "lucide-react";
import { type PointerEvent, useRef } from "react";
import { numberWords } from "../../../data/scenarios/dragRuns.ts";
import { changeDrag } from "../../page/ownRun.ts";
import { withPlaceOf } from "../../store/dragging.ts";
import { useServices, useView } from "../appContext.ts";
import "./numbers.css";

/** Distance of the pointer from one value to the next, in heights of the number. */
const STEP = 0.8;
/** Shortest distance in CSS pixels that counts as a drag: a finger that taps also moves a little. */
const TREMBLE = 5;

/** A pointer that is pressed on the number. */
interface Grip {
  readonly x: number;
  readonly place: number;
  readonly step: number;
  /** The direction of a press without a drag: that of the end on which it is. */
  readonly side: number;
  isDragged: boolean;
  hasChanged: boolean;
}

interface DragNumberProps {
  /** The place of the number among those of the open drag. */
  readonly at: number;
  /** True in a picture. The sentence has the same number for keys and screen readers. */
  readonly isCopy?: boolean;
}

export function DragNumber({ at, isCopy = false }: DragNumberProps) {
  const services = useServices();
  const number = useView(({ dragging }) => dragging?.drag.numbers[at]);
  const place = useView(({ dragging }) => dragging?.chosen[at] ?? 0);
  const isMarked = useView(
    ({ dragging, presents }) => dragging?.marked === at && dragging.chosen.length > 1 && (presents || at > 0),
  );
  const grip = useRef<Grip>(undefined);
  const slider = useRef<HTMLInputElement>(null);
  if (number === undefined) return null;
  const last = number.values.length - 1;
  const moveTo = (to: number, goesOn = false) =>
    changeDrag(services, (dragging) => withPlaceOf(dragging, at, to, goesOn));
  const press = ({ currentTarget, pointerId, clientX, button }: PointerEvent<HTMLElement>) => {
    if (button !== 0) return;
    const { left, width, height } = currentTarget.getBoundingClientRect();
    const share = (clientX - left) / width;
    const side = Number(share > 0.6) - Number(share < 0.4);
    grip.current = { x: clientX, place, step: STEP * height, side, isDragged: false, hasChanged: false };
    currentTarget.setPointerCapture(pointerId);
  };
  const move = ({ clientX }: PointerEvent) => {
    const held = grip.current;
    if (held === undefined) return;
    held.isDragged ||= Math.abs(clientX - held.x) >= TREMBLE;
    const to = Math.max(0, Math.min(last, held.place + Math.round((clientX - held.x) / held.step)));
    if (to === held.place && !held.hasChanged) return;
    moveTo(to, held.hasChanged);
    held.hasChanged = true;
  };
  const release = () => {
    if (grip.current?.isDragged === false) moveTo(place + grip.current.side);
    if (grip.current !== undefined) slider.current?.focus({ preventScroll: true });
    grip.current = undefined;
  };
  // The number keeps the width of its longest value, so that nothing moves under the pointer.
  const longest = Math.max(...number.values.map((_, one) => numberWords(number, one).length));
  return (
    <span
      className="drag-number bold digits unbroken"
      data-marked={isMarked && !isCopy ? "" : undefined}
      aria-hidden={isCopy ? true : undefined}
      onPointerDown={press}
      onPointerMove={move}
      onPointerUp={release}
      onLostPointerCapture={() => {
        grip.current = undefined;
      }}
    >
      <ChevronLeft aria-hidden="true" data-end={place === 0 ? "" : undefined} />
      <span className="drag-value" aria-hidden="true" style={{ minWidth: `${longest}ch` }}>
        {numberWords(number, place)}
        <span className="drag-places">
          {number.values.map((value, one) => (
            <i key={value} data-chosen={one === place ? "" : undefined} />
          ))}
        </span>
      </span>
      <ChevronRight aria-hidden="true" data-end={place === last ? "" : undefined} />
      {isCopy ? null : (
        <input
          ref={slider}
          type="range"
          min={0}
          max={last}
          value={place}
          aria-label={number.label}
          aria-valuetext={numberWords(number, place)}
          onChange={({ target }) => moveTo(target.valueAsNumber)}
        />
      )}
    </span>
  );
}
