/** Names and describes the clusters of a drill. */

import { capitalize, plural } from "../base/formatText.ts";
import { listSettings } from "../data/databases/equivalentSettings.ts";
import { countNodes } from "../data/scenarios/databases/nodeCount.ts";
import { hasController } from "../model/protocol/config/clusterTraits.ts";
import { usesWriteQuorum } from "../model/protocol/config/effectiveConfig.ts";
import type { ClusterSetup, DrillCluster } from "./drillTypes.ts";
import { listZoneNames } from "./faultTargets.ts";
import { configWithoutVectors, findChanges, formatChanges, presetOfSetup } from "./setupChanges.ts";

/** A column's notes list all changes, so its name has them only if they are short. */
const MAX_CHANGES_IN_NAME_LENGTH = 36;

/** The name of the setup's database or mode. */
export function nameSystem(setup: ClusterSetup): string {
  const preset = presetOfSetup(setup);
  if (preset !== undefined) return preset.title;
  const { cluster } = configWithoutVectors(setup);
  const mode = `${capitalize(cluster.mode)}${hasController(cluster) ? " with a controller" : ""}`;
  return usesWriteQuorum(cluster) ? `${mode}, W = ${cluster.writeQuorum}` : mode;
}

/** Such as "PostgreSQL with Patroni, ttl=40". The network, the workload and the controller's zone are not in the name. */
export function nameSetup(setup: ClusterSetup): string {
  const options = Object.entries(findChanges(setup)).filter(([name]) => !/^(network|workload)\.|\.region$/.test(name));
  const preset = presetOfSetup(setup);
  if (options.length === 0 || preset === undefined) return nameSystem(setup);
  const changes = formatChanges(Object.fromEntries(options), preset);
  return `${nameSystem(setup)}, ${changes.length > MAX_CHANGES_IN_NAME_LENGTH ? "modified" : changes}`;
}

/** Such as "4 nodes in 2 zones, 3 shards with 2 copies each". */
export function describeSetupSize(setup: ClusterSetup): string {
  const config = configWithoutVectors(setup);
  const { cluster, shards } = config;
  const zoneCount = listZoneNames(config).length;
  // Released reports have this wording, and such a cluster has no nodes besides its replicas.
  if (shards === undefined && zoneCount === 0 && !hasController(cluster) && presetOfSetup(setup) === undefined)
    return `${plural(cluster.replicaCount, "replica")}, no shards`;
  const [nodes, shardCount] = [countNodes(config), shards?.count ?? 1];
  const isPartlyZoned = shards === undefined && cluster.regions.flatMap(({ replicas }) => replicas).length < nodes;
  const zones = zoneCount === 0 ? "" : `${isPartlyZoned ? ", some of them" : ""} in ${plural(zoneCount, "zone")}`;
  const replicasText = plural(cluster.replicaCount, "copy", "copies");
  const data = shardCount === 1 ? `${replicasText} of the data` : `${shardCount} shards with ${replicasText} each`;
  const hasOneShard = shardCount === 1 && (shards ?? presetOfSetup(setup)?.database.settings.countShards) !== undefined;
  return `${plural(nodes, "node")}${zones}, ${hasOneShard ? `1 shard with ${replicasText}` : data}`;
}

/** Returns `preferredName`, with a number added if that name is taken. */
export function chooseDistinctName(preferredName: string, usedNames: readonly string[]): string {
  let name = preferredName;
  for (let suffix = 2; usedNames.includes(name); suffix += 1) name = `${preferredName} (${suffix})`;
  return name;
}

/** Gives each setup its default name, with a number if several would have the same. */
export function nameClusters(setups: readonly ClusterSetup[]): readonly DrillCluster[] {
  const namedSetups = setups.map((setup) => ({ name: nameSetup(setup), setup }));
  return namedSetups.map((cluster) => {
    const namesakes = namedSetups.filter(({ name }) => name === cluster.name);
    return namesakes.length === 1
      ? cluster
      : { ...cluster, name: `${cluster.name} (${namesakes.indexOf(cluster) + 1})` };
  });
}

/** What the simulation takes for granted, although the real database does not do it by itself. */
export function listSetupAssumptions(setup: ClusterSetup): readonly string[] {
  const config = configWithoutVectors(setup);
  if (config.shards === undefined || config.cluster.replicaCount === 1 || listZoneNames(config).length < 2) return [];
  const preset = presetOfSetup(setup);
  const [, placement] = (preset ? listSettings(preset.database, config) : []).find(([name]) => name === "Zones") ?? [];
  const advice = placement?.kind === "setting" ? `That needs ${placement.text}.` : placement?.text;
  return [["Each shard’s replicas are assumed to be spread over the zones.", advice ?? []].flat().join(" ")];
}
