import { useLatestChoice } from "../hooks/useLatestChoice.ts";
import { Field } from "./Field.tsx";

interface SelectFieldProps<Value extends string> {
  readonly label: string;
  readonly value: Value;
  /** The options. An option without a label shows its value. */
  readonly choices: readonly (Value | { readonly value: Value; readonly label: string })[];
  readonly problem?: string | undefined;
  readonly isInline?: boolean;
  readonly onChoose: (value: Value) => void;
  /** Called before the list opens, so that its options can be updated. */
  readonly onOpen?: () => void;
}

/** A labelled native select. */
export function SelectField<Value extends string>(props: SelectFieldProps<Value>) {
  const { label, value, choices, problem, isInline = false, onChoose, onOpen } = props;
  const [shown, chooseValue] = useLatestChoice(value, onChoose);
  const options = choices.map((choice) => (typeof choice === "string" ? { value: choice, label: choice } : choice));
  const choose = (chosenValue: string) => {
    const choice = options.find((candidate) => candidate.value === chosenValue);
    if (choice !== undefined) chooseValue(choice.value);
  };
  return (
    <Field label={label} problem={problem} isInline={isInline}>
      {(control) => (
        <select
          {...control}
          className="field-input"
          value={shown}
          onChange={({ target }) => choose(target.value)}
          onPointerDown={onOpen}
          onFocus={onOpen}
        >
          {options.map((choice) => (
            <option key={choice.value} value={choice.value}>
              {choice.label}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}
