/** Identifies a branch: one of the alternative timelines that the user has tried in a run. */

import type { Micros } from "../../../base/units.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { ModeSwitch } from "../../../model/protocol/writes/modeCounts.ts";

export interface BranchName {
  /** Id of the branch, which is unique on this page and never used again. */
  readonly id: number;
  readonly name: string;
  readonly modeSwitch?: ModeSwitch | undefined;
}

/** An inactive branch. `at` is the playhead position at which the user left it. */
export interface Branch extends BranchName {
  readonly inputs: RunInputs;
  readonly at: Micros;
  /** How far the branch had been simulated, if that is later than `at`. */
  readonly end?: Micros | undefined;
}

export const FIRST_BRANCH: BranchName = { id: 1, name: "First run" };
