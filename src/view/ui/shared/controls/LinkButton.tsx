import type { ReactNode } from "react";

interface LinkButtonProps {
  /** True to make the link as high as other buttons, when it is outside a sentence. */
  readonly isStandalone?: boolean;
  readonly onPress: () => unknown;
  readonly children: ReactNode;
}

/** A button that looks like a link. */
export function LinkButton({ isStandalone, onPress, children }: LinkButtonProps) {
  return (
    <button
      type="button"
      className={isStandalone ? "link-button tap-target" : "link-button"}
      onClick={() => void onPress()}
    >
      {children}
    </button>
  );
}
