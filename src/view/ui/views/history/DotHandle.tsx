/** The dot of one operation: a slider that works by mouse, touch and keyboard. */
import { Check, MoveHorizontal, X } from "lucide-react";
import type { KeyboardEvent, PointerEvent } from "react";
import {
  type HistoryDot,
  isDotOutsideBar,
  NEVER_OFFSET_EM,
  placeDot,
  stepDot,
} from "../../../layout/guarantees/historyDots.ts";

const ICONS = { write: MoveHorizontal, explained: Check, unexplained: X } as const;

interface DotHandleProps {
  readonly dot: HistoryDot;
  readonly dots: readonly HistoryDot[];
  /** The width of the lane, in the unit of the dots' positions. */
  readonly width: number;
  readonly state: keyof typeof ICONS;
  readonly label: string;
  readonly valueText: string;
  readonly onMove: (dot: HistoryDot) => void;
}

function moveByKey(key: string, dot: HistoryDot, dots: readonly HistoryDot[]): HistoryDot | undefined {
  if (key === "ArrowRight" || key === "ArrowUp") return stepDot(dot, dots, 1);
  if (key === "ArrowLeft" || key === "ArrowDown") return stepDot(dot, dots, -1);
  if (key === "Home") return placeDot(dot.bar, 0);
  return key === "End" ? placeDot(dot.bar, Number.POSITIVE_INFINITY) : undefined;
}

export function DotHandle({ dot, dots, width, state, label, valueText, onMove }: DotHandleProps) {
  const { bar, x } = dot;
  // The slider covers the whole bar, so a tap moves the dot without dragging.
  const length = (bar.operation.endedAt === undefined ? width : bar.right) - bar.left;
  const toPercent = (position: number): number => (100 * (position - bar.left)) / length;
  const percent = toPercent(x);
  const follow = ({ currentTarget, clientX }: PointerEvent<HTMLElement>): void => {
    const box = currentTarget.getBoundingClientRect();
    onMove(placeDot(bar, bar.left + ((clientX - box.left) / box.width) * length));
  };
  const handleKey = (event: KeyboardEvent): void => {
    const movedDot = moveByKey(event.key, dot, dots);
    if (movedDot === undefined) return;
    // The arrow keys would otherwise also turn a lesson's pages.
    event.preventDefault();
    event.stopPropagation();
    onMove(movedDot);
  };
  const Icon = ICONS[state];
  return (
    <div
      className="history-slider"
      style={{ left: `${(100 * bar.left) / width}%`, width: `${(100 * length) / width}%` }}
      role="slider"
      tabIndex={0}
      title={label}
      aria-label={label}
      aria-valuenow={Math.round(percent)}
      aria-valuetext={valueText}
      onKeyDown={handleKey}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        follow(event);
      }}
      onPointerMove={(event) => (event.currentTarget.hasPointerCapture(event.pointerId) ? follow(event) : undefined)}
    >
      {bar.operation.endedAt === undefined ? (
        <span className="history-never muted" style={{ left: `${toPercent(bar.right + NEVER_OFFSET_EM)}%` }}>
          never took effect?
        </span>
      ) : null}
      <span
        className="history-dot"
        style={{ left: `${percent}%` }}
        data-state={state}
        data-off={isDotOutsideBar(dot) ? "" : undefined}
      >
        <Icon size="1em" strokeWidth={3} aria-hidden="true" />
      </span>
    </div>
  );
}
