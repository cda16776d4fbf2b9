/** Converts between the open run's settings and a cluster description. */

import { type Address, CONTROLLER, isClient } from "../../../base/ids.ts";
import { micros, minTime, NEVER } from "../../../base/units.ts";
import { findMatchingPreset } from "../../../data/scenarios/databases/presetConfig.ts";
import { checkSetup, configOfSetup } from "../../../drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../drill/drillTypes.ts";
import { configAt, setupOfConfig } from "../../../drill/setupOfConfig.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { convertConfig } from "../../../model/protocol/config/convertClusterType.ts";
import type { ControllerConfig } from "../../../model/protocol/controller/controller.ts";
import { countNodes } from "../../../model/protocol/leaderless/standIns.ts";
import { adaptController } from "../../store/controller/adaptController.ts";
import { configForNewRun } from "../../store/membership/membershipView.ts";
import { createPatchedRun, limitNetworkToReplicas } from "../../store/runInputs.ts";
import { intention } from "../intentions/intention.ts";
import type { Turn } from "../services.ts";

/** The open run's settings at the time when a form opened. */
export interface OpenCluster {
  readonly config: RunConfig;
  readonly setup: ClusterSetup;
}

/** The settings at the playhead, for a new run. */
export async function readOpenConfig({ session, store }: Turn): Promise<RunConfig> {
  const { inputs, at } = await session.inputs();
  const state = store.getState();
  const initial = configForNewRun(state);
  // A sharded run's frames describe one shard, with its own seed and its share of the workload.
  if (inputs.config.shards !== undefined || initial === undefined || state.config === undefined)
    return configAt(inputs, at);
  // Membership changes may have changed these three since the start.
  const { replicaCount, writeQuorum, readQuorum } = state.config.cluster;
  const { config } = createPatchedRun(initial, { replicaCount });
  const { quorumsAmong: _, ...cluster } = config.cluster;
  return { ...config, cluster: { ...cluster, writeQuorum, readQuorum } };
}

function repairController(controller: ControllerConfig): ControllerConfig {
  const { pingInterval, failoverAfter, lease = NEVER } = controller;
  const shortest = minTime(failoverAfter, lease);
  return { ...controller, pingInterval: pingInterval < shortest ? pingInterval : micros(shortest / 2) };
}

/** A saved run may have leftover or contradictory settings, which the model tolerates but a scenario must not have. */
function repairConfig(saved: RunConfig): RunConfig {
  const config = adaptController(convertConfig(saved.cluster.mode, saved, []));
  const { controller } = config.cluster;
  const { overrides, ...network } = limitNetworkToReplicas(
    config.network,
    config.shards?.machines ?? countNodes(config.cluster),
  );
  const canReach = (from: Address, to: Address): boolean =>
    from !== CONTROLLER || (controller !== undefined && !isClient(to));
  return {
    ...config,
    cluster: { ...config.cluster, ...(controller && { controller: repairController(controller) }) },
    network: { ...network, overrides: overrides.filter(({ from, to }) => canReach(from, to) && canReach(to, from)) },
  };
}

/** A valid setup with the settings of `config`. It names the preset that matches, if any. */
export function describeConfig(config: RunConfig): ClusterSetup {
  const checked = checkSetup(setupOfConfig(repairConfig(config), findMatchingPreset(config)?.name));
  if (checked.ok) return checked.value;
  throw new Error(`This run’s settings do not describe a valid cluster. ${checked.problem}`);
}

/** The open run's settings, once the user's earlier actions have been applied. */
export const readOpenCluster = intention(async (turn): Promise<OpenCluster> => {
  const config = await readOpenConfig(turn);
  return { config, setup: describeConfig(config) };
});

/** The configuration of `setup`, with the seed and the dataset of the open run. */
export function configForStage(setup: ClusterSetup, current: RunConfig): RunConfig {
  const config = configOfSetup(setup, current.seed);
  return { ...config, workload: { ...config.workload, dataset: current.workload.dataset } };
}
