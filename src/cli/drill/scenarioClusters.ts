/** Takes the clusters of a drill from scenario files. The command and the library share it. */
import { assertDefined } from "../../base/assert.ts";
import { formatList } from "../../base/formatText.ts";
import type { ScenarioResult } from "../../data/scenarios/scenario.ts";
import type { ScenarioFile } from "../../data/scenarios/schema.ts";
import { checkSetup } from "../../drill/clusterSetup.ts";
import type { DrillCluster } from "../../drill/drillTypes.ts";
import { chooseDistinctName, nameClusters } from "../../drill/setupText.ts";

/** Each cluster takes seconds or minutes, so a mistyped sweep must not start hundreds of them. */
export const MAX_CLUSTERS = 12;

export interface InputCluster extends DrillCluster {
  /** Warnings about how the input was read. The plan adds those about the settings. */
  readonly warnings: readonly string[];
}

/** A checked scenario, with the warnings about its text. */
export interface InputFile {
  readonly file: ScenarioFile;
  readonly warnings: readonly string[];
}

function describeIgnoredSections(file: ScenarioFile): readonly string[] {
  const ignoredSections = (["actions", "expect", "require"] as const).filter((name) => (file[name]?.length ?? 0) > 0);
  if (ignoredSections.length === 0) return [];
  const names = formatList(ignoredSections.map((name) => `"${name}"`));
  return [
    `The drill runs its own failures, and ignores the scenario's ${names}. Use "sim" to run the scenario itself.`,
  ];
}

/** Adds a number to every name that an earlier cluster already has. */
export function numberRepeatedNames<Cluster extends InputCluster>(clusters: readonly Cluster[]): readonly Cluster[] {
  const usedNames: string[] = [];
  return clusters.map((cluster) => {
    const name = chooseDistinctName(cluster.name, usedNames);
    usedNames.push(name);
    return { ...cluster, name };
  });
}

/** One cluster for each file, named after its title or else its settings. */
export function clustersOfScenarios(inputs: readonly InputFile[]): ScenarioResult<readonly InputCluster[]> {
  const setups = inputs.map(({ file }) => checkSetup(file));
  const invalid = setups.find((setup) => !setup.ok);
  if (invalid !== undefined) return invalid;
  const namedClusters = nameClusters(setups.flatMap((setup) => (setup.ok ? [setup.value] : [])));
  const clusters = namedClusters.map(({ name, setup }, index) => {
    const { file, warnings } = assertDefined(inputs[index], "a scenario");
    return { name: file.title?.trim() || name, setup, warnings: [...warnings, ...describeIgnoredSections(file)] };
  });
  return { ok: true, value: numberRepeatedNames(clusters) };
}
