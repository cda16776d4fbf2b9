/** The only pair of changes that is tried: a stricter write setting, and the replicas that let writes survive a failure with it. */

import { mayLoseWrites } from "../../data/comparison/dataLossRisk.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { countGuaranteedCopies } from "../../model/protocol/replication/quorumSizes.ts";
import type { ClusterSetup } from "../drillTypes.ts";
import { configWithoutVectors } from "../setupChanges.ts";
import { applyChange } from "./applyChange.ts";
import { addReplicas } from "./layoutChanges.ts";
import type { ProposedChange } from "./suggestionTypes.ts";

function hasSpareReplica({ cluster }: RunConfig): boolean {
  const requiredReplicas = Math.max(countGuaranteedCopies(cluster), 1 + (cluster.controller?.minFollowers ?? 0));
  return requiredReplicas < cluster.replicaCount;
}

/** Undefined if the result is not a valid cluster. */
function leavesSpareReplica(setup: ClusterSetup, change: ProposedChange): boolean | undefined {
  const changed = applyChange(setup, change);
  return changed && hasSpareReplica(configWithoutVectors(changed));
}

function combine(setting: ProposedChange, replicas: ProposedChange, total: number): ProposedChange {
  return {
    ...setting,
    ...replicas,
    title: `${setting.title} and ${replicas.title.toLowerCase()}`,
    detail: [`for ${total} copies in all`, setting.detail ?? []].flat().join(", "),
    settings: [...replicas.settings, ...setting.settings],
  };
}

function keepsWritesInIsolation(setup: ClusterSetup | undefined): boolean {
  return setup !== undefined && !mayLoseWrites(configWithoutVectors(setup).cluster, "isolation");
}

type SettingLister = (setup: ClusterSetup) => readonly ProposedChange[];

/** The fewest copies with which every write can reach two of them, although one has failed. */
const SAFE_COPIES = 3;

/** More copies alone leave, or bring, the risk of a failover that loses writes. */
function replicateSafely(
  setup: ClusterSetup,
  config: RunConfig,
  listSettings: SettingLister,
): readonly ProposedChange[] {
  const { replicaCount } = config.cluster;
  if (replicaCount >= SAFE_COPIES) return [];
  return addReplicas(setup, config, SAFE_COPIES - replicaCount).flatMap((replicas) => {
    const grownSetup = applyChange(setup, replicas);
    if (grownSetup === undefined || keepsWritesInIsolation(grownSetup)) return [];
    return listSettings(grownSetup)
      .filter((setting) => keepsWritesInIsolation(applyChange(grownSetup, setting)))
      .map((setting) => ({
        ...combine(setting, replicas, SAFE_COPIES),
        // With two copies the setting also works alone, so the pair is suggested only where it does better.
        ...(replicaCount > 1 && { family: setting.title }),
      }));
  });
}

function restoreSpareReplica(
  setup: ClusterSetup,
  config: RunConfig,
  listSettings: SettingLister,
): readonly ProposedChange[] {
  const [replica] = addReplicas(setup, config, 1);
  if (replica === undefined || !hasSpareReplica(config)) return [];
  return listSettings(setup)
    .filter((setting) => leavesSpareReplica(setup, setting) === false)
    .map((setting) => combine(setting, replica, config.cluster.replicaCount + 1));
}

/** A pair can appear twice. A level such as ALL has no pair, because it would need the new replicas too. */
export function pairWithSpareReplica(
  setup: ClusterSetup,
  config: RunConfig,
  listSettings: SettingLister,
): readonly ProposedChange[] {
  return [restoreSpareReplica, replicateSafely]
    .flatMap((listPairs) => listPairs(setup, config, listSettings))
    .filter((pair) => leavesSpareReplica(setup, pair));
}
