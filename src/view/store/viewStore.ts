/**
 * The Zustand store: run state, which only `applyFrame.ts` writes, plus UI state and its actions. It is independent of
 * React, so tests and the frame loop can use it directly.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { Address, ReplicaId } from "../../base/ids.ts";
import type { WhyQuestion } from "../../model/protocol/events/chronicle.ts";
import { setShownNames } from "../names/shownNames.ts";
import { selectLastingPanel } from "./faults/partitionPanel.ts";
import { FEATURE_OF_DIALOG, selectUnsupportedReason, whyViewUnavailable } from "./featureSupport.ts";
import { listOpenViews, withViewOnTop, withViews } from "./openViews.ts";
import { createEmptyRunState, type RunState } from "./runState.ts";
import { getShownShard, isShardView, NO_SELECTION, openShardFor, selectShownNames } from "./shards/shardSelection.ts";
import type { Branch, BranchName } from "./timeline/branch.ts";
import {
  applyRedo,
  applyUndo,
  recordBranchSwitch,
  recordChange,
  recordRunOpened,
  type UndoableChange,
} from "./timeline/undoHistory.ts";
import {
  INITIAL_UI_STATE,
  type Notice,
  type OpenDialog,
  type PanelName,
  type SavedRun,
  type Selection,
  type UiState,
} from "./uiState.ts";
import { getViewName, type MainViewName } from "./views.ts";

export type { ClientSummary, LaneMark, LaneSeries, MarkKind, ReplicaSummary, RunState } from "./runState.ts";
export type { Branch, BranchName } from "./timeline/branch.ts";
export type { UndoableChange } from "./timeline/undoHistory.ts";
export type * from "./uiState.ts";

interface ViewActions {
  readonly select: (selection: Selection | undefined) => void;
  readonly hover: (replicaId: ReplicaId | undefined) => void;
  readonly hoverMessage: (flight: number | undefined) => void;
  /** Opens a side panel. */
  readonly openPanel: (panel: PanelName) => void;
  readonly closePanel: () => void;
  /** Opens a view above the others. If the run does not support it, a notice says why. */
  readonly openView: (view: MainViewName) => void;
  /** Closes the view that is shown, and uncovers the previous view. */
  readonly closeView: () => void;
  /** Shows one shard in the open view and in the panels. Undefined returns to the overview of all shards. */
  readonly showShard: (shard: number | undefined) => void;
  /**
   * Asks why an event of `shard` happened, by default of the shard that is shown. The space-time diagram answers, and a
   * dialog closes. Undefined removes the answer.
   */
  readonly askWhy: (why: WhyQuestion | undefined, shard?: number) => void;
  readonly openDialog: (dialog: OpenDialog) => void;
  readonly closeDialog: () => void;
  /** Opens the Write panel, and a shard if none is open. */
  readonly openWritePanel: () => void;
  /** Opens the settings of the link for the direction from `from` to `to`. */
  readonly openLinkSettings: (from: Address, to: Address) => void;
  readonly notify: (text: string, offers?: Notice["offers"]) => void;
  /** Shows a message that stays until it is dismissed or replaced. */
  readonly notifyUntilDismissed: (text: string) => void;
  readonly dismissNotice: () => void;
  /** Clears a temporary notification after seeking or switching runs, because it no longer applies. */
  readonly clearTemporaryNotice: () => void;
  /** Records a change for undo, saving any replaced future as a branch. */
  readonly recordChange: (given: UndoableChange) => void;
  /** Records that another run was opened instead of `left`, to which undo can return. */
  readonly recordRunOpened: (left: SavedRun) => void;
  readonly enterBranch: (target: Branch, left: SavedRun) => void;
  /** Records that the last step was undone. `left` is the run that was open until then. */
  readonly recordUndo: (left: SavedRun) => void;
  readonly recordRedo: (left: SavedRun) => void;
  readonly renameBranch: (id: number, name: string) => void;
  readonly dropBranch: (id: number) => void;
  /** Replaces the branches with the branches of a run from a link, a file or an earlier visit. */
  readonly adoptBranches: (branches: readonly Branch[], current: BranchName) => void;
}

export interface ViewState extends RunState, UiState, ViewActions {}

export type ViewStore = StoreApi<ViewState>;

type SetState = ViewStore["setState"];

/** Applies `next`, or shows a notification if `whyNot` gives a reason. */
function guard(whyNot: (state: ViewState) => string | undefined, next: (state: ViewState) => Partial<ViewState>) {
  return (state: ViewState): Partial<ViewState> => {
    const text = whyNot(state);
    return text === undefined ? next(state) : showNotice({ text, offers: undefined, stays: false })(state);
  };
}

function showNotice(next: Omit<Notice, "id">) {
  return ({ notice }: ViewState) => ({ notice: { id: (notice?.id ?? 0) + 1, ...next } });
}

/** Also clears any notification that offers undo or redo, because it refers to the previous step. */
function withUndoNoticeCleared(after: (state: ViewState) => Partial<UiState>): (state: ViewState) => Partial<UiState> {
  return (state) => {
    const offers = state.notice?.offers;
    const isOutdated = offers === "undo" || offers === "redo";
    return { ...after(state), notice: isOutdated ? undefined : state.notice };
  };
}

