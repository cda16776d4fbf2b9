/** A field for a numeric setting, which is applied as the user types. */
import type { Command } from "../../../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../../../model/protocol/config/config.ts";
import { submitConfigChange } from "../../../../controllers/config/changeConfig.ts";
import { NumberField } from "../../../shared/controls/NumberField.tsx";
import { type AppServices, useServices } from "../../../shared/hooks/appContext.ts";
import type { NumberSetting } from "./numberSettings.ts";

interface NumberSettingFieldProps {
  readonly setting: NumberSetting;
  readonly config: RunConfig;
}

/** Sends a command. Resolves to an error message if it is rejected. */
export function submitFormCommand(services: AppServices, command: Command): Promise<string | undefined> {
  return submitConfigChange(services, () => command);
}

export function NumberSettingField({ setting, config }: NumberSettingFieldProps) {
  const services = useServices();
  const onValue = (value: number, isConfirmed = false) =>
    submitConfigChange(services, (newest) =>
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
