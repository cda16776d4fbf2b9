/** Distinguishes a run's scripted commands from those that the user issued. */
import type { RunInputs } from "../../../model/protocol/session.ts";

/** Used when a run is opened from a lesson, file or link. */
export function markAllScripted(inputs: RunInputs): RunInputs {
  return {
    ...inputs,
    commands: clearScriptMarks(inputs).commands.map((entry) => ({ ...entry, script: true })),
  };
}

/** Used when a run is shared, because the recipient has not issued any commands yet. */
export function clearScriptMarks(inputs: RunInputs): RunInputs {
  return { ...inputs, commands: inputs.commands.map(({ script: _, original: __, ...entry }) => entry) };
}

/** Drops the user's commands and restores the script's original form. */
export function keepOnlyScripted(inputs: RunInputs): RunInputs {
  const script = inputs.commands.filter((entry) => entry.script === true);
  return {
    ...inputs,
    commands: script.map(({ original, ...entry }) => ({
      ...entry,
      command: original ?? entry.command,
    })),
  };
}
