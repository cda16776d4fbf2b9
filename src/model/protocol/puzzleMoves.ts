/** The moves of a puzzle: the commands that make up each one, and the rules that they must keep. */
import { formatClock } from "../../base/instants.ts";
import type { AimedCommand, Command, TimedCommand } from "./commands.ts";
import type { RunConfig } from "./config.ts";
import type { PuzzleRules } from "./puzzle.ts";
import type { RunInputs } from "./session.ts";
import { isSetting, settingNames } from "./settings.ts";
import { zoneOf } from "./shards.ts";

type Played = Pick<RunInputs, "config" | "commands">;

/** The commands of one gesture, all at one instant. */
export type PuzzleMove = readonly [TimedCommand, ...TimedCommand[]];

/** A command as it was given. A run records one for its leader as aimed, with the replica that it hit. */
export function asGiven(command: Command | AimedCommand): Command | AimedCommand {
  return command.kind === "aimed" && command.was !== undefined ? { ...command.verb, replicaId: command.was } : command;
}

/** A name that the commands of one gesture share: both ways of a link, a zone's machines, the steps of a number. */
function gestureOf(command: Command | AimedCommand, { shards }: RunConfig): string | undefined {
  const { kind } = command;
  if (kind === "cut" || kind === "restore" || kind === "setLink") {
    return `${kind} ${Math.min(command.from, command.to)} ${Math.max(command.from, command.to)}`;
  }
  if (kind === "distance") return `${kind} ${command.replicaId}`;
  if (isSetting(command)) return settingNames(command).join();
  const zone = shards !== undefined && "replicaId" in command ? zoneOf(shards, command.replicaId) : undefined;
  return zone && `${kind} ${zone.name}`;
}

/** The moves in a run, in order. In a store of shards a search is none: a person cannot look there in another way. */
export function movesIn({ config, commands }: Played): readonly PuzzleMove[] {
  const moves = new Map<string, PuzzleMove>();
  for (const [place, timed] of commands.entries()) {
    if (timed.script === true || (config.shards !== undefined && timed.command.kind === "search")) continue;
    const name = `${timed.at} ${gestureOf(asGiven(timed.command), config) ?? place}`;
    const begun = moves.get(name);
    moves.set(name, begun === undefined ? [timed] : [...begun, timed]);
  }
  return [...moves.values()];
}

function moveFoul([{ at, command }]: PuzzleMove, { from, until }: PuzzleRules): string | undefined {
  if (at < from) return `The puzzle begins at ${formatClock(from)}. No move can change what came before.`;
  if (at >= until) return "The time of the puzzle is over. Try again from its beginning.";
  if (command.kind === "setRates") return "The shops decide how much they ask. That is no move.";
  return command.kind === "setGameDay" ? "A game day makes many moves by itself. Make yours by hand." : undefined;
}

/** A sentence on the first rule that the moves in a run break; undefined if they break none. */
export function foulIn(played: Played, rules: PuzzleRules): string | undefined {
  const moves = movesIn(played);
  const foul = moves.map((move) => moveFoul(move, rules)).find(Boolean);
  if (foul !== undefined || moves.length <= rules.moves) return foul;
  return `The puzzle allows only ${rules.moves === 1 ? "one move" : `${rules.moves} moves`}. Take one back first.`;
}

/** A sentence on the first rule that the commands `next` would break. They replace the moves after their instant. */
export function foulOfNext(
  { config, commands }: Played,
  next: Played["commands"],
  rules: PuzzleRules,
): string | undefined {
  const kept = commands.filter(({ at }) => next.every((timed) => at <= timed.at));
  return foulIn({ config, commands: [...kept, ...next] }, rules);
}
