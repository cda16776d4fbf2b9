/** Sends commands from buttons, shortcuts and menus to the simulation, and notifies the user of errors. */

import type { Command, UserCommand } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { REAL_RATE, SLOW_RATE } from "../layout/timeline/playbackSpeeds.ts";
import { withShownNames } from "../names/shownNames.ts";
import { extractFrameState } from "../store/applyFrame.ts";
import { hasLessonText } from "../store/lessons/lessonText.ts";
import { isPuzzleOpen } from "../store/lessons/puzzle.ts";
import type { ViewState } from "../store/viewStore.ts";
import { type ConfigChangeNotice, queueConfigChange } from "./config/configQueue.ts";
import { notifyOnError } from "./notifyOnError.ts";
import type { AppServices } from "./services.ts";
import { getRateToRestore, REAL_TIME_NOTICE } from "./timeline/realTimePlayback.ts";
import { tryCommand } from "./tryCommand.ts";

type DispatchOptions = NonNullable<Parameters<typeof tryCommand>[2]> & {
  /** Switches to real time, for a command whose effect takes seconds. */
  readonly playsRealTime?: boolean | undefined;
  /** Switches to slow motion, for a command whose effect is over in a moment. */
  readonly playsSlowly?: boolean | undefined;
  /**
   * When to resume a paused run so that the effect can be seen. "whenPresenting" also dismisses the previous notice,
   * and leaves a puzzle paused.
   */
  readonly resume?: "always" | "whenPresenting";
};

/**
 * Returns a playback rate at which the action's effect is visible, with a notification. Undefined keeps the current
 * rate.
 */
function choosePlaybackRate(services: AppServices, { playsRealTime, playsSlowly }: DispatchOptions) {
  const { playbackRate } = services.store.getState();
  if (playsSlowly === true && playbackRate > 2 * SLOW_RATE) {
    return { next: SLOW_RATE, notice: "Switched to slow motion. At real speed this takes only a moment." };
  }
  if (playsRealTime !== true || getRateToRestore(services) === undefined) return undefined;
  const reason = playbackRate < REAL_RATE ? " This would take too long in slow motion." : "";
  return { next: REAL_RATE, notice: `${REAL_TIME_NOTICE}${reason}` };
}

/** Sends a command and shows a notification if it is rejected. Returns true if it was applied. */
export async function dispatchCommand(
  services: AppServices,
  command: UserCommand,
  options: DispatchOptions = {},
): Promise<boolean> {
  const { session, store } = services;
  const { isPresenting, playbackRate, clearTemporaryNotice, notify } = store.getState();
  const isForClass = options.resume === "whenPresenting" && isPresenting && hasLessonText(store.getState());
  if (isForClass) clearTemporaryNotice();
  // A follower that is cut off times out before anyone could send a write by hand.
  if (command.kind === "cut" && store.getState().layout.sidePanel === "write") await session.pause();
  const speed = choosePlaybackRate(services, options);
  // Set the rate first, or the story would briefly offer a button to change it.
  if (speed !== undefined) await session.setPlaybackRate(speed.next);
  const details = speed === undefined ? options : { ...options, notice: speed.notice, rate: playbackRate };
  const outcome = await notifyOnError(services, () => tryCommand(services, command, details));
  if (outcome?.isAccepted !== true) {
    if (outcome !== undefined) notify(withShownNames(outcome.problem.message));
    if (speed !== undefined) await session.setPlaybackRate(playbackRate);
    return false;
  }
  const shouldResume = options.resume === "always" || (isForClass && !isPuzzleOpen(store.getState()));
  if (shouldResume && !getLatestState(services).isPlaying) await session.play();
  return true;
}

/** Sends the command that `build` creates from the newest configuration, and shows a problem as a notice. */
export async function changeConfig(
  services: AppServices,
  build: (config: RunConfig) => Command | undefined,
  describe?: ConfigChangeNotice,
): Promise<void> {
  const problem = await queueConfigChange(services, build, describe);
  if (problem !== undefined) services.store.getState().notify(problem);
}

/** Returns the view state updated from the latest frame. The store itself can be up to 100 ms behind. */
export function getLatestState({ store, frames }: AppServices): ViewState {
  const state = store.getState();
  return frames.latest === undefined ? state : { ...state, ...extractFrameState(state, frames.latest) };
}
