/** Handles the keys 1 to 9 while a picture in the place of the stage is open. */
import { useEffect, useEffectEvent } from "react";
import { useServices } from "../appContext.ts";
import { isTaken, keyOf } from "../keyboard.ts";

/** Calls `take` with the digit when a person presses a key from 1 to 9. `take` returns false if that has no effect. */
export function useDigits(take: (digit: number) => boolean): void {
  const { store } = useServices();
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const key = keyOf(event);
    const { singleKeys, dialog } = store.getState();
    if (!/^[1-9]$/.test(key) || event.defaultPrevented || !singleKeys || dialog !== undefined) return;
    if (event.repeat || isTaken(event.target, key, false)) return;
    if (take(Number(key))) event.preventDefault();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event);
    // The event is handled before it reaches the stage, where the same keys select a server.
    window.addEventListener("keydown", listener, true);
    return () => window.removeEventListener("keydown", listener, true);
  }, []);
}
