/** Chooses the replica that gets a request first. */
import type { ReplicaId } from "../../base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../base/rng.ts";
import { onlyLeaderAnswers, rotatesAllRequests } from "../protocol/config/effectiveConfig.ts";
import { findQuorumRegion } from "../protocol/replication/quorumRules.ts";
import { knownVoters, nextReplica, pickResponsiveReplica } from "./replicaBackoff.ts";
import { type ClientRequest, readTarget } from "./state.ts";
import type { ClientStepContext } from "./stepContext.ts";

/** Like a driver with a local data centre, a rotating client with regional quorums stays in its region while it can. */
export function pickNextReplica({ state, at, config }: ClientStepContext, previous: ReplicaId): ReplicaId {
  const { backoffs, homeReplica } = state;
  const regionReplicas = rotatesAllRequests(config.cluster)
    ? findQuorumRegion(config.cluster, homeReplica)?.replicas
    : undefined;
  let next = pickResponsiveReplica(backoffs, nextReplica(backoffs, previous), at);
  for (let triesLeft = backoffs.length; triesLeft > 0 && regionReplicas?.includes(next) === false; triesLeft -= 1)
    next = pickResponsiveReplica(backoffs, nextReplica(backoffs, next), at);
  return next;
}

function rotate(context: ClientStepContext): ReplicaId {
  context.state.roundRobinTarget = pickNextReplica(context, context.state.roundRobinTarget);
  return context.state.roundRobinTarget;
}

/** Each request has a random stream of its own, so a client's state needs none. */
function pickAtRandom({ state, at, config }: ClientStepContext): ReplicaId {
  const voters = knownVoters(state.backoffs);
  const rng = rngStream(config.seed, StreamKind.routing, state.id, state.nextRequest);
  return pickResponsiveReplica(state.backoffs, voters[randomIntBelow(rng, voters.length)] ?? state.homeReplica, at);
}

export function chooseFirstTarget(context: ClientStepContext, request: ClientRequest): ReplicaId {
  const { state, at, config } = context;
  if (request.to !== undefined) return request.to;
  if (rotatesAllRequests(config.cluster)) return rotate(context);
  const needsLeader = request.kind === "write" || onlyLeaderAnswers(config.cluster.readPolicy);
  if (needsLeader) return pickResponsiveReplica(state.backoffs, state.believedLeader, at);
  const { loadBalancing } = config.workload;
  if (loadBalancing === "roundRobin") return rotate(context);
  return loadBalancing === "random" ? pickAtRandom(context) : readTarget(state, at);
}
