import { dropFragment } from "../../../storage/historyEntry.ts";
import { loadShownDrill, saveShownDrill } from "../../../storage/shownDrill.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getViewName, type MainViewName, VIEW_NAMES, VIEWS } from "../../../store/views.ts";
import { getUnavailableReason } from "../../shared/actions/actionAvailability.ts";
import { getViewAction } from "../../shared/actions/mainViewActions.ts";
import { getActionName } from "../../shared/actions/performAction.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { listAddressedViews, readEntryViews, VIEW_PARAM, writeViewAddress } from "../../shared/browser/viewAddress.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

export function isDrillLink(hash: string): boolean {
  return hash.startsWith("#drill=");
}

/** The drill's view reads the link. The link is removed from the address, because the user may change the table. */
export function openDrillLink({ store }: AppServices): void {
  const drillLink = location.hash.slice(1);
  saveShownDrill(drillLink);
  dropFragment();
  store.getState().openDrillLink(drillLink);
}

/** The views to open, the oldest first, or the problem with the address. Undefined leaves the choice to the run. */
function readRequest(): readonly MainViewName[] | string | undefined {
  if (isDrillLink(location.hash)) return ["drill"];
  const requested = new URLSearchParams(location.search).get(VIEW_PARAM);
  const earlier = readEntryViews();
  if (earlier !== undefined || requested === null) return earlier;
  const name = VIEW_NAMES.find((view) => view === requested);
  if (name === undefined) return `There is no view “${requested}”. Choose one of these: ${VIEW_NAMES.join(", ")}.`;
  return name === "cluster" ? [] : [VIEWS[name].view];
}

function whyNotOpened(view: MainViewName, state: ViewState): string | undefined {
  const action = getViewAction(getViewName(view));
  const reason = getUnavailableReason(action, state);
  return reason && `“${getActionName(action, state)}” is unavailable. ${reason}`;
}

function showRequestedViews({ store }: AppServices, views: readonly MainViewName[]): void {
  const state = store.getState();
  const problems = views.map((view) => whyNotOpened(view, state));
  state.replaceViews(views.filter((_, index) => problems[index] === undefined));
  const problem = problems.at(-1);
  if (problem !== undefined) state.notifyUntilDismissed(problem);
}

/** A drill's table with its own clusters need not wait for the run, which opens behind it. */
function requestViews(services: AppServices, requestedViews: readonly MainViewName[]): void {
  const { store } = services;
  const hasDrill = requestedViews.includes("drill") && !isEmbedded();
  const drillLink = hasDrill ? loadShownDrill() : undefined;
  store.getState().addressRead(requestedViews, drillLink);
  if (hasDrill && isDrillLink(location.hash)) openDrillLink(services);
  else if (drillLink !== undefined && requestedViews.at(-1) === "drill") store.getState().replaceViews(requestedViews);
}

/** Opens the page's first run with `openRun`, and the requested view on it. Call this before the page mounts. */
export async function openWithRequestedView(services: AppServices, openRun: () => Promise<unknown>): Promise<void> {
  const { store } = services;
  const request = readRequest();
  if (typeof request === "object") requestViews(services, request);
  try {
    await openRun();
    if (request === undefined) return;
    const { scenario, requestedViews = [], notifyUntilDismissed, view } = store.getState();
    if (typeof request === "string") notifyUntilDismissed(request);
    else if (scenario?.lesson !== undefined) {
      if (request.length > 0 && view !== request.at(-1))
        notifyUntilDismissed("A lesson opens in its own view. Use View to switch.");
    } else if (requestedViews.length > 0 && scenario?.puzzle === undefined)
      showRequestedViews(services, requestedViews);
  } finally {
    store.getState().firstRunOpened();
  }
  // Remove a view that was refused. A frame keeps it for "Open full page".
  if (!isEmbedded()) writeViewAddress(listAddressedViews(store.getState()));
}
