import { useLayoutEffect } from "react";
import { useServices } from "./appContext.ts";

/** Hides the offer of the next step while the component shows its own button that continues a paused run. */
export function useReplacesStepOffer(hasButton = true): void {
  const { countContinueButton } = useServices().store.getState();
  useLayoutEffect(() => {
    if (!hasButton) return undefined;
    countContinueButton(1);
    return () => countContinueButton(-1);
  }, [countContinueButton, hasButton]);
}
