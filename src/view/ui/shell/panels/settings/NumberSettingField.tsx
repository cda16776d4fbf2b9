/** A field for a numeric setting, which is applied as the user types. */
import type { Command } from "../../../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../../../model/protocol/config/config.ts";
import { queueConfigChange } from "../../../../controllers/config/configQueue.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { tryCommand } from "../../../../controllers/tryCommand.ts";
import { NumberField } from "../../../shared/controls/NumberField.tsx";
import { type AppServices, useServices } from "../../../shared/hooks/appContext.ts";
import type { NumberSetting } from "./numberSettings.ts";

interface NumberSettingFieldProps {
  readonly setting: NumberSetting;
  readonly config: RunConfig;
}

/** Sends a command. Resolves to an error message if it is rejected. */
export async function submitFormCommand(services: AppServices, command: Command): Promise<string | undefined> {
  const outcome = await notifyOnError(services, () => tryCommand(services, command));
  return outcome?.isAccepted === false ? outcome.problem.message : undefined;
}

export function NumberSettingField({ setting, config }: NumberSettingFieldProps) {
  const services = useServices();
  const onValue = (value: number, isConfirmed = false) =>
    queueConfigChange(services, (newest) =>
      setting.read(newest) === value ? undefined : setting.change(newest, value, isConfirmed),
    );
  return (
    <NumberField
      range={setting}
      value={setting.read(config)}
      onValue={onValue}
      onConfirm={(value) => onValue(value, true)}
    />
  );
}
