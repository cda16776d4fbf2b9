/** The page around a puzzle: its keys, and the projector while it is presented. */
import { useEffect, useEffectEvent } from "react";
import { useServices } from "../appContext.ts";
import { isTaken, keyOf } from "../keyboard.ts";
import { stopPresenting } from "../layers.ts";
import { fillScreen, leaveScreen, listenToScreen } from "../present/start.ts";
import { useProjector } from "../present/usePresentation.ts";
import { keepScreenOn } from "../present/wakeLock.ts";

/** Elements that Enter presses while they have the focus. */
const PRESSED_BY_ENTER = "button, a[href], [role=button], [role=tab], summary";

/** Lets Enter, and the key of a clicker in a presentation, call `goOn`. */
export function usePuzzleKeys(goOn: () => void): void {
  const { store } = useServices();
  const press = useEffectEvent(goOn);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { target, defaultPrevented, repeat } = event;
      const { dialog, presents, singleKeys } = store.getState();
      const key = keyOf(event);
      if (defaultPrevented || repeat || dialog !== undefined || isTaken(target, key, false)) return;
      if (key === "f" && presents && singleKeys) fillScreen();
      const isFree = !(target instanceof Element) || target.closest(PRESSED_BY_ENTER) === null;
      if (!(key === "Enter" ? isFree : key === "PageDown" && presents)) return;
      event.preventDefault();
      press();
    };
    window.addEventListener("keydown", onKey, true);
    return () => window.removeEventListener("keydown", onKey, true);
  }, [store]);
}

/** Adapts the page to a projector while it is shown. */
export function Projected(): null {
  const services = useServices();
  useProjector();
  useEffect(keepScreenOn, []);
  useEffect(() => {
    fillScreen();
    const stop = listenToScreen(() => stopPresenting(services));
    return () => {
      stop();
      // After a puzzle, the presentation of another run goes on in the full screen.
      if (!services.store.getState().presents) void leaveScreen();
    };
  }, [services]);
  return null;
}
