/** Performs registered user actions, and formats their names and shortcuts. */

import { intention } from "../../../controllers/intentions/intention.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { selectClusterKind } from "../../../store/clusterKind.ts";
import { selectUnsupportedReason } from "../../../store/featureSupport.ts";
import { selectItemNoun } from "../../../store/itemNoun.ts";
import { isShardOverview, type ShardSelection } from "../../../store/shards/shardSelection.ts";
import { selectShownPlaying } from "../../../store/timeline/pendingActions.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isPageView } from "../../../store/views.ts";
import type { AppServices } from "../hooks/appContext.ts";
import type { Action } from "./actionTypes.ts";
import { UNAVAILABLE } from "./unavailableReasons.ts";

/** The name of an action, which can depend on the cluster type, on the dataset, and on whether all shards are shown. */
export function getActionName(
  { name, kindNames, shardOverviewName, nameWithNoun }: Action,
  state: Pick<ViewState, "config"> & ShardSelection,
): string {
  if (shardOverviewName !== undefined && isShardOverview(state)) return shardOverviewName;
  return kindNames?.[selectClusterKind(state)] ?? nameWithNoun?.(selectItemNoun(state)) ?? name;
}

/** Why the action cannot work in this cluster. Its controls are then disabled, and its shortcut shows the reason. */
export function whyActionUnavailable({ feature, unavailableReason }: Action, state: ViewState): string | undefined {
  return selectUnsupportedReason(state, feature) ?? unavailableReason?.(state);
}

/** True if Compare or the drill hides what the action acts on. */
export function closesPageView({ keepsPage }: Action, { view }: ViewState): boolean {
  return isPageView(view) && keepsPage !== true && keepsPage !== view;
}

/** Executes an action if it is possible. If a lesson or the cluster prevents it, a notice gives the reason. */
export async function performAction(action: Action, services: AppServices): Promise<void> {
  const { store } = services;
  if (closesPageView(action, store.getState())) store.getState().closePageViews();
  const state = store.getState();
  const closesPreview = action.keepsPreview !== true && state.preview !== undefined;
  if (action.id === "playPause") return await togglePlayback(action, services, closesPreview);
  if (action.isIntention || closesPreview) return await performInTurn(services, action);
  if (action.keepsPreview !== true) state.resetWhatIf();
  const reason = action.blockedReason?.(state) ?? whyActionUnavailable(action, state);
  if (reason !== undefined) state.notify(reason);
  else if (action.isAllowed(state)) await notifyOnError(services, () => action.perform(services));
}

const performInTurn = intention(async (turn, action: Action, isPlay: boolean = false) => {
  const state = turn.store.getState();
  const reason = action.blockedReason?.(state) ?? whyActionUnavailable(action, state);
  if (reason !== undefined) return turn.refuse(reason);
  if (!action.isAllowed(state)) return turn.refuse(whyActionNotAllowed(action, state));
  if (!(isPlay && state.isPlaying)) await action.perform(turn);
});

/** The reason why `isAllowed` is false. */
export function whyActionNotAllowed({ notAllowedReason }: Action, { runError }: ViewState): string {
  return (runError === undefined ? notAllowedReason : undefined) ?? UNAVAILABLE.noRun;
}

/** The button changes at once. A preview is always paused, so there it says "Play" even if the real run plays. */
async function togglePlayback(action: Action, services: AppServices, isPreviewed: boolean): Promise<void> {
  const { store, intentions } = services;
  const choice = { isPlaying: !selectShownPlaying(store.getState()) };
  store.getState().choosePlaying(choice);
  await intentions.track(() => void performInTurn(services, action, isPreviewed));
  if (store.getState().playChoice === choice) store.getState().choosePlaying(undefined);
}

/** A key as text for the list of keyboard shortcuts, such as "Ctrl + Z". */
export function formatShortcut(key: string): string {
  const isMac = /Mac|iPhone|iPad/.test(globalThis.navigator?.userAgent ?? "");
  return key
    .split("+")
    .map((part) => (part === "Mod" ? (isMac ? "⌘" : "Ctrl") : part.length === 1 ? part.toUpperCase() : part))
    .join(isMac ? " " : " + ");
}
