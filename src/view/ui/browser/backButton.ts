/**
 * Lets the back button close the failover drill and, on a phone, the topmost dialog or panel. The browser's history has
 * an extra entry for each open one, added when it opens: browsers skip entries that a page adds after Back, and would
 * leave the site.
 */
import { getHistoryAutosaveId, updateHistoryTabId } from "../../storage/tabId.ts";
import { type BackScope, closeLayerOnBack, countBackLayers } from "../actions/dismissibleLayers.ts";
import type { AppServices } from "../hooks/appContext.ts";

const HISTORY_DEPTH_KEY = "replicascope-layer";

/** The parts of the browser's window that this file needs. */
export type BackWindow = Pick<Window, "addEventListener" | "removeEventListener"> & {
  readonly history: Pick<History, "state" | "pushState" | "go">;
};

/** Returns how many layer entries had been pushed when this history state was created. */
function depthOf(state: unknown): number {
  return typeof state === "object" && state !== null && HISTORY_DEPTH_KEY in state
    ? Number(state[HISTORY_DEPTH_KEY]) || 0
    : 0;
}

/** True if the current history entry was added for something that Back closes. */
export function isLayerEntry(): boolean {
  return depthOf(history.state) > 0;
}

/** Lets the back button of the browser close the topmost dialog or panel, until the returned function is called. */
export function listenForBackButton(
  services: AppServices,
  target: BackWindow = window,
  scope: BackScope = "all",
): () => void {
  const { store } = services;
  const { history } = target;
  /** True while the page itself removes extra entries, because something was closed in another way. */
  let isNavigating = false;
  /** Number of layers that are being closed. Their entries are gone already, and must not be added again. */
  let closing = 0;
  let depth = depthOf(history.state);
  /** The autosave id in each earlier history entry. */
  const below = Array.from({ length: depth }, () => getHistoryAutosaveId(history.state));
  const syncHistory = () => {
    const open = countBackLayers(store.getState(), scope);
    if (isNavigating || closing > 0) return;
    for (depth = depthOf(history.state); depth < open; depth += 1) {
      below[depth] = getHistoryAutosaveId(history.state);
      history.pushState({ ...history.state, [HISTORY_DEPTH_KEY]: depth + 1 }, "");
    }
    if (depth === open) return;
    isNavigating = true;
    history.go(open - depth);
  };
  const close = async () => {
    closing += 1;
    await closeLayerOnBack(services, scope);
    // A menu leaves the store only after React has rendered it closed.
    await new Promise((rendered) => setTimeout(rendered));
    closing -= 1;
    syncHistory();
  };
  const onBack = () => {
    const [wasOurs, before] = [isNavigating, depth];
    isNavigating = false;
    depth = depthOf(history.state);
    if (depth < before) updateHistoryTabId(below[depth]);
    if (depth < before && !wasOurs) void close();
    else syncHistory();
  };
  syncHistory();
  const stop = store.subscribe(syncHistory);
  target.addEventListener("popstate", onBack);
  return () => {
    stop();
    target.removeEventListener("popstate", onBack);
  };
}
