/** Commands about members, as orders on the operator's list: the reasons against them, and their taking. */
import { MAX_REPLICAS, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { after, micros, ZERO } from "../../base/units.ts";
import type { Command } from "../protocol/commands.ts";
import { kindOfCluster } from "../protocol/config.ts";
import { countsOwnRegion } from "../protocol/inForce.ts";
import { type MemberOrder, type Order, unionOf } from "../protocol/members.ts";
import { reportWorld } from "./facts.ts";
import { expectedBy, leavingBy, membersNow, takeOrders } from "./group.ts";
import { addNewcomer } from "./newcomers.ts";
import { memberProblem, type Problem, problem } from "./problems.ts";
import type { ClusterState } from "./state.ts";
import type { Group, Lifecycle, World } from "./world.ts";

/** A command that gives orders to the operator, or takes one back. */
export type OrderCommand = Extract<
  Command,
  { kind: "addReplica" | "removeReplica" | "replaceReplica" | "changeMembers" | "restartAll" | "cancelOrder" }
>;

/** The voters that the group has once these orders are carried out. */
function plannedVoters(world: World, orders = world.group?.orders ?? []): readonly ReplicaId[] {
  const leaving = leavingBy(orders);
  return unionOf(membersNow(world).voters, expectedBy(orders)).filter((id) => !leaving.includes(id));
}

function roomProblem({ members }: World, field: string, newcomers: number): Problem {
  if (members.length + newcomers <= MAX_REPLICAS) return undefined;
  return problem(field, `A run gives ${MAX_REPLICAS} numbers to replicas, and none twice. Begin a new run.`);
}

function leavingProblem(world: World, id: ReplicaId, isReplaced: boolean): Problem {
  const voters = plannedVoters(world);
  const { voters: now, learners } = membersNow(world);
  const isOrdered = world.group?.orders.some((order) => order.kind === "members" && order.leaving.includes(id));
  if (isOrdered === true) return problem("replicaId", `${nameOf(id)} is being removed already.`);
  if (voters.includes(id) && !now.includes(id)) {
    return problem("replicaId", `${nameOf(id)} is still joining. Take that order back instead.`);
  }
  if (!now.includes(id) && !learners.includes(id)) return problem("replicaId", `${nameOf(id)} is no member.`);
  if (isReplaced) return roomProblem(world, "replicaId", 1);
  return voters.some((other) => other !== id) ? undefined : problem("replicaId", "A group needs at least one voter.");
}

function votersProblem(world: World, voters: readonly ReplicaId[]): Problem {
  const planned = plannedVoters(world);
  const given = world.members.length;
  if (voters.length === 0) return problem("voters", "A group needs at least one voter.");
  const gone = voters.find((id) => id <= given && !planned.includes(id));
  if (gone !== undefined) return problem("voters", `${nameOf(gone)} is no member, and a number is not given twice.`);
  const fresh = unionOf(voters).filter((id) => id > given);
  if (fresh.some((id, at) => id !== given + at + 1)) {
    return problem("voters", `New replicas get the next numbers, from r${given + 1} on.`);
  }
  const isSame = fresh.length === 0 && planned.every((id) => voters.includes(id));
  return isSame ? problem("voters", "These are the voters already.") : undefined;
}

function orderNamed({ group }: World, number: number | undefined): Order | undefined {
  return group?.orders.find((order) => number === undefined || order.number === number);
}

function takingBackProblem(world: World, order: Order | undefined): Problem {
  const { group } = world;
  if (order === undefined) return problem("order", "No such order waits.");
  if (
    plannedVoters(
      world,
      group?.orders.filter(({ partOf }) => partOf !== order.partOf),
    ).length === 0
  ) {
    return problem("order", "Later orders would then remove every voter. Take those back first.");
  }
  // Without an order that is about it, such a replica would be stopped although a log may name it.
  const newcomer = order.kind === "members" ? order.leaving.find((id) => !group?.haveVoted.includes(id)) : undefined;
  return newcomer && problem("order", `${nameOf(newcomer)} has never voted, and leaves in any case.`);
}

/** The reason why the operator cannot take this command now; undefined if it can. */
export function orderProblem(world: World, command: OrderCommand): Problem {
  if (countsOwnRegion(world.config.cluster) && command.kind !== "restartAll" && command.kind !== "cancelOrder") {
    return problem("replicaId", "Members change only where quorums count the replicas of all regions.");
  }
  switch (command.kind) {
    case "addReplica":
      return (command.beside && memberProblem(world, "beside", command.beside)) ?? roomProblem(world, "replicaId", 1);
    case "removeReplica":
    case "replaceReplica": {
      const { kind, replicaId: id } = command;
      return memberProblem(world, "replicaId", id) ?? leavingProblem(world, id, kind === "replaceReplica");
    }
    case "changeMembers":
      return votersProblem(world, command.voters);
    case "restartAll":
      return world.group?.orders.some(({ kind }) => kind === "restarts") === true
        ? problem("lasts", "The replicas are being restarted already.")
        : undefined;
    case "cancelOrder":
      return takingBackProblem(world, orderNamed(world, command.order));
  }
}

/** The group of a run, which exists from the first order on. The operator looks at it after this instant's commands. */
function wakeOperator(state: ClusterState): Group {
  const { voters: haveVoted } = membersNow(state);
  const nextAt = after(state.now, micros(1));
  const idle = { orders: [], lastOrder: 0, told: "", work: undefined, nextAt: ZERO };
  state.group ??= { committed: undefined, haveVoted, left: [], ...idle };
  state.group.nextAt = nextAt;
  return state.group;
}

type Change = Pick<MemberOrder, "joining" | "leaving"> & Partial<Pick<MemberOrder, "learns" | "handOver" | "way">>;

/** Puts a change on the list: as one order, or one for each replica where voters change one at a time. */
function order(state: ClusterState, group: Group, change: Change): void {
  const { rules, membershipChange = "single" } = state.config.cluster;
  const usual = kindOfCluster(state.config.cluster) === "led" ? membershipChange : "single";
  const { joining, leaving, handOver = false, way = usual } = change;
  const learns = change.learns ?? (rules.learnersFirst && way !== "atOnce");
  // The newcomers join first. The other way round would throw away a copy that may come back.
  const steps =
    way === "single"
      ? [
          ...joining.map((id) => ({ joining: [id], leaving: [] })),
          ...leaving.map((id) => ({ joining: [], leaving: [id] })),
        ]
      : [{ joining, leaving }];
  const partOf = group.lastOrder + 1;
  const orders = steps.map(
    (step, at): MemberOrder => ({ kind: "members", number: partOf + at, partOf, ...step, way, learns, handOver }),
  );
  group.lastOrder += orders.length;
  group.orders = [...group.orders, ...orders];
}

/** Ends all orders of one command. Their newcomers may be in a log already, so they are removed before anything else. */
function takeBack(state: ClusterState, group: Group, partOf: number | undefined): void {
  const over = takeOrders(group, (one) => one.partOf === partOf);
  for (const one of over) reportWorld(state, state.now, { kind: "orderEnded", order: one, how: "takenBack" });
  const others = takeOrders(group, () => true);
  order(state, group, { joining: [], leaving: expectedBy(over), way: "single" });
  group.orders = [...group.orders, ...others];
}

/** Ends all orders, because one replica goes on alone. */
export function dropOrders(state: ClusterState): void {
  for (const one of takeOrders(wakeOperator(state), () => true)) {
    reportWorld(state, state.now, { kind: "orderEnded", order: one, how: "takenBack" });
  }
}

/** Gives the operator the orders of a command, and returns the newcomers to start. */
export function giveOrder(state: ClusterState, command: OrderCommand): readonly Lifecycle[] {
  const group = wakeOperator(state);
  const given = state.members.length;
  switch (command.kind) {
    case "addReplica":
      order(state, group, {
        joining: [addNewcomer(state, command.beside)],
        leaving: [],
        ...(command.voter && { learns: false }),
      });
      break;
    case "removeReplica":
    case "replaceReplica": {
      const { kind, replicaId: id, handOver = false } = command;
      const isInRegion = state.config.cluster.regions.some(({ replicas }) => replicas.includes(id));
      const joining = kind === "removeReplica" ? [] : [addNewcomer(state, isInRegion ? id : undefined)];
      const steps = "stepwise" in command ? ({ way: "single", learns: true } as const) : {};
      order(state, group, { joining, leaving: [id], handOver, ...steps });
      break;
    }
    case "changeMembers": {
      const leaving = plannedVoters(state).filter((id) => !command.voters.includes(id));
      const joining = unionOf(command.voters).flatMap((id) => (id > given ? [addNewcomer(state)] : []));
      order(state, group, { joining, leaving });
      break;
    }
    case "restartAll": {
      const { kind: _, ...plan } = command;
      group.lastOrder += 1;
      const number = group.lastOrder;
      group.orders = [...group.orders, { kind: "restarts", number, partOf: number, plan, stopped: [] }];
      break;
    }
    case "cancelOrder":
      takeBack(state, group, orderNamed(state, command.order)?.partOf);
  }
  return state.members.filter(({ id }) => slotOf(id) >= given).map(({ id }) => ({ kind: "start", id }));
}