/** The state with another shard open. Selections belong to a shard, and the overview closes the views of a shard. */
function withShard(state: ViewState, shard: number | undefined): ViewState {
  if (shard === state.shard || state.sharded === undefined) return state;
  const views = listOpenViews(state).filter((view) => !isShardView(view));
  return {
    ...state,
    ...(shard === undefined && withViews(views, state)),
    shard,
    isOpenedByWhy: false,
    why: undefined,
    spacetimeSelection: undefined,
    mapReplica: undefined,
    mapPair: undefined,
    ...NO_SELECTION,
    ...(state.panel === "inspector" && selectLastingPanel(state)),
  };
}

function withWhy(state: ViewState, why: WhyQuestion): ViewState {
  const view = getViewName(state.view) === "spacetime" ? {} : { ...withViewOnTop("both", state), isOpenedByWhy: true };
  return { ...state, ...view, why, dialog: undefined };
}

function createActions(set: SetState): ViewActions {
  return {
    select: (selection) =>
      set({ selection, ...(selection?.kind === "client" && { chosenClient: selection.clientId }) }),
    hover: (hovered) => set({ hoveredReplica: hovered }),
    hoverMessage: (hoveredMessage) => set({ hoveredMessage }),
    openDialog: (dialog) =>
      set(
        guard(
          (state) => selectUnsupportedReason(state, FEATURE_OF_DIALOG[dialog.kind]),
          (state) => ({ dialog, ...openShardFor(state, [FEATURE_OF_DIALOG[dialog.kind]]) }),
        ),
      ),
    closeDialog: () => set({ dialog: undefined }),
    notify: (text, offers) => set(showNotice({ text, offers, stays: false })),
    notifyUntilDismissed: (text) => set(showNotice({ text, offers: undefined, stays: true })),
    dismissNotice: () => set({ notice: undefined }),
    clearTemporaryNotice: () => set(({ notice }) => (notice?.stays === true ? {} : { notice: undefined })),
    openPanel: (panel) => set({ panel, isPanelOpen: true }),
    closePanel: () => set({ isPanelOpen: false, searchFocusRequests: 0 }),
    openView: (view) =>
      set(
        guard(
          (state) => whyViewUnavailable(state, view),
          (state) => withViewOnTop(view, state),
        ),
      ),
    closeView: () => set((state) => withViews(state.coveredViews, state)),
    showShard: (shard) => set((state) => withShard(state, shard)),
    askWhy: (why, shard) =>
      set(
        guard(
          (state) => why && whyViewUnavailable(state, "both"),
          (state) => {
            if (why === undefined) return state.isOpenedByWhy ? withViews(state.coveredViews, state) : { why };
            return withWhy(withShard(state, shard ?? getShownShard(state)), why);
          },
        ),
      ),
    openWritePanel: () =>
      set((state) => ({
        ...withShard(state, state.shard ?? state.followed?.shard ?? getShownShard(state)),
        chosenItem: state.chosenItem,
        panel: "write",
        isPanelOpen: true,
      })),
    openLinkSettings: (from, to) =>
      set({ selection: { kind: "link", from, to }, panel: "settings", isPanelOpen: true, shouldFocusLink: true }),
    recordChange: (given) => set(withUndoNoticeCleared((state) => recordChange(state, given))),
    recordRunOpened: (left) => set(withUndoNoticeCleared((state) => recordRunOpened(state, left))),
    enterBranch: (target, left) => set(withUndoNoticeCleared((state) => recordBranchSwitch(state, left, target))),
    recordUndo: (left) => set(withUndoNoticeCleared((state) => applyUndo(state, left))),
    recordRedo: (left) => set(withUndoNoticeCleared((state) => applyRedo(state, left))),
    renameBranch: (id, name) =>
      set(({ branches, currentBranch }) => ({
        branches: branches.map((branch) => (branch.id === id ? { ...branch, name } : branch)),
        currentBranch: currentBranch.id === id ? { ...currentBranch, name } : currentBranch,
      })),
    dropBranch: (id) => set(({ branches }) => ({ branches: branches.filter((branch) => branch.id !== id) })),
    adoptBranches: (branches, currentBranch) =>
      set(({ lastBranchId }) => ({
        branches,
        currentBranch,
        lastBranchId: Math.max(lastBranchId, currentBranch.id, ...branches.map(({ id }) => id)),
      })),
  };
}

/** Following begins with the Write panel, and lasts until the side panel closes or a lesson opens. */
function shouldFollow(now: ViewState, before: ViewState): boolean {
  if (now.loadingScenario !== undefined || (before.isPanelOpen && !now.isPanelOpen)) return false;
  return now.isFollowing || (now.isPanelOpen && now.panel === "write");
}

export function createViewStore(): ViewStore {
  const store = createStore<ViewState>()((set) => ({
    ...createEmptyRunState(),
    ...INITIAL_UI_STATE,
    ...createActions(set),
  }));
  setShownNames(selectShownNames(store.getState()));
  store.subscribe(() => setShownNames(selectShownNames(store.getState())));
  store.subscribe((now, before) => {
    const isFollowing = shouldFollow(now, before);
    if (isFollowing !== now.isFollowing) store.setState({ isFollowing });
  });
  return store;
}
