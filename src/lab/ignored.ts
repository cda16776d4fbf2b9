import { type Micros, toSeconds } from "../base/units.ts";
import { actionsOf } from "../data/scenarios/actionsOf.ts";
import type { AimedCommand, Command, CommandProblem } from "../model/protocol/commands.ts";
import type { RunConfig } from "../model/protocol/config.ts";

interface IgnoredAction {
  readonly at: Micros;
  readonly command: Command | AimedCommand;
  readonly problem: CommandProblem;
}

/** A sentence such as "removeMachine of m4 at 2 s was ignored: m4 is down", with the names of a scenario file. */
export function ignoredWords({ at, command, problem }: IgnoredAction, config: RunConfig): string {
  const [action] = actionsOf([{ at, command }], config);
  const keys = ["machine", "replica", "from"].flatMap((key) => (action === undefined ? [] : Reflect.get(action, key)));
  const whose = keys.find((value) => typeof value === "string");
  const how = problem.isLate ? "ended" : "was ignored";
  return `${action?.do}${whose === undefined ? "" : ` of ${whose}`} at ${toSeconds(at)} s ${how}: ${problem.message}`;
}
