/**
 * The operator, who is part of the world. It looks at the group between events, as often as heartbeats come: it gives
 * orders to the replica that leads, restarts replicas one after another, and stops those that have left.
 */
import { type LogIndex, type ReplicaId, slotOf } from "../../base/ids.ts";
import { after, later, type Micros, micros, millis, seconds, ZERO } from "../../base/units.ts";
import { type Command, killOf } from "../protocol/commands.ts";
import { kindOfCluster } from "../protocol/config.ts";
import { everyoneOf, type MemberOrder, type Order, type RestartOrder } from "../protocol/members.ts";
import { finishWriting } from "./disk.ts";
import { reportWorld } from "./facts.ts";
import { stopProcess, tellReplica } from "./faults.ts";
import { leavingBy, membershipOf, membersNow, takeOrders } from "./group.ts";
import { mendLater } from "./mending.ts";
import { changePeers } from "./peerMembers.ts";
import type { ClusterState } from "./state.ts";
import { type Group, type Lifecycle, liveLeader, type Member, type OperatorWork } from "./world.ts";

/** Time between two looks at a group without orders, for a removed replica that hears of it late. */
const IDLE = seconds(1);
/** Time from a handover to the restart of the former leader, in which its clients learn of the new one. */
export const AFTER_HANDOVER = millis(500);

/** The results of one look at the group. */
interface Look {
  readonly stopped: readonly Lifecycle[];
  /** A command that the operator gives now. */
  readonly command: Command | undefined;
}

/** Lets the operator look at the group, and sets the instant of the next look. */
export function lookAtGroup(state: ClusterState, group: Group): Look {
  const [first] = group.orders;
  const isLed = kindOfCluster(state.config.cluster) === "led";
  if (!isLed) changePeers(state, group, first?.kind === "members" ? first : undefined);
  const stopped = state.members.flatMap((member) =>
    isDue(state, group, member) ? endReplica(state, group, member) : [],
  );
  const command =
    first && (first.kind === "restarts" ? restartNext(state, group, first) : handOver(state, group, first));
  if (command === undefined) tellLeader(state, group);
  const { heartbeatInterval } = state.config.cluster;
  group.nextAt = after(state.now, first === undefined ? later(IDLE, heartbeatInterval) : heartbeatInterval);
  return { stopped, command };
}

/** True for a replica that has heard of its removal and still runs, and for a newcomer that no order is about. */
function isDue(state: ClusterState, { orders }: Group, { id, alive }: Member): boolean {
  const membership = membershipOf(state, id);
  // Without a leader the operator itself tells a replica of its removal.
  if (membership === "removed") return kindOfCluster(state.config.cluster) === "leaderless";
  if (membership !== "newcomer") return membership === "left" && alive;
  return !orders.some((order) => order.kind === "members" && [...order.joining, ...order.leaving].includes(id));
}

/** Ends a replica for good, and returns the order to stop it if it runs. */
export function endReplica(state: ClusterState, group: Group, member: Member): readonly Lifecycle[] {
  const { id, alive } = member;
  if (!group.left.includes(id)) group.left = [...group.left, id];
  finishWriting(member);
  const stopped = alive ? stopProcess(state, id) : [];
  member.refuses = true;
  reportWorld(state, state.now, { kind: "replicaLeft", replicaId: id });
  return stopped;
}

function workOn(group: Group, { number }: Order): OperatorWork {
  if (group.work?.order !== number)
    group.work = { order: number, waitsUntil: ZERO, hasAsked: false, target: undefined };
  return group.work;
}

/** The running voter that stays and has most of the leader's log; undefined if there is none. */
function successorOf(state: ClusterState, leader: Member, leaving: readonly ReplicaId[]): ReplicaId | undefined {
  const { voters } = membersNow(state);
  const able = leader.status.progress.filter(
    ({ replicaId: id }) => voters.includes(id) && !leaving.includes(id) && state.members[slotOf(id)]?.alive === true,
  );
  return able.toSorted((a, b) => b.matchIndex - a.matchIndex)[0]?.replicaId;
}

