/** Expands `cluster.settings`, which has a database's settings under their own names, into ordinary options. */

import { assertDefined } from "../../../base/assert.ts";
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
  readonly explicitValues: SettingValues;
  /** The values in effect, after the database's corrections, for each group that no ordinary option interferes with. */
  readonly effectiveValues: SettingValues;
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
): Pick<ExpandedSettings, "explicitValues"> | { readonly problem: ScenarioProblem } {
  const explicitValues: Record<string, SettingValue> = {};
  for (const [name, value] of Object.entries(file.cluster?.settings ?? {})) {
    if (preset === undefined && file.cluster?.preset !== undefined)
      return settingProblem(name, 'needs the protocol of the preset. Remove "mode" and "controller", or this setting.');
    if (preset && (name === NODES.name || findFixed(preset.database.settings, name))) continue;
    const row = preset && findRow(preset.database.settings, name);
    if (row === undefined) return settingProblem(name, explainUnknownSetting(name, preset));
    if (row.name in explicitValues) {
      const precedence = row.inverse ? ` ${row.inverse.precedence}` : "";
      return settingProblem(name, `sets "${row.name}" for the second time. Keep only one name.${precedence}`);
    }
    const conflictingOption = row.optionPaths.find((path) => readOption(file, path) !== undefined);
    if (conflictingOption !== undefined)
      return settingProblem(name, `sets "${conflictingOption}", which is also given. Keep only one of them.`);
    const parsed = parseSetting(row, value);
    if ("problem" in parsed) return settingProblem(name, parsed.problem, value);
    explicitValues[row.name] = parsed.value;
  }
  return { explicitValues };
}

function buildMappedConfig(sourceFile: ScenarioFile): MappedConfig {
  const file = expandPreset(sourceFile);
  return { cluster: buildCluster(file), shards: file.shards && buildShardsConfig(file.shards) };
}

/** A setting that the scenario omits keeps the value that the preset and the ordinary options give it. */
function completeValues(group: SettingGroup, config: MappedConfig, explicitValues: SettingValues): SettingValues {
  const groupReading = group.read(config);
  const current = groupReading && "values" in groupReading ? groupReading.values : {};
  return Object.fromEntries(
    listRows(group).map((row) => [
      row.name,
      assertDefined(explicitValues[row.name] ?? current[row.name] ?? row.default, row.name),
    ]),
  );
}

/** The scenario's own options take precedence over those that are derived from another setting. */
function addOption(file: ScenarioFile, [path, value]: readonly [string, unknown]): ScenarioFile {
  if (readOption(file, path) !== undefined) return file;
  return withOption(path.startsWith("workload.") ? withWorkloadSection(file) : file, path, value);
}

function expandGroup(previous: ExpandedSettings, group: SettingGroup): ExpandedSettings {
  const names = Object.keys(group.settings).filter((name) => name in previous.explicitValues);
  const lastName = names.at(-1);
  if (lastName === undefined || previous.problem !== undefined) return previous;
  const config = buildMappedConfig(previous.file);
  const target = completeValues(group, config, previous.explicitValues);
  // A correction could not change an ordinary option. Such a cluster gets the warning for ordinary options instead.
  const isMixed = listRows(group).some(({ optionPaths }) =>
    optionPaths.some((path) => readOption(previous.file, path) !== undefined),
  );
  const { values, rule } = (isMixed ? undefined : group.correct?.(target, config)) ?? {
    values: target,
    rule: "",
  };
  const refusal = group.check?.(values, config);
  if (refusal !== undefined) return { ...previous, ...settingProblem(lastName, refusal) };

  const file = Object.entries(group.write(values, config)).reduce(addOption, previous.file);
  const active = spellValues(group, values);
  const changes = formatAssignments(pickChanged(active, spellValues(group, target)));
  const unused = names.filter((name) => !(name in active) && values[name] !== group.settings[name]?.default);
  const actual = isMixed ? readSettings([group], buildMappedConfig(file)) : active;
  const overridden = names.filter((name) => name in active && name in actual && actual[name] !== active[name]);
  const warnings = [
    overridden.length === 0
      ? []
      : `An ordinary option interferes with ${formatList(overridden)}, so the cluster runs with ${formatAssignments(actual)}. Use only the database’s settings.`,
    changes === "" ? [] : `${rule} Like the database, the simulation uses ${changes}.`,
    unused.length === 0 ? [] : `With ${formatAssignments(active)}, setting ${formatList(unused, "or")} has no effect.`,
    group.approximate?.(values, config) ?? [],
  ].flat();
  return {
    ...previous,
    explicitValues: isMixed ? previous.explicitValues : { ...previous.explicitValues, ...target },
    file,
    effectiveValues: isMixed ? previous.effectiveValues : { ...previous.effectiveValues, ...values },
    warnings: [...previous.warnings, ...warnings],
  };
}

function expandNodes(previous: ExpandedSettings, preset: Preset, value: unknown): ExpandedSettings {
  if (value === undefined || previous.problem !== undefined) return previous;
  const placement = placeOnNodes(previous.file, preset, value, previous.explicitValues);
  return {
    ...previous,
    ...("problem" in placement ? settingProblem(NODES.name, placement.problem, value) : placement),
  };
}

/** A setting that is not simulated is accepted only with the value that the simulation assumes for this cluster. */
function checkFixed(expansion: ExpandedSettings, preset: Preset, settings: object): ExpandedSettings {
  if (expansion.problem !== undefined) return expansion;
  for (const [name, value] of Object.entries(settings)) {
    const fixedSetting = findFixed(preset.database.settings, name);
    if (fixedSetting === undefined) continue;
    const isApplicable = fixedSetting.appliesIf?.(buildMappedConfig(expansion.file)) ?? true;
    const assumedValue = fixedSetting.valueIn?.(buildMappedConfig(expansion.file)) ?? fixedSetting.value;
    if (isApplicable && hasFixedValue({ ...fixedSetting, value: assumedValue }, value)) continue;
    const assumption = isApplicable ? ` The results then assume ${name}=${assumedValue}.` : "";
    return { ...expansion, ...settingProblem(name, `${explainUnknownSetting(name, preset)}${assumption}`) };
  }
  return expansion;
}

function setsSize(group: SettingGroup): boolean {
  return listRows(group).some(({ optionPaths: [path] }) => path === "cluster.replicas" || path === "shards.count");
}

export function expandSettings(sourceFile: ScenarioFile): ExpandedSettings {
  const empty: ExpandedSettings = {
    file: withOption(sourceFile, "cluster.settings", undefined),
    explicitValues: {},
    effectiveValues: {},
    warnings: [],
  };
  if (sourceFile.cluster?.settings === undefined) return empty;
  const preset = findAppliedPreset(sourceFile);
  const parsed = { ...empty, ...parseSettings(sourceFile, preset) };
  if (preset === undefined) return parsed;
  const [{ groups }, settings] = [preset.database.settings, sourceFile.cluster.settings];
  const resized = expandNodes(groups.filter(setsSize).reduce(expandGroup, parsed), preset, settings[NODES.name]);
  const expansion = checkFixed(
    groups.filter((group) => !setsSize(group)).reduce(expandGroup, resized),
    preset,
    settings,
  );
  const { count, machines } = expansion.file.shards ?? {};
  if (count === sourceFile.shards?.count || machines !== undefined) return expansion;
  const assumption = `The shards are placed on ${DEFAULT_SHARDS.machines} machines. Set "nodes" to your number of data nodes.`;
  return { ...expansion, warnings: [...expansion.warnings, assumption] };
}
