/** The only pair of changes that is tried: a stricter write setting, and the replica that lets writes survive a failure with it. */
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { countGuaranteedCopies } from "../../../model/protocol/replication/quorumRules.ts";
import type { ClusterSetup } from "../drillTypes.ts";
import { configWithoutVectors } from "../setupChanges.ts";
import { applyChange } from "./applyChange.ts";
import { addReplicas } from "./layoutChanges.ts";
import type { ProposedChange } from "./suggestionTypes.ts";

function hasSpareReplica({ cluster }: RunConfig): boolean {
  const needed = Math.max(countGuaranteedCopies(cluster), 1 + (cluster.controller?.minFollowers ?? 0));
  return needed < cluster.replicaCount;
}

/** Undefined if the result is not a valid cluster. */
function leavesSpareReplica(setup: ClusterSetup, change: ProposedChange): boolean | undefined {
  const changed = applyChange(setup, change);
  return changed && hasSpareReplica(configWithoutVectors(changed));
}

/** At most one pair for each of `changes`. A level such as ALL has none, because it would need the new replica too. */
export function pairWithSpareReplica(
  setup: ClusterSetup,
  config: RunConfig,
  changes: readonly ProposedChange[],
): readonly ProposedChange[] {
  const [replica] = addReplicas(setup, config, 1);
  if (replica === undefined || !hasSpareReplica(config)) return [];
  return changes
    .filter((change) => leavesSpareReplica(setup, change) === false)
    .map((change) => ({
      ...change,
      ...replica,
      title: `${change.title} and add a replica`,
      detail: [`for ${config.cluster.replicaCount + 1} copies in all`, change.detail ?? []].flat().join(", "),
      settings: [...replica.settings, ...change.settings],
    }))
    .filter((pair) => leavesSpareReplica(setup, pair));
}
