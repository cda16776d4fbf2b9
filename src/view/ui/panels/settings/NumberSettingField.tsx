import type { Command } from "../../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../../model/protocol/config.ts";
import { attempt } from "../../../page/attempt.ts";
import { changeNewest } from "../../../page/newestConfig.ts";
import { tryCommand } from "../../../page/tryCommand.ts";
import { type AppServices, useServices } from "../../appContext.ts";
import { NumberField } from "../../controls/NumberField.tsx";
import type { NumberSetting } from "./settings.ts";

interface NumberSettingFieldProps {
  readonly setting: NumberSetting;
  readonly config: RunConfig;
}

/** Sends a command from a form, and resolves with the problem if the cluster refuses it. */
export async function orderFromForm(services: AppServices, command: Command): Promise<string | undefined> {
  const outcome = await attempt(services, () => tryCommand(services, command));
  return outcome?.taken === false ? outcome.problem.message : undefined;
}

/** A field for a number in the configuration of the run. */
export function NumberSettingField({ setting, config }: NumberSettingFieldProps) {
  const services = useServices();
  const onValue = (value: number) =>
    changeNewest(services, (newest) => (setting.read(newest) === value ? undefined : setting.change(newest, value)));
  return <NumberField range={setting} value={setting.read(config)} onValue={onValue} />;
}
