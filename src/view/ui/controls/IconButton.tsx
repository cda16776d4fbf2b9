import type { LucideIcon } from "lucide-react";
import type { ComponentProps } from "react";

interface IconButtonProps extends Omit<ComponentProps<"button">, "type" | "children"> {
  readonly name: string;
  readonly Icon: LucideIcon;
  /** Side of the icon in CSS pixels. */
  readonly size?: number;
}

/** A button with an icon in place of its name, which only screen readers read. */
export function IconButton({ name, Icon, size = 18, className = "", ...others }: IconButtonProps) {
  return (
    <button type="button" className={`button ${className}`} data-kind="icon" aria-label={name} {...others}>
      <Icon size={size} aria-hidden="true" />
    </button>
  );
}