/** Asks a leader once to hand over, and waits for `wait` afterwards. Undefined if it was asked, or has no successor. */
function askOnce(state: ClusterState, work: OperatorWork, leaving: readonly ReplicaId[], wait: Micros) {
  const leader = liveLeader(state);
  if (leader === undefined || !leaving.includes(leader.id) || work.hasAsked) return undefined;
  const replicaId = successorOf(state, leader, leaving);
  if (replicaId === undefined) return undefined;
  Object.assign(work, { hasAsked: true, waitsUntil: after(state.now, wait) });
  return { kind: "transfer", replicaId } as const;
}

/** The handover that an order asks for. A leader takes no change while it hands over, so the order waits by itself. */
function handOver(state: ClusterState, group: Group, order: MemberOrder): Command | undefined {
  return order.handOver ? askOnce(state, workOn(group, order), order.leaving, ZERO) : undefined;
}

/** Gives the leader the orders that are due, unless it has them: the first, or all with `oneChangeAtATime` off. */
function tellLeader(state: ClusterState, group: Group): void {
  const leader = liveLeader(state);
  if (leader === undefined) return;
  const due = state.config.cluster.rules.oneChangeAtATime ? group.orders.slice(0, 1) : group.orders;
  const orders = due.filter((order) => order.kind === "members");
  const told =
    orders.length === 0 ? "" : [leader.id, leader.status.currentTerm, ...orders.map(({ number }) => number)].join();
  if (told === group.told) return;
  group.told = told;
  tellReplica(state, leader.id, { kind: "orders", orders });
}

/**
 * True once a restarted replica follows a leader, and has applied all that was committed when it came back. Without a
 * leader: once it has got the writes that were kept for it.
 */
export function hasCaughtUp(state: ClusterState, work: Pick<OperatorWork, "target">, id: ReplicaId): boolean {
  const [leader, member] = [liveLeader(state), state.members[slotOf(id)]];
  if (member?.disk.peerDisk !== undefined) {
    const keepsFor = ({ alive, disk }: Member) => alive && disk.peerDisk?.hints.some(({ to }) => to === id) === true;
    return member.alive && !state.members.some(keepsFor);
  }
  if (leader === undefined || member?.alive !== true || member.status.leaderId !== leader.id) return false;
  const target: LogIndex = work.target ?? leader.status.commitIndex;
  work.target = target;
  return member.status.lastApplied >= target;
}

/** The next command of a restart of all members; undefined while the operator waits, and at the end. */
function restartNext(state: ClusterState, group: Group, order: RestartOrder): Command | undefined {
  const { plan, stopped } = order;
  const work = workOn(group, order);
  const last = stopped.at(-1);
  if (state.now < work.waitsUntil) return undefined;
  // A replica that is being removed may never come back, and its removal may wait behind this order.
  const isAwaited =
    last !== undefined && everyoneOf(membersNow(state)).includes(last) && !leavingBy(group.orders).includes(last);
  if (plan.caughtUp && isAwaited && !hasCaughtUp(state, work, last)) return undefined;
  const open = everyoneOf(membersNow(state)).filter((id) => !stopped.includes(id) && state.members[slotOf(id)]?.alive);
  const leader = liveLeader(state)?.id;
  const next = open.find((id) => !plan.leaderLast || id !== leader) ?? open[0];
  if (next === undefined) {
    takeOrders(group, (one) => one === order);
    reportWorld(state, state.now, { kind: "orderEnded", order, how: "done" });
    return undefined;
  }
  const handover = plan.handOver ? askOnce(state, work, [next], AFTER_HANDOVER) : undefined;
  if (handover !== undefined) return handover;
  group.orders = [{ ...order, stopped: [...stopped, next] }, ...group.orders.slice(1)];
  Object.assign(work, {
    waitsUntil: after(state.now, after(plan.lasts, micros(1))),
    hasAsked: false,
    target: undefined,
  });
  mendLater(state, plan.lasts, { command: { kind: "restart", replicaId: next }, by: "order" });
  return killOf(next);
}
