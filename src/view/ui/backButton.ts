/**
 * Lets the back button of a phone close the topmost dialog or panel. The browser's history has an extra entry for each
 * open one, added when it opens: browsers skip entries that a page adds after Back, and would leave the site.
 */
import { autosaveOfEntry, updateEntry } from "../storage/tab.ts";
import type { AppServices } from "./appContext.ts";
import { closeByBack, layerCount } from "./layers.ts";

const MARK = "replicascope-layer";

/** The parts of the browser's window that this file needs. */
export type BackWindow = Pick<Window, "addEventListener" | "removeEventListener"> & {
  readonly history: Pick<History, "state" | "pushState" | "go">;
};

/** The number of extra entries up to the one with this state. */
function depthOf(state: unknown): number {
  return typeof state === "object" && state !== null && MARK in state ? Number(state[MARK]) || 0 : 0;
}

/** Lets the back button of the browser close the topmost dialog or panel, until the returned function is called. */
export function listenToBack(services: AppServices, target: BackWindow = window): () => void {
  const { store } = services;
  const { history } = target;
  /** True while the page itself removes extra entries, because something was closed in another way. */
  let isOurs = false;
  /** Number of layers that are being closed. Their entries are gone already, and must not be added again. */
  let closing = 0;
  let depth = depthOf(history.state);
  /** The id of the autosave in each entry below the present one. */
  const below = Array.from({ length: depth }, () => autosaveOfEntry(history.state));
  const follow = () => {
    const open = layerCount(store.getState());
    if (isOurs || closing > 0) return;
    for (depth = depthOf(history.state); depth < open; depth += 1) {
      below[depth] = autosaveOfEntry(history.state);
      history.pushState({ ...history.state, [MARK]: depth + 1 }, "");
    }
    if (depth === open) return;
    isOurs = true;
    history.go(open - depth);
  };
  const close = async () => {
    closing += 1;
    await closeByBack(services);
    // A menu leaves the store only after React has rendered it closed.
    await new Promise((rendered) => setTimeout(rendered));
    closing -= 1;
    follow();
  };
  const onBack = () => {
    const [wasOurs, before] = [isOurs, depth];
    isOurs = false;
    depth = depthOf(history.state);
    if (depth < before) updateEntry(below[depth]);
    if (depth < before && !wasOurs) void close();
    else follow();
  };
  follow();
  const stop = store.subscribe(follow);
  target.addEventListener("popstate", onBack);
  return () => {
    stop();
    target.removeEventListener("popstate", onBack);
  };
}
