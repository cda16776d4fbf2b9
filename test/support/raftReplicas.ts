/** Narrows a run's replicas to Raft replicas, which have a log. */
import { assertDefined } from "../../src/base/assert.ts";
import type { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { type AnyReplica, hasLog } from "../../src/model/cluster/replicaRuntime.ts";
import type { ReplicaState } from "../../src/model/replica/state.ts";

/** Includes only running replicas. */
export function replicasWithLog({ replicas }: InlineRun): readonly ReplicaState[] {
  return [...replicas.values()].filter(hasLog);
}

/** Throws if the replica is down or leaderless. */
export function requireRaftReplica(replica: AnyReplica | undefined, name = "a replica"): ReplicaState {
  return assertDefined(replica === undefined || !hasLog(replica) ? undefined : replica, `${name} is running`);
}
