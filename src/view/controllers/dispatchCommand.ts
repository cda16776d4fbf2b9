/**
 * Sends the user's commands from buttons, shortcuts and menus. A paused run stays paused. A command in the past saves the
 * replaced future as a branch.
 */

import { formatClock } from "../../base/formatTime.ts";
import type { CommandProblem, UserCommand } from "../../model/protocol/commands.ts";
import type { CommandOutcome } from "../../model/protocol/session.ts";
import { REAL_RATE, SLOW_RATE } from "../layout/timeline/playbackSpeeds.ts";
import { withShownNames } from "../names/shownNames.ts";
import { formatRoutedCommandName } from "../narration/shards/shardedEventText.ts";
import { hasLessonText } from "../store/lessons/lessonText.ts";
import { isPuzzleOpen } from "../store/lessons/puzzle.ts";
import { replicaLimitError } from "../store/membership/membershipView.ts";
import { type RoutedCommand, routeCommand } from "../store/shards/machineCommands.ts";
import { startsNewBranch, type UndoableChange } from "../store/timeline/undoHistory.ts";
import { intention } from "./intentions/intention.ts";
import type { Turn } from "./services.ts";
import { getRateToRestore, REAL_TIME_NOTICE } from "./timeline/playback.ts";

export interface DispatchOptions {
  /** Further commands at the same instant, and in the same undo step. */
  readonly extraCommands?: readonly UserCommand[];
  /** The start of the notice that offers Undo. */
  readonly notice?: string | undefined;
  /** The name of the undo step and of a new branch, instead of the first command's name. */
  readonly name?: string;
  /** Set if the commands already name machines, even if one shard is shown. */
  readonly namesMachines?: boolean;
  /** Switches to real time, for a command whose effect takes seconds. */
  readonly playsRealTime?: boolean | undefined;
  /** Switches to slow motion, for a command whose effect is over in a moment. */
  readonly playsSlowly?: boolean | undefined;
}

/** Returns a playback rate at which the command's effect is visible, with a notice. Undefined keeps the current rate. */
function choosePlaybackRate(turn: Turn, { playsRealTime, playsSlowly }: DispatchOptions) {
  const { playbackRate } = turn.store.getState();
  if (playsSlowly === true && playbackRate > 2 * SLOW_RATE) {
    return { next: SLOW_RATE, notice: "Switched to slow motion. At real speed this takes only a moment." };
  }
  if (playsRealTime !== true || getRateToRestore(turn) === undefined) return undefined;
  const reason = playbackRate < REAL_RATE ? " This would take too long in slow motion." : "";
  return { next: REAL_RATE, notice: `${REAL_TIME_NOTICE}${reason}` };
}

/** Checks the rules that only the page has: its limit on replicas, and the moves that a puzzle allows. */
async function findProblem(turn: Turn, moves: readonly RoutedCommand[]): Promise<CommandProblem | undefined> {
  const replicas = turn.frames.latest?.replicas ?? [];
  const limitError = moves.map(({ command }) => replicaLimitError(replicas, command)).find(Boolean);
  if (limitError !== undefined) return { field: "replicaId", message: limitError };
  const puzzle = turn.store.getState().scenario?.puzzle;
  if (puzzle === undefined) return undefined;
  const { validateNextMove } = await import("../../model/protocol/lessons/puzzleMoves.ts");
  const { inputs, at } = await turn.session.inputs();
  const timedMoves = moves.map((move) => ({ at, ...move }));
  const foul = validateNextMove(inputs, timedMoves, puzzle);
  return foul === undefined ? undefined : { field: "kind", message: foul };
}

/** Sends a command, and leaves it to the caller to show why it was refused. */
export const tryCommand = intention(
  async (turn, command: UserCommand, options: DispatchOptions = {}): Promise<CommandOutcome> => {
    const { run, store } = turn;
    const state = store.getState();
    const route = (input: UserCommand): RoutedCommand =>
      options.namesMachines ? { command: input } : routeCommand(state, input);
    const moves = [route(command), ...(options.extraCommands ?? []).map(route)] as const;
    const problem = await findProblem(turn, moves);
    if (problem !== undefined) return { isAccepted: false, problem };
    // On a slide, an earlier notice would cover the effect.
    if (state.isPresenting && hasLessonText(state)) state.clearTemporaryNotice();
    // A follower that is cut off times out before anyone could send a write by hand.
    if (command.kind === "cut" && state.layout.sidePanel === "write") await run.pause();
    const speed = choosePlaybackRate(turn, options);
    // Set the rate first, or the story would briefly offer a button to change it.
    if (speed !== undefined) await run.setPlaybackRate(speed.next);
    const { outcome, change } = await run.command(moves, (at) => ({
      name: options.name ?? formatRoutedCommandName(state, moves[0], at, state.lanes),
      rate: speed && state.playbackRate,
    }));
    if (change !== undefined)
      notifyAfterCommand(turn, change, state.currentBranch.name, speed?.notice ?? options.notice);
    else if (speed !== undefined) await run.setPlaybackRate(state.playbackRate);
    return outcome;
  },
);

/** Tells the user that a new branch has started or, once per run, that the script continues. `notice` is a prefix. */
function notifyAfterCommand({ store }: Turn, change: UndoableChange, branch: string, notice: string | undefined): void {
  const { notify, notifyThatScriptContinues, runId } = store.getState();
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
  if (goesOn) notifyThatScriptContinues(runId);
}

/** Sends a command, and shows a notice if it is refused. Resolves to true if it was applied. */
export const dispatchCommand = intention(async (turn, command: UserCommand, options: DispatchOptions = {}) => {
  const outcome = await tryCommand(turn, command, options);
  if (outcome?.isAccepted === false) turn.refuse(withShownNames(outcome.problem.message));
  return outcome?.isAccepted === true;
});
