/** Carries out actions of the page, and finds their names for the open run. */

import { attempt } from "../page/attempt.ts";
import { stateNow } from "../page/giveCommand.ts";
import { onOwnRun } from "../page/ownRun.ts";
import { whyHeld, whyNotCompared } from "../store/course.ts";
import { kindOfRun } from "../store/kindOfRun.ts";
import { isPuzzled } from "../store/puzzle.ts";
import { type ShownShard, showsShards } from "../store/shownShard.ts";
import { storeLacks, type ViewState } from "../store/viewStore.ts";
import type { Action } from "./actions.ts";
import type { AppServices } from "./appContext.ts";

/** The name of an action, which can depend on the kind of cluster, and on whether all shards are shown. */
export function actionName(
  { name, kindNames, storeName }: Action,
  state: Pick<ViewState, "config"> & ShownShard,
): string {
  if (storeName !== undefined && showsShards(state)) return storeName;
  return kindNames?.[kindOfRun(state)] ?? name;
}

/** False for an action that the open store of shards lacks. No menu or list offers it, and its key says why. */
export function isOffered({ id, opens }: Action, state: ViewState): boolean {
  return id === "answers" ? !showsShards(state) : opens === undefined || !storeLacks(state, opens);
}

/** Actions that would show more of the run than a lesson has reached. */
const LOOKS_AHEAD: ReadonlySet<string> = new Set(["playPause", "step", "turnAfter"]);

/** Actions that could give away the answer to a question in a lesson. */
const COMPARES: ReadonlySet<string> = new Set(["compare", "rules", "suppose", "worth"]);

/** Actions that leave a dragged number where it is. */
const FOLLOWS_NUMBERS: ReadonlySet<string> = new Set(["less", "more", "escape", "theme", "showAll", "spacetime"]);

/** True if the action opens the map of a store with shards, which shows the items that the last search has missed. */
function opensStoreMap(action: Action, state: ViewState): boolean {
  return action.id === "map" && state.picture !== "map" && showsShards(state);
}

/** Carries out an action if it is possible now. If a lesson prevents it, a notice gives the reason. */
export async function performAction(action: Action | undefined, services: AppServices): Promise<void> {
  if (action === undefined) return;
  if (FOLLOWS_NUMBERS.has(action.id)) return await performNow(action, services);
  // The run of a number stands still, so the button says "Play" even if the open run was playing.
  const isPlay = action.id === "playPause" && services.store.getState().preview !== undefined;
  await onOwnRun(services, async () =>
    isPlay && stateNow(services).playing ? undefined : performNow(action, services),
  );
}

/** The reason why a puzzle, a lesson or a store of shards prevents an action now; undefined if none does. */
function whyPrevented(action: Action, state: ViewState): string | undefined {
  if (action.id === "compare" && isPuzzled(state)) return "That could give the puzzle’s solution away.";
  if (action.id === "answers" && showsShards(state)) return "Each shard has its own servers. Open one to compare them.";
  if (COMPARES.has(action.id) || opensStoreMap(action, state)) return whyNotCompared(state);
  return LOOKS_AHEAD.has(action.id) ? whyHeld(state) : undefined;
}

async function performNow(action: Action, services: AppServices): Promise<void> {
  const state = services.store.getState();
  const why = whyPrevented(action, state);
  if (why !== undefined) return state.notify(why);
  if (action.isAllowed(stateNow(services))) await attempt(services, () => action.perform(services));
}

/** A key as text for the list of keyboard shortcuts, such as "Ctrl + Z". */
export function keyLabel(key: string): string {
  const isMac = /Mac|iPhone|iPad/.test(globalThis.navigator?.userAgent ?? "");
  return key
    .split("+")
    .map((part) => (part === "Mod" ? (isMac ? "⌘" : "Ctrl") : part.length === 1 ? part.toUpperCase() : part))
    .join(isMac ? " " : " + ");
}
