import { useRef } from "react";
import type { ViewState } from "../../../store/viewStore.ts";
import { useEqualViewState } from "../../shared/hooks/appContext.ts";

/** Selects from the view state, but keeps the real run's last value while a what-if preview is shown. */
export function useRealRunView<T>(selector: (state: ViewState) => T): T {
  const cached = useRef<{ readonly value: T }>(undefined);
  return useEqualViewState((state) => {
    const isPreviewing = state.preview !== undefined || state.whatIf?.previous !== undefined;
    if (!isPreviewing || cached.current === undefined) cached.current = { value: selector(state) };
    return cached.current.value;
  });
}
