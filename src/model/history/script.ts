/**
 * Merges a run's scripted commands with the user's commands. The script keeps running, but never overwrites a setting
 * that the user has changed.
 */
import { deepEqual } from "../../base/equality.ts";
import { configAfterCommand } from "../cluster/configAfterCommand.ts";
import type { Command, SelectorCommand, TimedCommand } from "../protocol/commands.ts";
import type { RunConfig } from "../protocol/config/config.ts";
import { isSetting, partsChanged, partsOf, settingNames } from "../protocol/config/settingParts.ts";
import type { RunInputs } from "../protocol/session.ts";

/** Names of the settings that a command changes. A form sends all its fields, but only the changed fields count. */
function changedSettings(command: Command | SelectorCommand, config: RunConfig): readonly string[] {
  return isSetting(command) ? settingNames(command, partsChanged(command, config)) : [];
}

/** The step of a script without `userSettings`. */
function withoutUserSettings(
  step: Command | SelectorCommand,
  userSettings: ReadonlySet<string>,
): Command | SelectorCommand {
  const setting = step.kind === "leftOut" ? step.step : step;
  if (!isSetting(setting)) return step;
  const isChosen = (settingKey: string) => userSettings.has(settingKey);
  const allParts = partsOf(setting);
  if (allParts.length === 0) {
    return step.kind !== "leftOut" && settingNames(setting).some(isChosen) ? { kind: "leftOut", step: setting } : step;
  }
  const skippedParts = step.kind === "leftOut" ? (step.parts ?? allParts) : [];
  const parts = allParts.filter((part) => skippedParts.includes(part) || settingNames(setting, [part]).some(isChosen));
  return parts.length === skippedParts.length ? step : { kind: "leftOut", step: setting, parts };
}

/** A command of the script, adjusted to the settings that the user has chosen. */
function adjustScriptCommand(timedCommand: TimedCommand, userSettings: ReadonlySet<string>): TimedCommand {
  const { original = timedCommand.command, ...rest } = timedCommand;
  const adjusted = withoutUserSettings(original, userSettings);
  if (deepEqual(adjusted, timedCommand.command)) return timedCommand;
  return adjusted === original ? { ...rest, command: adjusted } : { ...rest, command: adjusted, original };
}

/** The commands of a run, with the steps of its script adjusted so that they leave the user's own settings alone. */
export function withAdjustedScript({
  config,
  commands,
}: Pick<RunInputs, "config" | "commands">): readonly TimedCommand[] {
  if (commands.every(({ script }) => script !== true)) return commands;
  const userSettings = new Set<string>();
  let inForce = config;
  return commands.map((scriptCommand) => {
    const timedCommand =
      scriptCommand.script === true ? adjustScriptCommand(scriptCommand, userSettings) : scriptCommand;
    if (scriptCommand.script !== true)
      for (const settingKey of changedSettings(scriptCommand.command, inForce)) userSettings.add(settingKey);
    inForce = configAfterCommand(inForce, timedCommand.command);
    return timedCommand;
  });
}

/**
 * The inputs of a run after the user gave `userCommand`, when the run had taken `insertIndex` of its commands. The
 * script continues; the user's own later commands are removed.
 */
export function withUserCommand(inputs: RunInputs, insertIndex: number, userCommand: TimedCommand): RunInputs {
  const script = inputs.commands.slice(insertIndex).filter((timedCommand) => timedCommand.script === true);
  const commands = [...inputs.commands.slice(0, insertIndex), userCommand, ...script];
  return { ...inputs, commands: withAdjustedScript({ ...inputs, commands }) };
}
