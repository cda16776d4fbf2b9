/** Chooses the replica that gets a request first. */
import type { ReplicaId } from "../../base/ids.ts";
import { nextBelow, rngStream, Stream } from "../../base/rng.ts";
import { onlyLeaderAnswers } from "../protocol/config/effectiveConfig.ts";
import { findQuorumRegion } from "../protocol/replication/quorumRules.ts";
import { knownVoters, nextReplica, pickResponsiveReplica, rotatesAllRequests } from "./replicaBackoff.ts";
import { type ClientRequest, readTarget } from "./state.ts";
import type { ClientStepContext } from "./stepContext.ts";

function rotate({ state, at }: ClientStepContext): ReplicaId {
  state.roundRobinTarget = pickResponsiveReplica(state.known, nextReplica(state.known, state.roundRobinTarget), at);
  return state.roundRobinTarget;
}

/** With regional quorums, a client leaves its region only after a refusal, like a driver with a local data centre. */
function rotateInRegion(context: ClientStepContext): ReplicaId {
  const { state, config } = context;
  const near = findQuorumRegion(config.cluster, state.home)?.replicas;
  let target = rotate(context);
  for (let left = state.known.length; left > 1 && near?.includes(target) === false; left -= 1) target = rotate(context);
  return target;
}

/** Each request has a random stream of its own, so a client's state needs none. */
function pickAtRandom({ state, at, config }: ClientStepContext): ReplicaId {
  const voters = knownVoters(state.known);
  const rng = rngStream(config.seed, Stream.routing, state.id, state.nextRequest);
  return pickResponsiveReplica(state.known, voters[nextBelow(rng, voters.length)] ?? state.home, at);
}

export function chooseFirstTarget(context: ClientStepContext, ask: ClientRequest): ReplicaId {
  const { state, at, config } = context;
  if (ask.to !== undefined) return ask.to;
  if (rotatesAllRequests(config)) return rotateInRegion(context);
  const atLeader = ask.kind === "write" || onlyLeaderAnswers(config.cluster.readPolicy);
  if (atLeader) return pickResponsiveReplica(state.known, state.believedLeader, at);
  const { loadBalancing } = config.workload;
  if (loadBalancing === "roundRobin") return rotate(context);
  return loadBalancing === "random" ? pickAtRandom(context) : readTarget(state, at);
}
