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

/** The step of a script without the settings `chosen`, which the user has chosen. */
function withoutUserSettings(step: Command | SelectorCommand, chosen: ReadonlySet<string>): Command | SelectorCommand {
  const setting = step.kind === "leftOut" ? step.step : step;
  if (!isSetting(setting)) return step;
  const isChosen = (thing: string) => chosen.has(thing);
  const all = partsOf(setting);
  if (all.length === 0) {
    return step.kind !== "leftOut" && settingNames(setting).some(isChosen) ? { kind: "leftOut", step: setting } : step;
  }
  const before = step.kind === "leftOut" ? (step.parts ?? all) : [];
  const parts = all.filter((part) => before.includes(part) || settingNames(setting, [part]).some(isChosen));
  return parts.length === before.length ? step : { kind: "leftOut", step: setting, parts };
}

/** A command of the script, adjusted to the settings that the user has chosen. */
function adjustScriptCommand(timed: TimedCommand, chosen: ReadonlySet<string>): TimedCommand {
  const { original = timed.command, ...rest } = timed;
  const now = withoutUserSettings(original, chosen);
  if (deepEqual(now, timed.command)) return timed;
  return now === original ? { ...rest, command: now } : { ...rest, command: now, original };
}

/** The commands of a run, with the steps of its script adjusted so that they leave the user's own settings alone. */
export function withAdjustedScript({
  config,
  commands,
}: Pick<RunInputs, "config" | "commands">): readonly TimedCommand[] {
  if (commands.every(({ script }) => script !== true)) return commands;
  const chosen = new Set<string>();
  let inForce = config;
  return commands.map((given) => {
    const timed = given.script === true ? adjustScriptCommand(given, chosen) : given;
    if (given.script !== true) for (const thing of changedSettings(given.command, inForce)) chosen.add(thing);
    inForce = configAfterCommand(inForce, timed.command);
    return timed;
  });
}

/**
 * The inputs of a run after the user gave the command `own`, when the run had taken `before` of its commands. The
 * script continues; the user's own later commands are removed.
 */
export function withUserCommand(inputs: RunInputs, before: number, own: TimedCommand): RunInputs {
  const script = inputs.commands.slice(before).filter((timed) => timed.script === true);
  const commands = [...inputs.commands.slice(0, before), own, ...script];
  return { ...inputs, commands: withAdjustedScript({ ...inputs, commands }) };
}
