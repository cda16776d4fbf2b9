/** Fields of the lesson editor. */
import { type RefObject, useState } from "react";
import { Field } from "../../shared/controls/Field.tsx";
import { InputField } from "../../shared/controls/InputField.tsx";
import { parseNumber } from "../../shared/controls/parseNumber.ts";

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onText: (text: string) => void;
  /** Number of visible lines. With more than one, the text may contain line breaks. */
  readonly lines?: number;
  readonly focus?: RefObject<HTMLTextAreaElement | null>;
  /**
   * Returns an error message for invalid text. Invalid text never reaches `onText`, so a saved lesson can always be
   * opened.
   */
  readonly check?: (text: string) => string | undefined;
}

/** Keeps a lesson small enough to fit in a link. */
const MAX_TEXT_LENGTH = 1_000;

export function TextField({ label, value, onText, lines = 1, focus, check }: TextFieldProps) {
  const [refused, setRefused] = useState<{ readonly text: string; readonly problem: string }>();
  const accept = (input: string) => {
    // A text that contains only spaces counts as empty.
    const text = input.trim() === "" ? "" : input;
    const problem = check?.(text);
    setRefused(problem === undefined ? undefined : { text, problem });
    if (problem === undefined) onText(text);
  };
  const inputProps = { className: "field-input", maxLength: MAX_TEXT_LENGTH, value: refused?.text ?? value };
  return (
    <Field label={label} problem={refused?.problem}>
      {(control) =>
        lines === 1 ? (
          <input {...control} {...inputProps} autoComplete="off" onChange={({ target }) => accept(target.value)} />
        ) : (
          <textarea
            {...control}
            {...inputProps}
            ref={focus}
            rows={lines}
            onChange={({ target }) => accept(target.value)}
          />
        )
      }
    </Field>
  );
}

interface RangeBoundFieldProps {
  readonly label: string;
  /** The current bound. Infinite when the field is empty. */
  readonly value: number;
  /** The value that stands for an empty field: positive or negative infinity. */
  readonly emptyValue: number;
  readonly onValue: (value: number) => void;
}

/** A field for one end of a range of numbers. It is empty when the range has no limit on this side. */
export function RangeBoundField({ label, value, emptyValue, onValue }: RangeBoundFieldProps) {
  const [problem, setProblem] = useState<string>();
  const [typedText, setTypedText] = useState(Number.isFinite(value) ? String(value) : "");
  const accept = (text: string) => {
    setTypedText(text);
    const parsed = parseNumber(text, { label, unit: "", min: -1e9, max: 1e9 });
    if (text.trim() === "") onValue(emptyValue);
    else if (parsed.ok) onValue(parsed.value);
    setProblem(parsed.ok || text.trim() === "" ? undefined : parsed.message);
  };
  return (
    <InputField
      label={label}
      problem={problem}
      inputMode="decimal"
      placeholder="any"
      value={typedText}
      onText={accept}
    />
  );
}
