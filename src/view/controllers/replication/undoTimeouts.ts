/** Lets the user choose the candidates of a run, in place of earlier choices or of its script. */

import { isPuzzleOpen } from "../../store/lessons/puzzle.ts";
import { intention } from "../intentions/intention.ts";
import { endScript, restartRun, rewriteRun } from "../runLifecycle.ts";
import type { Turn } from "../services.ts";

/**
 * With the election timers off, a script's later elections would disturb the one that the user starts. A puzzle keeps
 * its script, because the script holds the faults that the user has to survive.
 */
export async function endScriptedElections(turn: Turn): Promise<void> {
  const state = turn.store.getState();
  if (state.config?.cluster.electionTimers !== "manual" || isPuzzleOpen(state)) return;
  const { inputs, at } = await turn.session.inputs();
  if (inputs.commands.some((timed) => timed.script && timed.at > at && timed.command.kind === "timeOut"))
    await endScript(turn);
}

/**
 * Returns to the moment before the first timeout. If that timeout is scripted, and the scenario opens paused as a
 * figure does, the scenario restarts instead.
 */
export const undoTimeouts = intention(async (turn) => {
  const { inputs } = await turn.session.inputs();
  const position = inputs.commands.findIndex(({ command }) => command.kind === "timeOut");
  const first = inputs.commands[position];
  if (first === undefined) return;
  if (first.script && turn.store.getState().scenario?.initialView?.isPaused) return await restartRun(turn);
  const commands = inputs.commands.filter(
    ({ command, script }, other) => other < position || (script && command.kind !== "timeOut"),
  );
  await turn.run.pause();
  // Seeking would not do: a timeout at the very start has no moment before it.
  await rewriteRun(turn, () => ({
    inputs: { ...inputs, commands },
    at: first.at,
    name: "Another candidate",
    isReplay: true,
    describe: () => "Back before the first timeout.",
  }));
});
