import type { Command } from "../../model/protocol/commands.ts";
import { dispatchCommand, getLatestState } from "./dispatchCommand.ts";
import type { AppServices } from "./services.ts";

/** Sends commands at one virtual instant, as one undo step. */
export async function dispatchTogether(
  services: AppServices,
  [first, ...extraCommands]: readonly Command[],
  options: Parameters<typeof dispatchCommand>[2],
): Promise<void> {
  if (first === undefined) return;
  const { isPlaying } = getLatestState(services);
  // A playing run would advance between the commands, and the survivors could react.
  await services.session.pause();
  await dispatchCommand(services, first, { ...options, extraCommands });
  if (isPlaying) await services.session.play();
}
