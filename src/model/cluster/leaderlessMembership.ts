/**
 * Membership changes in a leaderless cluster. The operator announces each step to all replicas at once, and waits
 * between steps until the data has been streamed.
 */
import { logIndex, type ReplicaId, slotOf, term } from "../../base/ids.ts";
import { scaleQuorum } from "../protocol/config/effectiveConfig.ts";
import {
  allMembersOf,
  type Members,
  type MembershipRequest,
  mayHideWrite,
  unionOf,
} from "../protocol/membership/membership.ts";
import { configureReplicas } from "./faults.ts";
import { committedMembers, recordCommittedMembers, removeRequests } from "./membership.ts";
import { reportWorldEvent } from "./reportEvents.ts";
import type { ClusterState } from "./state.ts";
import type { MembershipGroup } from "./world.ts";

interface MembershipStep {
  readonly members: Members;
  readonly streamingTo?: readonly ReplicaId[];
  /**
   * The number of previous voters whose data was not streamed to the replicas that needed it; undefined if nothing had
   * to be streamed.
   */
  readonly unstreamedCount?: number;
}

function announceMembers(
  state: ClusterState,
  group: MembershipGroup,
  { members, streamingTo = [], unstreamedCount }: MembershipStep,
): void {
  const configuration = { term: term(0), logIndex: logIndex((group.committed?.logIndex ?? 0) + 1), members };
  state.config = {
    ...state.config,
    cluster: { ...state.config.cluster, peers: { configuration, fetching: streamingTo } },
  };
  recordCommittedMembers(group, configuration);
  configureReplicas(state);
  reportWorldEvent(state, state.now, {
    kind: "membersTold",
    configuration,
    ...(unstreamedCount === undefined ? {} : { unheard: unstreamedCount }),
  });
}

function isUp({ replicas }: ClusterState, id: ReplicaId): boolean {
  return replicas[slotOf(id)]?.alive === true;
}

/** The `voters` from which the running replica `id` has not fetched everything since the last change. */
function pendingStreamSources(
  state: ClusterState,
  group: MembershipGroup,
  id: ReplicaId,
  voters: readonly ReplicaId[],
): readonly ReplicaId[] {
  const { fetched } = state.replicas[slotOf(id)]?.status ?? {};
  const streamedFrom = isUp(state, id) && fetched?.change === group.committed?.logIndex ? (fetched?.from ?? []) : [];
  return voters.filter((otherVoter) => otherVoter !== id && !streamedFrom.includes(otherVoter));
}

function quorumOf({ config: { cluster } }: ClusterState, { length }: readonly ReplicaId[]): number {
  return scaleQuorum(cluster, cluster.writeQuorum, length);
}

/**
 * True if every write is on a replica outside `pendingSources`, or if the unheard replicas are down and being removed.
 */
function hasStreamedEnough(
  state: ClusterState,
  { requests }: MembershipGroup,
  voters: readonly ReplicaId[],
  pendingSources: readonly ReplicaId[],
): boolean {
  const isLost = (id: ReplicaId) =>
    !isUp(state, id) && requests.some((request) => request.kind === "members" && request.leaving.includes(id));
  return !mayHideWrite(voters, pendingSources, quorumOf(state, voters), isLost);
}

function joinStep(
  state: ClusterState,
  group: MembershipGroup,
  id: ReplicaId,
  joinsAsLearner: boolean,
): MembershipStep | undefined {
  const { voters, learners } = committedMembers(state);
  const joinedMembers = {
    voters: unionOf(voters, [id]),
    learners: learners.filter((otherLearner) => otherLearner !== id),
  };
  if (!joinsAsLearner) return { members: joinedMembers, unstreamedCount: voters.length };
  if (!learners.includes(id)) return { members: { voters, learners: unionOf(learners, [id]) }, streamingTo: [id] };
  const pendingSources = pendingStreamSources(state, group, id, voters);
  return hasStreamedEnough(state, group, voters, pendingSources)
    ? { members: joinedMembers, unstreamedCount: pendingSources.length }
    : undefined;
}

/**
 * Before a voter leaves, the remaining voters stream each other's data. Otherwise two successive removals could lose a
 * write.
 */
function leaveStep(state: ClusterState, group: MembershipGroup, id: ReplicaId): MembershipStep | undefined {
  const { voters, learners, outgoing } = committedMembers(state);
  const remainingVoters = voters.filter((otherVoter) => otherVoter !== id);
  if (learners.includes(id))
    return { members: { voters, learners: learners.filter((otherLearner) => otherLearner !== id) } };
  if (outgoing === undefined)
    return { members: { voters: remainingVoters, learners, outgoing: voters }, streamingTo: remainingVoters };
  const running = voters.filter((voter) => isUp(state, voter));
  const pendingSources = unionOf(...running.map((replica) => pendingStreamSources(state, group, replica, outgoing)));
  const isReady =
    running.length >= quorumOf(state, voters) && !pendingSources.some((replica) => running.includes(replica));
  if (!isReady || !hasStreamedEnough(state, group, outgoing, pendingSources)) return undefined;
  return { members: { voters, learners }, unstreamedCount: pendingSources.length };
}

/** Advances or completes the first request, if it is a membership change. */
export function advanceLeaderlessChange(
  state: ClusterState,
  group: MembershipGroup,
  request: MembershipRequest | undefined,
): void {
  const members = committedMembers(state);
  const { voters, learners, outgoing } = members;
  const [[joiningId], [leavingId]] = [request?.joining ?? [], request?.leaving ?? []];
  if (outgoing?.some((id) => !voters.includes(id) && id !== leavingId) === true) {
    // The removal of this replica was cancelled.
    announceMembers(state, group, { members: { voters: outgoing, learners } });
    return;
  }
  if (request === undefined) return;
  const isJoining = joiningId !== undefined && !voters.includes(joiningId);
  const isLeaving =
    leavingId !== undefined && allMembersOf(members).includes(leavingId) && allMembersOf(members).length > 1;
  const step = isJoining
    ? joinStep(state, group, joiningId, request.learns)
    : isLeaving
      ? leaveStep(state, group, leavingId)
      : undefined;
  if (step !== undefined) announceMembers(state, group, step);
  if (isJoining || isLeaving) return;
  removeRequests(group, (candidate) => candidate === request);
  reportWorldEvent(state, state.now, { kind: "orderEnded", order: request, how: "done" });
}
