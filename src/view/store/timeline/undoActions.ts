import type { ModeSwitch } from "../../../model/protocol/writes/modeCounts.ts";
import { choosePanel } from "../layout/layoutActions.ts";
import type { PanelName } from "../layout/layoutState.ts";
import { openScenario } from "../lessons/lessonActions.ts";
import type { LoadedScenario } from "../lessons/lessonState.ts";
import { clearTemporaryNotice } from "../notices/noticeActions.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";
import type { Branch, BranchName } from "./branch.ts";
import {
  applyRedo,
  applyUndo,
  recordBranchSwitch,
  recordChange,
  recordRunOpened,
  type UndoableChange,
} from "./undoHistory.ts";
import type { SavedRun, ViolationView } from "./undoState.ts";

/** Clears a notice that offers undo, redo or a run, because it refers to the previous step. */
function takeUndoStep({ notice, isPlaying }: PageState, change: StateChange): StateChange {
  return {
    ...change,
    hasActedWhilePaused: !isPlaying,
    notice: notice?.action === "undo" || notice?.action === "redo" || notice?.offer ? undefined : notice,
  };
}

/** The run behind the open run from the drill's table. It may itself be a scenario or a lesson. */
export function findOwnRun({ undoRuns, runBeforeDrill }: PageState): SavedRun | undefined {
  return undoRuns.findLast(({ scenario }) => scenario?.drillResult === undefined) ?? runBeforeDrill;
}

function restoreBranches({ branches, currentBranch }: PageState, run: SavedRun): StateChange {
  return { branches: run.siblings ?? branches, currentBranch: run.branch ?? currentBranch };
}

/** What a link, a file or an autosave stores beside its run. */
interface RestoredRun {
  readonly scenario: LoadedScenario | undefined;
  readonly currentBranch: Omit<BranchName, "id">;
  readonly branches: readonly Omit<Branch, "id">[];
  readonly panel: PanelName | undefined;
  readonly opensResultPage: boolean;
  readonly searchK: number | undefined;
}

export const undoActions = {
  /** Notices about the former run are no longer valid. */
  runOpened: (state, scenario: LoadedScenario | undefined): StateChange => ({
    ...openScenario(state, scenario),
    shownViolation: undefined,
    notice: undefined,
  }),
  runRestored: (before, run: RestoredRun): StateChange => {
    const state = { ...before, ...openScenario(before, run.scenario), ...clearTemporaryNotice(before) };
    const id = state.lastBranchId + 1;
    return {
      ...state,
      ...(run.panel && choosePanel(state, run.panel)),
      ...(run.opensResultPage && { search: { ...state.search, page: "item" } }),
      currentBranch: { ...run.currentBranch, id },
      branches: run.branches.map((branch, index) => ({ ...branch, id: id + 1 + index })),
      lastBranchId: id + run.branches.length,
      shownViolation: undefined,
      searchK: run.searchK,
    };
  },
  /** Records a change for undo, saving any replaced future as a branch. */
  recordChange: (state, change: UndoableChange): StateChange => takeUndoStep(state, recordChange(state, change)),
  /** Like `recordChange`. A search after the command's time belongs to the abandoned future. */
  recordCommand: (state, change: UndoableChange): StateChange => {
    const { search } = state;
    return {
      ...takeUndoStep(state, recordChange(state, change)),
      shownViolation: undefined,
      search: search.sent !== undefined && search.sent.at > change.at ? { ...search, sent: undefined } : search,
    };
  },
  /** Records that another run was opened instead of `previous`, to which undo can return. */
  recordRunOpened: (state, previous: SavedRun): StateChange => takeUndoStep(state, recordRunOpened(state, previous)),
  /** Records that the last step was undone. `previous` is the run that was open until then. */
  recordUndo: (state, previous: SavedRun): StateChange => takeUndoStep(state, applyUndo(state, previous)),
  recordRedo: (state, previous: SavedRun): StateChange => takeUndoStep(state, applyRedo(state, previous)),
  /** Gives the open branch the results of the modes that it replays. */
  recordModeSwitch: ({ currentBranch }, modeSwitch: ModeSwitch | undefined): StateChange => ({
    currentBranch: { ...currentBranch, modeSwitch },
  }),

  enterBranch: (state, target: Branch, previous: SavedRun): StateChange =>
    takeUndoStep(state, recordBranchSwitch(state, previous, target)),
  renameBranch: ({ branches, currentBranch }, id: number, name: string): StateChange => ({
    branches: branches.map((branch) => (branch.id === id ? { ...branch, name } : branch)),
    currentBranch: currentBranch.id === id ? { ...currentBranch, name } : currentBranch,
  }),
  dropBranch: ({ branches }, id: number): StateChange => ({ branches: branches.filter((branch) => branch.id !== id) }),
  /** Returns to the branches that `run` had when the user left it. */
  restoreBranches,

  /** The run's card already says what was opened and how to return. */
  drillRunOpened: (state): StateChange => ({
    notice: undefined,
    selection: undefined,
    shard: undefined,
    runBeforeDrill: findOwnRun(state),
  }),
  /** `undoRuns` is the history from before `ownRun` returned. Merely watching the drill's run leaves no undo step. */
  drillRunClosed: (state, ownRun: SavedRun, undoRuns: readonly SavedRun[]): StateChange => ({
    ...restoreBranches(state, ownRun),
    ...(undoRuns.at(-1) === ownRun && { undoRuns: undoRuns.slice(0, -1) }),
    notice: undefined,
  }),

  /** `wasPlaying` is given only if the playhead leaves the run's latest time. */
  seekStarted: (state, wasPlaying: boolean | undefined): StateChange => ({
    ...clearTemporaryNotice(state),
    shownViolation: undefined,
    hasActedWhilePaused: false,
    wasPlayingBeforeRewind: wasPlaying ?? state.wasPlayingBeforeRewind,
  }),
  showViolation: (_, shownViolation: ViolationView): StateChange => ({ shownViolation }),
  leaveViolation: (): StateChange => ({ shownViolation: undefined }),
} satisfies Transitions;
