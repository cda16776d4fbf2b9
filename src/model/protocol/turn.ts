/** A turn: a scene hands its decision to a class. Everybody presses once, at a moment of their own, in a run of their own. */
import type { Micros } from "../../base/units.ts";
import type { RunInputs } from "./session.ts";

/** The measures of a turn. Each is a count, so it can be shown while the run goes on. */
export const TURN_MEASURES = ["lost", "refused", "saved", "kept", "elections"] as const;

export interface TurnMeasure {
  readonly of: (typeof TURN_MEASURES)[number];
  /** Its name within a sentence, such as "orders lost". */
  readonly label: string;
}

/** Runs that are measured alike: from one instant on, in steps of one length. */
export interface TurnGauging {
  readonly measures: readonly TurnMeasure[];
  readonly from: Micros;
  readonly step: Micros;
  readonly steps: number;
}

export interface TurnOutcome {
  /** The values of the measures at the beginning, and after each step. */
  readonly readings: readonly (readonly number[])[];
  /** The run hash after the last step. */
  readonly hash: string;
}

/** Computes the outcome of each of `runs`, which have one data set. */
export type MeasureTurns = (runs: readonly RunInputs[], gauging: TurnGauging) => Promise<readonly TurnOutcome[]>;
