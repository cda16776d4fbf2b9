/** Expands `cluster.settings`, which has a database's settings under their own names, into ordinary options. */

import { present } from "../../../base/assert.ts";
import { formatList } from "../../../base/formatText.ts";
import { DEFAULT_SHARDS } from "../../../model/protocol/shards/shards.ts";
import type { Preset } from "../../databases/presets.ts";
import {
  findFixed,
  findRow,
  formatAssignments,
  hasFixedValue,
  listRows,
  type MappedConfig,
  parseSetting,
  pickChanged,
  readSettings,
  type SettingGroup,
  type SettingValues,
  spellValues,
} from "../../databases/settings/settingTable.ts";
import type { SettingValue } from "../../databases/settings/settingValues.ts";
import { buildCluster } from "../config/buildCluster.ts";
import { withWorkloadSection } from "../config/defaults.ts";
import { readOption, withOption } from "../config/optionPaths.ts";
import type { ScenarioFile } from "../schema.ts";
import { buildShardsConfig } from "../shards/shardsSchema.ts";
import { problemAt, type ScenarioProblem } from "../validation/scenarioProblem.ts";
import { NODES, placeOnNodes } from "./nodeCount.ts";
import { expandPreset, findAppliedPreset } from "./presetOptions.ts";
import { explainUnknownSetting } from "./settingNames.ts";

export interface ExpandedSettings {
  /** The scenario with ordinary options in place of `cluster.settings`. It still names its preset. */
  readonly file: ScenarioFile;
  /** The settings as the scenario has them, under their usual names, with the others of their groups. */
  readonly given: SettingValues;
  /** The values in effect, after the database's corrections, for each group that no ordinary option interferes with. */
  readonly entered: SettingValues;
  readonly warnings: readonly string[];
  /** If there is a problem, the other fields are incomplete. */
  readonly problem?: ScenarioProblem;
}

function settingProblem(name: string, message: string, value?: unknown): { readonly problem: ScenarioProblem } {
  return { problem: problemAt(["cluster", "settings", name], message, value) };
}

function parseSettings(
  file: ScenarioFile,
  preset: Preset | undefined,
): Pick<ExpandedSettings, "given"> | { readonly problem: ScenarioProblem } {
  const given: Record<string, SettingValue> = {};
  for (const [name, value] of Object.entries(file.cluster?.settings ?? {})) {
    if (preset === undefined && file.cluster?.preset !== undefined)
      return settingProblem(name, 'needs the protocol of the preset. Remove "mode" and "controller", or this setting.');
    if (preset && (name === NODES.name || findFixed(preset.database.settings, name))) continue;
    const row = preset && findRow(preset.database.settings, name);
    if (row === undefined) return settingProblem(name, explainUnknownSetting(name, preset));
    if (row.name in given) return settingProblem(name, `sets "${row.name}" for the second time. Keep only one name.`);
    const rival = row.options.find((path) => readOption(file, path) !== undefined);
    if (rival !== undefined)
      return settingProblem(name, `sets "${rival}", which is also given. Keep only one of them.`);
    const parsed = parseSetting(row, value);
    if ("problem" in parsed) return settingProblem(name, parsed.problem, value);
    given[row.name] = parsed.value;
  }
  return { given };
}

function buildMappedConfig(written: ScenarioFile): MappedConfig {
  const file = expandPreset(written);
  return { cluster: buildCluster(file), shards: file.shards && buildShardsConfig(file.shards) };
}

/** A setting that the scenario omits keeps the value that the preset and the ordinary options give it. */
function completeValues(group: SettingGroup, config: MappedConfig, given: SettingValues): SettingValues {
  const reading = group.read(config);
  const current = reading && "values" in reading ? reading.values : {};
  return Object.fromEntries(
    listRows(group).map((row) => [row.name, present(given[row.name] ?? current[row.name] ?? row.default, row.name)]),
  );
}

/** The scenario's own options take precedence over those that are derived from another setting. */
function addOption(file: ScenarioFile, [path, value]: readonly [string, unknown]): ScenarioFile {
  if (readOption(file, path) !== undefined) return file;
  return withOption(path.startsWith("workload.") ? withWorkloadSection(file) : file, path, value);
}

