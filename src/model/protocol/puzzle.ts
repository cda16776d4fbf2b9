/** A puzzle: a run that waits for a few moves, and a goal by which its end is judged. */
import type { Micros } from "../../base/units.ts";
import type { Requirement } from "./requirement.ts";
import type { GivenUp } from "./scene.ts";
import type { RunInputs } from "./session.ts";

export interface PuzzleRules {
  readonly goal: readonly Requirement[];
  /** The largest number of moves. */
  readonly moves: number;
  /** The instant at which the run waits for the player. No move comes before it. */
  readonly from: Micros;
  /** The instant at which the goal is judged. */
  readonly until: Micros;
}

export interface Puzzle extends PuzzleRules {
  readonly task: string;
  readonly situation: string;
  /** Words for the numbers of the goal, by the name of the verdict or the path of the figure. */
  readonly labels: Readonly<Record<string, string>>;
  readonly hints: readonly string[];
  /** The sentence after the goal is reached; may be empty. */
  readonly why: string;
  /** Number of moves in which the sender of a link has solved it. */
  readonly friend?: number | undefined;
}

/** The numbers of a goal at one instant, in the order of its requirements; undefined where the run has none. */
export interface GoalReading {
  readonly at: Micros;
  readonly values: readonly (number | undefined)[];
}

export interface PuzzleOutcome {
  /** Readings from the beginning of the puzzle to its end. The last one is judged. */
  readonly readings: readonly GoalReading[];
  readonly moves: number;
  /** A sentence on the rule that the moves break; undefined if they break none. */
  readonly foul: string | undefined;
  readonly isSolved: boolean;
}

/** Judges a run of a puzzle. Its commands that are not marked as script are the moves. */
export type JudgePuzzle = (inputs: RunInputs, rules: PuzzleRules, givenUp?: GivenUp) => Promise<PuzzleOutcome>;
