/** Formats the replication mode and quorum sizes for titles and captions. */

import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { effectiveReadPolicy, replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { MODE_TITLES } from "../../store/clusterKind.ts";
import { READ_POLICY_LABELS } from "../events/commandText.ts";

/** The settings for the bar: "Quorum, W = 2 and R = 2 of 3", with the read policy when R has no effect. */
export function describeQuorumSettings(cluster: ClusterConfig): string {
  const { mode, readQuorum, replicaCount } = cluster;
  const policy = effectiveReadPolicy(cluster);
  if (hasController(cluster))
    return `${MODE_TITLES[mode]} with a controller, up to ${replicasToAcknowledge(cluster)} of ${replicaCount} in sync; reads: ${READ_POLICY_LABELS[policy]}`;
  const reads = policy === "quorum" ? "" : `; R is unused, reads: ${READ_POLICY_LABELS[policy]}`;
  return `${MODE_TITLES[mode]}, W = ${replicasToAcknowledge(cluster)} and R = ${readQuorum} of ${replicaCount}${reads}`;
}
