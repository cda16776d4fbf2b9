/**
 * With `forwardSearchesFor`, a coordinator passes each search to one replica that it believes alive. It learns of a
 * failure only from silence, so it can choose a dead replica, and it cannot tell a stale replica from a current one.
 */

import type { ReplicaId } from "../../base/ids.ts";
import { randomIntBelow } from "../../base/rng.ts";
import { addTime, type Micros, millis, NEVER } from "../../base/units.ts";
import { forwardsSearches } from "../protocol/config/effectiveConfig.ts";
import { countsAsDown } from "../protocol/replication/step.ts";
import { filterQuorumVoters, hasReadQuorum, listReadReplicas, otherReplicas } from "./quorums.ts";
import type { LeaderlessState } from "./state.ts";
import type { StepContext } from "./stepContext.ts";

/** A peer's last replies can arrive this long after its shutdown notice, and must not bring it back. */
const SHUTDOWN_GRACE_TIME = millis(500);

/** Call this with each request to `peer`. */
export function expectReply({ state, at }: StepContext, peer: ReplicaId): void {
  const forwardTimeout = state.config.leaderless?.forwardSearchesFor;
  if (forwardTimeout && !state.convictAt.has(peer)) state.convictAt.set(peer, addTime(at, forwardTimeout));
}

/** Call this with each message from `peer`. A peer that counts as down must first answer a search again. */
export function recordPeerContact({ state, at }: StepContext, peer: ReplicaId, isSearchReply: boolean): void {
  const convictAt = state.convictAt.get(peer);
  if (convictAt !== undefined && (at < convictAt || (isSearchReply && at >= convictAt + SHUTDOWN_GRACE_TIME)))
    state.convictAt.delete(peer);
}

/** A restarted replica believes a peer alive only once it has heard from that peer. */
export function convictAllPeers(state: LeaderlessState, at: Micros): void {
  for (const peer of otherReplicas(state)) state.convictAt.set(peer, at);
}

export function isConvicted({ state, at }: StepContext, peer: ReplicaId): boolean {
  return at >= (state.convictAt.get(peer) ?? NEVER);
}

/** The one replica that is to answer a search. Undefined if the coordinator asks all replicas. */
export function chooseForwardTarget(context: StepContext): ReplicaId | undefined {
  const { state } = context;
  if (!forwardsSearches(state.config)) return undefined;
  const replicas = listReadReplicas(state.config);
  const liveReplicas = filterQuorumVoters(state, replicas, replicas).filter(
    (id) =>
      !isConvicted(context, id) &&
      !countsAsDown(state.conditions, id, context.at) &&
      hasReadQuorum(state, replicas, [id]),
  );
  return liveReplicas.length === 0 ? undefined : liveReplicas[randomIntBelow(state.rng, liveReplicas.length)];
}
