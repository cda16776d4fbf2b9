/**
 * The state of the page: slow facts about the run, which only `applyFrame` changes, and choices of a person, with
 * actions that change them. It does not use React, so that tests and the frame loop can access it directly.
 */
import { createStore, type StoreApi } from "zustand/vanilla";
import type { Address, ReplicaId } from "../../base/ids.ts";
import type { WhyQuestion } from "../../model/protocol/chronicle.ts";
import type { Branch, BranchName } from "./branch.ts";
import { afterCommand, afterOtherRun, afterRedo, afterSwitch, afterUndo, type GivenCommand } from "./branches.ts";
import {
  type InterfaceState,
  isWholePicture,
  type Notice,
  OPENING_PAGE,
  type OpenDialog,
  type PanelName,
  type PictureName,
  type SavedRun,
  type Selection,
  type TypedQuestion,
} from "./interfaceState.ts";
import { noFacts, type RunFacts } from "./runFacts.ts";

export type { Branch, BranchName } from "./branch.ts";
export type { GivenCommand } from "./branches.ts";
export type * from "./interfaceState.ts";
export type { ClientSummary, LaneMark, LaneSeries, MarkKind, ReplicaSummary, RunFacts } from "./runFacts.ts";

interface ViewActions {
  readonly select: (selection: Selection | undefined) => void;
  readonly hover: (replicaId: ReplicaId | undefined) => void;
  readonly hoverMessage: (flight: number | undefined) => void;
  /** Shows a tab of the side panel. On small screens the panel also opens. */
  readonly setPanel: (panel: PanelName) => void;
  /** Shows all parts of the page, or only those that the run needs. The panel opens if the window has room for it. */
  readonly showAll: (all: boolean, isNarrow?: boolean) => void;
  readonly showPicture: (picture: PictureName) => void;
  /** Asks why an event happened: the space-time diagram answers, and a dialog closes. Undefined removes the answer. */
  readonly askWhy: (why: WhyQuestion | undefined) => void;
  readonly openDialog: (dialog: OpenDialog) => void;
  readonly closeDialog: () => void;
  readonly ask: (question: TypedQuestion) => void;
  /** Opens the write panel for an item; undefined for a new item. */
  readonly editItem: (itemId: string | undefined) => void;
  readonly focusSearch: () => void;
  /** Opens the settings of the link for the direction from `from` to `to`. */
  readonly tuneLink: (from: Address, to: Address) => void;
  readonly notify: (text: string, offers?: Notice["offers"]) => void;
  /** Shows a message that stays until it is dismissed or replaced. */
  readonly notifyToStay: (text: string) => void;
  readonly dismissNotice: () => void;
  /** Removes the notice when another instant or run is shown, because it was about the previous one. */
  readonly leaveNotice: () => void;
  /** Records a change of the run. Undo returns to the instant before it, and a replaced future is kept as a branch. */
  readonly noteCommandGiven: (given: GivenCommand) => void;
  /** Records that another run was opened instead of `left`, to which undo can return. */
  readonly rememberRun: (left: SavedRun) => void;
  readonly enterBranch: (target: Branch, left: SavedRun) => void;
  /** Records that the last step was undone. `left` is the run that was open until then. */
  readonly takeUndo: (left: SavedRun) => void;
  readonly takeRedo: (left: SavedRun) => void;
  readonly renameBranch: (id: number, name: string) => void;
  readonly dropBranch: (id: number) => void;
  /** Replaces the branches by those of a run from a link, a file or an earlier visit. */
  readonly adoptBranches: (branches: readonly Branch[], current: BranchName) => void;
}

export interface ViewState extends RunFacts, InterfaceState, ViewActions {}

export type ViewStore = StoreApi<ViewState>;

type SetState = ViewStore["setState"];

/** Dialogs and pictures that do not exist for a whole store of shards. */
const NOT_IN_SHARDS: ReadonlySet<OpenDialog["kind"] | PictureName> = new Set<OpenDialog["kind"] | PictureName>([
  ...(["compare", "gameDay", "regions", "ownLesson", "seed", "newRun", "values"] as const),
  ...(["rules", "spacetime", "both"] as const),
]);

/** True when the open run is a store of shards, for which this dialog or picture does not exist. */
export function storeLacks({ store }: ViewState, what: OpenDialog["kind"] | PictureName): boolean {
  return store !== undefined && NOT_IN_SHARDS.has(what);
}

