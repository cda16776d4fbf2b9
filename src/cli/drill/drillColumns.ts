/** Builds the clusters that the command line asks for: every combination of the presets and the `--set` values. */
import { assertDefined } from "../../base/assert.ts";
import { formatSweptValue, type SweptSetting } from "../../data/scenarios/config/applySettings.ts";
import { withWorkloadSection } from "../../data/scenarios/config/defaults.ts";
import { checkSetup, scenarioOfSetup } from "../../drill/clusterSetup.ts";
import type { ClusterSetup } from "../../drill/drillTypes.ts";
import { nameSetup, nameSystem } from "../../drill/setupText.ts";
import { InputError } from "../exit.ts";
import { applySweptSettings } from "../experiments/parameterSweep.ts";
import { shortenOptions } from "../experiments/shortLabels.ts";
import { readScenarioFile } from "../findScenario.ts";
import type { ClusterOrigin } from "./changeFlags.ts";
import type { DrillRequest } from "./drillOptions.ts";
import { replacePreset } from "./presetOverride.ts";
import { clustersOfScenarios, type InputCluster, numberRepeatedNames } from "./scenarioClusters.ts";

type Combinations = DrillRequest["combinations"];

function readCluster(name: string | undefined): InputCluster {
  if (name === undefined) return { name: nameSetup({}), setup: {}, warnings: [] };
  const parsed = readScenarioFile(name);
  const clusters = parsed.ok ? clustersOfScenarios([{ file: parsed.value, warnings: parsed.warnings }]) : parsed;
  if (!clusters.ok) throw new InputError(`${name}: ${clusters.problem}`);
  return assertDefined(clusters.value[0], "the scenario's cluster");
}

/** `origin` names the scenario and the preset for an error message. */
function applySettings(
  setup: ClusterSetup,
  settings: readonly SweptSetting[],
  origin: readonly string[],
): Pick<InputCluster, "setup" | "warnings"> {
  const file = scenarioOfSetup(setup);
  const addsWorkload = settings.some(({ key }) => key.startsWith("workload."));
  const changed = applySweptSettings(addsWorkload ? withWorkloadSection(file) : file, settings);
  const checkResult = changed.ok ? checkSetup(changed.value) : changed;
  if (checkResult.ok) return { setup: checkResult.value, warnings: changed.ok ? changed.warnings : [] };
  const flags = settings.map(({ key, value }) => `--set ${key}=${formatSweptValue(value)}`);
  throw new InputError(`${[...origin, ...flags].join(" ")}: ${checkResult.problem}`);
}

/** Names the setup of each combination. A varying option is added unless the usual names already tell its values apart. */
function nameCombinations(setups: readonly ClusterSetup[], combinations: Combinations): readonly string[] {
  const names = setups.map(nameSystem);
  const options = shortenOptions(combinations).filter(({ key }) => {
    const withoutOption = combinations.map((settings, index) =>
      JSON.stringify([names[index], settings.filter((setting) => setting.key !== key)]),
    );
    return new Set(withoutOption).size < combinations.length;
  });
  if (options.length === 0) return setups.map(nameSetup);
  return combinations.map((settings, index) => {
    const labels = options.map(({ key, name, values, notes }) => {
      // A short value with a note is only a number, which would need a legend.
      const value =
        notes.length === 0 ? values[index] : formatSweptValue(settings.find((setting) => setting.key === key)?.value);
      return `${key === "shards.count" ? "shards" : name}=${value}`;
    });
    return [names[index], ...labels].join(", ");
  });
}

/** Throws an {@link InputError} if the scenario or any combination is invalid. */
export function buildDrillClusters({
  scenario,
  presets,
  combinations,
}: Pick<DrillRequest, "scenario" | "presets" | "combinations">): readonly (InputCluster & ClusterOrigin)[] {
  const base = readCluster(scenario);
  const hasOwnTitle = base.name !== nameSetup(base.setup) && presets.length === 0 && combinations.length === 1;
  const clusters = (presets.length === 0 ? [undefined] : presets).flatMap((preset) => {
    const start = preset === undefined ? { setup: base.setup, warnings: [] } : replacePreset(base.setup, preset);
    const origin = [scenario ?? [], preset === undefined ? [] : `--preset ${preset.name}`].flat();
    const columns = combinations.map((settings) => applySettings(start.setup, settings, origin));
    const setups = columns.map(({ setup }) => setup);
    return nameCombinations(setups, combinations).map((name, index) => ({
      name: hasOwnTitle ? base.name : name,
      setup: assertDefined(setups[index], "a setup"),
      start: start.setup,
      flags: assertDefined(combinations[index], "a combination"),
      warnings: [...base.warnings, ...start.warnings, ...assertDefined(columns[index], "a column").warnings],
    }));
  });
  return numberRepeatedNames(clusters);
}
