/** Spells a change as a complete list of `--set` flags, because the command refuses an option that is given twice. */
import { deepEqual } from "../../base/equality.ts";
import { readSettings } from "../../data/databases/settings/settingTable.ts";
import type { SweptSetting } from "../../data/scenarios/config/applySettings.ts";
import { nameOption } from "../../data/scenarios/databases/nodeCount.ts";
import { AssignmentError, findSettingName, splitKey } from "../../data/scenarios/databases/settingOverrides.ts";
import type { ClusterSetup } from "../../drill/drillTypes.ts";
import { listSetFlags } from "../../drill/explanationText.ts";
import { configWithoutVectors, presetOfSetup } from "../../drill/setupChanges.ts";
import { applyChange } from "../../drill/suggestions/applyChange.ts";
import { identifyOption } from "../experiments/parameterSweep.ts";

type Settings = readonly SweptSetting[];

/** How the command line made a cluster. */
export interface ClusterOrigin {
  /** What the scenario and `--preset` give. It may be invalid without the flags. */
  readonly start: ClusterSetup;
  readonly flags: Settings;
}

const REPLICAS_OPTION = "cluster.replicas";

function buildsSame(start: ClusterSetup, settings: Settings, wantedSetup: ClusterSetup): boolean {
  try {
    const builtSetup = applyChange(start, { settings });
    return builtSetup !== undefined && deepEqual(configWithoutVectors(builtSetup), configWithoutVectors(wantedSetup));
  } catch (error) {
    if (error instanceof AssignmentError) return false;
    throw error;
  }
}

function readValue(setup: ClusterSetup, key: string): unknown {
  return splitKey(key).reduce<unknown>((section, name) => new Map(Object.entries(section ?? {})).get(name), setup);
}

function isSection(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The assignments that turn `before` into `after`. The zones stay whole, because their names can contain spaces. */
function listDifferences(before: unknown, after: unknown, path = ""): Settings {
  if (deepEqual(before, after)) return [];
  const key = findSettingName(path) ?? path;
  const replacement = [{ key, value: after ?? null }];
  if (!isSection(after) || key !== path || path === "shards.zones" || Object.keys(after).length === 0)
    return replacement;
  const [oldValues, newValues] = [
    new Map(Object.entries(isSection(before) ? before : {})),
    new Map(Object.entries(after)),
  ];
  return [...new Set([...oldValues.keys(), ...newValues.keys()])].flatMap((name) =>
    listDifferences(oldValues.get(name), newValues.get(name), path === "" ? name : `${path}.${name}`),
  );
}

/** OpenSearch does not count the primary, so a reader cannot copy the number in `cluster.replicas`. */
function spellCopies(changed: ClusterSetup): SweptSetting | undefined {
  const preset = presetOfSetup(changed);
  if (preset === undefined) return undefined;
  const key = nameOption(preset, REPLICAS_OPTION);
  const value = readSettings(preset.database.settings.groups, configWithoutVectors(changed))[key];
  return value === undefined ? undefined : { key, value };
}

function isSameOption(setting: SweptSetting, otherSetting: SweptSetting): boolean {
  return identifyOption(setting.key) === identifyOption(otherSetting.key);
}

/** The user's flags that still hold, and then the new ones. Undefined if they would not build the changed cluster. */
export function listChangeFlags({ start, flags }: ClusterOrigin, settings: Settings): Settings | undefined {
  const setup = applyChange(start, { settings: flags });
  const changed = setup && applyChange(setup, { settings });
  if (setup === undefined || changed === undefined) return undefined;
  const isExact = (list: Settings): boolean =>
    new Set(list.map(({ key }) => identifyOption(key))).size === list.length && buildsSame(start, list, changed);
  const keptFlags = flags.filter(({ key }) => deepEqual(readValue(setup, key), readValue(changed, key)));
  // A change can replace only a part of what a flag sets. The differences then include the rest.
  const complete = [settings, listDifferences(start, changed)]
    .map((added) => [
      ...keptFlags,
      ...added.filter((setting) => !keptFlags.some((flag) => isSameOption(flag, setting))),
    ])
    .find(isExact);
  if (complete === undefined) return undefined;

  return complete.slice(keptFlags.length).reduce<Settings>((list, added) => {
    const otherSettings = list.filter((setting) => setting !== added);
    if (buildsSame(setup, [added], setup) && isExact(otherSettings)) return otherSettings;
    const replicasSetting = added.key === REPLICAS_OPTION ? spellCopies(changed) : undefined;
    const respelledList = replicasSetting && list.with(list.indexOf(added), replicasSetting);
    return respelledList && isExact(respelledList) ? respelledList : list;
  }, complete);
}

/** A lead-in, and then one entry for each flag. Empty if there is nothing to test. */
export function describeTest(subject: string, origin: ClusterOrigin, settings: Settings): readonly string[] {
  const flags = settings.length === 0 ? undefined : listChangeFlags(origin, settings);
  if (flags === undefined) return [];
  const leadIn =
    origin.flags.length === 0 ? `Test ${subject} with` : `To test ${subject}, replace your --set flags with`;
  return [leadIn, ...listSetFlags(flags)];
}
