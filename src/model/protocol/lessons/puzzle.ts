/** A puzzle: a run in which the player has a few moves to reach a goal. */
import type { Micros } from "../../../base/units.ts";
import type { Requirement } from "../guarantees/requirement.ts";
import type { RunInputs } from "../session.ts";
import type { AbortSignalLike } from "./lessonScenes.ts";

export interface PuzzleRules {
  readonly goal: readonly Requirement[];
  /** The largest number of moves. */
  readonly moves: number;
  /** The time at which the run waits for the player. No move comes before it. */
  readonly from: Micros;
  /** The time at which the goal is judged. */
  readonly until: Micros;
}

/** True if the goal is about goodput. Such a puzzle shows the load diagram, and its capacity cannot be raised. */
export function isOverloadPuzzle({ goal }: Pick<PuzzleRules, "goal">): boolean {
  return goal.some((requirement) => "figure" in requirement && requirement.figure === "load.goodput");
}

export interface Puzzle extends PuzzleRules {
  readonly task: string;
  readonly situation: string;
  /** Labels for the goal's requirements, by guarantee name or metric path. */
  readonly labels: Readonly<Record<string, string>>;
  readonly hints: readonly string[];
  /** The sentence after the goal is reached; may be empty. */
  readonly why: string;
  /** The number of moves that the sender of a shared link needed. */
  readonly friend?: number | undefined;
}

/** The value for each of the goal's requirements at one time; undefined where the run has no value. */
export interface GoalReading {
  readonly at: Micros;
  readonly values: readonly (number | undefined)[];
  /** Why a property of the goal could not be checked, if one could not. */
  readonly uncheckedReason?: string | undefined;
}

export interface PuzzleOutcome {
  /** Readings from the beginning of the puzzle to its end. The last one is judged. */
  readonly readings: readonly GoalReading[];
  readonly moveCount: number;
  /** Describes the rule that the moves violate, if any. */
  readonly ruleViolation: string | undefined;
  readonly isSolved: boolean;
  /** The extra time within which an overload puzzle's missed goal is reached; undefined if waiting does not help. */
  readonly extraTimeNeeded?: Micros | undefined;
}

/** Judges a run of a puzzle. Its commands that are not marked as script are the moves. */
export type JudgePuzzle = (inputs: RunInputs, rules: PuzzleRules, signal?: AbortSignalLike) => Promise<PuzzleOutcome>;
