import { useId } from "react";
import { useLatestChoice } from "../hooks/useLatestChoice.ts";
import { Field } from "./Field.tsx";

interface SwitchFieldProps {
  readonly label: string;
  readonly note?: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

export function SwitchField({ label, note, isOn, onChange }: SwitchFieldProps) {
  const noteId = useId();
  const [isShownOn, choose] = useLatestChoice(isOn, onChange);
  return (
    <Field label={label} isInline>
      {({ id }) => (
        <>
          <input
            id={id}
            type="checkbox"
            // biome-ignore lint/a11y/useAriaPropsForRole: a checkbox tells its state by itself
            role="switch"
            aria-describedby={note === undefined ? undefined : noteId}
            checked={isShownOn}
            onChange={({ target }) => choose(target.checked)}
          />
          {note === undefined ? null : (
            <p className="note" id={noteId}>
              {note}
            </p>
          )}
        </>
      )}
    </Field>
  );
}
