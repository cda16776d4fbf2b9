/** Lets the user choose the candidates of a run, in place of earlier choices or of its script. */

import { isPuzzleOpen } from "../../store/lessons/puzzle.ts";
import { endScript, restartRun, rewriteRun } from "../runLifecycle.ts";
import type { AppServices } from "../services.ts";

/**
 * With the election timers off, a script's later elections would disturb the one that the user starts. A puzzle keeps
 * its script, because the script holds the faults that the user has to survive.
 */
export async function endScriptedElections(services: AppServices): Promise<void> {
  const state = services.store.getState();
  if (state.config?.cluster.electionTimers !== "manual" || isPuzzleOpen(state)) return;
  const { inputs, at } = await services.session.inputs();
  if (inputs.commands.some((timed) => timed.script && timed.at > at && timed.command.kind === "timeOut"))
    await endScript(services);
}

/**
 * Returns to the moment before the first timeout. If that timeout is scripted, and the scenario opens paused as a
 * figure does, the scenario restarts instead.
 */
export async function undoTimeouts(services: AppServices): Promise<void> {
  const { commands: allCommands } = (await services.session.inputs()).inputs;
  const isScripted = allCommands.find(({ command }) => command.kind === "timeOut")?.script;
  if (isScripted && services.store.getState().scenario?.initialView?.isPaused) return restartRun(services);
  await rewriteRun(
    services,
    (inputs) => {
      const position = inputs.commands.findIndex(({ command }) => command.kind === "timeOut");
      const first = inputs.commands[position];
      const commands = inputs.commands.filter(
        ({ command, script }, other) => other < position || (script && command.kind !== "timeOut"),
      );
      // Seeking would not do: a timeout at the very start has no moment before it.
      return (
        first && {
          inputs: { ...inputs, commands },
          at: first.at,
          name: "Another candidate",
          isReplay: true,
          describe: () => "Back before the first timeout.",
          onOpened: () => services.session.pause(),
        }
      );
    },
    () => services.session.pause(),
  );
}
