/** Performs registered user actions, and formats their names and shortcuts. */

import { getLatestState } from "../../../controllers/dispatchCommand.ts";
import { afterPreview } from "../../../controllers/lessons/closePreview.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { selectClusterKind } from "../../../store/clusterKind.ts";
import { selectUnsupportedReason } from "../../../store/featureSupport.ts";
import { selectItemNoun } from "../../../store/itemNoun.ts";
import { isShardOverview, type ShardSelection } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isPageView } from "../../../store/views.ts";
import type { AppServices } from "../hooks/appContext.ts";
import type { Action } from "./actionTypes.ts";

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

/** Executes an action if it is possible now. If a lesson or the cluster prevents it, a notice gives the reason. */
export async function performAction(action: Action, services: AppServices): Promise<void> {
  if (closesPageView(action, services.store.getState())) services.store.getState().closePageViews();
  if (action.keepsPreview === true) return await performNow(action, services);
  // A preview is always paused, so the button says "Play" even if the real run was playing.
  const isPlay = action.id === "playPause" && services.store.getState().preview !== undefined;
  await afterPreview(services, async () =>
    isPlay && getLatestState(services).isPlaying ? undefined : performNow(action, services),
  );
}

async function performNow(action: Action, services: AppServices): Promise<void> {
  const state = services.store.getState();
  const reason = action.blockedReason?.(state) ?? whyActionUnavailable(action, state);
  if (reason !== undefined) return state.notify(reason);
  if (action.isAllowed(getLatestState(services))) await notifyOnError(services, () => action.perform(services));
}

/** A key as text for the list of keyboard shortcuts, such as "Ctrl + Z". */
export function formatShortcut(key: string): string {
  const isMac = /Mac|iPhone|iPad/.test(globalThis.navigator?.userAgent ?? "");
  return key
    .split("+")
    .map((part) => (part === "Mod" ? (isMac ? "⌘" : "Ctrl") : part.length === 1 ? part.toUpperCase() : part))
    .join(isMac ? " " : " + ");
}
