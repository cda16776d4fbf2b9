import { useLayoutEffect } from "react";
import type { Viewport } from "../../../store/layout/layoutState.ts";
import { useServices } from "../hooks/appContext.ts";
import { useMediaQuery } from "../hooks/useMediaQuery.ts";
import { CRAMPED_VIEWPORT, NARROW_VIEWPORT, PHONE_VIEWPORT } from "./breakpoints.ts";
import { isEmbedded } from "./embedUrl.ts";

function chooseSize(isNarrow: boolean, isStacked: boolean, isCramped: boolean): Viewport["size"] {
  if (isNarrow) return "narrow";
  if (isStacked) return "stacked";
  return isCramped ? "cramped" : "wide";
}

export function readViewportSize(): Viewport["size"] {
  const matches = (query: string): boolean => matchMedia(query).matches;
  return chooseSize(matches(NARROW_VIEWPORT), matches(PHONE_VIEWPORT), matches(CRAMPED_VIEWPORT));
}

/** Tells the store how much room the page has, before the browser paints. */
export function useViewport(): void {
  const { store } = useServices();
  const size = chooseSize(
    useMediaQuery(NARROW_VIEWPORT),
    useMediaQuery(PHONE_VIEWPORT),
    useMediaQuery(CRAMPED_VIEWPORT),
  );
  useLayoutEffect(() => store.getState().viewportChanged({ size, isEmbedded: isEmbedded() }), [store, size]);
}
