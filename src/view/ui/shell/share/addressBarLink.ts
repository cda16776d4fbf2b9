/**
 * Keeps a share link in the address bar until the user changes its run, so that they can pass it on. The history entry
 * is marked, so that Reload or Back resumes the autosave instead of reopening the link.
 */

import { dropFragment, readEntryField, writeEntry } from "../../../storage/historyEntry.ts";
import type { ViewStore } from "../../../store/viewStore.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";

/** Marks a history entry whose link has already been opened. */
const LINK_OPENED_KEY = "replicascope-link";

/** The URL fragment that the open run came from, or empty. */
let currentLink = "";
let stopWatching = () => {};

/** True when the link in the address was opened before. */
export function isLinkOpened(): boolean {
  return readEntryField(LINK_OPENED_KEY) !== undefined;
}

/**
 * Runs `open`, and removes the link from the URL once the user changes or replaces the run. An embedded app has no
 * autosave, so it keeps the link and reopens it on every load.
 */
export async function openAndTrackLink<Result>(store: ViewStore, open: () => Promise<Result>): Promise<Result> {
  const { hash, search } = location;
  if (hash.length <= 1 || isEmbedded(search)) return open();
  stopWatching();
  currentLink = hash;
  writeEntry({ [LINK_OPENED_KEY]: true });
  const result = await open();
  if (currentLink !== hash) return result;
  stopWatching = store.subscribe((current, previous) => {
    if (current.undoRuns === previous.undoRuns) return;
    stopWatching();
    currentLink = "";
    if (location.hash === hash) dropFragment();
  });
  return result;
}

/** After history navigation, removes an already opened link unless it belongs to the open run. */
export function dropOutdatedLink(): void {
  if (isLinkOpened() && location.hash !== currentLink) dropFragment();
}
