/** The diagram's rows as a list of buttons, which lie behind the figure. A screen reader reads their captions. */
import { type KeyboardEvent, memo, type ReactNode, useState } from "react";
import type { EventId, Explanation } from "../../../../model/protocol/events/chronicle.ts";
import { findRowTarget, type PlacedRow } from "../../../layout/messageDiagram/diagramGrid.ts";
import { describeRow } from "../../../narration/messageDiagram/rowText.ts";
import { useServices } from "../../shared/hooks/appContext.ts";
import { chooseStep } from "./diagramSelection.ts";

interface StepListProps {
  readonly rows: readonly PlacedRow[];
  readonly isToScale: boolean;
  /** The factor by which the figure is enlarged. */
  readonly scale: number;
  readonly selectedId: EventId | undefined;
  /** The rows of its events are highlighted. */
  readonly explanation: Explanation | undefined;
}

function moveBetweenRows(event: KeyboardEvent<HTMLElement>): void {
  const buttons = [...event.currentTarget.querySelectorAll("button")];
  const index = buttons.findIndex((button) => button.matches(":focus"));
  const goals: Readonly<Record<string, number>> = {
    ArrowUp: Math.max(0, index - 1),
    ArrowDown: index + 1,
    Home: 0,
    End: -1,
  };
  const goal = goals[event.key];
  if (goal === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  event.stopPropagation();
  buttons.at(goal)?.focus();
}

export const StepList = memo(function StepList(props: StepListProps): ReactNode {
  const { rows, isToScale, scale, selectedId, explanation } = props;
  const services = useServices();
  const [focusedKey, setFocusedKey] = useState<string>();
  const keys = rows.map(({ step: { id, at } }, index) => (id === undefined ? `${at} ${index}` : `${id}`));
  const tabStop = keys.find((key) => key === focusedKey) ?? keys.at(-1);
  return (
    <ol aria-label="Steps" onKeyDown={moveBetweenRows}>
      {rows.map(({ step }, index) => {
        const key = keys[index];
        const { top, bottom } = findRowTarget(rows, index, isToScale);
        return (
          <li key={key}>
            <button
              type="button"
              className="spacetime-row"
              style={{ top: top * scale, height: (bottom - top) * scale }}
              tabIndex={key === tabStop ? 0 : -1}
              title={describeRow(step)}
              aria-current={step.id !== undefined && step.id === selectedId ? "true" : undefined}
              data-cause={explanation?.events.some(({ id }) => id === step.id) ? "" : undefined}
              onFocus={() => setFocusedKey(key)}
              onClick={() => chooseStep(services, step)}
            >
              <span className="sr-only">{describeRow(step)}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
});
