/** Extends the UI's session types for tests, tools and calls between threads. */
import type { Micros } from "../base/units.ts";
import type { TimedCommand } from "../model/protocol/commands.ts";
import type { ClusterSession, CommandOutcome } from "../model/protocol/session.ts";

/** A session that tests and tools can advance to an exact time. */
export interface ControllableSession extends ClusterSession {
  /** Pauses the run, and computes it up to exactly `at` as fast as possible. */
  runTo(at: Micros): Promise<void>;
}

type Refusal = Extract<CommandOutcome, { readonly isAccepted: false }>;

/** The outcome of a command, with all that is needed to repeat the command in a copy of the inputs. */
export type RecordedOutcome =
  | Refusal
  | {
      readonly isAccepted: true;
      /** The command with the id of the replica that it is for. */
      readonly recorded: TimedCommand;
      /** Number of commands in the inputs before this one. Later commands are dropped, except scripted ones. */
      readonly commandsBefore: number;
    };

/** Builds the outcome for a command that the run cannot accept now. `message` is shown to the user. */
export function rejectCommand(message: string): Refusal {
  return { isAccepted: false, problem: { field: "run", message } };
}

/** Strips the replay details from an outcome. */
export function toCommandOutcome(outcome: RecordedOutcome): CommandOutcome {
  return outcome.isAccepted ? { isAccepted: true, at: outcome.recorded.at } : outcome;
}
