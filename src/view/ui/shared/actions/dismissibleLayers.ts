/** Closes the last thing opened, for Escape and Back. The store keeps the order in `layers`. */

import { showDrill } from "../../../controllers/drillNavigation.ts";
import { returnToLive } from "../../../controllers/guarantees/showViolation.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { leaveLessons } from "../../../controllers/runLifecycle.ts";
import type { AppServices } from "../../../controllers/services.ts";
import { showShard } from "../../../controllers/viewNavigation.ts";
import { isWatchingDrillRun, listUserViews } from "../../../store/layout/layers.ts";
import type { Layer } from "../../../store/layout/layoutState.ts";
import { isExploringLesson } from "../../../store/lessons/lessonProgress.ts";
import { isShardView } from "../../../store/shards/shardSelection.ts";
import type { ViewState, ViewStore } from "../../../store/viewStore.ts";

interface Dismissal {
  readonly close: (services: AppServices) => unknown;
  /** True if Back passes over the layer, because closing it would look as if nothing had happened. */
  readonly isSubtle?: boolean;
}

function closeLayer(services: AppServices, layer: Layer): unknown {
  const state = services.store.getState();
  switch (layer) {
    case "notice":
      return state.dismissNotice();
    case "whatIf":
      return state.resetWhatIf();
    case "why":
      return state.askWhy(undefined);
    case "selection":
      return state.select(undefined);
    case "previewedChange":
      return state.previewChange(undefined);
    case "shard":
      // A view of the shard closes first, even if a reload has opened the view before its shard.
      return listUserViews(state).some(isShardView) ? state.closeView() : showShard(services, undefined);
    case "panelCover":
      return state.uncoverPanel();
    case "panel":
      return state.closePanel();
    case "timeline":
      return state.collapseTimeline();
    case "violation":
      return returnToLive(services);
    case "presentation":
      return state.stopPresenting();
    case "drillRun":
      return showDrill(services);
    default:
      return layer === "view 0" && isWatchingDrillRun(state) ? showDrill(services) : state.closeView();
  }
}

const leaveSandbox = intention(async (turn) =>
  (await import("../../../controllers/lessons/lessonPlayback.ts")).leaveSandbox(turn),
);

/** The topmost first. */
function listDismissals(state: ViewState): readonly Dismissal[] {
  const { overlays, dialog, scenario } = state;
  const overlay = overlays.at(-1);
  const candidates: readonly (Dismissal | false)[] = [
    // Menus and dialogs take the input while they are open, so nothing can be above them.
    overlay !== undefined && { close: overlay },
    dialog !== undefined && { close: () => state.closeDialog() },
    ...state.layers.map((layer) => ({
      close: (services: AppServices) => closeLayer(services, layer),
      isSubtle: layer === "notice" || layer === "selection",
    })),
    // Everything else is shown within these, so they close last.
    isExploringLesson(state) && { close: leaveSandbox },
    scenario !== undefined && scenario.drillResult === undefined && { close: leaveLessons },
    !state.areSuggestionsDismissed && { close: () => state.dismissSuggestions(), isSubtle: true },
  ];
  return candidates.filter((dismissal) => dismissal !== false);
}

export function countBackLayers(store: ViewStore): number {
  return listDismissals(store.getState()).filter(({ isSubtle }) => !isSubtle).length;
}

/** Resolves when the layer is gone, or when a notice says why it could not be closed. Never rejects. */
export async function closeLayerOnBack(services: AppServices): Promise<void> {
  const topmost = listDismissals(services.store.getState()).find(({ isSubtle }) => !isSubtle);
  await notifyOnError(services, () => topmost?.close(services));
}

export function closeTopmostLayer(services: AppServices): void {
  void notifyOnError(services, () => listDismissals(services.store.getState())[0]?.close(services));
}
