// A slow reference for `unavailableSeconds`. It reads the replicas' own memory after every instant, and follows no events.

import type { Address, ReplicaId } from "../../../src/base/ids.ts";
import { type AnyReplica, hasLog } from "../../../src/model/cluster/replicaRuntime.ts";
import type { LocalCluster } from "../../../src/model/cluster/run.ts";
import { hasReadQuorum, hasWriteQuorum, listReadReplicas } from "../../../src/model/leaderless/quorums.ts";
import { linkKey } from "../../../src/model/network/network.ts";
import {
  asksBeforeWriting,
  minimumInSync,
  replicasToAcknowledge,
} from "../../../src/model/protocol/config/effectiveConfig.ts";
import { voterSetsOf } from "../../../src/model/protocol/membership/membership.ts";
import { effectiveMembers } from "../../../src/model/replica/configurations.ts";

export function couldAcknowledgeWrite({ state, replicas }: LocalCluster): boolean {
  const config = state.config.cluster;
  const areLinked = (a: Address, b: Address) =>
    [linkKey(a, b), linkKey(b, a)].every((key) => !state.network.links.get(key)?.isDisconnected);
  const running = [...replicas.values()].filter(
    (one) => !one.conditions.paused && !(hasLog(one) && one.quarantinedUntil !== undefined),
  );
  const idsOf = (all: readonly AnyReplica[]): ReplicaId[] => all.map(({ id }) => id);
  return running.some((one) => {
    if (!state.clients.some(({ id }) => areLinked(id, one.id))) return false;
    const reached = running.filter(({ id }) => areLinked(id, one.id));
    // A wiped replica that has led since may have applied entries, but it still needs a snapshot as a follower.
    const isEmpty = (other: AnyReplica) => hasLog(other) && other.log.snapshot.lastIncludedIndex < 0;
    const storing = idsOf(reached.filter((other) => !other.conditions.refusesWrites && !isEmpty(other)));
    if (!hasLog(one)) {
      const coordinator = { id: one.id, config, conditions: one.conditions };
      const canRead =
        !asksBeforeWriting(config) || hasReadQuorum(coordinator, listReadReplicas(config), idsOf(reached));
      return !one.conditions.lacksMetadata && canRead && hasWriteQuorum(coordinator, storing);
    }
    if (one.role !== "leader" || one.handover !== undefined) return false;
    if (one.controller !== undefined) {
      const { awaited, assignment } = one.controller;
      const minimum = minimumInSync(config, assignment?.members.voters.length);
      return awaited.length >= minimum && awaited.every((id) => id === one.id || storing.includes(id));
    }
    const hasOpenChange = one.log.entries.some(
      ({ index, operation }) => operation.kind === "members" && index > one.commitIndex,
    );
    return voterSetsOf(effectiveMembers(one)).every((voters) => {
      const { length } = voters.filter((id) => id === one.id || storing.includes(id));
      if (hasOpenChange && length * 2 <= voters.length) return false;
      return length >= (one.isDegraded ? 1 : replicasToAcknowledge(config, voters.length));
    });
  });
}
