/** Remembers between visits which panels are open and whether keyboard shortcuts are enabled. */
import { tryLocalStorage, trySetLocalItem } from "./safeLocalStorage.ts";

const STORAGE_KEY = "replicascope-opened";

/**
 * `all`: protocol marks are drawn. `panel`: the side panel is open. `foot`: the timeline is open. `keys`: single-letter
 * shortcuts are enabled.
 */
export interface UiPreferences {
  readonly all: boolean;
  readonly panel: boolean;
  readonly foot: boolean;
  readonly keys: boolean;
}

const DEFAULT_PREFERENCES: UiPreferences = { all: false, panel: false, foot: false, keys: true };

/** The stored value is a space-separated list of the enabled preferences. */
export function loadUiPreferences(): UiPreferences {
  const text = tryLocalStorage()?.getItem(STORAGE_KEY) ?? undefined;
  if (text === undefined) return DEFAULT_PREFERENCES;
  const enabledNames = new Set(text.split(" "));
  return {
    all: enabledNames.has("all"),
    panel: enabledNames.has("panel"),
    foot: enabledNames.has("foot"),
    keys: enabledNames.has("keys"),
  };
}

/** Stores which parts of the page are open. If the browser refuses, the next visit looks like the first one. */
export function saveUiPreferences(preferences: UiPreferences): void {
  const enabledNames = Object.entries(preferences).flatMap(([name, isOn]) => (isOn ? [name] : []));
  trySetLocalItem(STORAGE_KEY, enabledNames.join(" "));
}
