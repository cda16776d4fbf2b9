import { useEffect, useRef } from "react";

/** Highlights the first item of the enclosing menu if `isEnabled`. Base UI does this only after a key press. */
export function FocusFirstMenuItem({ isEnabled }: { readonly isEnabled: boolean }) {
  const anchor = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const menu = anchor.current?.closest("[role=menu]");
    if (isEnabled) menu?.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowDown", bubbles: true }));
  }, [isEnabled]);
  return <span ref={anchor} hidden />;
}
