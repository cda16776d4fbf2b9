/** The moves of a puzzle: the commands that make up each one, and the rules that they must keep. */
import { formatClock } from "../../../base/formatTime.ts";
import type { Command, SelectorCommand, TimedCommand } from "../commands.ts";
import type { RunConfig } from "../config/config.ts";
import { isSetting, settingNames } from "../config/settingParts.ts";
import type { RunInputs } from "../session.ts";
import { zoneOf } from "../shards/shards.ts";
import { isOverloadPuzzle, type PuzzleRules } from "./puzzle.ts";

type PlayedRun = Pick<RunInputs, "config" | "commands">;

/** The commands of one gesture, all at one instant. */
export type PuzzleMove = readonly [TimedCommand, ...TimedCommand[]];

/** The command as the user issued it. Undoes the conversion to a selector that happens when a command is recorded. */
export function toOriginalCommand(command: Command | SelectorCommand): Command | SelectorCommand {
  return command.kind === "aimed" && command.was !== undefined ? { ...command.verb, replicaId: command.was } : command;
}

/**
 * A key shared by the commands of one gesture, such as both directions of a link, a zone's machines or repeated changes
 * to a setting.
 */
function gestureKey(command: Command | SelectorCommand, { shards }: RunConfig): string | undefined {
  const { kind } = command;
  if (kind === "cut" || kind === "restore" || kind === "setLink") {
    return `${kind} ${Math.min(command.from, command.to)} ${Math.max(command.from, command.to)}`;
  }
  if (kind === "distance") return `${kind} ${command.replicaId}`;
  if (isSetting(command)) return settingNames(command).join();
  const zone = shards !== undefined && "replicaId" in command ? zoneOf(shards, command.replicaId) : undefined;
  return zone && `${kind} ${zone.name}`;
}

/**
 * The moves in a run, in sequence. In a sharded cluster a search does not count as a move, because it is the user's
 * only way to inspect the data.
 */
export function movesIn({ config, commands }: PlayedRun): readonly PuzzleMove[] {
  const moves = new Map<string, PuzzleMove>();
  for (const [index, timedCommand] of commands.entries()) {
    if (timedCommand.script === true || (config.shards !== undefined && timedCommand.command.kind === "search"))
      continue;
    const name = `${timedCommand.at} ${gestureKey(toOriginalCommand(timedCommand.command), config) ?? index}`;
    const startedMove = moves.get(name);
    moves.set(name, startedMove === undefined ? [timedCommand] : [...startedMove, timedCommand]);
  }
  return [...moves.values()];
}

const CAPACITY_COMMANDS: readonly Command["kind"][] = [
  "addReplica",
  "replaceReplica",
  "changeMembers",
  "setCosts",
  "setSearchIndex",
];

function validateMove([{ at, command }]: PuzzleMove, { from, until, goal }: PuzzleRules): string | undefined {
  if (at < from) return `The puzzle begins at ${formatClock(from)}. You cannot make a move before then.`;
  if (at >= until) return "Time is up. Restart the puzzle to try again.";
  if (command.kind === "setRates") return "You cannot change the clients' request rates in a puzzle.";
  const { kind } = command.kind === "aimed" ? command.verb : command;
  if (isOverloadPuzzle({ goal }) && CAPACITY_COMMANDS.some((refused) => refused === kind))
    return "You cannot add replicas or make searches cheaper in this puzzle. Use the capacity that you have.";
  return command.kind === "setGameDay"
    ? "Random faults are not allowed in a puzzle. Make each move yourself."
    : undefined;
}

/** Describes the first rule that the moves violate, if any. */
export function findRuleViolation(played: PlayedRun, rules: PuzzleRules): string | undefined {
  const moves = movesIn(played);
  const violation = moves.map((move) => validateMove(move, rules)).find(Boolean);
  if (violation !== undefined || moves.length <= rules.moves) return violation;
  return `The puzzle allows only ${rules.moves === 1 ? "one move" : `${rules.moves} moves`}. Undo a move first.`;
}

/** Describes the first rule that the commands `next` would violate. They replace any later moves. */
export function validateNextMove(
  { config, commands }: PlayedRun,
  next: PlayedRun["commands"],
  rules: PuzzleRules,
): string | undefined {
  const keptCommands = commands.filter(({ at }) => next.every((timedCommand) => at <= timedCommand.at));
  return findRuleViolation({ config, commands: [...keptCommands, ...next] }, rules);
}
