import { useLayoutEffect } from "react";
import { useServices } from "../hooks/appContext.ts";
import { useMediaQuery } from "../hooks/useMediaQuery.ts";
import { NARROW_VIEWPORT, PHONE_VIEWPORT } from "./breakpoints.ts";
import { isEmbedded } from "./embedUrl.ts";

/** Tells the store how much room the page has, before the browser paints. */
export function useViewport(): void {
  const { store } = useServices();
  const [isStacked, isSmall] = [useMediaQuery(PHONE_VIEWPORT), useMediaQuery(NARROW_VIEWPORT)];
  useLayoutEffect(
    () => store.getState().viewportChanged({ isStacked, isSmall, isEmbedded: isEmbedded() }),
    [store, isStacked, isSmall],
  );
}
