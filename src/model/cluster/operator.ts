/**
 * The simulated operator. It polls the cluster once per heartbeat interval, passes membership requests to the leader,
 * performs rolling restarts and shuts down removed replicas.
 */

import { type LogIndex, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { addTime, type Micros, maxTime, micros, millis, seconds, timeBetween, ZERO } from "../../base/units.ts";
import { type Command, createKillCommand } from "../protocol/commands.ts";
import { electsLeader, hasController, hasLeader } from "../protocol/config/clusterTraits.ts";
import {
  allMembersOf,
  type MembershipRequest,
  type OperatorRequest,
  type RollingRestartRequest,
} from "../protocol/membership/membership.ts";
import { ROLLING_RESTART_TIMEOUT } from "../protocol/shards/shards.ts";
import { flushDisk } from "./disk.ts";
import { scheduleCommand } from "./faultExpiry.ts";
import { enqueueReplicaInput, stopProcess } from "./faults.ts";
import { advanceLeaderlessChange } from "./leaderlessMembership.ts";
import { committedMembers, leavingReplicas, membershipOf, removeRequests } from "./membership.ts";
import { removeStrandedLearners } from "./operatorRequests.ts";
import { reportWorldEvent } from "./reportEvents.ts";
import {
  cannotBeAppointed,
  describeAbandonedRestart,
  describeSkippedReplicas,
  isDraining,
  mustTransferFirst,
  wouldLoseQuorum,
} from "./rollingRestart.ts";
import type { ClusterState } from "./state.ts";
import {
  type LifecycleRequest,
  liveLeader,
  type MembershipGroup,
  type OperatorWork,
  type ReplicaRecord,
} from "./world.ts";

/** Poll interval when no request is pending. A removed replica may learn of its removal late. */
const IDLE_POLL_INTERVAL = seconds(1);
/** The delay between a leadership transfer and the old leader's restart, so that clients can find the new leader. */
export const DELAY_AFTER_HANDOVER = millis(500);
export const TRANSFER_RETRY_DELAY = seconds(2);
/** After these attempts, a rolling restart times out and says so. */
const MAX_TRANSFER_RETRIES = 10;

interface PollResult {
  readonly stopRequests: readonly LifecycleRequest[];
  /** A command that the operator gives now. */
  readonly command: Command | undefined;
}

/** Runs one operator poll and schedules the next. */
export function pollCluster(state: ClusterState, group: MembershipGroup): PollResult {
  removeStrandedLearners(state, group);
  const [first] = group.requests;
  const isLeaderBased = hasLeader(state.config.cluster);
  if (!isLeaderBased) advanceLeaderlessChange(state, group, first?.kind === "members" ? first : undefined);
  const stopRequests = state.replicas.flatMap((replica) =>
    shouldShutDown(state, group, replica) ? endReplica(state, group, replica) : [],
  );
  const command =
    first && (first.kind === "restarts" ? restartNext(state, group, first) : handOver(state, group, first));
  if (command === undefined) sendRequestsToLeader(state, group);
  const { heartbeatInterval } = state.config.cluster;
  group.nextAt = addTime(
    state.now,
    first === undefined ? maxTime(IDLE_POLL_INTERVAL, heartbeatInterval) : heartbeatInterval,
  );
  return { stopRequests, command };
}

/** True for a running replica that knows it was removed, and for a new replica that no request needs any more. */
function shouldShutDown(state: ClusterState, { requests }: MembershipGroup, { id, alive }: ReplicaRecord): boolean {
  const membership = membershipOf(state, id);
  // Without elections, the operator itself tells a replica of its removal.
  if (membership === "removed") return !electsLeader(state.config.cluster);
  if (membership !== "newcomer") return membership === "left" && alive;
  return !requests.some(
    (request) => request.kind === "members" && [...request.joining, ...request.leaving].includes(id),
  );
}

/** Retires a replica permanently, and returns the instruction to stop it if it is running. */
export function endReplica(
  state: ClusterState,
  group: MembershipGroup,
  replica: ReplicaRecord,
): readonly LifecycleRequest[] {
  const { id, alive } = replica;
  if (!group.departed.includes(id)) group.departed = [...group.departed, id];
  flushDisk(replica);
  const stopRequests = alive ? stopProcess(state, id) : [];
  replica.refusesConnections = true;
  reportWorldEvent(state, state.now, { kind: "replicaLeft", replicaId: id });
  return stopRequests;
}

function getRequestProgress(group: MembershipGroup, { number }: OperatorRequest, now: Micros): OperatorWork {
  if (group.work?.requestNumber !== number)
    group.work = { requestNumber: number, waitsUntil: now, hasAsked: false, target: undefined };
  return group.work;
}

/** The most up-to-date running voter that is not leaving; undefined if there is none. */
function pickSuccessor(
  state: ClusterState,
  leader: ReplicaRecord,
  leavingIds: readonly ReplicaId[],
): ReplicaId | undefined {
  const { voters } = committedMembers(state);
  const eligibleFollowers = leader.status.progress.filter(
    ({ replicaId: id }) =>
      voters.includes(id) &&
      !leavingIds.includes(id) &&
      state.replicas[slotOf(id)]?.alive === true &&
      !cannotBeAppointed(state, id),
  );
  return eligibleFollowers.toSorted((a, b) => b.matchIndex - a.matchIndex)[0]?.replicaId;
}

/** Asks a leader once to hand over, and waits for `wait` afterwards. Undefined if it was asked, or has no successor. */
function requestTransferOnce(state: ClusterState, work: OperatorWork, leavingIds: readonly ReplicaId[], wait: Micros) {
  const leader = liveLeader(state);
  if (leader === undefined || !leavingIds.includes(leader.id) || work.hasAsked) return undefined;
  const replicaId = pickSuccessor(state, leader, leavingIds);
  if (replicaId === undefined) return undefined;
  Object.assign(work, { hasAsked: true, waitsUntil: addTime(state.now, wait) });
  return { kind: "transfer", replicaId } as const;
}

/** Repeats a transfer that a rolling restart cannot do without, since a fault may have defeated the last attempt. */
function insistOnTransfer(state: ClusterState, work: OperatorWork, leader: ReplicaId): Command | undefined {
  const { retryCount = 0 } = work;
  if (
    work.hasAsked &&
    retryCount < MAX_TRANSFER_RETRIES &&
    timeBetween(work.waitsUntil, state.now) >= TRANSFER_RETRY_DELAY
  )
    Object.assign(work, { hasAsked: false, retryCount: retryCount + 1 });
  return requestTransferOnce(state, work, [leader], DELAY_AFTER_HANDOVER);
}

/**
 * The leadership transfer that a request needs first. A leader accepts no membership change during a transfer, so the
 * request waits.
 */
function handOver(state: ClusterState, group: MembershipGroup, request: MembershipRequest): Command | undefined {
  return request.handOver
    ? requestTransferOnce(state, getRequestProgress(group, request, state.now), request.leaving, ZERO)
    : undefined;
}

/**
 * Sends the leader the requests that it does not have yet: the first request, or all of them if `oneChangeAtATime` is
 * off.
 */
function sendRequestsToLeader(state: ClusterState, group: MembershipGroup): void {
  const leader = liveLeader(state);
  if (leader === undefined) return;
  const dueRequests = state.config.cluster.rules.oneChangeAtATime ? group.requests.slice(0, 1) : group.requests;
  const requests = dueRequests.filter((request) => request.kind === "members");
  const requestKey =
    requests.length === 0 ? "" : [leader.id, leader.status.currentTerm, ...requests.map(({ number }) => number)].join();
  if (requestKey === group.lastRequestKey) return;
  group.lastRequestKey = requestKey;
  enqueueReplicaInput(state, leader.id, { kind: "orders", orders: requests });
}

/**
 * True once a restarted replica follows the leader and has applied everything that was committed at its return. A
 * leaderless replica has caught up once it has started and received its hints. Nobody waits for hints on a timer.
 */
export function hasCaughtUp(state: ClusterState, work: Pick<OperatorWork, "target">, id: ReplicaId): boolean {
  const [leader, replica] = [liveLeader(state), state.replicas[slotOf(id)]];
  if (replica?.disk.leaderlessDisk !== undefined) {
    const hasHintsForIt = ({ alive, disk }: ReplicaRecord) =>
      alive && disk.leaderlessDisk?.hints.some(({ to }) => to === id) === true;
    const awaitsHints = !state.config.cluster.leaderless?.hintInterval && state.replicas.some(hasHintsForIt);
    return replica.alive && !replica.conditions.isStarting && !awaitsHints;
  }
  if (leader === undefined || replica?.alive !== true || replica.status.leaderId !== leader.id) return false;
  const target: LogIndex = work.target ?? leader.status.commitIndex;
  work.target = target;
  return replica.status.lastApplied >= target;
}

/** Ends a rolling restart that has waited too long, so that the membership changes behind it can begin. */
function abandonRestart(
  state: ClusterState,
  group: MembershipGroup,
  request: RollingRestartRequest,
  reason: string,
): void {
  const skippedIds = allMembersOf(committedMembers(state)).filter((id) => !request.stopped.includes(id));
  const problem = describeAbandonedRestart(reason, skippedIds.map(nameOf));
  removeRequests(group, ({ number }) => number === request.number);
  reportWorldEvent(state, state.now, { kind: "orderEnded", order: request, how: "abandoned" });
  reportWorldEvent(state, state.now, {
    kind: "commandIgnored",
    command: { kind: "restartAll", ...request.plan },
    problem,
  });
}

function warnOfSkipped(state: ClusterState, { plan, stopped }: RollingRestartRequest): void {
  const skippedIds = allMembersOf(committedMembers(state)).filter((id) => !stopped.includes(id));
  if (skippedIds.length === 0) return;
  const problem = describeSkippedReplicas(skippedIds.map(nameOf));
  reportWorldEvent(state, state.now, { kind: "commandIgnored", command: { kind: "restartAll", ...plan }, problem });
}

/** The next command of a rolling restart; undefined while the operator waits, and at the end. */
function restartNext(state: ClusterState, group: MembershipGroup, request: RollingRestartRequest): Command | undefined {
  const { plan, stopped } = request;
  const work = getRequestProgress(group, request, state.now);
  const last = stopped.at(-1);
  if (state.now < work.waitsUntil) return undefined;
  // A replica that is being removed may never come back, and its removal may be queued behind this request.
  const isAwaited =
    last !== undefined &&
    allMembersOf(committedMembers(state)).includes(last) &&
    !leavingReplicas(group.requests).includes(last);
  const hasTimedOut = plan.caughtUp && timeBetween(work.waitsUntil, state.now) >= ROLLING_RESTART_TIMEOUT;
  if (isAwaited && isDraining(state.config.cluster, timeBetween(work.waitsUntil, state.now))) return undefined;
  // A blocked restart has already seen the last replica catch up.
  if (plan.caughtUp && isAwaited && !request.isBlocked && !hasCaughtUp(state, work, last)) {
    if (hasTimedOut) abandonRestart(state, group, request, `${nameOf(last)} did not catch up`);
    return undefined;
  }
  const members = committedMembers(state);
  const pendingIds = allMembersOf(members).filter((id) => !stopped.includes(id) && state.replicas[slotOf(id)]?.alive);
  if (pendingIds.length === 0) {
    removeRequests(group, (candidate) => candidate === request);
    reportWorldEvent(state, state.now, { kind: "orderEnded", order: request, how: "done" });
    if (plan.caughtUp) warnOfSkipped(state, request);
    return undefined;
  }
  const candidates = pendingIds.filter(
    (id) => !(plan.caughtUp && members.voters.includes(id) && wouldLoseQuorum(state, [id])),
  );
  const leader = liveLeader(state)?.id;
  const next = candidates.find((id) => !plan.leaderLast || id !== leader) ?? candidates[0];
  const { isBlocked, ...unblockedRequest } = request;
  if (next === undefined && leader !== undefined && pendingIds.includes(leader) && mustTransferFirst(state, [leader])) {
    const transfer = insistOnTransfer(state, work, leader);
    if (transfer !== undefined) return transfer;
  }
  if (next === undefined && group.requests.length > 1) {
    // Queued membership changes go first, since they may replace the voter that the restart is waiting for.
    group.requests = [...group.requests.slice(1), unblockedRequest];
    group.work = undefined;
    return undefined;
  }
  if (next === undefined) {
    if (hasTimedOut)
      abandonRestart(
        state,
        group,
        request,
        `stopping another replica would ${hasController(state.config.cluster) ? "stop writes" : "leave no quorum"}`,
      );
    else if (!isBlocked) group.requests = group.requests.with(0, { ...request, isBlocked: true });
    return undefined;
  }
  if (isBlocked) group.requests = group.requests.with(0, unblockedRequest);
  const handover = plan.handOver ? requestTransferOnce(state, work, [next], DELAY_AFTER_HANDOVER) : undefined;
  if (handover !== undefined) return handover;
  group.requests = [{ ...unblockedRequest, stopped: [...stopped, next] }, ...group.requests.slice(1)];
  Object.assign(work, {
    waitsUntil: addTime(state.now, addTime(plan.lasts, micros(1))),
    hasAsked: false,
    target: undefined,
  });
  scheduleCommand(state, plan.lasts, { command: { kind: "restart", replicaId: next }, by: "order" });
  return createKillCommand(next);
}
