/** Applies the user's choice of light, dark or system theme. */

import { useEffect } from "react";
import type { AppliedTheme, ThemeChoice } from "../../../store/preferences/preferenceState.ts";
import { useServices, useViewState } from "../hooks/appContext.ts";
import { useMediaQuery } from "../hooks/useMediaQuery.ts";

export function resolveTheme(choice: ThemeChoice, prefersDark: boolean): AppliedTheme {
  if (choice !== "system") return choice;
  return prefersDark ? "dark" : "light";
}

/** Applies the chosen theme to the document and the store. */
export function useTheme(): void {
  const { store } = useServices();
  const choice = useViewState((state) => state.theme);
  const applied = resolveTheme(choice, useMediaQuery("(prefers-color-scheme: dark)"));
  useEffect(() => {
    document.documentElement.dataset.theme = applied;
    store.getState().themeApplied(applied);
  }, [applied, store]);
}
