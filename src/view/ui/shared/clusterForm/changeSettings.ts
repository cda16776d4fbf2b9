/** Reads the fields for a database's own settings, and writes them into a setup as `cluster.settings`. */
import { deepEqual } from "../../../../base/equality.ts";
import type { Preset } from "../../../../data/databases/presets.ts";
import {
  describesExactly,
  listMappedOptions,
  listRows,
  parseSetting,
  pickChanged,
  readGroup,
  readSettings,
  type SettingGroup,
  type SettingRow,
  type SettingValues,
  spellValues,
} from "../../../../data/databases/settings/settingTable.ts";
import type { SettingValue } from "../../../../data/databases/settings/settingValues.ts";
import { readOption, withOption, withoutOptions } from "../../../../data/scenarios/config/optionPaths.ts";
import { expandSettings } from "../../../../data/scenarios/databases/databaseSettings.ts";
import { configOfSetup, scenarioOfSetup } from "../../../../drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../../drill/drillTypes.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import { fieldOfSetting } from "./clusterDraft.ts";
import type { FieldFormat, FieldReader } from "./fieldReader.ts";

export interface GroupDraft {
  readonly group: SettingGroup;
  readonly values: SettingValues;
  readonly isEdited: boolean;
}

/** Some problems complete a sentence that starts with the setting's name. */
function formatProblem(message: string): string {
  return message.replace(/^(?=[a-z])/, "This ").replace(/\.?$/, ".");
}

function createFormat(row: SettingRow): FieldFormat<SettingValue> {
  return {
    format: (value) => row.format.spell?.(value) ?? `${value}`,
    parse: (text) => {
      const parsed = parseSetting(row, text);
      return "value" in parsed ? parsed : { problem: formatProblem(parsed.problem) };
    },
  };
}

/** A setting that the others make irrelevant has no field. */
function readFields(reader: FieldReader, group: SettingGroup, previous: SettingValues): SettingValues {
  const values = { ...previous };
  for (const row of listRows(group)) {
    const value = values[row.name];
    if (value !== undefined && row.name in spellValues(group, values))
      values[row.name] = reader.read(fieldOfSetting(row.name), value, createFormat(row));
  }
  return values;
}

/**
 * Gives the settings their fields, in place of the general fields for the same options. Returns the groups to write.
 * Options that the database would not accept stay as they are until the user edits their group.
 */
export function readSettingFields(
  reader: FieldReader,
  preset: Preset | undefined,
  previous: RunConfig,
  resizedConfig: RunConfig,
  requestedValues: SettingValues,
): readonly GroupDraft[] {
  return (preset?.database.settings.groups ?? []).flatMap((group) => {
    const config = group.followsSize ? resizedConfig : previous;
    const groupResult = readGroup(group, config, requestedValues);
    if (group.formSection === undefined || groupResult === undefined || "none" in groupResult) return [];
    reader.hideOptions(listMappedOptions(group, config));
    const values = readFields(reader, group, groupResult.values);
    const isEdited = listRows(group).some(({ name }) => reader.isChanged(fieldOfSetting(name)));
    return isEdited || describesExactly(group, config) ? [{ group, values, isEdited }] : [];
  });
}

/** Replaces the groups' ordinary options by the settings that differ from the preset's. Problems go to `reader`. */
export function writeSettings(reader: FieldReader, setup: ClusterSetup, drafts: readonly GroupDraft[]): ClusterSetup {
  const config = configOfSetup(setup);
  const groups = drafts.map(({ group }) => group);
  const mappedOptions = groups.flatMap((group) => listMappedOptions(group, config));
  const baseSetup = withoutOptions(setup, [
    ...mappedOptions,
    ...listRows(...groups).flatMap(({ optionPaths }) => optionPaths),
  ]);
  const settingTexts = Object.fromEntries(
    drafts.flatMap(({ group, values }) => Object.entries(spellValues(group, values))),
  );
  const settings = pickChanged(settingTexts, readSettings(groups, configOfSetup(baseSetup)));
  const emptiedPaths = ["controller", "leaderless", "metadata", "rules", "settings"].map((name) => `cluster.${name}`);
  const fullSetup = withOption(baseSetup, "cluster.settings", settings);
  const { problem } = expandSettings(scenarioOfSetup(fullSetup));
  if (problem !== undefined) {
    const field = fieldOfSetting(String(problem.path.at(-1)));
    reader.refuse(field, field, formatProblem(problem.message));
  }
  return withoutOptions(
    fullSetup,
    emptiedPaths.filter((path) => deepEqual(readOption(fullSetup, path), {})),
  );
}
