import { useLayoutEffect } from "react";
import { useServices } from "../hooks/appContext.ts";
import { useMediaQuery } from "../hooks/useMediaQuery.ts";
import { CRAMPED_VIEWPORT, NARROW_VIEWPORT, PHONE_VIEWPORT } from "./breakpoints.ts";
import { isEmbedded } from "./embedUrl.ts";

/** Tells the store how much room the page has, before the browser paints. */
export function useViewport(): void {
  const { store } = useServices();
  const isNarrow = useMediaQuery(NARROW_VIEWPORT);
  const isStacked = useMediaQuery(PHONE_VIEWPORT);
  const isCramped = useMediaQuery(CRAMPED_VIEWPORT);
  const size = isNarrow ? "narrow" : isStacked ? "stacked" : isCramped ? "cramped" : "wide";
  useLayoutEffect(() => store.getState().viewportChanged({ size, isEmbedded: isEmbedded() }), [store, size]);
}
