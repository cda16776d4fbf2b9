/** The runs, branches and moments that the user can return to. */

import type { Micros } from "../../../base/units.ts";
import type { VerdictName } from "../../../model/protocol/guarantees/verdict.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { LoadedScenario } from "../lessons/lessonState.ts";
import type { MainViewName } from "../views.ts";
import { type Branch, type BranchName, FIRST_BRANCH } from "./branch.ts";

/** Set while the run is rewound to just after a guarantee was violated. */
export interface ViolationView {
  readonly verdict: VerdictName;
  readonly at: Micros;
  /** A sentence about the event that broke the guarantee. */
  readonly message: string;
  /** The playhead position to return to. */
  readonly from: Micros;
  readonly wasPlaying: boolean;
}

/** A run in the state in which it was left, for undo and redo. */
export interface SavedRun {
  readonly inputs: RunInputs;
  readonly at: Micros;
  /** How far the run had been simulated, if that is later than `at`. */
  readonly end?: Micros | undefined;
  readonly branch?: BranchName | undefined;
  /** The other branches of the run, if another run was opened instead of it. */
  readonly siblings?: readonly Branch[] | undefined;
  readonly scenario?: LoadedScenario | undefined;
  /** Playback speed, and whether the run was playing, before a lesson was opened. */
  readonly playback?: { readonly rate: number; readonly playing: boolean } | undefined;
  /** Playback speed that undo restores together with the run, if the later change set another one. */
  readonly rate?: number | undefined;
  /** The view that opens with the run. By default the current view stays. */
  readonly view?: MainViewName | undefined;
}

export interface UndoState {
  readonly undoRuns: readonly SavedRun[];
  readonly redoRuns: readonly SavedRun[];
  /** Branches of this run, without the open one. */
  readonly branches: readonly Branch[];
  readonly currentBranch: BranchName;
  /** The highest id that a branch has had. */
  readonly lastBranchId: number;
  /** The run that the drill's latest run replaced, in case it drops out of the limited undo history. */
  readonly runBeforeDrill: SavedRun | undefined;
  readonly shownViolation: ViolationView | undefined;
  /** True if the run was playing when the user rewound from its latest time. */
  readonly wasPlayingBeforeRewind: boolean;
}

export const INITIAL_UNDO_STATE: UndoState = {
  undoRuns: [],
  redoRuns: [],
  branches: [],
  currentBranch: FIRST_BRANCH,
  lastBranchId: FIRST_BRANCH.id,
  runBeforeDrill: undefined,
  shownViolation: undefined,
  wasPlayingBeforeRewind: false,
};
