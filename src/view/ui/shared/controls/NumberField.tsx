import { type ChangeEvent, useEffect, useRef, useState } from "react";
import { useLatestChoice } from "../hooks/useLatestChoice.ts";
import { Field } from "./Field.tsx";
import { type NamedRange, parseNumber } from "./parseNumber.ts";

interface NumberFieldProps {
  readonly range: NamedRange;
  readonly value: number;
  /** Applies a new value. May return an error message, or a promise of one, to reject the value. */
  readonly onValue: (value: number) => unknown;
  /** Like `onValue`, for a rejected value that the user confirms by pressing Enter or leaving the field. */
  readonly onConfirm?: (value: number) => unknown;
}

/** A numeric field that applies valid values as the user types. */
export function NumberField({ range, value, onValue, onConfirm }: NumberFieldProps) {
  const valueText = String(value);
  const [text, setText] = useState(valueText);
  const [problem, setProblem] = useState<string>();
  const isTyping = useRef(false);
  const latest = useRef(0);

  useEffect(() => {
    if (isTyping.current) return;
    setText(valueText);
    setProblem(undefined);
  }, [valueText]);

  const [chosen, choose] = useLatestChoice(value, async (next, submit: typeof onValue) => {
    const requestId = latest.current;
    const error = await submit(next);
    if (typeof error === "string" && requestId === latest.current) setProblem(error);
  });
  const apply = (draft: string, submit = onValue): void => {
    latest.current += 1;
    const parsed = parseNumber(draft, range);
    setProblem(parsed.ok ? undefined : parsed.message);
    if (parsed.ok) choose(parsed.value, submit);
  };

  const onChange = ({ target }: ChangeEvent<HTMLInputElement>) => {
    isTyping.current = true;
    setText(target.value);
    apply(target.value);
  };
  const confirm = (): void => {
    if (problem !== undefined && onConfirm !== undefined) apply(text, onConfirm);
  };
  const onBlur = () => {
    isTyping.current = false;
    if (problem === undefined) setText(String(chosen));
    confirm();
  };

  return (
    <Field label={range.label} problem={problem} isInline isSetting>
      {(control) => (
        <span className="field-with-unit row">
          <input
            {...control}
            className="field-input"
            inputMode="decimal"
            autoComplete="off"
            value={text}
            onChange={onChange}
            onBlur={onBlur}
            onKeyDown={({ key }) => key === "Enter" && confirm()}
          />
          <span className="field-unit faint small-font">{range.unit}</span>
        </span>
      )}
    </Field>
  );
}
