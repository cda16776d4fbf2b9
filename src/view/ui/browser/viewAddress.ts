/** The address names the view that is shown. Its history entry also has the views below, for a reload. */
import { readEntryField, writeEntry } from "../../storage/historyEntry.ts";
import { getViewName, isMainViewName, type MainViewName } from "../../store/views.ts";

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

export function writeViewAddress(views: readonly MainViewName[]): void {
  const url = new URL(location.href);
  const shown = views.slice(-1).map((picture) => `${VIEW_PARAM}=${getViewName(picture)}`);
  url.search = [...listParamsExceptView(url.search), ...shown].join("&");
  writeEntry({ [VIEWS_KEY]: views }, url.href);
}
