// A database's setting has the same effect under each of its names, in a file and with `--set`.
import { expect, it } from "vitest";
import { PRESETS, type PresetName } from "../../../../src/data/databases/presets.ts";
import { listRows, readSettings } from "../../../../src/data/databases/settings/settingTable.ts";
import { applySettings } from "../../../../src/data/scenarios/config/applySettings.ts";
import { expandSettings } from "../../../../src/data/scenarios/databases/databaseSettings.ts";
import { configOfSetup, scenarioOfSetup } from "../../../../src/drill/clusterSetup.ts";

function expand(preset: PresetName, key: string, value: unknown) {
  const applied = applySettings(scenarioOfSetup({ cluster: { preset } }), [{ key, value }]);
  if (!applied.ok) throw new Error(applied.problem);
  expect(applied.value.cluster?.settings).toEqual({ [key]: value });
  return expandSettings(applied.value);
}

it.each(PRESETS)("accepts every name of every setting of $name", ({ name: preset, database }) => {
  const { groups, fixed = [], section = "" } = database.settings;
  const values = readSettings(groups, configOfSetup({ cluster: { preset }, shards: { count: 2, machines: 3 } }));
  const rows = listRows(...groups).map((row) => ({ ...row, value: values[row.name] ?? row.default }));
  for (const { name, prefix = "", otherNames = [], value } of [...rows, ...fixed]) {
    const prefixed = (section + prefix).split(".").map((_, at, parts) => parts.slice(at).join(".") + name);
    for (const key of [...prefixed, ...otherNames, `--${name}`])
      expect(expand(preset, key, value), key).toEqual(expand(preset, name, value));
  }
});

it.each<[PresetName, string]>([
  ["mongodb", "writeConcern.j"],
  ["patroni", "postgresql.parameters.synchronous_commit"],
])("accepts only the simulated value of %s's %s", (preset, key) => {
  expect(expand(preset, key, true).problem).toBeUndefined();
  expect(() => expand(preset, key, false)).toThrow("is not simulated");
});

it("refuses a fixed setting with another setting's prefix", () => {
  expect(() => expand("mongodb", "settings.j", true)).toThrow("Remove this setting");
});
