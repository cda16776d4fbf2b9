/**
 * Applies setting changes one at a time to the latest configuration. The store's configuration lags behind, so two
 * quick changes based on it would overwrite each other.
 */
import { deepEqual } from "../../../base/equality.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { withCurrentMembers } from "../../store/membership/membershipView.ts";
import { notifyOnError } from "../notifyOnError.ts";
import type { AppServices } from "../services.ts";
import { tryCommand } from "../tryCommand.ts";

/** The first frame after a command may have been requested before it, so only the second is sure to show its effect. */
const FRAMES_TO_WAIT = 2;

const pendingChanges = new WeakMap<AppServices, Promise<unknown>>();

/** Resolves once a frame shows the effect of a command that changed `config`. */
function waitUntilShown(config: RunConfig, { frames }: AppServices): Promise<void> {
  return new Promise((resolve) => {
    let framesLeft = FRAMES_TO_WAIT;
    const before = frames.latest;
    const stop = frames.subscribe((frame) => {
      // Frames from before, and frames interpolated between two others, do not count.
      if (frame === before || frame !== frames.latest) return;
      framesLeft -= 1;
      if (framesLeft > 0 && deepEqual(withCurrentMembers(frame).config, config)) return;
      stop();
      resolve();
    });
  });
}

/** Returns the text of the notice after `command`, which was made from `config`; undefined for no notice. */
export type ConfigChangeNotice = (command: Command, config: RunConfig) => string | undefined;

/**
 * Sends the command that `change` returns once all earlier changes are done. Resolves to an error message on failure.
 */
export async function queueConfigChange(
  services: AppServices,
  change: (config: RunConfig) => Command | string | undefined,
  describe: ConfigChangeNotice = () => undefined,
): Promise<string | undefined> {
  const { frames, store } = services;
  const newest = () =>
    (frames.realFrame === undefined ? store.getState() : withCurrentMembers(frames.realFrame)).config;
  const shownConfig = newest();
  const refused = shownConfig && change(shownConfig);
  // A wrong value is reported without waiting for a frame.
  if (typeof refused === "string") return refused;
  const before = pendingChanges.get(services) ?? Promise.resolve();
  const applied = before.then(async () => {
    const config = newest();
    if (config === undefined) return { problem: undefined, isSeen: undefined };
    const command = change(config);
    if (command === undefined || typeof command === "string") return { problem: command, isSeen: undefined };
    const notice = describe(command, config);
    const outcome = await notifyOnError(services, () =>
      tryCommand(services, command, notice === undefined ? {} : { notice }),
    );
    const problem = outcome?.isAccepted === false ? outcome.problem.message : undefined;
    return { problem, isSeen: outcome?.isAccepted === true ? waitUntilShown(config, services) : undefined };
  });
  // The next change waits until a frame shows this one; the caller does not have to wait.
  pendingChanges.set(
    services,
    applied.then(
      ({ isSeen }) => isSeen,
      () => undefined,
    ),
  );
  return (await applied).problem;
}
