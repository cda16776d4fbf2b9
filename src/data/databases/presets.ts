/** The presets of all databases, for menus and for `cluster.preset`. */

import { assertDefined } from "../../base/assert.ts";
import {
  type Database,
  PRESET_NAMES,
  type PresetAlias,
  type PresetEntry,
  type PresetName,
  type RealScore,
  type SideScores,
} from "./databaseEntry.ts";
import { DATABASES } from "./databases.ts";
import { REAL_SCORES } from "./realScores.ts";
import type { SettingValues } from "./settings/settingTable.ts";

export type { PresetName };

export interface Preset extends PresetEntry {
  readonly shortTitle: string;
  /** The database's name for its controller, such as "cluster manager". */
  readonly controllerName: string | undefined;
  readonly database: Database;
  /** Undefined without any recording. */
  readonly realScore: RealScore | undefined;
}

export const PRESETS: readonly Preset[] = DATABASES.flatMap((database) =>
  "none" in database.presets
    ? []
    : database.presets.map((entry) => ({
        shortTitle: entry.title,
        ...entry,
        controllerName: database.controller?.name,
        database,
        realScore: REAL_SCORES[entry.name],
      })),
).sort((a, b) => PRESET_NAMES.indexOf(a.name) - PRESET_NAMES.indexOf(b.name));

export const DATABASES_WITHOUT_PRESET: readonly { readonly title: string; readonly reason: string }[] =
  DATABASES.flatMap(({ name, presets }) => ("none" in presets ? [{ title: name, reason: presets.none }] : []));

export function presetNamed(name: PresetName | PresetAlias): Preset {
  const isNamed = (preset: Preset): boolean => preset.name === name || preset.alias?.toLowerCase() === name;
  return assertDefined(PRESETS.find(isNamed), `preset ${name}`);
}

/** The preset of the same database that these settings select, such as synchronous Patroni. */
export function selectVariant(preset: Preset, values: SettingValues): Preset {
  const isSelected = ({ database, selectedBy = {} }: Preset): boolean =>
    database === preset.database &&
    Object.entries(selectedBy).every(([name, value]) => `${values[name]}` === `${value}`);
  return PRESETS.find(isSelected) ?? preset;
}

function describePredictions({ predicted }: SideScores): string {
  return predicted === undefined ? "" : `, and in ${predicted.join(" of ")} new ones`;
}

/** Says how far a preset can be trusted. */
export function presetLabel({ realScore }: Preset): string {
  if (realScore === undefined) return "Taken from documentation, and not scored against real servers";
  const { calibrated, searches } = realScore;
  const writes = `Writes matched real servers in ${calibrated.join(" of ")} tests used to tune the model${describePredictions(realScore)}`;
  if (searches === undefined) return `${writes}. Searches were not scored`;
  return `${writes}. Searches matched in ${searches.calibrated.join(" of ")}${describePredictions(searches)}`;
}
