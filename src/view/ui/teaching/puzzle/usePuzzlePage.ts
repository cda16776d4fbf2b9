/** Keyboard shortcuts for puzzles. */
import { useEffect, useEffectEvent } from "react";
import { isKeyHandledByTarget, toShortcutKey } from "../../shared/actions/keyboard.ts";
import { useServices } from "../../shared/hooks/appContext.ts";

/** Elements that Enter presses while they have the focus. */
const PRESSED_BY_ENTER = "button, a[href], [role=button], [role=tab], summary";

/** Calls `onAdvance` on Enter, and on Page Down during a presentation. */
export function usePuzzleKeys(onAdvance: () => void): void {
  const { store } = useServices();
  const press = useEffectEvent(onAdvance);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { target, defaultPrevented, repeat } = event;
      const { dialog, isPresenting } = store.getState();
      const key = toShortcutKey(event);
      if (defaultPrevented || repeat || dialog !== undefined || isKeyHandledByTarget(target, key, false)) return;
      const isFree = !(target instanceof Element) || target.closest(PRESSED_BY_ENTER) === null;
      if (!(key === "Enter" ? isFree : key === "PageDown" && isPresenting)) return;
      event.preventDefault();
      press();
    };
    window.addEventListener("keydown", onKey, true);
    return () => window.removeEventListener("keydown", onKey, true);
  }, [store]);
}
