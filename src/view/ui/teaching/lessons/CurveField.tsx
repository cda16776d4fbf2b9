/** An input for drawing a curve, either with the pointer or by moving handles with the keyboard. */
import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import { type Micros, toSeconds } from "../../../../base/units.ts";
import type { SceneQuestion } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { CurvePlot } from "./CurvePlot.tsx";
import {
  applyCurveStroke,
  CURVE_HANDLE_COUNT,
  curvePath,
  curveUnit,
  type FieldPoint,
  getHandleValue,
  moveCurveHandle,
  moveNearestHandle,
  resampleCurve,
} from "./drawnCurve.ts";

/** A question that is answered by drawing a curve. */
export type DrawQuestion = Extract<SceneQuestion, { kind: "draw" }>;

interface CurveFieldProps {
  readonly question: DrawQuestion;
  /** The simulated times at which the curve starts and ends. */
  readonly from: Micros;
  readonly to: Micros;
  /** Evenly spaced values of the curve so far. Undefined before the first stroke. */
  readonly points: readonly number[] | undefined;
  /** Receives an updater function, because the pointer may move several times between renders. */
  readonly onDraw: (change: (points: readonly number[]) => readonly number[]) => void;
  /** Called on Enter. The lesson editor omits it, because there every change applies immediately. */
  readonly onDone?: () => void;
}

/** How far each key moves a handle, as a fraction of the field's height. */
const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowUp: 0.05,
  ArrowRight: 0.05,
  ArrowDown: -0.05,
  ArrowLeft: -0.05,
  PageUp: 0.25,
  PageDown: -0.25,
  Home: -1,
  End: 1,
};

/** Returns the position as fractions of the field's width and height. */
function getPointerPosition({ currentTarget, clientX, clientY }: PointerEvent): FieldPoint {
  const { left, top, width, height } = currentTarget.getBoundingClientRect();
  return { x: (clientX - left) / width, y: (clientY - top) / height };
}

export function CurveField({ question, from, to, points: drawn, onDraw, onDone }: CurveFieldProps) {
  const { highest } = question;
  const points = resampleCurve(drawn);
  const lastPoint = useRef<FieldPoint>(undefined);
  const formatHandleTime = (handle: number) => {
    const timeInSeconds = toSeconds(from) + ((toSeconds(to) - toSeconds(from)) * handle) / (CURVE_HANDLE_COUNT - 1);
    return `${timeInSeconds.toFixed(1)} s`;
  };
  const press = (event: KeyboardEvent, handle: number) => {
    const step = KEY_STEPS[event.key];
    if (event.key === "Enter" && onDone !== undefined) onDone();
    else if (step === undefined) return;
    else {
      const nudge = (value: number) => Math.min(highest, Math.max(0, value + step * highest));
      onDraw((current) => moveCurveHandle(current, handle, nudge(getHandleValue(current, handle))));
    }
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      className="curve fill-parent"
      role="group"
      aria-label={`${question.words} From ${formatHandleTime(0)} to ${formatHandleTime(CURVE_HANDLE_COUNT - 1)}`}
      aria-description={`Up and Down move a handle, Tab goes to the next one${onDone === undefined ? "" : ", Enter submits the curve"}.`}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        const point = getPointerPosition(event);
        lastPoint.current = point;
        onDraw((current) => moveNearestHandle(current, highest, point));
      }}
      onPointerMove={(event) => {
        const previous = lastPoint.current;
        if (previous === undefined) return;
        const point = getPointerPosition(event);
        lastPoint.current = point;
        onDraw((current) => applyCurveStroke(current, highest, previous, point));
      }}
      onLostPointerCapture={() => {
        lastPoint.current = undefined;
      }}
    >
      <CurvePlot guess={curvePath(points, highest)} />
      {Array.from({ length: CURVE_HANDLE_COUNT }, (_, handle) => {
        const value = getHandleValue(points, handle);
        return (
          <span
            key={formatHandleTime(handle)}
            className="curve-handle"
            role="slider"
            tabIndex={0}
            aria-orientation="vertical"
            aria-label={`At ${formatHandleTime(handle)}`}
            aria-valuemin={0}
            aria-valuemax={highest}
            aria-valuenow={value}
            aria-valuetext={`${value.toFixed(1)} ${curveUnit(question)}`}
            style={{ left: `${(100 * handle) / (CURVE_HANDLE_COUNT - 1)}%`, top: `${100 * (1 - value / highest)}%` }}
            onKeyDown={(event) => press(event, handle)}
          />
        );
      })}
    </div>
  );
}
