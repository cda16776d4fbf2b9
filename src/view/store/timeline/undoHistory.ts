/**
 * Pure reducers for undo, redo and branches. A future that the user abandons is saved as a branch. Commands, branch
 * switches and opening another run can all be undone.
 */

import { formatClock } from "../../../base/formatTime.ts";
import type { Micros } from "../../../base/units.ts";
import { MAX_BRANCHES, type RunInputs } from "../../../model/protocol/session.ts";
import type { UiState } from "../uiState.ts";
import { type Branch, type BranchName, FIRST_BRANCH } from "./branch.ts";
import type { SavedRun } from "./undoState.ts";

const MAX_UNDO_STEPS = 50;

type BranchState = Pick<UiState, "branches" | "currentBranch" | "lastBranchId" | "undoRuns" | "redoRuns" | "scenario">;

/** A change that the user made to the run, with the data needed for undo and the branch list. */
export interface UndoableChange {
  /** Inputs of the run before the change, including commands that were still to come. */
  readonly before: RunInputs;
  /** When the change took effect. */
  readonly at: Micros;
  /** How far the run had been simulated before the change. */
  readonly end: Micros;
  /** Name of the change, which becomes the name of its branch. */
  readonly name: string;
  readonly endsScript?: boolean;
  /** Playback speed before the change, if the change sets another one. Undo restores it. */
  readonly rate?: number | undefined;
  /** Set when the change replays the run with a different cluster or settings. This always starts a branch. */
  readonly isReplay?: boolean;
}

/** True if the change discards a future worth saving: one that was already simulated, or that has pending commands. */
export function startsNewBranch({ before, at, end, endsScript = false, isReplay = false }: UndoableChange): boolean {
  if (isReplay) return true;
  return end > at || before.commands.some((timed) => timed.at > at && (endsScript || timed.script !== true));
}

function withStep(steps: readonly SavedRun[], step: SavedRun): readonly SavedRun[] {
  return [...steps, step].slice(-MAX_UNDO_STEPS);
}

function withBranch(branches: readonly Branch[], branch: Branch): readonly Branch[] {
  return [...branches.filter(({ id }) => id !== branch.id), branch].slice(-MAX_BRANCHES);
}

/** Saves the redo stack as branches when a new change would otherwise discard it. */
function convertRedoToBranches(state: BranchState): Pick<UiState, "branches" | "lastBranchId" | "redoRuns"> {
  let { branches, lastBranchId } = state;
  const usedIds = new Set(branches.map(({ id }) => id));
  // The step that was undone first contains the whole branch; later ones contain only a part of it.
  for (const { branch, inputs, at, end, siblings = [] } of state.redoRuns) {
    for (const sibling of siblings) if (!usedIds.has(sibling.id)) branches = withBranch(branches, sibling);
    if (branch === undefined || usedIds.has(branch.id)) continue;
    usedIds.add(branch.id);
    const isOpen = branch.id === state.currentBranch.id;
    if (isOpen) lastBranchId += 1;
    const name = isOpen
      ? { ...branch, id: lastBranchId, name: `${branch.name}, undone at ${formatClock(at)}` }
      : branch;
    branches = withBranch(branches, { ...name, inputs, at, end });
  }
  return { branches, lastBranchId, redoRuns: [] };
}

/** A new branch keeps the results of the earlier modes, but the replay's result only if it shares the whole replay. */
function inheritModeSwitch({ modeSwitch }: BranchName, { at, isReplay }: UndoableChange): BranchName["modeSwitch"] {
  return modeSwitch && (isReplay || at < modeSwitch.at) ? { ...modeSwitch, replayed: undefined } : modeSwitch;
}

/** Adds an undo step for a change, and saves any replaced future as a branch. */
export function recordChange(state: BranchState, change: UndoableChange): Partial<UiState> {
  const history = convertRedoToBranches(state);
  const { currentBranch, scenario } = state;
  const { before: inputs, at, end, rate } = change;
  const step: SavedRun = { inputs, at, end, scenario, branch: currentBranch, rate };
  const undoRuns = withStep(state.undoRuns, step);
  if (!startsNewBranch(change)) return { ...history, undoRuns };
  const oldBranch = { ...currentBranch, inputs, at: end };
  const lastBranchId = history.lastBranchId + 1;
  return {
    ...history,
    undoRuns,
    branches: withBranch(history.branches, oldBranch),
    lastBranchId,
    currentBranch: { id: lastBranchId, name: change.name, modeSwitch: inheritModeSwitch(currentBranch, change) },
  };
}

/** The state after another run was opened instead of `previous`. The new run has no branches yet. */
export function recordRunOpened(state: BranchState, previous: SavedRun): Partial<UiState> {
  const { branches, lastBranchId } = convertRedoToBranches(state);
  const step: SavedRun = { ...previous, branch: state.currentBranch, siblings: branches };
  return {
    undoRuns: withStep(state.undoRuns, step),
    redoRuns: [],
    branches: [],
    lastBranchId: lastBranchId + 1,
    currentBranch: { id: lastBranchId + 1, name: FIRST_BRANCH.name },
  };
}

/** Records a switch to the branch `target`. `previous` is the run being left. */
export function recordBranchSwitch(state: BranchState, previous: SavedRun, target: Branch): Partial<UiState> {
  const history = convertRedoToBranches(state);
  const step: SavedRun = { ...previous, branch: state.currentBranch };
  return {
    ...history,
    undoRuns: withStep(state.undoRuns, step),
    ...activateBranch({ ...state, branches: history.branches }, previous, { ...target, branch: target }),
  };
}

/** The branches of the run and its open branch, after `saved` was opened instead of `previous`. */
function activateBranch(
  { branches, currentBranch }: Pick<BranchState, "branches" | "currentBranch">,
  previous: SavedRun,
  saved: SavedRun,
): Pick<UiState, "branches" | "currentBranch"> {
  const next = saved.branch ?? currentBranch;
  const current = { id: next.id, name: next.name, modeSwitch: next.modeSwitch };
  if (saved.siblings !== undefined) return { branches: saved.siblings, currentBranch: current };
  if (current.id === currentBranch.id) return { branches, currentBranch };
  const others = branches.filter(({ id }) => id !== current.id);
  return {
    branches: withBranch(others, { ...currentBranch, inputs: previous.inputs, at: previous.at, end: previous.end }),
    currentBranch: current,
  };
}

/** The run that undo or redo leaves, with everything that is needed to return to it. */
function createReturnStep(state: BranchState, previous: SavedRun, saved: SavedRun): SavedRun {
  const changesRun = saved.siblings !== undefined;
  return { ...previous, branch: state.currentBranch, siblings: changesRun ? state.branches : undefined };
}

/** The state after the newest step in `undoRuns` was undone. `previous` is the run that was open until then. */
export function applyUndo(state: BranchState, previous: SavedRun): Partial<UiState> {
  const saved = state.undoRuns.at(-1);
  if (saved === undefined) return {};
  return {
    undoRuns: state.undoRuns.slice(0, -1),
    redoRuns: withStep(state.redoRuns, createReturnStep(state, previous, saved)),
    ...activateBranch(state, previous, saved),
  };
}

/** The state after the newest step in `redoRuns` was done again. `previous` is the run that was open until then. */
export function applyRedo(state: BranchState, previous: SavedRun): Partial<UiState> {
  const saved = state.redoRuns.at(-1);
  if (saved === undefined) return {};
  return {
    redoRuns: state.redoRuns.slice(0, -1),
    undoRuns: withStep(state.undoRuns, createReturnStep(state, previous, saved)),
    ...activateBranch(state, previous, saved),
  };
}
