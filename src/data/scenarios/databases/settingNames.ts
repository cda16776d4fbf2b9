/** Recognises the names of the databases' own settings, and explains those that a cluster does not have. */
import { formatList } from "../../../base/formatText.ts";
import { PRESETS, type Preset } from "../../databases/presets.ts";
import { findNotSimulated, findRow, listRows } from "../../databases/settings/settingTable.ts";
import { suggestWord } from "../validation/didYouMean.ts";

/** The presets whose database has this setting, whether or not it is simulated. */
export function findPresetsWithSetting(name: string): readonly Preset[] {
  return PRESETS.filter(({ database: { settings } }) => findRow(settings, name) ?? findNotSimulated(settings, name));
}

export function listSettingNames({ database }: Preset): readonly string[] {
  return listRows(...database.settings.groups).map(({ name }) => name);
}

/** Completes a sentence that starts with the setting's name. */
export function explainUnknownSetting(name: string, preset: Preset | undefined): string {
  const effect = preset && findNotSimulated(preset.database.settings, name);
  if (effect !== undefined) return `is not simulated. ${effect} Remove this setting.`;
  const owners = formatList(
    findPresetsWithSetting(name).map((owner) => `"${owner.name}"`),
    "or",
  );
  if (preset === undefined)
    return `needs ${owners === "" ? "a preset" : `the preset ${owners}`}. Set "cluster.preset", or use --preset with drill.`;
  const names = listSettingNames(preset);
  const advice = owners === "" ? suggestWord(name, names) || "." : `. It belongs to the preset ${owners}.`;
  return `is not one of the simulated settings of ${preset.shortTitle} (${names.join(", ")})${advice}`;
}
