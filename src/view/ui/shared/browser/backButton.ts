/**
 * Lets the browser's Back button close the last thing opened, and keeps the open view in the address.
 *
 * The history has an entry for each open layer, added when it opens: browsers skip entries that a page adds after Back.
 * Closing a layer in another way leaves its entry for the next layer, because removing it would need a navigation that
 * could overtake a reload or a link. Back and Forward pass through such spare entries.
 */

import { getLastWrittenEntry, readEntryField, writeEntry } from "../../../storage/historyEntry.ts";
import { createRandomId } from "../../../storage/tabId.ts";
import type { MainViewName } from "../../../store/views.ts";
import { closeLayerOnBack, countBackLayers } from "../actions/dismissibleLayers.ts";
import { openView } from "../actions/mainViewActions.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { listAddressedViews, readEntryViews, writeViewAddress } from "./viewAddress.ts";

const DEPTH_KEY = "replicascope-layer";
/** Identifies the entries that belong together. A link that is pasted into the address bar starts another visit. */
const VISIT_KEY = "replicascope-visit";
const SHARD_KEY = "replicascope-shard";

function readDepth(): number {
  return Number(readEntryField(DEPTH_KEY)) || 0;
}

function joinVisit(): void {
  writeEntry({ [VISIT_KEY]: readEntryField(VISIT_KEY) ?? createRandomId() });
}

/** After Forward, opens the shard and the views of the entry. An entry with nothing to open is passed through. */
async function reopenViews(
  services: AppServices,
  views: readonly MainViewName[],
  shard: number | undefined,
): Promise<void> {
  const state = services.store.getState();
  const openViews = listAddressedViews(state);
  const missing = views.filter((view) => !openViews.includes(view));
  const opensShard = shard !== undefined && state.shard === undefined && shard < (state.sharded?.shards.length ?? 0);
  if (opensShard) state.showShard(shard);
  else if (missing.length === 0) history.forward();
  for (const view of missing) await openView(services, view);
}

/** Returns a function that stops listening. */
export function listenForBackButton(services: AppServices): () => void {
  const { store } = services;
  // A frame shares its host's history, so it adds no entries.
  const isFramed = window.self !== window.top;
  /** The number of layers that are being closed. Their entries are gone already, and must not be added again. */
  let pendingCloses = 0;
  let closed = Promise.resolve();
  let depth = readDepth();
  let addressedViews = "";
  let addressedShard: number | undefined;
  const syncHistory = (): void => {
    const layerCount = countBackLayers(store);
    const { shard } = store.getState();
    for (; depth < layerCount && pendingCloses === 0 && !isFramed; depth += 1)
      writeEntry({ [DEPTH_KEY]: depth + 1, [SHARD_KEY]: shard }, location.href, "pushState");
    if (shard !== addressedShard) writeEntry({ [SHARD_KEY]: shard });
    addressedShard = shard;
    const views = listAddressedViews(store.getState());
    if (views.join() === addressedViews) return;
    addressedViews = views.join();
    writeViewAddress(views);
  };
  const close = async (): Promise<void> => {
    await closeLayerOnBack(services);
    // A menu leaves the store only after React has rendered it closed.
    await new Promise((resolve) => setTimeout(resolve));
    pendingCloses -= 1;
    syncHistory();
  };
  const onNavigation = (): void => {
    const entry = getLastWrittenEntry();
    const steps = readDepth() - depth;
    depth += steps;
    if (entry === undefined || entry.fields[VISIT_KEY] !== readEntryField(VISIT_KEY)) {
      joinVisit();
      writeViewAddress(listAddressedViews(store.getState()));
      return;
    }
    const [entryViews, entryShard] = [readEntryViews() ?? [], readEntryField(SHARD_KEY)];
    // The run's autosave, its link and the lecture stay the same throughout a visit.
    writeEntry({ ...entry.fields, [DEPTH_KEY]: depth }, entry.url);
    if (steps > 0) void reopenViews(services, entryViews, typeof entryShard === "number" ? entryShard : undefined);
    else if (steps < 0 && countBackLayers(store) === 0) history.back();
    else
      for (let step = steps; step < 0; step += 1) {
        pendingCloses += 1;
        closed = closed.then(close);
      }
  };
  joinVisit();
  syncHistory();
  const stop = store.subscribe(syncHistory);
  addEventListener("popstate", onNavigation);
  return () => {
    stop();
    removeEventListener("popstate", onNavigation);
  };
}
