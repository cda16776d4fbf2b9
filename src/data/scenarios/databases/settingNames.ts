/** Recognises the names of the databases' own settings, and explains those that a cluster does not have. */

import { formatList } from "../../../base/formatText.ts";
import { PRESETS, type Preset } from "../../databases/presets.ts";
import { findNotSimulated, findRow, listRows } from "../../databases/settings/settingTable.ts";
import { suggestWord } from "../validation/didYouMean.ts";
import { NODES, nameOption } from "./nodeCount.ts";

function findPresetsWithSetting(name: string): readonly Preset[] {
  return PRESETS.filter(({ database: { settings } }) => findRow(settings, name) ?? findNotSimulated(settings, name));
}

/** What Helm charts and operators call the number of pods. The words also suggest copies, so they are not accepted. */
const POD_COUNT = /(^|\.)replicaCount$|^(spec\.)?(replicas|members|instances|numberOfInstances|pods)$/;

/** True if the name belongs in `cluster.settings`, if only to be explained there. */
export function isSettingName(name: string): boolean {
  const isPodCount = POD_COUNT.test(name) && !name.startsWith("cluster.");
  return name === NODES.name || isPodCount || findPresetsWithSetting(name).length > 0;
}

function explainPodCount(preset: Preset | undefined): string {
  if (preset === undefined)
    return 'is unknown without a preset. Set "cluster.replicas" to the number of machines with a copy of the data, or choose a preset and set "nodes".';
  const copies = preset.database.settings.countShards
    ? `More pods do not add copies of the data, which "${nameOption(preset, "cluster.replicas")}" sets.`
    : "Count the leader too. Every node holds a copy.";
  return `could mean nodes or copies. For the number of pods, set "nodes". ${copies}`;
}

export function listSettingNames({ database }: Preset): readonly string[] {
  const rows = listRows(...database.settings.groups).flatMap((row) => (row.inverse ? [row, row.inverse] : [row]));
  return [NODES, ...rows].map(({ name }) => name);
}

/** Completes a sentence that starts with the setting's name. */
export function explainUnknownSetting(name: string, preset: Preset | undefined): string {
  if (name === NODES.name || POD_COUNT.test(name)) return explainPodCount(preset);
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
