import { CircleAlert } from "lucide-react";
import { type ReactNode, useId } from "react";

interface FieldControl {
  readonly id: string;
  readonly "aria-invalid": boolean;
  readonly "aria-describedby": string | undefined;
}

interface FieldProps {
  readonly label: string;
  /** The validation error, if any. */
  readonly problem?: string | undefined;
  /** True to put label and control on one line. */
  readonly isInline?: boolean;
  /** True for a setting, where a refused value that stays in its box could be mistaken for the current one. */
  readonly isSetting?: boolean;
  readonly children: (control: FieldControl) => ReactNode;
}

export function FieldError({ id, children }: { readonly id?: string; readonly children: ReactNode }) {
  return (
    <p className="flex small strong text-main whole-row" id={id} role="status">
      <CircleAlert className="line-icon" size={14} aria-hidden="true" />
      <span>{children}</span>
    </p>
  );
}

/** A labelled form field. Screen readers announce its validation error together with the control. */
export function Field({ label, problem, isInline = false, isSetting = false, children }: FieldProps) {
  const id = useId();
  const problemId = `${id}-problem`;
  return (
    <div className="field stack gap-1" data-row={isInline ? "" : undefined}>
      <label className={isInline ? "row tap-target" : "small muted"} htmlFor={id}>
        {label}
      </label>
      {children({
        id,
        "aria-invalid": problem !== undefined,
        "aria-describedby": problem === undefined ? undefined : problemId,
      })}
      {problem === undefined ? null : (
        <FieldError id={problemId}>
          {isSetting ? (
            <>
              <span className="field-refusal">Not applied.</span>{" "}
            </>
          ) : null}
          {problem}
        </FieldError>
      )}
    </div>
  );
}
