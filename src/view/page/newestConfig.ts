/** Changes settings in the newest configuration. The page has an older one: two quick changes would undo each other. */
import { isSame } from "../../base/equality.ts";
import type { Command } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import { frameNow } from "../store/roster.ts";
import { attempt } from "./attempt.ts";
import type { AppServices } from "./services.ts";
import { tryCommand } from "./tryCommand.ts";

/** Number of frames until a command's effect is surely shown: the first may have been requested before the command. */
const PICTURES = 2;

const turns = new WeakMap<AppServices, Promise<unknown>>();

/** Resolves once a frame shows the effect of a command that changed `config`. */
function isShown(config: RunConfig, { frames }: AppServices): Promise<void> {
  return new Promise((resolve) => {
    let left = PICTURES;
    const before = frames.latest;
    const stop = frames.subscribe((frame) => {
      // Frames from before, and frames interpolated between two others, do not count.
      if (frame === before || frame !== frames.latest) return;
      left -= 1;
      if (left > 0 && isSame(frameNow(frame).config, config)) return;
      stop();
      resolve();
    });
  });
}

/** Returns the text of the notice after `command`, which was made from `config`; undefined for no notice. */
export type ChangeNote = (command: Command, config: RunConfig) => string | undefined;

/** Sends the command that `change` makes, after all earlier changes. Resolves with the problem if there is one. */
export async function changeNewest(
  services: AppServices,
  change: (config: RunConfig) => Command | string | undefined,
  told: ChangeNote = () => undefined,
): Promise<string | undefined> {
  const { frames, store } = services;
  const newest = () => (frames.own === undefined ? store.getState() : frameNow(frames.own)).config;
  const shown = newest();
  const refused = shown && change(shown);
  // A wrong value is reported without waiting for a frame.
  if (typeof refused === "string") return refused;
  const before = turns.get(services) ?? Promise.resolve();
  const made = before.then(async () => {
    const config = newest();
    if (config === undefined) return { problem: undefined, isSeen: undefined };
    const command = change(config);
    if (command === undefined || typeof command === "string") return { problem: command, isSeen: undefined };
    const says = told(command, config);
    const outcome = await attempt(services, () => tryCommand(services, command, says === undefined ? {} : { says }));
    const problem = outcome?.taken === false ? outcome.problem.message : undefined;
    return { problem, isSeen: outcome?.taken === true ? isShown(config, services) : undefined };
  });
  // The next change waits until a frame shows this one; the caller does not have to wait.
  turns.set(
    services,
    made.then(
      ({ isSeen }) => isSeen,
      () => undefined,
    ),
  );
  return (await made).problem;
}
