/** Derives the stage of a puzzle attempt, and formats its goal, moves and outcome. */

import { formatClock } from "../../../../base/formatTime.ts";
import type { Address } from "../../../../base/ids.ts";
import type { Micros } from "../../../../base/units.ts";
import {
  type MetricUnit,
  meetsRequirement,
  type Requirement,
  subjectOf,
} from "../../../../model/protocol/guarantees/requirement.ts";
import { GUARANTEE_DESCRIPTIONS } from "../../../../model/protocol/guarantees/verdict.ts";
import type { Puzzle, PuzzleOutcome } from "../../../../model/protocol/lessons/puzzle.ts";
import { type PuzzleMove, toOriginalCommand } from "../../../../model/protocol/lessons/puzzleMoves.ts";
import { machineName } from "../../../../model/protocol/shards/shards.ts";
import { formatRoutedCommandName } from "../../../narration/shards/shardedEventText.ts";
import { formatStageNames } from "../../../narration/storyPhrases.ts";
import { formatCount, formatList, formatPercent, spellCount } from "../../../store/format.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { PuzzleAttempt } from "./attempts.ts";

/** `judged`: the run is at its end, and its outcome is not computed yet. */
export type PuzzleStage = "waiting" | "running" | "judged" | "solved" | "missed";

export function getPuzzleStage(
  { until }: Puzzle,
  { outcome, failure }: PuzzleAttempt,
  { virtualNow, isPlaying }: Pick<ViewState, "virtualNow" | "isPlaying">,
): PuzzleStage {
  if (virtualNow < until) return isPlaying ? "running" : "waiting";
  if (outcome === undefined) return failure === undefined ? "judged" : "missed";
  return outcome.isSolved ? "solved" : "missed";
}

/** Returns the goal metrics at `now`, or undefined before the puzzle starts. */
export function getGoalReadingAt(
  { readings }: PuzzleOutcome,
  now: Micros,
): PuzzleOutcome["readings"][number] | undefined {
  return readings.findLast(({ at }) => at <= now);
}

export function formatMoveCount(moves: number): string {
  if (moves === 0) return "no moves";
  return moves === 1 ? "one move" : `${spellCount(moves).toLowerCase()} moves`;
}

/** One requirement of a goal, formatted for display. */
export interface GoalMetric {
  readonly value: string;
  readonly label: string;
  readonly targetText: string;
  readonly isMet: boolean;
  /** True for a number of lost writes above 0, which is red everywhere. */
  readonly isLoss: boolean;
  /** Progress towards a minimum, from 0 to 1. Undefined if the requirement has no minimum. */
  readonly progress: number | undefined;
}

function formatAmount(unit: MetricUnit, amount: number): string {
  if (unit === "share") return formatPercent(amount);
  return unit === "count" ? formatCount(amount) : `${amount} ${unit}`;
}

/** Rounds a duration to one decimal place, in the direction that keeps a miss from looking like a pass. */
function rounded(requirement: Requirement, value: number): number {
  if ("verdict" in requirement || requirement.unit === "count" || requirement.unit === "share") return value;
  const round =
    value < (requirement.least ?? value) ? Math.floor : value > (requirement.most ?? value) ? Math.ceil : Math.round;
  return round(value * 10) / 10;
}

function formatTarget({ unit, least, most }: Exclude<Requirement, { verdict: unknown }>): string {
  if (most === 0) return "none";
  const limits = [
    least === undefined ? "" : `at least ${formatAmount(unit, least)}`,
    most === undefined ? "" : `at most ${formatAmount(unit, most)}`,
  ];
  return limits.filter(Boolean).join(", ");
}

export function formatGoalMetric(
  { labels }: Puzzle,
  requirement: Requirement,
  measured: number | undefined,
): GoalMetric {
  const subject = subjectOf(requirement);
  const customLabel = Object.hasOwn(labels, subject) ? labels[subject] : undefined;
  const isMet = meetsRequirement(requirement, measured);
  if ("verdict" in requirement) {
    const label = customLabel ?? `Violations of “${GUARANTEE_DESCRIPTIONS[requirement.verdict]}”`;
    const value = measured === undefined ? "–" : formatCount(measured);
    return { value, label, targetText: "none", isMet, isLoss: false, progress: undefined };
  }
  const { unit, least = 0 } = requirement;
  return {
    value: measured === undefined ? "–" : formatAmount(unit, rounded(requirement, measured)),
    label: customLabel ?? subject,
    targetText: formatTarget(requirement),
    isMet,
    isLoss: subject.endsWith("writes.lost") && (measured ?? 0) > 0,
    progress: least === 0 ? undefined : Math.min(1, (measured ?? 0) / least),
  };
}

/** Describes each requirement that is unmet at the end of the run. */
export function describeMissedGoals(puzzle: Puzzle, { readings }: PuzzleOutcome): string {
  return puzzle.goal
    .map((requirement, index) => formatGoalMetric(puzzle, requirement, readings.at(-1)?.values[index]))
    .flatMap(({ isMet, value, label, targetText }) => (isMet ? [] : `${label}: ${value}. The goal is ${targetText}.`))
    .join(" ");
}

/** Names every side except the largest. */
function describePartition(groups: readonly (readonly Address[])[]): string {
  const smallerGroups = groups.toSorted((a, b) => a.length - b.length).slice(0, Math.max(1, groups.length - 1));
  return `Isolated ${smallerGroups.map(formatStageNames).join("; ")}`;
}

function describeMoveAction(move: PuzzleMove, state: ViewState): string {
  const { at, shard } = move[0];
  const commands = move.map(({ command }) => toOriginalCommand(command));
  const command = commands.at(-1);
  if (command === undefined || command.kind === "aimed" || command.kind === "leftOut") return "A move";
  if (command.kind === "setMode") return `Switched to ${command.mode}`;
  if (command.kind === "partition" && state.sharded === undefined) return describePartition(command.groups);
  if (command.kind === "cut" && move.length > 1 && state.sharded === undefined) {
    return `Disconnected ${formatStageNames([command.to, command.from])}`;
  }
  const name = formatRoutedCommandName(state, { command, ...(shard === undefined ? {} : { shard }) }, at, state.lanes);
  const machines = new Set(
    commands.flatMap((original) => ("replicaId" in original ? machineName(original.replicaId) : [])),
  );
  const fullName = machines.size > 1 ? name.replace(/\bm\d+/, formatList([...machines])) : name;
  return fullName.replace(`, at ${formatClock(at)}`, "");
}

/** Describes a move, including its time unless it was made at the start. */
export function describePuzzleMove(move: PuzzleMove, { from }: Puzzle, state: ViewState): string {
  const [{ at }] = move;
  return describeMoveAction(move, state) + (at === from ? "" : `, at ${formatClock(at)}`);
}
