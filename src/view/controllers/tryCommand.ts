/**
 * Sends the user's commands and records them for undo. A command issued in the past saves the replaced future as a
 * branch.
 */

import { formatClock } from "../../base/formatTime.ts";
import type { UserCommand } from "../../model/protocol/commands.ts";
import type { CommandOutcome } from "../../model/protocol/session.ts";
import { formatRoutedCommandName } from "../narration/shards/shardedEventText.ts";
import { isPuzzleOpen } from "../store/lessons/puzzle.ts";
import { replicaLimitError } from "../store/membership/membershipView.ts";
import { type RoutedCommand, routeCommand } from "../store/shards/machineCommands.ts";
import { startsNewBranch, type UndoableChange } from "../store/timeline/undoHistory.ts";
import { afterPreview } from "./lessons/closePreview.ts";
import { readCurrentInputs, sendCommand } from "./sentCommands.ts";
import type { AppServices } from "./services.ts";

interface DispatchOptions {
  readonly extraCommands?: readonly UserCommand[];
  readonly notice?: string | undefined;
  readonly rate?: number | undefined;
  readonly name?: string;
  readonly namesMachines?: boolean;
}

/**
 * Sends a command and returns the outcome without showing an error. Use `dispatchCommand` to show errors.
 * - `extraCommands`: further commands in the same undo step.
 * - `notice`: text for the start of the notification.
 * - `rate`: the playback rate to restore on undo.
 * - `name`: the name of the undo step and of a new branch, instead of the first command's name.
 * - `namesMachines`: the commands already name machines, even if one shard is shown.
 */
export function tryCommand(
  services: AppServices,
  command: UserCommand,
  options: DispatchOptions = {},
): Promise<CommandOutcome> {
  return afterPreview(services, () => sendAndRecord(services, command, options));
}

async function sendAndRecord(
  services: AppServices,
  command: UserCommand,
  { extraCommands = [], notice, rate, name, namesMachines = false }: DispatchOptions,
): Promise<CommandOutcome> {
  const { frames, store } = services;
  const state = store.getState();
  const route = (input: UserCommand): RoutedCommand =>
    namesMachines ? { command: input } : routeCommand(state, input);
  const routed = route(command);
  const others = extraCommands.map(route);
  const limitError = [command, ...extraCommands]
    .map((input) => replicaLimitError(frames.latest?.replicas ?? [], input))
    .find(Boolean);
  if (limitError !== undefined) return { isAccepted: false, problem: { field: "replicaId", message: limitError } };
  const { inputs: before, at: now } = await readCurrentInputs(services);
  const puzzle = state.scenario?.puzzle;
  const moves = [routed, ...others].map((move) => ({ at: now, ...move }));
  const foul =
    puzzle && (await import("../../model/protocol/lessons/puzzleMoves.ts")).validateNextMove(before, moves, puzzle);
  if (foul !== undefined) return { isAccepted: false, problem: { field: "kind", message: foul } };
  const outcome = await sendCommand(services, routed);
  if (!outcome.isAccepted) return outcome;
  const { at } = outcome;
  // A slightly stale frame is good enough, but a later one is not: a playing run advances during the other commands.
  const end = frames.realFrame?.extent.end ?? at;
  for (const next of others) {
    const also = await sendCommand(services, next);
    if (!also.isAccepted) return also;
  }
  const { lanes, currentBranch, recordCommand } = store.getState();
  const change = { before, at, end, name: name ?? formatRoutedCommandName(state, routed, at, lanes), rate };
  recordCommand(change);
  notifyAfterCommand(services, change, currentBranch.name, notice);
  return outcome;
}

/** Tells the user that a new branch has started or, once per run, that the script continues. `notice` is a prefix. */
function notifyAfterCommand(
  { frames, store }: AppServices,
  change: UndoableChange,
  branch: string,
  notice: string | undefined,
): void {
  const { notify, notifyThatScriptContinues } = store.getState();
  // In a puzzle the script cannot be ended and every move changes the run, so neither notification is useful.
  if (isPuzzleOpen(store.getState())) return;
  const goesOn = change.before.commands.some((timed) => timed.script === true && timed.at > change.at);
  if (startsNewBranch(change)) {
    const scriptNote = goesOn ? " Scripted events continue in both." : "";
    notify(
      `${notice === undefined ? "" : `${notice} `}A new branch starts at ${formatClock(change.at)}. The earlier run is kept as “${branch}”.${scriptNote}`,
      "undo",
    );
    return;
  }
  if (notice !== undefined) {
    notify(notice, "undo");
    return;
  }
  if (goesOn) notifyThatScriptContinues(frames.latest?.runId);
}
