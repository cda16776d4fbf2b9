/** Gives a configuration the replication settings of the database or mode that the form has selected. */

import { pickHardware } from "../../../../data/scenarios/databases/presetConfig.ts";
import { mode as modeCodec } from "../../../../data/scenarios/parsing/valueCodecs.ts";
import { configOfSetup } from "../../../../drill/clusterSetup.ts";
import { hasController, hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, RunConfig } from "../../../../model/protocol/config/config.ts";
import {
  convertConfig,
  removeController,
  removeStandIns,
} from "../../../../model/protocol/config/convertClusterType.ts";
import { moveController } from "../../../store/controller/controllerPlacements.ts";
import { addController } from "../../../store/controller/failoverConversion.ts";
import { type ClusterDraft, isPlainMode, isSameDatabase } from "./clusterDraft.ts";

export type SystemChoice = Pick<ClusterDraft, "system" | "failover">;

/** The configuration that a scenario gets if it names only the system and the replica count. */
export function buildSystemDefaults(
  { system, failover }: SystemChoice,
  replicas?: number,
  isSharded = true,
): RunConfig {
  const shards = isSharded ? {} : undefined;
  if (!isPlainMode(system)) return configOfSetup({ cluster: { preset: system, replicas }, shards });
  const controller = failover === "controller" && hasLeader({ mode: system }) ? {} : undefined;
  return configOfSetup({ cluster: { mode: modeCodec.write(system), replicas, controller }, shards });
}

/** Replaces all replication settings. The hardware, the index, the regions and a chosen place of the controller stay. */
function replaceReplication(config: RunConfig, from: SystemChoice, to: SystemChoice): RunConfig {
  const { replicaCount, regions } = config.cluster;
  const { controller, ...defaults } = buildSystemDefaults(to, replicaCount).cluster;
  const { region, members } = config.cluster.controller ?? {};
  const isPlaced = region !== undefined || members !== buildSystemDefaults(from).cluster.controller?.members;
  const cluster: ClusterConfig = {
    ...defaults,
    ...pickHardware(config.cluster),
    regions,
    ...(controller && { controller: isPlaced ? moveController(controller, { region, members }) : controller }),
  };
  const base = removeStandIns(config);
  return { ...(controller === undefined ? removeController(base) : base), cluster };
}

/** Between two plain modes, or two presets of one database, the settings that both support stay. */
export function changeSystem(config: RunConfig, from: SystemChoice, to: SystemChoice): RunConfig {
  if (!isPlainMode(from.system) || !isPlainMode(to.system)) {
    if (from.system === to.system) return config;
    if (isSameDatabase(from.system, to.system)) {
      const { mode, writeQuorum } = buildSystemDefaults(to, config.cluster.replicaCount).cluster;
      return { ...config, cluster: { ...config.cluster, mode, writeQuorum } };
    }
    const replacedConfig = replaceReplication(config, from, to);
    return convertConfig(replacedConfig.cluster.mode, replacedConfig, []);
  }
  const convertedConfig = convertConfig(to.system, config, []);
  if (!hasLeader(convertedConfig.cluster)) return convertedConfig;
  if (to.failover === "election") return removeController(convertedConfig);
  return hasController(convertedConfig.cluster) ? convertedConfig : addController(convertedConfig);
}
