/** Spells a change of size for a setup that has the setting `nodes`. */
import type { SweptSetting } from "../../data/scenarios/config/applySettings.ts";
import { findNodesOption, NODES, nameOption } from "../../data/scenarios/databases/nodeCount.ts";
import type { ClusterSetup } from "../drillTypes.ts";
import { configWithoutVectors, presetOfSetup } from "../setupChanges.ts";

/**
 * `settings` give the cluster `copies` copies on at least `machines` machines. With `nodes`, the default numbers of
 * shards and copies would follow, whereas existing data keeps its own.
 */
export function spellWithNodes(
  setup: ClusterSetup,
  settings: readonly SweptSetting[],
  { copies, machines }: { readonly copies: number; readonly machines: number },
): readonly SweptSetting[] {
  const [preset, explicitNodes] = [presetOfSetup(setup), setup.cluster?.settings?.[NODES.name]];
  if (preset === undefined || explicitNodes === undefined) return settings;
  const { cluster, shards } = configWithoutVectors(setup);
  const nodes = Math.max(Number(explicitNodes), machines);
  const count = shards?.count ?? 1;
  const defaultShards = preset.database.settings.countShards?.(nodes, copies);
  const wouldReshard = defaultShards !== undefined && defaultShards !== count;
  // A single shard on as many nodes as copies would become a cluster without shards, which has other clients.
  const wouldUnshard = shards?.count === 1 && nodes === copies;
  const wouldAddCopy = copies === cluster.replicaCount && copies === Number(explicitNodes) && nodes > copies;
  return [
    ...settings.filter(({ key }) => key !== findNodesOption(preset, shards !== undefined)),
    ...(nodes > Number(explicitNodes) ? [{ key: NODES.name, value: nodes }] : []),
    ...(wouldAddCopy ? [{ key: "cluster.replicas", value: copies }] : []),
    ...(wouldReshard || wouldUnshard
      ? [{ key: wouldUnshard ? "shards.count" : nameOption(preset, "shards.count"), value: count }]
      : []),
  ];
}
