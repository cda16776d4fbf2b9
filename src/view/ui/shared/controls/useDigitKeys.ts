/** Lets a view that replaces the stage handle the keys 1 to 9. */
import { useEffect, useEffectEvent } from "react";
import { isKeyHandledByTarget, toShortcutKey } from "../actions/keyboard.ts";
import { useServices } from "../hooks/appContext.ts";

/** `onDigit` returns true if it handled the key. */
export function useDigitKeys(onDigit: (digit: number) => boolean): void {
  const { store } = useServices();
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const key = toShortcutKey(event);
    const { hasSingleKeyShortcuts, dialog } = store.getState();
    if (!/^[1-9]$/.test(key) || event.defaultPrevented || !hasSingleKeyShortcuts || dialog !== undefined) return;
    if (event.repeat || isKeyHandledByTarget(event.target, key, false)) return;
    if (onDigit(Number(key))) event.preventDefault();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event);
    // Listen in the capture phase, ahead of the global shortcuts, which use digits to select a replica.
    window.addEventListener("keydown", listener, true);
    return () => window.removeEventListener("keydown", listener, true);
  }, []);
}
