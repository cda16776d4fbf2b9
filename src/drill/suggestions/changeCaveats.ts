/** Finds the caveats of the database's settings that a change touches, whether by their names or by their options. */
import {
  type Caveat,
  findRow,
  listRows,
  readGroup,
  type SettingTable,
  type SettingValues,
} from "../../data/databases/settings/settingTable.ts";
import type { ClusterSetup } from "../drillTypes.ts";
import { configWithoutVectors, presetOfSetup, readEnteredSettings } from "../setupChanges.ts";
import type { ProposedChange } from "./suggestionTypes.ts";

function readValues({ groups }: SettingTable, setup: ClusterSetup): SettingValues {
  const [config, enteredValues] = [configWithoutVectors(setup), readEnteredSettings(setup)];
  return Object.fromEntries(
    groups.flatMap((group) => {
      const groupReading = readGroup(group, config, enteredValues);
      return groupReading && "values" in groupReading ? Object.entries(groupReading.values) : [];
    }),
  );
}

export function listCaveats(
  setup: ClusterSetup,
  changed: ClusterSetup,
  { settings }: ProposedChange,
): readonly Caveat[] {
  const table = presetOfSetup(setup)?.database.settings;
  if (table === undefined) return [];
  const [originalValues, changedValues] = [readValues(table, setup), readValues(table, changed)];
  const assignedRows = listRows(...table.groups).filter(({ name, optionPaths }) =>
    settings.some(({ key }) => findRow(table, key)?.name === name || optionPaths.some((path) => path === key)),
  );
  const allCaveats = assignedRows.flatMap(({ name, caveats = [] }) => {
    const value = changedValues[name];
    // No value of the setting describes this cluster, so only the caveats for every value are certain.
    if (value === undefined) return caveats.filter(({ appliesTo }) => appliesTo === undefined);
    return value === originalValues[name] ? [] : caveats.filter(({ appliesTo }) => appliesTo?.(value) ?? true);
  });
  return [...new Set(allCaveats)].map(({ text, source }) => ({ text, source }));
}
