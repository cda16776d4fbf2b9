/** Names and describes the clusters of a drill. */
import { capitalize, plural } from "../../base/formatText.ts";
import { hasController } from "../../model/protocol/clusterTraits.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import { waitsForW } from "../../model/protocol/effectiveConfig.ts";
import { type Preset, presetNamed } from "../databases/presets.ts";
import { findMatchingPreset } from "../scenarios/presetConfig.ts";
import { warnAboutPreset } from "../scenarios/presetOptions.ts";
import { configOfSetup, scenarioOfSetup } from "./clusterSetup.ts";
import { listZoneNames } from "./drillPlan.ts";
import type { ClusterSetup, DrillCluster } from "./drillTypes.ts";

function configWithoutWorkload({ cluster, shards }: ClusterSetup): RunConfig {
  return configOfSetup({ cluster, shards });
}

/** The preset that the setup names, even if it overrides some options, or else the preset that has its settings. */
export function presetOfSetup(setup: ClusterSetup): Preset | undefined {
  const name = setup.cluster?.preset;
  // A setup that overrides its preset's protocol takes only the replica count from the preset.
  const applies = name !== undefined && warnAboutPreset(scenarioOfSetup(setup)).length === 0;
  return applies ? presetNamed(name) : findMatchingPreset(configWithoutWorkload(setup));
}

/** True if the setup starts from a preset, but changes its replication settings or timeouts. */
export function modifiesPreset(setup: ClusterSetup): boolean {
  return presetOfSetup(setup) !== findMatchingPreset(configWithoutWorkload(setup));
}

export function nameSetup(setup: ClusterSetup): string {
  const preset = presetOfSetup(setup);
  if (preset !== undefined) return modifiesPreset(setup) ? `${preset.title}, modified` : preset.title;
  const { cluster } = configWithoutWorkload(setup);
  const mode = `${capitalize(cluster.mode)}${hasController(cluster) ? " with a controller" : ""}`;
  return waitsForW(cluster) ? `${mode}, W = ${cluster.writeQuorum}` : mode;
}

/** Such as "3 shards with 2 replicas each, on 4 machines in 2 zones". */
export function describeSetupSize(setup: ClusterSetup): string {
  const config = configWithoutWorkload(setup);
  const { cluster, shards } = config;
  const zoneCount = listZoneNames(config).length;
  const isPartly =
    shards === undefined && cluster.regions.flatMap(({ replicas }) => replicas).length < cluster.replicaCount;
  const zones = zoneCount === 0 ? "" : `${isPartly ? ", some of them" : ""} in ${plural(zoneCount, "zone")}`;
  const replicas = plural(cluster.replicaCount, "replica");
  if (shards === undefined) return `${replicas}${zones}, no shards`;
  return `${plural(shards.count, "shard")} with ${replicas}${shards.count === 1 ? "" : " each"}, on ${plural(shards.machines, "machine")}${zones}`;
}

/** Returns `wanted`, with a number added if that name is taken. */
export function chooseDistinctName(wanted: string, taken: readonly string[]): string {
  let name = wanted;
  for (let number = 2; taken.includes(name); number += 1) name = `${wanted} (${number})`;
  return name;
}

/** Gives each setup its default name, with a number if several would have the same. */
export function nameClusters(setups: readonly ClusterSetup[]): readonly DrillCluster[] {
  const named = setups.map((setup) => ({ name: nameSetup(setup), setup }));
  return named.map((cluster) => {
    const namesakes = named.filter(({ name }) => name === cluster.name);
    return namesakes.length === 1
      ? cluster
      : { ...cluster, name: `${cluster.name} (${namesakes.indexOf(cluster) + 1})` };
  });
}
