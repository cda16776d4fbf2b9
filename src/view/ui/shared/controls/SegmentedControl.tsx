import { useLatestChoice } from "../hooks/useLatestChoice.ts";
import { moveFocus } from "./moveFocus.ts";

/**
 * An option. Its invisible `hiddenSuffix` completes the label for screen readers: "Async" is read as "Asynchronous".
 */
export interface SegmentedChoice<Value extends string> {
  readonly value: Value;
  readonly label: string;
  readonly hiddenSuffix?: string;
}

interface SegmentedControlProps<Value extends string> {
  readonly label: string;
  readonly value: Value;
  readonly choices: readonly SegmentedChoice<Value>[];
  readonly onChoose: (value: Value) => void;
}

/** A row of mutually exclusive buttons. Arrow keys only move the focus, because choosing may change the run. */
export function SegmentedControl<Value extends string>({
  label,
  value,
  choices,
  onChoose,
}: SegmentedControlProps<Value>) {
  const [shown, choose] = useLatestChoice(value, onChoose);
  return (
    <div className="segmented box" role="group" aria-label={label} onKeyDown={moveFocus}>
      {choices.map((choice) => {
        const isChosen = choice.value === shown;
        return (
          <button
            key={choice.value}
            type="button"
            className={`segmented-choice inverts nowrap ${isChosen ? "strong" : "muted"}`}
            aria-pressed={isChosen}
            onClick={() => choose(choice.value)}
          >
            {choice.label}
            {choice.hiddenSuffix === undefined ? null : <span className="segmented-tail">{choice.hiddenSuffix}</span>}
          </button>
        );
      })}
    </div>
  );
}
