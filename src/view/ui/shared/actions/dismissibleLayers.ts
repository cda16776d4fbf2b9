/** The stack of dialogs, views, panels and modes that can be dismissed. Escape and Back close the last one opened. */

import { isWatchingDrillRun, showDrill } from "../../../controllers/drillNavigation.ts";
import { closePartitionPanel } from "../../../controllers/faults/partitionForm.ts";
import { returnToLive } from "../../../controllers/guarantees/showViolation.ts";
import { closeInspector } from "../../../controllers/inspection/inspector.ts";
import { resetWhatIfValues } from "../../../controllers/lessons/closePreview.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { leaveLessons } from "../../../controllers/runLifecycle.ts";
import { listUserViews } from "../../../controllers/viewNavigation.ts";
import { isPartitionPanelOpen, selectLastingPanel } from "../../../store/faults/partitionPanel.ts";
import { selectInspected } from "../../../store/inspection/inspectorPanel.ts";
import { isExploringLesson } from "../../../store/lessons/lessonProgress.ts";
import { selectActiveWhatIf } from "../../../store/lessons/whatIfState.ts";
import { isShardView } from "../../../store/shards/shardSelection.ts";
import type { ViewState, ViewStore } from "../../../store/viewStore.ts";
import { isPageView, VIEW_NAMES } from "../../../store/views.ts";
import type { AppServices } from "../hooks/appContext.ts";

/** Ends the presentation but keeps its vote counts. */
export function stopPresenting({ store }: Pick<AppServices, "store">): void {
  store.setState(({ lecture }) => ({
    isPresenting: false,
    lecture: lecture && {
      ...lecture,
      isBlack: false,
      classSession: lecture.classSession && { ...lecture.classSession, showsCode: false },
    },
  }));
}

interface Layer {
  readonly isOpen: (state: ViewState) => boolean;
  readonly close: (services: AppServices) => unknown;
  /** True if Back passes over the layer, because closing it would look as if nothing had happened. */
  readonly isSubtle?: true;
}

/** These take the input while they are open, so nothing can be above them. */
const MODAL_LAYERS: readonly Layer[] = [
  { isOpen: ({ overlays }) => overlays.length > 0, close: ({ store }) => store.getState().overlays.at(-1)?.() },
  { isOpen: ({ dialog }) => dialog !== undefined, close: ({ store }) => store.getState().closeDialog() },
];

/** During a presentation, Escape closes no notices, because they disappear by themselves. */
const NOTICE_LAYER: Layer = {
  isOpen: ({ notice, isPresenting }) => notice !== undefined && !isPresenting,
  close: ({ store }) => store.getState().dismissNotice(),
  isSubtle: true,
};

/** One layer for each place in the stack of views, the lowest first. */
const VIEW_LAYERS = VIEW_NAMES.map(
  (_, index): Layer => ({
    isOpen: (state) => listUserViews(state).length > index,
    close: (services) =>
      index === 0 && isWatchingDrillRun(services.store.getState())
        ? showDrill(services)
        : services.store.getState().closeView(),
  }),
);

/** These close in the reverse order of their opening. Of those that open together, the first here closes first. */
const ORDERED_LAYERS: readonly Layer[] = [
  NOTICE_LAYER,
  { isOpen: (state) => selectActiveWhatIf(state) !== undefined, close: resetWhatIfValues },
  ...VIEW_LAYERS.toReversed(),
  {
    isOpen: ({ selection }) => selection !== undefined,
    close: ({ store }) => store.getState().select(undefined),
    isSubtle: true,
  },
  {
    isOpen: ({ previewedChange }) => previewedChange !== undefined,
    close: ({ store }) => store.setState({ previewedChange: undefined }),
  },
  {
    isOpen: ({ shard }) => shard !== undefined,
    // A view of the shard closes first, even if a reload has opened the view before its shard.
    close: ({ store }) => {
      const state = store.getState();
      return listUserViews(state).some(isShardView) ? state.closeView() : state.showShard(undefined);
    },
  },
  { isOpen: (state) => selectInspected(state) !== undefined, close: ({ store }) => closeInspector(store) },
  { isOpen: isPartitionPanelOpen, close: ({ store }) => closePartitionPanel(store) },
  { isOpen: (state) => selectLastingPanel(state).isPanelOpen, close: ({ store }) => store.getState().closePanel() },
  { isOpen: ({ isTimelineOpen }) => isTimelineOpen, close: ({ store }) => store.setState({ isTimelineOpen: false }) },
  { isOpen: ({ shownViolation }) => shownViolation !== undefined, close: returnToLive },
  { isOpen: ({ isPresenting }) => isPresenting, close: stopPresenting },
  { isOpen: isWatchingDrillRun, close: showDrill },
];

/** Everything else is shown within these, so they close last. */
const OUTER_LAYERS: readonly Layer[] = [
  {
    isOpen: isExploringLesson,
    close: async (services) => (await import("../../teaching/lessons/sandbox.ts")).leaveSandbox(services),
  },
  {
    isOpen: ({ scenario }) => scenario !== undefined && scenario.drillResult === undefined,
    close: (services) => leaveLessons(services),
  },
  {
    isOpen: ({ areSuggestionsDismissed }) => !areSuggestionsDismissed,
    close: ({ store }) => store.setState({ areSuggestionsDismissed: true }),
    isSubtle: true,
  },
];

interface LayerOrder {
  readonly state: ViewState;
  /** The open ones of `ORDERED_LAYERS`, the topmost first. */
  readonly layers: readonly Layer[];
}

const orders = new WeakMap<ViewStore, LayerOrder>();

/** Notes what has opened since the last call. The Back button counts the layers after every change to the store. */
function updateLayerOrder(store: ViewStore): readonly Layer[] {
  const state = store.getState();
  const { state: before = state, layers: known = [] } = orders.get(store) ?? {};
  const views = listUserViews(state);
  const opened = ORDERED_LAYERS.filter((layer) => !known.includes(layer));
  const isViewReplaced =
    views.at(-1) === state.view && state.view !== before.view && views.length === listUserViews(before).length;
  const replaced = [
    ...(state.notice === before.notice ? [] : [NOTICE_LAYER]),
    ...(isViewReplaced ? VIEW_LAYERS.slice(views.length - 1) : []),
  ];
  const all = [...replaced, ...opened, ...known].filter(({ isOpen }) => isOpen(state));
  // Compare and the drill hide whatever opens behind them, except a notice.
  const visible = isPageView(state.view)
    ? all.filter((layer) => layer === NOTICE_LAYER || layer === VIEW_LAYERS[views.length - 1])
    : [];
  const layers = [...new Set([...visible, ...all])];
  orders.set(store, { state, layers });
  return layers;
}

/** The topmost first. */
function listOpenLayers(store: ViewStore): readonly Layer[] {
  const isOpen = (layer: Layer): boolean => layer.isOpen(store.getState());
  return [...MODAL_LAYERS.filter(isOpen), ...updateLayerOrder(store), ...OUTER_LAYERS.filter(isOpen)];
}

export function countBackLayers(store: ViewStore): number {
  return listOpenLayers(store).filter(({ isSubtle }) => !isSubtle).length;
}

/** Resolves when the layer is gone, or when a notice says why it could not be closed. Never rejects. */
export async function closeLayerOnBack(services: AppServices): Promise<void> {
  await notifyOnError(services, () =>
    listOpenLayers(services.store)
      .find(({ isSubtle }) => !isSubtle)
      ?.close(services),
  );
}

export function closeTopmostLayer(services: AppServices): void {
  void notifyOnError(services, () => listOpenLayers(services.store)[0]?.close(services));
}
