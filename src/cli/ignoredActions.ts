/** Formats the warning for a scenario action that could not be applied. */
import { type Micros, toSeconds } from "../base/units.ts";
import { commandsToActions } from "../data/scenarios/actions/commandsToActions.ts";
import type { Command, CommandProblem, SelectorCommand } from "../model/protocol/commands.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";

interface IgnoredAction {
  readonly at: Micros;
  readonly command: Command | SelectorCommand;
  readonly problem: CommandProblem;
}

/** A sentence such as "removeMachine of m4 at 2 s was ignored: m4 is down", with the names of a scenario file. */
export function describeIgnoredAction({ at, command, problem }: IgnoredAction, config: RunConfig): string {
  if (problem.isLate) return `At ${toSeconds(at).toFixed(1)} s: ${problem.message}`;
  const [action] = commandsToActions([{ at, command }], config);
  const keys = ["machine", "replica", "from"].flatMap((key) => (action === undefined ? [] : Reflect.get(action, key)));
  const targetName = keys.find((value) => typeof value === "string");
  return `${action?.do ?? command.kind}${targetName === undefined ? "" : ` of ${targetName}`} at ${toSeconds(at)} s was ignored: ${problem.message}`;
}