/** Returns `next`, or a notice when the open run is a store of shards for which `what` does not exist. */
function unlessShards(what: OpenDialog["kind"] | PictureName, next: (state: ViewState) => Partial<ViewState>) {
  return (state: ViewState): Partial<ViewState> => {
    const text = "A store of shards does not have this yet. The list of kinds goes back to one group of servers.";
    return storeLacks(state, what) ? afterNotice({ text, offers: undefined, stays: false })(state) : next(state);
  };
}

function afterNotice(next: Omit<Notice, "id">) {
  return ({ notice }: ViewState) => ({ notice: { id: (notice?.id ?? 0) + 1, ...next } });
}

/** A step that also removes a notice with an offer to undo or redo, because that was for the previous step. */
function afterStep(
  after: (state: ViewState) => Partial<InterfaceState>,
): (state: ViewState) => Partial<InterfaceState> {
  return (state) => {
    const offers = state.notice?.offers;
    const isOutdated = offers === "undo" || offers === "redo";
    return { ...after(state), notice: isOutdated ? undefined : state.notice };
  };
}

function actionsOf(set: SetState): ViewActions {
  return {
    select: (selection) => set({ selection }),
    hover: (hovered) => set({ hovered }),
    hoverMessage: (hoveredMessage) => set({ hoveredMessage }),
    openDialog: (dialog) => set(unlessShards(dialog.kind, () => ({ dialog }))),
    closeDialog: () => set({ dialog: undefined }),
    notify: (text, offers) => set(afterNotice({ text, offers, stays: false })),
    notifyToStay: (text) => set(afterNotice({ text, offers: undefined, stays: true })),
    dismissNotice: () => set({ notice: undefined }),
    leaveNotice: () => set(({ notice }) => (notice?.stays === true ? {} : { notice: undefined })),
    setPanel: (panel) => set({ panel, sheetOpen: true }),
    // When the diagram closes, its question is removed, so that it shows the present when it is opened again.
    showPicture: (picture) =>
      set(
        unlessShards(picture, () =>
          picture === "stage" || isWholePicture(picture)
            ? { picture, why: undefined, pictureBefore: undefined }
            : { picture, pictureBefore: undefined },
        ),
      ),
    askWhy: (why) =>
      set(
        unlessShards(why === undefined ? "stage" : "both", ({ picture, pictureBefore }) => {
          if (why === undefined) return { why, picture: pictureBefore ?? picture, pictureBefore: undefined };
          const hasDiagram = picture !== "stage" && !isWholePicture(picture);
          return hasDiagram
            ? { why, dialog: undefined }
            : { why, dialog: undefined, picture: "both", pictureBefore: picture };
        }),
      ),
    showAll: (showsAll, isNarrow = false) =>
      set(({ sheetOpen }) => ({ showsAll, sheetOpen: showsAll && (sheetOpen || !isNarrow), footOpen: showsAll })),
    ask: (question) =>
      set(({ comparison }) => ({ question, comparison: question.vector === undefined ? undefined : comparison })),
    editItem: (writeTarget) => set({ writeTarget, panel: "write", sheetOpen: true }),
    focusSearch: () => set(({ searchFocus }) => ({ panel: "search", sheetOpen: true, searchFocus: searchFocus + 1 })),
    tuneLink: (from, to) =>
      set({ selection: { kind: "link", from, to }, panel: "settings", sheetOpen: true, wantsLink: true }),
    noteCommandGiven: (given) => set(afterStep((state) => afterCommand(state, given))),
    rememberRun: (left) => set(afterStep((state) => afterOtherRun(state, left))),
    enterBranch: (target, left) => set(afterStep((state) => afterSwitch(state, left, target))),
    takeUndo: (left) => set(afterStep((state) => afterUndo(state, left))),
    takeRedo: (left) => set(afterStep((state) => afterRedo(state, left))),
    renameBranch: (id, name) =>
      set(({ branches, currentBranch }) => ({
        branches: branches.map((branch) => (branch.id === id ? { ...branch, name } : branch)),
        currentBranch: currentBranch.id === id ? { id, name } : currentBranch,
      })),
    dropBranch: (id) => set(({ branches }) => ({ branches: branches.filter((branch) => branch.id !== id) })),
    adoptBranches: (branches, currentBranch) =>
      set(({ branchesMade }) => ({
        branches,
        currentBranch,
        branchesMade: Math.max(branchesMade, currentBranch.id, ...branches.map(({ id }) => id)),
      })),
  };
}

export function createViewStore(): ViewStore {
  return createStore<ViewState>()((set) => ({
    ...noFacts(),
    ...OPENING_PAGE,
    ...actionsOf(set),
  }));
}