function expandGroup(before: ExpandedSettings, group: SettingGroup): ExpandedSettings {
  const names = Object.keys(group.settings).filter((name) => name in before.given);
  const last = names.at(-1);
  if (last === undefined || before.problem !== undefined) return before;
  const config = buildMappedConfig(before.file);
  const wanted = completeValues(group, config, before.given);
  // A correction could not change an ordinary option. Such a cluster gets the warning for ordinary options instead.
  const isMixed = listRows(group).some(({ options }) =>
    options.some((path) => readOption(before.file, path) !== undefined),
  );
  const { values, rule } = (isMixed ? undefined : group.correct?.(wanted, config)) ?? { values: wanted, rule: "" };
  const refusal = group.check?.(values, config);
  if (refusal !== undefined) return { ...before, ...settingProblem(last, refusal) };

  const file = Object.entries(group.write(values, config)).reduce(addOption, before.file);
  const active = spellValues(group, values);
  const changes = formatAssignments(pickChanged(active, spellValues(group, wanted)));
  const idle = names.filter((name) => !(name in active) && values[name] !== group.settings[name]?.default);
  const actual = isMixed ? readSettings([group], buildMappedConfig(file)) : active;
  const overridden = names.filter((name) => name in active && name in actual && actual[name] !== active[name]);
  const warnings = [
    overridden.length === 0
      ? []
      : `An ordinary option interferes with ${formatList(overridden)}, so the cluster runs with ${formatAssignments(actual)}. Use only the database’s settings.`,
    changes === "" ? [] : `${rule} Like the database, the simulation uses ${changes}.`,
    idle.length === 0 ? [] : `With ${formatAssignments(active)}, setting ${formatList(idle, "or")} has no effect.`,
    group.approximate?.(values, config) ?? [],
  ].flat();
  return {
    ...before,
    given: isMixed ? before.given : { ...before.given, ...wanted },
    file,
    entered: isMixed ? before.entered : { ...before.entered, ...values },
    warnings: [...before.warnings, ...warnings],
  };
}

function expandNodes(before: ExpandedSettings, preset: Preset, value: unknown): ExpandedSettings {
  if (value === undefined || before.problem !== undefined) return before;
  const placed = placeOnNodes(before.file, preset, value, before.given);
  return { ...before, ...("problem" in placed ? settingProblem(NODES.name, placed.problem, value) : placed) };
}

/** A setting that is not simulated is accepted only with the value that the simulation assumes for this cluster. */
function checkFixed(expanded: ExpandedSettings, preset: Preset, settings: object): ExpandedSettings {
  if (expanded.problem !== undefined) return expanded;
  for (const [name, value] of Object.entries(settings)) {
    const fixed = findFixed(preset.database.settings, name);
    if (fixed === undefined) continue;
    const holds = fixed.when?.(buildMappedConfig(expanded.file)) ?? true;
    const assumed = fixed.valueIn?.(buildMappedConfig(expanded.file)) ?? fixed.value;
    if (holds && hasFixedValue({ ...fixed, value: assumed }, value)) continue;
    const assumption = holds ? ` The results then assume ${name}=${assumed}.` : "";
    return { ...expanded, ...settingProblem(name, `${explainUnknownSetting(name, preset)}${assumption}`) };
  }
  return expanded;
}

function setsSize(group: SettingGroup): boolean {
  return listRows(group).some(({ options: [path] }) => path === "cluster.replicas" || path === "shards.count");
}

export function expandSettings(written: ScenarioFile): ExpandedSettings {
  const empty: ExpandedSettings = {
    file: withOption(written, "cluster.settings", undefined),
    given: {},
    entered: {},
    warnings: [],
  };
  if (written.cluster?.settings === undefined) return empty;
  const preset = findAppliedPreset(written);
  const parsed = { ...empty, ...parseSettings(written, preset) };
  if (preset === undefined) return parsed;
  const [{ groups }, settings] = [preset.database.settings, written.cluster.settings];
  const sized = expandNodes(groups.filter(setsSize).reduce(expandGroup, parsed), preset, settings[NODES.name]);
  const expanded = checkFixed(groups.filter((group) => !setsSize(group)).reduce(expandGroup, sized), preset, settings);
  const { count, machines } = expanded.file.shards ?? {};
  if (count === written.shards?.count || machines !== undefined) return expanded;
  const assumption = `The shards are placed on ${DEFAULT_SHARDS.machines} machines. Set "nodes" to your number of data nodes.`;
  return { ...expanded, warnings: [...expanded.warnings, assumption] };
}
