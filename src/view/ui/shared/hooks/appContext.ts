/** React hooks for the app's services: the session, the frames and the view store. */
// Every component imports this module first, so component styles load after the shared styles and override them.
import "../styles/page.css";
import "../styles/controls.css";
import { createContext, useContext, useRef } from "react";
import { useStore } from "zustand";
import { assertDefined } from "../../../../base/assert.ts";
import { keepIfEqual } from "../../../../base/equality.ts";
import type { AppServices } from "../../../controllers/services.ts";
import type { ViewState } from "../../../store/viewStore.ts";

export type { AppServices } from "../../../controllers/services.ts";

/** Components read this context through the hooks below. */
export const AppContext = createContext<AppServices | undefined>(undefined);

export function useServices(): AppServices {
  return assertDefined(useContext(AppContext), "the App around this component");
}

/** Selects a slice of the view state, and re-renders when it changes. */
export function useViewState<T>(selector: (state: ViewState) => T): T {
  return useStore(useServices().store, selector);
}

export function useCloseDialog(): () => void {
  return useViewState((state) => state.closeDialog);
}

/** Like `useViewState`, but compares the selected data by value rather than by identity. */
export function useEqualViewState<T>(selector: (state: ViewState) => T): T {
  const last = useRef<T>(undefined);
  return useViewState((state) => {
    const current = selector(state);
    last.current = last.current === undefined ? current : keepIfEqual(last.current, current);
    return last.current;
  });
}
