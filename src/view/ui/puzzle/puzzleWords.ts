/** The stage that an attempt at a puzzle has reached, and the words for its goal, its moves and its outcome. */

import type { Address } from "../../../base/ids.ts";
import { formatClock } from "../../../base/instants.ts";
import type { Micros } from "../../../base/units.ts";
import type { Puzzle, PuzzleOutcome } from "../../../model/protocol/puzzle.ts";
import { asGiven, type PuzzleMove } from "../../../model/protocol/puzzleMoves.ts";
import { meets, type Requirement, subjectOf, type Unit } from "../../../model/protocol/requirement.ts";
import { machineName } from "../../../model/protocol/shards.ts";
import { PROMISES } from "../../../model/protocol/verdict.ts";
import { count, countWord, list, percent } from "../../store/format.ts";
import { nameOfGiven } from "../../store/machineWords.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { stageNames } from "../../words/wording.ts";
import type { PuzzleAttempt } from "./attempts.ts";

/** `judged`: the run is at its end, and its outcome is not computed yet. */
export type PuzzleStage = "waiting" | "running" | "judged" | "solved" | "missed";

export function stageOfPuzzle(
  { until }: Puzzle,
  { outcome, failure }: PuzzleAttempt,
  { virtualNow, playing }: Pick<ViewState, "virtualNow" | "playing">,
): PuzzleStage {
  if (virtualNow < until) return playing ? "running" : "waiting";
  if (outcome === undefined) return failure === undefined ? "judged" : "missed";
  return outcome.isSolved ? "solved" : "missed";
}

/** The numbers of the goal at the instant `now`; undefined before the puzzle begins. */
export function readingAt({ readings }: PuzzleOutcome, now: Micros): PuzzleOutcome["readings"][number] | undefined {
  return readings.findLast(({ at }) => at <= now);
}

export function movesWords(moves: number): string {
  if (moves === 0) return "no move";
  return moves === 1 ? "one move" : `${countWord(moves).toLowerCase()} moves`;
}

/** One requirement of a goal, as people read it. */
export interface GoalFigure {
  readonly value: string;
  readonly label: string;
  readonly wanted: string;
  readonly isMet: boolean;
  /** True for a number of lost writes above 0, which is red everywhere. */
  readonly isLoss: boolean;
  /** The part of the way to a least number that the run has gone, from 0 to 1; undefined for other requirements. */
  readonly share: number | undefined;
}

function amountWords(unit: Unit, amount: number): string {
  if (unit === "share") return percent(amount);
  return unit === "count" ? count(amount) : `${amount} ${unit}`;
}

/** A time in tenths of its unit, rounded so that a time which misses its limit never looks as if it met it. */
function rounded(requirement: Requirement, value: number): number {
  if ("verdict" in requirement || requirement.unit === "count" || requirement.unit === "share") return value;
  const round =
    value < (requirement.least ?? value) ? Math.floor : value > (requirement.most ?? value) ? Math.ceil : Math.round;
  return round(value * 10) / 10;
}

function wantedWords({ unit, least, most }: Exclude<Requirement, { verdict: unknown }>): string {
  if (most === 0) return "none";
  const limits = [
    least === undefined ? "" : `at least ${amountWords(unit, least)}`,
    most === undefined ? "" : `at most ${amountWords(unit, most)}`,
  ];
  return limits.filter(Boolean).join(", ");
}

export function goalFigure({ labels }: Puzzle, requirement: Requirement, reading: number | undefined): GoalFigure {
  const subject = subjectOf(requirement);
  const own = Object.hasOwn(labels, subject) ? labels[subject] : undefined;
  const isMet = meets(requirement, reading);
  if ("verdict" in requirement) {
    const label = own ?? `Breaks of “${PROMISES[requirement.verdict]}”`;
    const value = reading === undefined ? "–" : count(reading);
    return { value, label, wanted: "none", isMet, isLoss: false, share: undefined };
  }
  const { unit, least = 0 } = requirement;
  return {
    value: reading === undefined ? "–" : amountWords(unit, rounded(requirement, reading)),
    label: own ?? subject,
    wanted: wantedWords(requirement),
    isMet,
    isLoss: subject.endsWith("writes.lost") && (reading ?? 0) > 0,
    share: least === 0 ? undefined : Math.min(1, (reading ?? 0) / least),
  };
}

/** The numbers that miss the goal at the end of a run, in sentences. */
export function missedWords(puzzle: Puzzle, { readings }: PuzzleOutcome): string {
  return puzzle.goal
    .map((requirement, place) => goalFigure(puzzle, requirement, readings.at(-1)?.values[place]))
    .flatMap(({ isMet, value, label, wanted }) => (isMet ? [] : `${label}: ${value}. The goal is ${wanted}.`))
    .join(" ");
}

/** A cut by its smaller sides, with the names that the stage has. */
function cutWords(groups: readonly (readonly Address[])[]): string {
  const apart = groups.toSorted((a, b) => a.length - b.length).slice(0, Math.max(1, groups.length - 1));
  return `Cut off ${apart.map(stageNames).join("; ")}`;
}

function gestureWords(move: PuzzleMove, state: ViewState): string {
  const { at, shard } = move[0];
  const given = move.map(({ command }) => asGiven(command));
  const command = given.at(-1);
  if (command === undefined || command.kind === "aimed" || command.kind === "leftOut") return "A move";
  if (command.kind === "setMode") return `Switched to ${command.mode}`;
  if (command.kind === "partition" && state.store === undefined) return cutWords(command.groups);
  if (command.kind === "cut" && move.length > 1 && state.store === undefined) {
    return `Cut the link between ${stageNames([command.to, command.from])}`;
  }
  const name = nameOfGiven(state, { command, ...(shard === undefined ? {} : { shard }) }, at, state.lanes);
  const machines = new Set(given.flatMap((one) => ("replicaId" in one ? machineName(one.replicaId) : [])));
  const whole = machines.size > 1 ? name.replace(/\bm\d+/, list([...machines])) : name;
  return whole.replace(`, at ${formatClock(at)}`, "");
}

/** A move in words, with its instant if that is not the beginning of the puzzle. */
export function moveName(move: PuzzleMove, { from }: Puzzle, state: ViewState): string {
  const [{ at }] = move;
  return gestureWords(move, state) + (at === from ? "" : `, at ${formatClock(at)}`);
}
