import { useEffect, useRef } from "react";

/** Highlights the first item of the enclosing menu if `isWanted`. Base UI does this only after a key press. */
export function FocusFirstMenuItem({ isWanted }: { readonly isWanted: boolean }) {
  const anchor = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const menu = anchor.current?.closest("[role=menu]");
    if (isWanted) menu?.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowDown", bubbles: true }));
  }, [isWanted]);
  return <span ref={anchor} hidden />;
}
