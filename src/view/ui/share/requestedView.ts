/** Opens the view that the address asks for with `?view=NAME` or a drill's link, or the views from before a reload. */
import { listUserViews } from "../../controllers/viewNavigation.ts";
import { dropFragment } from "../../storage/historyEntry.ts";
import { loadShownDrill, saveShownDrill } from "../../storage/shownDrill.ts";
import { withViewOnTop, withViews } from "../../store/openViews.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { getViewName, isPageView, type MainViewName, VIEW_NAMES, VIEWS } from "../../store/views.ts";
import { getUnavailableReason } from "../actions/actionAvailability.ts";
import { getViewAction } from "../actions/mainViewActions.ts";
import { isEmbedded } from "../browser/embedUrl.ts";
import { readEntryViews, VIEW_PARAM, writeViewAddress } from "../browser/viewAddress.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { waitForFreshFrame } from "./runContent.ts";

export function isDrillLink(hash: string): boolean {
  return hash.startsWith("#drill=");
}

/** The drill's view reads the link. It leaves the address, because the user may change the table. */
export function openDrillLink({ store }: AppServices): void {
  const drillLink = location.hash.slice(1);
  saveShownDrill(drillLink);
  dropFragment();
  store.setState((state) => ({ ...withViewOnTop("drill", state), drillLink }));
}

/** The views to open, the oldest first, or the problem with the address. Undefined leaves the choice to the run. */
function readRequest(): readonly MainViewName[] | string | undefined {
  if (isDrillLink(location.hash)) return ["drill"];
  const asked = new URLSearchParams(location.search).get(VIEW_PARAM);
  const earlier = readEntryViews();
  if (earlier !== undefined || asked === null) return earlier;
  const name = VIEW_NAMES.find((known) => known === asked);
  if (name === undefined) return `There is no view “${asked}”. Choose one of these: ${VIEW_NAMES.join(", ")}.`;
  return name === "cluster" ? [] : [VIEWS[name].picture];
}

function whyNotOpened(picture: MainViewName, state: ViewState): string | undefined {
  const action = getViewAction(getViewName(picture));
  const reason = getUnavailableReason(action, state);
  return reason && `“${action.name}” is unavailable. ${reason}`;
}

function showRequestedViews({ store }: AppServices, views: readonly MainViewName[]): void {
  const state = store.getState();
  // Lessons and puzzles choose their own views.
  if (state.lesson?.chapter !== undefined || state.lesson?.puzzle !== undefined) return;
  const problems = views.map((picture) => whyNotOpened(picture, state));
  store.setState(
    withViews(
      views.filter((_, index) => problems[index] === undefined),
      state,
    ),
  );
  const problem = problems.at(-1);
  if (problem !== undefined) state.notifyToStay(problem);
}

/** Opens the page's first run with `openRun`, and the requested view on it. Call this before the page mounts. */
export async function openWithRequestedView(services: AppServices, openRun: () => Promise<unknown>): Promise<void> {
  const { store, frames } = services;
  const request = readRequest();
  const isDrill = typeof request === "object" && request.at(-1) === "drill" && !isEmbedded();
  const drillLink = isDrill ? loadShownDrill() : undefined;
  // A table with its own clusters need not wait for the run, which opens behind it.
  if (isDrill && isDrillLink(location.hash)) openDrillLink(services);
  else if (isDrill && drillLink !== undefined) store.setState({ ...withViews(request), drillLink });
  const isShown = isPageView(store.getState().picture);
  await openRun();
  if (request === undefined || isShown) return;
  // Whether a view is available depends on the run, which reaches the store with its first frame.
  await waitForFreshFrame(frames);
  if (typeof request === "string") store.getState().notifyToStay(request);
  else if (store.getState().picture !== "drill") showRequestedViews(services, request);
  if (!isEmbedded()) writeViewAddress(listUserViews(store.getState()));
}
