/** Lets `--set` take a database's own settings, and override a scenario in whichever spelling the scenario uses. */

import { MAX_REPLICAS } from "../../../base/ids.ts";
import { presetNamed } from "../../databases/presets.ts";
import { findRow, type SettingRow, spellValues } from "../../databases/settings/settingTable.ts";
import { withWorkloadSection } from "../config/defaults.ts";
import { readOption, withOption, withoutOptions } from "../config/optionPaths.ts";
import { integerWithin } from "../parsing/validators.ts";
import type { ScenarioFile } from "../schema.ts";
import { expandSettings } from "./databaseSettings.ts";
import { yieldNodeCount } from "./nodeCount.ts";
import { presetName } from "./presetName.ts";
import { isSettingName } from "./settingNames.ts";

/** An assignment does not fit the scenario. The message starts with the assignment's key. */
export class AssignmentError extends Error {}

const SETTINGS_PATH = "cluster.settings";

/** The database setting that a `--set` key names, as in `ttl` or `cluster.settings.ttl`. */
export function findSettingName(key: string): string | undefined {
  if (key.startsWith(`${SETTINGS_PATH}.`)) return key.slice(SETTINGS_PATH.length + 1);
  return isSettingName(key) ? key : undefined;
}

/** The name of a database setting stays whole, because it can contain dots. */
export function splitKey(key: string): readonly string[] {
  const name = findSettingName(key);
  return name === undefined ? key.split(".") : [...SETTINGS_PATH.split("."), name];
}

function overlaps(path: string, otherPath: string): boolean {
  return `${path}.`.startsWith(`${otherPath}.`) || `${otherPath}.`.startsWith(`${path}.`);
}

/** Rewrites what the flags set under another name, so that only flags can still conflict with each other. */
export function yieldToFlags(sourceFile: ScenarioFile, flags: ReadonlyMap<string, unknown>): ScenarioFile {
  const preset = presetName.safeParse(flags.get("cluster.preset") ?? sourceFile.cluster?.preset).data;
  if (preset === undefined) return sourceFile;
  const file = yieldNodeCount(sourceFile, presetNamed(preset), flags);
  const { database, selectedBy = {} } = presetNamed(preset);
  const rowOf = (name: string): SettingRow | undefined => findRow(database.settings, name);
  const keys = [...flags.keys()];
  const names = [...keys.flatMap((key) => findSettingName(key) ?? []), ...Object.keys(flags.get(SETTINGS_PATH) ?? {})];
  const flaggedRows = names.flatMap((name) => rowOf(name) ?? []);
  const fileSettings = Object.entries(file.cluster?.settings ?? {});
  const isDisplaced = ({ optionPaths }: SettingRow): boolean =>
    optionPaths.some((path) => keys.some((key) => overlaps(key, path)));
  const fileRows = fileSettings.flatMap(([name]) => rowOf(name) ?? []);
  const displacedRows = fileRows.filter(isDisplaced);
  const replacedNames = [
    ...flaggedRows.map(({ name }) => name),
    ...(flags.has("cluster.preset") ? Object.keys(selectedBy) : []),
  ];
  // A setting that depends on a displaced one keeps its value, even if the scenario only implies that value.
  const { explicitValues } = expandSettings(file);
  const impliedSettings = database.settings.groups
    .flatMap((group) => Object.entries(spellValues(group, explicitValues)))
    .filter(([name]) => displacedRows.some((row) => row.name === rowOf(name)?.dependsOn))
    .filter(([name]) => fileRows.every((row) => row.name !== name));
  const keptSettings = [...impliedSettings, ...fileSettings].filter(([name]) => {
    const row = rowOf(name);
    return row === undefined || !(isDisplaced(row) || replacedNames.includes(row.name));
  });
  // A flag may change only a part of what a setting stands for, so the setting leaves its options behind.
  const replicas = integerWithin(1, MAX_REPLICAS).safeParse(flags.get("cluster.replicas")).data;
  // A level such as "majority" must be expanded at the new size.
  const resizedSettings = expandSettings(replicas ? withOption(file, "cluster.replicas", replicas) : file);
  const expandedFile = (resizedSettings.problem === undefined ? resizedSettings : expandSettings(file)).file;
  const plainCount = keys.find(
    (key) =>
      rowOf(findSettingName(key) ?? "")?.optionPaths.includes("cluster.regions") && typeof flags.get(key) === "number",
  );
  if (plainCount !== undefined && expandedFile.cluster?.regions?.length)
    throw new AssignmentError(
      `${plainCount}: one number would remove the scenario's regions. Give one for each, as in {'east': 3, 'west': 3}.`,
    );
  const withRates = expandedFile.workload ? withWorkloadSection(file) : file;
  const rewritten = displacedRows
    .flatMap(({ optionPaths }) => optionPaths)
    .reduce((updated, path) => withOption(updated, path, readOption(expandedFile, path)), withRates);
  return withoutOptions(
    withOption(rewritten, SETTINGS_PATH, keptSettings.length === 0 ? undefined : Object.fromEntries(keptSettings)),
    flaggedRows.flatMap(({ optionPaths }) => optionPaths),
  );
}
