/** The field in which a person draws a curve: with one stroke of a pointer, or by moving handles with the keyboard. */
import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import { type Micros, toSeconds } from "../../../base/units.ts";
import type { SceneQuestion } from "../../../model/protocol/scene.ts";
import { Curves } from "./Curves.tsx";
import {
  curvePath,
  curveUnit,
  type FieldPoint,
  HANDLES,
  handleValue,
  pointsOf,
  withHandle,
  withPress,
  withStroke,
} from "./curve.ts";

/** A question that is answered by drawing a curve. */
export type DrawQuestion = Extract<SceneQuestion, { kind: "draw" }>;

interface CurveFieldProps {
  readonly question: DrawQuestion;
  /** The virtual instants at which the curve starts and ends. */
  readonly from: Micros;
  readonly to: Micros;
  /** The curve that was drawn so far, as values at equal distances; undefined before the first stroke. */
  readonly drawn: readonly number[] | undefined;
  /** Called with a change of the latest curve, since a pointer may move several times before the page renders. */
  readonly onDraw: (change: (points: readonly number[]) => readonly number[]) => void;
  /** Called when a person presses Enter. Absent in the editor of lessons, where every change counts immediately. */
  readonly onDone?: () => void;
}

/** Movement of a handle for each key, as a share of the field's height. */
const STEPS: Readonly<Record<string, number>> = {
  ArrowUp: 0.05,
  ArrowRight: 0.05,
  ArrowDown: -0.05,
  ArrowLeft: -0.05,
  PageUp: 0.25,
  PageDown: -0.25,
  Home: -1,
  End: 1,
};

/** The place of the pointer in the field, as shares of its width and height. */
function placeOf({ currentTarget, clientX, clientY }: PointerEvent): FieldPoint {
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  return { across: (clientX - left) / width, down: (clientY - top) / height };
}

/** The field in which a person draws a curve, with its handles. */
export function CurveField({ question, from, to, drawn, onDraw, onDone }: CurveFieldProps) {
  const { highest } = question;
  const points = pointsOf(drawn);
  const pen = useRef<FieldPoint>(undefined);
  const momentOf = (handle: number) => {
    const at = toSeconds(from) + ((toSeconds(to) - toSeconds(from)) * handle) / (HANDLES - 1);
    return `${at.toFixed(1)} s`;
  };
  const press = (event: KeyboardEvent, handle: number) => {
    const step = STEPS[event.key];
    if (event.key === "Enter" && onDone !== undefined) onDone();
    else if (step === undefined) return;
    else {
      const moved = (value: number) => Math.min(highest, Math.max(0, value + step * highest));
      onDraw((known) => withHandle(known, handle, moved(handleValue(known, handle))));
    }
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      className="curve cover"
      role="group"
      aria-label={`${question.words} From ${momentOf(0)} to ${momentOf(HANDLES - 1)}`}
      aria-description={`Up and Down move a handle, Tab goes to the next one${onDone === undefined ? "" : ", Enter gives the answer"}.`}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        const place = placeOf(event);
        pen.current = place;
        onDraw((known) => withPress(known, highest, place));
      }}
      onPointerMove={(event) => {
        const before = pen.current;
        if (before === undefined) return;
        const place = placeOf(event);
        pen.current = place;
        onDraw((known) => withStroke(known, highest, before, place));
      }}
      onLostPointerCapture={() => {
        pen.current = undefined;
      }}
    >
      <Curves drawn={curvePath(points, highest)} />
      {Array.from({ length: HANDLES }, (_, handle) => {
        const value = handleValue(points, handle);
        return (
          <span
            key={momentOf(handle)}
            className="curve-handle"
            role="slider"
            tabIndex={0}
            aria-orientation="vertical"
            aria-label={`At ${momentOf(handle)}`}
            aria-valuemin={0}
            aria-valuemax={highest}
            aria-valuenow={value}
            aria-valuetext={`${value.toFixed(1)} ${curveUnit(question)}`}
            style={{ left: `${(100 * handle) / (HANDLES - 1)}%`, top: `${100 * (1 - value / highest)}%` }}
            onKeyDown={(event) => press(event, handle)}
          />
        );
      })}
    </div>
  );
}
