/** Access for every component to the services of the page: the session of the run, the frames, and the view's state. */
// Every part of the page needs this module first, so its own styles come after the shared ones and override them.
import "./styles/page.css";
import "./styles/controls.css";
import { createContext, useContext, useRef } from "react";
import { useStore } from "zustand";
import { present } from "../../base/assert.ts";
import { keepIfEqual } from "../../base/equality.ts";
import type { AppServices } from "../page/services.ts";
import type { ViewState } from "../store/viewStore.ts";

export type { AppServices } from "../page/services.ts";

/** The React context with the services. Components use the functions below. */
export const AppContext = createContext<AppServices | undefined>(undefined);

/** The services of the page. */
export function useServices(): AppServices {
  return present(useContext(AppContext), "the App around this component");
}

/** A part of the view's state. The component renders again when this part changes. */
export function useView<T>(selector: (state: ViewState) => T): T {
  return useStore(useServices().store, selector);
}

/** The function that closes the open dialog. */
export function useCloseDialog(): () => void {
  return useView((state) => state.closeDialog);
}

/** Plain data derived from the view's state. The component renders again only when its content changes. */
export function useEqualView<T>(selector: (state: ViewState) => T): T {
  const last = useRef<T>(undefined);
  return useView((state) => {
    const now = selector(state);
    last.current = last.current === undefined ? now : keepIfEqual(last.current, now);
    return last.current;
  });
}
