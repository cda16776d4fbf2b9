/**
 * Changes of members without a leader. The operator tells all replicas at one instant, as for W and R, and waits in
 * between until the replicas that have to fetch have done so.
 */
import { logIndex, type ReplicaId, slotOf, term } from "../../base/ids.ts";
import { quorumAmong } from "../protocol/inForce.ts";
import { everyoneOf, type MemberOrder, type Members, mayHideWrite, unionOf } from "../protocol/members.ts";
import { reportWorld } from "./facts.ts";
import { configureReplicas } from "./faults.ts";
import { membersNow, noteCommittedMembers, takeOrders } from "./group.ts";
import type { ClusterState } from "./state.ts";
import type { Group } from "./world.ts";

interface Step {
  readonly members: Members;
  readonly fetching?: readonly ReplicaId[];
  /** Number of former voters from which those that needed it have not fetched; undefined if nobody had to. */
  readonly unheard?: number;
}

function tell(state: ClusterState, group: Group, { members, fetching = [], unheard }: Step): void {
  const configuration = { term: term(0), logIndex: logIndex((group.committed?.logIndex ?? 0) + 1), members };
  state.config = { ...state.config, cluster: { ...state.config.cluster, peers: { configuration, fetching } } };
  noteCommittedMembers(group, configuration);
  configureReplicas(state);
  reportWorld(state, state.now, { kind: "membersTold", configuration, ...(unheard === undefined ? {} : { unheard }) });
}

function isUp({ members }: ClusterState, id: ReplicaId): boolean {
  return members[slotOf(id)]?.alive === true;
}

/** The `voters` from which the running replica `id` has not fetched everything since the last change. */
function unheardBy(
  state: ClusterState,
  group: Group,
  id: ReplicaId,
  voters: readonly ReplicaId[],
): readonly ReplicaId[] {
  const { fetched } = state.members[slotOf(id)]?.status ?? {};
  const heard = isUp(state, id) && fetched?.change === group.committed?.logIndex ? (fetched?.from ?? []) : [];
  return voters.filter((other) => other !== id && !heard.includes(other));
}

function quorumOf({ config: { cluster } }: ClusterState, { length }: readonly ReplicaId[]): number {
  return quorumAmong(cluster, cluster.writeQuorum, length);
}

/** True if every write has a copy outside `unheard`, or if these are down and will be removed: nobody can ask them. */
function isEnough(
  state: ClusterState,
  { orders }: Group,
  voters: readonly ReplicaId[],
  unheard: readonly ReplicaId[],
): boolean {
  const isLost = (id: ReplicaId) =>
    !isUp(state, id) && orders.some((order) => order.kind === "members" && order.leaving.includes(id));
  return !mayHideWrite(voters, unheard, quorumOf(state, voters), isLost);
}

function joinStep(state: ClusterState, group: Group, id: ReplicaId, learns: boolean): Step | undefined {
  const { voters, learners } = membersNow(state);
  const joined = { voters: unionOf(voters, [id]), learners: learners.filter((other) => other !== id) };
  if (!learns) return { members: joined, unheard: voters.length };
  if (!learners.includes(id)) return { members: { voters, learners: unionOf(learners, [id]) }, fetching: [id] };
  const unheard = unheardBy(state, group, id, voters);
  return isEnough(state, group, voters, unheard) ? { members: joined, unheard: unheard.length } : undefined;
}

/** Before a voter leaves, all that stay fetch from each other. Else two that leave would take a write along. */
function leaveStep(state: ClusterState, group: Group, id: ReplicaId): Step | undefined {
  const { voters, learners, outgoing } = membersNow(state);
  const staying = voters.filter((other) => other !== id);
  if (learners.includes(id)) return { members: { voters, learners: learners.filter((other) => other !== id) } };
  if (outgoing === undefined) return { members: { voters: staying, learners, outgoing: voters }, fetching: staying };
  const running = voters.filter((other) => isUp(state, other));
  const unheard = unionOf(...running.map((other) => unheardBy(state, group, other, outgoing)));
  const isReady = running.length >= quorumOf(state, voters) && !unheard.some((other) => running.includes(other));
  if (!isReady || !isEnough(state, group, outgoing, unheard)) return undefined;
  return { members: { voters, learners }, unheard: unheard.length };
}

/** Takes the next step of the first order, if it is about members, or ends it. */
export function changePeers(state: ClusterState, group: Group, order: MemberOrder | undefined): void {
  const members = membersNow(state);
  const { voters, learners, outgoing } = members;
  const [[joining], [leaving]] = [order?.joining ?? [], order?.leaving ?? []];
  if (outgoing?.some((id) => !voters.includes(id) && id !== leaving) === true) {
    // The order for the replica that was leaving has been taken back.
    tell(state, group, { members: { voters: outgoing, learners } });
    return;
  }
  if (order === undefined) return;
  const isJoining = joining !== undefined && !voters.includes(joining);
  const isLeaving = leaving !== undefined && everyoneOf(members).includes(leaving) && everyoneOf(members).length > 1;
  const step = isJoining
    ? joinStep(state, group, joining, order.learns)
    : isLeaving
      ? leaveStep(state, group, leaving)
      : undefined;
  if (step !== undefined) tell(state, group, step);
  if (isJoining || isLeaving) return;
  takeOrders(group, (one) => one === order);
  reportWorld(state, state.now, { kind: "orderEnded", order, how: "done" });
}
