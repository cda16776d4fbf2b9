import { createStore, type StoreApi, useStore } from "zustand";
import { type AppServices, useServices } from "../../../shared/hooks/appContext.ts";

/** By section title. A section that has never been folded or unfolded has no entry. */
type OpenSections = Readonly<Record<string, boolean | undefined>>;

const sectionsByPage = new WeakMap<AppServices["store"], StoreApi<OpenSections>>();

/** Which sections of the settings are unfolded, and a function to change some. The state outlives the panel. */
export function useOpenSections(): readonly [OpenSections, (change: OpenSections) => void] {
  const { store } = useServices();
  const sections = sectionsByPage.get(store) ?? createStore<OpenSections>(() => ({}));
  sectionsByPage.set(store, sections);
  return [useStore(sections), sections.setState];
}
