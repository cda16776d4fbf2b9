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
  readonly fetching?: readonly ReplicaId[];
  /**
   * The number of previous voters whose data was not streamed to the replicas that needed it; undefined if nothing had
   * to be streamed.
   */
  readonly unheard?: number;
}

function announceMembers(
  state: ClusterState,
  group: MembershipGroup,
  { members, fetching = [], unheard }: MembershipStep,
): void {
  const configuration = { term: term(0), logIndex: logIndex((group.committed?.logIndex ?? 0) + 1), members };
  state.config = { ...state.config, cluster: { ...state.config.cluster, peers: { configuration, fetching } } };
  recordCommittedMembers(group, configuration);
  configureReplicas(state);
  reportWorldEvent(state, state.now, {
    kind: "membersTold",
    configuration,
    ...(unheard === undefined ? {} : { unheard }),
  });
}

function isUp({ members }: ClusterState, id: ReplicaId): boolean {
  return members[slotOf(id)]?.alive === true;
}

/** The `voters` from which the running replica `id` has not fetched everything since the last change. */
function pendingStreamSources(
  state: ClusterState,
  group: MembershipGroup,
  id: ReplicaId,
  voters: readonly ReplicaId[],
): readonly ReplicaId[] {
  const { fetched } = state.members[slotOf(id)]?.status ?? {};
  const heard = isUp(state, id) && fetched?.change === group.committed?.logIndex ? (fetched?.from ?? []) : [];
  return voters.filter((other) => other !== id && !heard.includes(other));
}

function quorumOf({ config: { cluster } }: ClusterState, { length }: readonly ReplicaId[]): number {
  return scaleQuorum(cluster, cluster.writeQuorum, length);
}

/** True if every write is on a replica outside `unheard`, or if the unheard replicas are down and being removed. */
function hasStreamedEnough(
  state: ClusterState,
  { orders }: MembershipGroup,
  voters: readonly ReplicaId[],
  unheard: readonly ReplicaId[],
): boolean {
  const isLost = (id: ReplicaId) =>
    !isUp(state, id) && orders.some((order) => order.kind === "members" && order.leaving.includes(id));
  return !mayHideWrite(voters, unheard, quorumOf(state, voters), isLost);
}

function joinStep(
  state: ClusterState,
  group: MembershipGroup,
  id: ReplicaId,
  learns: boolean,
): MembershipStep | undefined {
  const { voters, learners } = committedMembers(state);
  const joined = { voters: unionOf(voters, [id]), learners: learners.filter((other) => other !== id) };
  if (!learns) return { members: joined, unheard: voters.length };
  if (!learners.includes(id)) return { members: { voters, learners: unionOf(learners, [id]) }, fetching: [id] };
  const unheard = pendingStreamSources(state, group, id, voters);
  return hasStreamedEnough(state, group, voters, unheard) ? { members: joined, unheard: unheard.length } : undefined;
}

/**
 * Before a voter leaves, the remaining voters stream each other's data. Otherwise two successive removals could lose a
 * write.
 */
function leaveStep(state: ClusterState, group: MembershipGroup, id: ReplicaId): MembershipStep | undefined {
  const { voters, learners, outgoing } = committedMembers(state);
  const staying = voters.filter((other) => other !== id);
  if (learners.includes(id)) return { members: { voters, learners: learners.filter((other) => other !== id) } };
  if (outgoing === undefined) return { members: { voters: staying, learners, outgoing: voters }, fetching: staying };
  const running = voters.filter((other) => isUp(state, other));
  const unheard = unionOf(...running.map((other) => pendingStreamSources(state, group, other, outgoing)));
  const isReady = running.length >= quorumOf(state, voters) && !unheard.some((other) => running.includes(other));
  if (!isReady || !hasStreamedEnough(state, group, outgoing, unheard)) return undefined;
  return { members: { voters, learners }, unheard: unheard.length };
}

/** Advances or completes the first request, if it is a membership change. */
export function advanceLeaderlessChange(
  state: ClusterState,
  group: MembershipGroup,
  order: MembershipRequest | undefined,
): void {
  const members = committedMembers(state);
  const { voters, learners, outgoing } = members;
  const [[joining], [leaving]] = [order?.joining ?? [], order?.leaving ?? []];
  if (outgoing?.some((id) => !voters.includes(id) && id !== leaving) === true) {
    // The removal of this replica was cancelled.
    announceMembers(state, group, { members: { voters: outgoing, learners } });
    return;
  }
  if (order === undefined) return;
  const isJoining = joining !== undefined && !voters.includes(joining);
  const isLeaving =
    leaving !== undefined && allMembersOf(members).includes(leaving) && allMembersOf(members).length > 1;
  const step = isJoining
    ? joinStep(state, group, joining, order.learns)
    : isLeaving
      ? leaveStep(state, group, leaving)
      : undefined;
  if (step !== undefined) announceMembers(state, group, step);
  if (isJoining || isLeaving) return;
  removeRequests(group, (one) => one === order);
  reportWorldEvent(state, state.now, { kind: "orderEnded", order, how: "done" });
}
