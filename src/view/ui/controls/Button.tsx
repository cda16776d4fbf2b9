import type { ComponentProps } from "react";

export interface ButtonProps extends ComponentProps<"button"> {
  /** The look: "main" for the next step, "quiet" without a frame, "icon" for an icon alone; by default with a frame. */
  readonly kind?: "main" | "quiet" | "icon" | undefined;
}

/** A button with the page's usual look. It submits a form only with `type="submit"`. */
export function Button({ kind, className, ...rest }: ButtonProps) {
  const classes = className === undefined ? "button" : `button ${className}`;
  return <button type="button" className={classes} data-kind={kind} {...rest} />;
}
