import type { ReactNode } from "react";

interface LinkButtonProps {
  /** True to make the link as high as other buttons, when it is outside a sentence. */
  readonly isStandalone?: boolean;
  /** The accessible name, if the text alone does not tell such buttons apart. */
  readonly label?: string;
  readonly onPress: () => unknown;
  readonly children: ReactNode;
}

/** A button that looks like a link. */
export function LinkButton({ isStandalone, label, onPress, children }: LinkButtonProps) {
  return (
    <button
      type="button"
      className={isStandalone ? "link-button tap-target" : "link-button"}
      aria-label={label}
      onClick={() => void onPress()}
    >
      {children}
    </button>
  );
}
