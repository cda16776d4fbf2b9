/** Predicts which replicas will coordinate a client's writes. A quorum that only other replicas have does not help it. */
import type { ReplicaId } from "../../../base/ids.ts";
import { hasLeader } from "../config/clusterTraits.ts";
import type { ClusterConfig } from "../config/config.ts";
import { metadataOf, rotatesAllRequests } from "../config/effectiveConfig.ts";
import { findQuorumRegion } from "../replication/quorumRules.ts";

/**
 * A client leaves a silent coordinator, or one without the metadata's leader, but not one that merely lacks a quorum.
 * `available` has the running replicas that the client reaches, in the order of their ids.
 */
export function filterCoordinators<Replica>(
  config: ClusterConfig,
  { homeReplica, believedLeader }: { readonly homeReplica: ReplicaId; readonly believedLeader?: ReplicaId },
  available: readonly Replica[],
  idOf: (replica: Replica) => ReplicaId,
): readonly Replica[] {
  if (hasLeader(config) || metadataOf(config) !== undefined || believedLeader === undefined) return available;
  if (!rotatesAllRequests(config)) {
    const next = available.find((replica) => idOf(replica) >= believedLeader);
    return next === undefined ? available.slice(0, 1) : [next];
  }
  const region = findQuorumRegion(config, homeReplica);
  const local = available.filter((replica) => region?.replicas.includes(idOf(replica)));
  return local.length > 0 ? local : available;
}
