import type { InputHTMLAttributes, Ref } from "react";
import { Field } from "./Field.tsx";

interface InputFieldProps
  extends Pick<
    InputHTMLAttributes<HTMLInputElement>,
    "inputMode" | "list" | "maxLength" | "placeholder" | "spellCheck"
  > {
  readonly label: string;
  readonly problem?: string | undefined;
  readonly value: string;
  readonly rows?: number;
  readonly ref?: Ref<HTMLInputElement>;
  readonly onText: (text: string) => void;
}

/** A labelled field for text, with a single line or as many lines as `rows` says. */
export function InputField({ label, problem, rows, ref, list, onText, ...inputProps }: InputFieldProps) {
  const mergedProps = { className: "field-input", autoComplete: "off", ...inputProps };
  return (
    <Field label={label} problem={problem}>
      {(control) =>
        rows === undefined ? (
          <input {...control} {...mergedProps} ref={ref} list={list} onChange={({ target }) => onText(target.value)} />
        ) : (
          <textarea {...control} {...mergedProps} rows={rows} onChange={({ target }) => onText(target.value)} />
        )
      }
    </Field>
  );
}
