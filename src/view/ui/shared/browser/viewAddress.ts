/** The address names the view that is shown. Its history entry also has the views below, for a reload. */

import { readEntryField, writeEntry } from "../../../storage/historyEntry.ts";
import { selectDrillResult } from "../../../store/drillResult.ts";
import { isWatchingDrillRun, listUserViews } from "../../../store/layout/layers.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getViewName, isMainViewName, type MainViewName } from "../../../store/views.ts";

export const VIEW_PARAM = "view";

const VIEWS_KEY = "replicascope-views";

/** Undefined if no view has been opened in this entry. */
export function readEntryViews(): readonly MainViewName[] | undefined {
  const views = readEntryField(VIEWS_KEY);
  return Array.isArray(views) ? views.filter(isMainViewName) : undefined;
}

/** The other parameters keep their spelling, which `URLSearchParams` would change. */
export function listParamsExceptView(query: string): string[] {
  return query
    .slice(1)
    .split("&")
    .filter((param) => param !== "" && param.split("=")[0] !== VIEW_PARAM);
}

/** An unchanged run from the drill is not saved, so its address leads to the table. A changed run is the user's own. */
export function listAddressedViews(state: ViewState): readonly MainViewName[] {
  if (!isWatchingDrillRun(state)) return listUserViews(state);
  return selectDrillResult(state) === undefined ? listUserViews(state).slice(1) : ["drill"];
}

export function writeViewAddress(views: readonly MainViewName[]): void {
  const url = new URL(location.href);
  const viewParams = views.slice(-1).map((view) => `${VIEW_PARAM}=${getViewName(view)}`);
  url.search = [...listParamsExceptView(url.search), ...viewParams].join("&");
  writeEntry({ [VIEWS_KEY]: views }, url.href);
}
