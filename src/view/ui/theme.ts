/** Applies the theme that a person has chosen; for "system", that of the operating system. */
import { useEffect } from "react";
import type { AppliedTheme, ThemeChoice } from "../store/interfaceState.ts";
import { useServices, useView } from "./appContext.ts";
import { useMedia } from "./useMedia.ts";

/** The theme to use, light or dark, for a person's choice, which may be that of the operating system. */
export function resolveTheme(choice: ThemeChoice, prefersDark: boolean): AppliedTheme {
  if (choice !== "system") return choice;
  return prefersDark ? "dark" : "light";
}

/** Applies the chosen theme to the document and the store. */
export function useTheme(): void {
  const { store } = useServices();
  const choice = useView((state) => state.theme);
  const applied = resolveTheme(choice, useMedia("(prefers-color-scheme: dark)"));
  useEffect(() => {
    document.documentElement.dataset.theme = applied;
    store.setState({ appliedTheme: applied });
  }, [applied, store]);
}
