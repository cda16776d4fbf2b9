/** Changes a setting by a command that is made from the configuration as it is when the change has its turn. */
import type { Command } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { tryCommand } from "../dispatchCommand.ts";
import { intention } from "../intentions/intention.ts";
import type { AppServices } from "../services.ts";

/** Returns the command, the reason why there can be none, or undefined if nothing changes. */
type ConfigChange = (config: RunConfig) => Command | string | undefined;

/** Returns the text of the notice after `command`, which was made from `config`; undefined for no notice. */
type ConfigChangeNotice = (command: Command, config: RunConfig) => string | undefined;

const applyChange = intention(
  async (turn, change: ConfigChange, showsProblem: boolean, describe?: ConfigChangeNotice) => {
    const { config } = turn.store.getState();
    const command = config && change(config);
    if (config === undefined || command === undefined) return undefined;
    const outcome =
      typeof command === "string"
        ? undefined
        : await tryCommand(turn, command, { notice: describe?.(command, config) });
    const refusal = outcome?.isAccepted === false ? outcome.problem.message : undefined;
    const problem = typeof command === "string" ? command : refusal;
    if (problem !== undefined && showsProblem) turn.refuse(problem);
    return problem;
  },
);

/** Shows a problem in a notice. */
export async function changeConfig(
  services: AppServices,
  change: ConfigChange,
  describe?: ConfigChangeNotice,
): Promise<void> {
  await applyChange(services, change, true, describe);
}

/** Resolves to the problem, for a form to show. A change that has to wait may outlast its form, so it adds a notice. */
export function submitConfigChange(services: AppServices, change: ConfigChange): Promise<string | undefined> {
  return applyChange(services, change, services.intentions.isBusy);
}
