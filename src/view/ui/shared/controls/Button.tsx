import type { ComponentProps } from "react";

export interface ButtonProps extends ComponentProps<"button"> {
  /** "main" is the primary action, "quiet" has no border, and "icon" holds only an icon. The default has a border. */
  readonly kind?: "main" | "quiet" | "icon" | undefined;
}

/** A button with the page's usual look. It submits a form only with `type="submit"`. */
export function Button({ kind, className, ...rest }: ButtonProps) {
  const classes = className === undefined ? "button" : `button ${className}`;
  return <button type="button" className={classes} data-kind={kind} {...rest} />;
}
