/** Finds the voters that can reach each other, which is the input to the quorum rules. */
import type { ReplicaId } from "../../base/ids.ts";
import { isDisconnected } from "../network/network.ts";
import type { QuorumHealth } from "../protocol/healing.ts";
import { countRequiredReplicas } from "../protocol/quorumRules.ts";
import { committedMembers } from "./membership.ts";
import type { ClusterView } from "./observer.ts";

/** The replicas that are up and not paused. */
export function listRunningReplicas({ members }: ClusterView): readonly ReplicaId[] {
  return members.filter(({ alive, conditions }) => alive && !conditions.paused).map(({ id }) => id);
}

/** Those of `replicas` whose links to and from the replica `from` both work. A replica always reaches itself. */
export function filterReachable(
  { network }: ClusterView,
  from: ReplicaId,
  replicas: readonly ReplicaId[],
): readonly ReplicaId[] {
  return replicas.filter(
    (id) => id === from || !(isDisconnected(network, from, id) || isDisconnected(network, id, from)),
  );
}

interface VoterReach {
  readonly id: ReplicaId;
  readonly reachable: readonly ReplicaId[];
}

/** Each running voter with the running voters that it reaches, as if the `stopped` replicas were down. */
export function listVoterReach(cluster: ClusterView, stopped: readonly ReplicaId[] = []): readonly VoterReach[] {
  const { voters } = committedMembers(cluster);
  const running = listRunningReplicas(cluster).filter((id) => voters.includes(id) && !stopped.includes(id));
  return running.map((id) => ({ id, reachable: filterReachable(cluster, id, running) }));
}

export function measureQuorumHealth(cluster: ClusterView): QuorumHealth {
  const voters = committedMembers(cluster).voters.length;
  return {
    voters,
    together: Math.max(0, ...listVoterReach(cluster).map(({ reachable }) => reachable.length)),
    needed: countRequiredReplicas(cluster.config.cluster, voters),
  };
}
