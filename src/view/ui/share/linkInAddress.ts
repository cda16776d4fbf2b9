/**
 * The link in the page's address. It stays there until a person changes the run, so that they can pass it on. Its entry
 * of the browser's history is marked: a reload or Back continues the run of that entry, and does not open the link anew.
 */
import type { ViewStore } from "../../store/viewStore.ts";
import { isFramed } from "../framed.ts";

/** The key that marks the state of an entry whose link was opened. */
export const LINK_OPENED = "replicascope-link";

/** The link that the open run came from, from "#" on; empty for any other run. */
let kept = "";
let stopWatching = () => {};

/** True when the link in the address was opened before. */
export function isLinkOpened(): boolean {
  const state: unknown = history.state;
  return typeof state === "object" && state !== null && LINK_OPENED in state;
}

function dropLink(): void {
  history.replaceState(history.state, "", `${location.pathname}${location.search}`);
}

/**
 * Opens the link in the address with `open`, and removes it from there once a person changes that run or opens another.
 * A frame has no autosave, so it keeps its link and opens it with each load.
 */
export async function whileLinkOpens<Result>(store: ViewStore, open: () => Promise<Result>): Promise<Result> {
  const { hash, search } = location;
  if (hash.length <= 1 || isFramed(search)) return open();
  stopWatching();
  kept = hash;
  history.replaceState({ ...history.state, [LINK_OPENED]: true }, "");
  const result = await open();
  if (kept !== hash) return result;
  stopWatching = store.subscribe((now, before) => {
    if (now.undoRuns === before.undoRuns) return;
    stopWatching();
    kept = "";
    if (location.hash === hash) dropLink();
  });
  return result;
}

/** Removes the link of an entry to which the browser has returned, unless it is that of the open run. */
export function dropOutdatedLink(): void {
  if (isLinkOpened() && location.hash !== kept) dropLink();
}
