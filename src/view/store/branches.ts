/**
 * Branches, undo and redo, as pure functions. A future of the run that a person leaves is kept as a branch. Undo takes
 * back changes of the run, switches between branches, and the opening of other runs.
 */
import { formatClock } from "../../base/instants.ts";
import type { Micros } from "../../base/units.ts";
import { BRANCH_BOUND, type RunInputs } from "../../model/protocol/session.ts";
import { type Branch, FIRST_BRANCH } from "./branch.ts";
import type { InterfaceState, SavedRun } from "./interfaceState.ts";

const UNDO_BOUND = 50;

type BranchState = Pick<
  InterfaceState,
  "branches" | "currentBranch" | "branchesMade" | "undoRuns" | "redoRuns" | "lesson"
>;

/** A change of the run by a person, with everything that undo and the list of branches need. */
export interface GivenCommand {
  /** Inputs of the run before the change, including commands that were still to come. */
  readonly before: RunInputs;
  /** The instant at which the change took effect. */
  readonly at: Micros;
  /** The latest instant that the run had reached before the change. */
  readonly end: Micros;
  /** Name of the change, which becomes the name of its branch. */
  readonly name: string;
  /** True when the change ended the script; otherwise the script continues. */
  readonly endsScript?: boolean;
  /** Playback speed before the change, if the change sets another one. Undo restores it. */
  readonly rate?: number | undefined;
  /** True when the run starts again in another cluster, or continues from an earlier instant with other settings. */
  readonly tellsAnew?: boolean;
}

/** True if the change replaces a future that a person may want back: a computed one, or one with commands to come. */
export function leavesFuture({ before, at, end, endsScript = false, tellsAnew = false }: GivenCommand): boolean {
  if (tellsAnew) return true;
  return end > at || before.commands.some((timed) => timed.at > at && (endsScript || timed.script !== true));
}

function withStep(steps: readonly SavedRun[], step: SavedRun): readonly SavedRun[] {
  return [...steps, step].slice(-UNDO_BOUND);
}

function withBranch(branches: readonly Branch[], branch: Branch): readonly Branch[] {
  return [...branches.filter(({ id }) => id !== branch.id), branch].slice(-BRANCH_BOUND);
}

/** Turns the steps that redo would restore into branches, because the person has done something else instead. */
function keptRedo(state: BranchState): Pick<InterfaceState, "branches" | "branchesMade" | "redoRuns"> {
  let { branches, branchesMade } = state;
  const seen = new Set(branches.map(({ id }) => id));
  // The step that was undone first contains the whole branch; later ones contain only a part of it.
  for (const { branch, inputs, at, siblings = [] } of state.redoRuns) {
    for (const sibling of siblings) if (!seen.has(sibling.id)) branches = withBranch(branches, sibling);
    if (branch === undefined || seen.has(branch.id)) continue;
    seen.add(branch.id);
    const isOpen = branch.id === state.currentBranch.id;
    if (isOpen) branchesMade += 1;
    const name = isOpen ? { id: branchesMade, name: `${branch.name}, undone at ${formatClock(at)}` } : branch;
    branches = withBranch(branches, { ...name, inputs, at });
  }
  return { branches, branchesMade, redoRuns: [] };
}

/** The state after a change. Undo returns to the instant before it, and a replaced future becomes a branch. */
export function afterCommand(state: BranchState, given: GivenCommand): Partial<InterfaceState> {
  const kept = keptRedo(state);
  const { currentBranch, lesson } = state;
  const step: SavedRun = { inputs: given.before, at: given.at, lesson, branch: currentBranch, rate: given.rate };
  const undoRuns = withStep(state.undoRuns, step);
  if (!leavesFuture(given)) return { ...kept, undoRuns };
  const old = { ...currentBranch, inputs: given.before, at: given.end };
  const branchesMade = kept.branchesMade + 1;
  return {
    ...kept,
    undoRuns,
    branches: withBranch(kept.branches, old),
    branchesMade,
    currentBranch: { id: branchesMade, name: given.name },
  };
}

/** The state after another run was opened instead of `left`. The new run has no branches yet. */
export function afterOtherRun(state: BranchState, left: SavedRun): Partial<InterfaceState> {
  const { branches, branchesMade } = keptRedo(state);
  const step: SavedRun = { ...left, branch: state.currentBranch, siblings: branches };
  return {
    undoRuns: withStep(state.undoRuns, step),
    redoRuns: [],
    branches: [],
    branchesMade: branchesMade + 1,
    currentBranch: { id: branchesMade + 1, name: FIRST_BRANCH.name },
  };
}

/** The state after a person has switched from the open branch to `target`. `left` is the run as it was then. */
export function afterSwitch(state: BranchState, left: SavedRun, target: Branch): Partial<InterfaceState> {
  const kept = keptRedo(state);
  const step: SavedRun = { ...left, branch: state.currentBranch };
  return {
    ...kept,
    undoRuns: withStep(state.undoRuns, step),
    ...entered({ ...state, branches: kept.branches }, left, { ...target, branch: target }),
  };
}

/** The branches of the run and its open branch, after `saved` was opened instead of `left`. */
function entered(
  { branches, currentBranch }: Pick<BranchState, "branches" | "currentBranch">,
  left: SavedRun,
  saved: SavedRun,
): Pick<InterfaceState, "branches" | "currentBranch"> {
  const next = saved.branch ?? currentBranch;
  const current = { id: next.id, name: next.name };
  if (saved.siblings !== undefined) return { branches: saved.siblings, currentBranch: current };
  if (current.id === currentBranch.id) return { branches, currentBranch };
  const others = branches.filter(({ id }) => id !== current.id);
  return {
    branches: withBranch(others, { ...currentBranch, inputs: left.inputs, at: left.at }),
    currentBranch: current,
  };
}

/** The run that undo or redo leaves, with everything that is needed to return to it. */
function noted(state: BranchState, left: SavedRun, saved: SavedRun): SavedRun {
  const crosses = saved.siblings !== undefined;
  return { ...left, branch: state.currentBranch, siblings: crosses ? state.branches : undefined };
}

/** The state after the newest step in `undoRuns` was undone. `left` is the run that was open until then. */
export function afterUndo(state: BranchState, left: SavedRun): Partial<InterfaceState> {
  const saved = state.undoRuns.at(-1);
  if (saved === undefined) return {};
  return {
    undoRuns: state.undoRuns.slice(0, -1),
    redoRuns: withStep(state.redoRuns, noted(state, left, saved)),
    ...entered(state, left, saved),
  };
}

/** The state after the newest step in `redoRuns` was done again. `left` is the run that was open until then. */
export function afterRedo(state: BranchState, left: SavedRun): Partial<InterfaceState> {
  const saved = state.redoRuns.at(-1);
  if (saved === undefined) return {};
  return {
    redoRuns: state.redoRuns.slice(0, -1),
    undoRuns: withStep(state.undoRuns, noted(state, left, saved)),
    ...entered(state, left, saved),
  };
}
