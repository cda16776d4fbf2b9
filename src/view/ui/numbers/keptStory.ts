import { useRef } from "react";
import type { ViewState } from "../../store/viewStore.ts";
import { useEqualView } from "../appContext.ts";

/** The story that `tell` makes of the open run. It stays while the facts are those of a preview. */
export function useKeptStory<Told>(tell: (state: ViewState) => Told): Told {
  const kept = useRef<{ readonly told: Told }>(undefined);
  return useEqualView((state) => {
    const isAside = state.preview !== undefined || state.dragging?.before !== undefined;
    if (!isAside || kept.current === undefined) kept.current = { told: tell(state) };
    return kept.current.told;
  });
}
