import type { ReactNode } from "react";

interface LinkButtonProps {
  /** True to make the link as high as other buttons, when it is outside a sentence. */
  readonly isTarget?: boolean;
  readonly onPress: () => unknown;
  readonly children: ReactNode;
}

/** A button that looks like a link. */
export function LinkButton({ isTarget, onPress, children }: LinkButtonProps) {
  return (
    <button type="button" className={isTarget ? "link-button target" : "link-button"} onClick={() => void onPress()}>
      {children}
    </button>
  );
}
