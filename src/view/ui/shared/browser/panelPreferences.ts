/** Remembers which panels the user has opened. Lessons, presentations, iframes and shared links are excluded. */

import { loadUiPreferences, saveUiPreferences, type UiPreferences } from "../../../storage/uiPreferences.ts";
import type { ViewState, ViewStore } from "../../../store/viewStore.ts";
import { CRAMPED_VIEWPORT } from "./breakpoints.ts";
import { isEmbedded } from "./embedUrl.ts";

/** Query parameters that open a lesson, scenario or presentation. */
const CONTENT_PARAMS = ["lesson", "lecture", "scenario", "present"];

/** True if the URL requests no particular content. Only then are the user's panels restored. */
function isPlainVisit({ search, hash }: Pick<Location, "search" | "hash">): boolean {
  const query = new URLSearchParams(search);
  return hash.length <= 1 && !isEmbedded(search) && CONTENT_PARAMS.every((name) => !query.has(name));
}

/** Returns the panels to open when the app starts at this URL. */
export function getInitialPanels(address: Pick<Location, "search" | "hash">): UiPreferences {
  const stored = loadUiPreferences();
  if (new URLSearchParams(address.search).get("show") === "all")
    return { ...stored, all: true, panel: !matchMedia(CRAMPED_VIEWPORT).matches, foot: true };
  return isPlainVisit(address) ? stored : { ...stored, all: false, panel: false, foot: false };
}

function selectPanels(state: ViewState): UiPreferences {
  const { showsProtocolMarks, isTimelineOpen, hasSingleKeyShortcuts } = state;
  return {
    all: showsProtocolMarks,
    // A phone reopens with the part that was in front.
    panel: state.panelMode !== "closed" && !(isTimelineOpen && state.viewport.size === "narrow"),
    foot: isTimelineOpen,
    keys: hasSingleKeyShortcuts,
  };
}

/** Opens the initial panels and saves later changes. Returns a function that stops saving. */
export function syncPanelPreferences(store: ViewStore, address: Pick<Location, "search" | "hash">): () => void {
  const { all, panel, foot, keys } = getInitialPanels(address);
  store.getState().restorePreferences({
    showsProtocolMarks: all,
    isPanelOpen: panel,
    isTimelineOpen: foot,
    hasSingleKeyShortcuts: keys,
  });
  const isKept = isPlainVisit(address);
  return store.subscribe((next, before) => {
    // The choice of single-letter shortcuts is always stored.
    if (next.hasSingleKeyShortcuts !== before.hasSingleKeyShortcuts)
      saveUiPreferences({ ...loadUiPreferences(), keys: next.hasSingleKeyShortcuts });
    if (!isKept || next.scenario !== undefined || next.isPresenting) return;
    const [current, right] = [selectPanels(next), selectPanels(before)];
    if (current.all !== right.all || current.panel !== right.panel || current.foot !== right.foot)
      saveUiPreferences(current);
  });
}
