import type { LucideIcon } from "lucide-react";
import { Button, type ButtonProps } from "./Button.tsx";

interface IconButtonProps extends Omit<ButtonProps, "type" | "kind" | "children"> {
  readonly name: string;
  readonly Icon: LucideIcon;
  /** Side of the icon in CSS pixels. */
  readonly size?: number;
}

/** A button with an icon in place of its name, which only screen readers read. */
export function IconButton({ name, Icon, size = 18, ...buttonProps }: IconButtonProps) {
  return (
    <Button kind="icon" aria-label={name} {...buttonProps}>
      <Icon size={size} aria-hidden="true" />
    </Button>
  );
}
