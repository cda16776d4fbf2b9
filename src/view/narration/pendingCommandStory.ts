/** The story of a command that changes nothing on the stage until a paused run continues. */

import { nameOf } from "../../base/ids.ts";
import type { Command } from "../../model/protocol/commands.ts";
import { PLAY_BUTTON } from "./storyButtons.ts";
import type { StoryContext } from "./storyContext.ts";
import type { Story } from "./storyTypes.ts";

/** The commands that are only an input for a replica, which handles them in its next step. */
const PENDING_TEXTS: Partial<Record<Command["kind"], string>> = {
  promote: "The forced promotion of",
  transfer: "The leadership transfer to",
  timeOut: "The early timeout of",
};

export function narratePendingCommand({ state, history }: StoryContext): Story | undefined {
  const last = history.executedCommands.at(-1);
  if (state.isPlaying || last === undefined || last.event !== history.events.at(-1)) return undefined;
  const { command, event } = last;
  const subject = PENDING_TEXTS[command.kind];
  if (subject === undefined || event.at !== state.virtualNow || !("replicaId" in command)) return undefined;
  return {
    subjectId: command.replicaId,
    headline: `${subject} ${nameOf(command.replicaId)} is pending.`,
    reason: "The run is paused, and replicas act only while it plays.",
    question: "Who will lead afterwards?",
    button: PLAY_BUTTON,
  };
}
