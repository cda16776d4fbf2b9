/** Validates membership commands and turns them into requests in the operator's queue. */

import { MAX_REPLICAS, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { after, micros, ZERO } from "../../base/units.ts";
import type { Command } from "../protocol/commands.ts";
import { electsLeader, hasController } from "../protocol/config/clusterTraits.ts";
import { usesRegionalQuorums } from "../protocol/config/effectiveConfig.ts";
import { type MembershipRequest, type OperatorRequest, unionOf } from "../protocol/membership/membership.ts";
import { addEmptyReplica } from "./addReplica.ts";
import { committedMembers, joiningReplicas, leavingReplicas, removeRequests } from "./membership.ts";
import { reportWorldEvent } from "./reportEvents.ts";
import type { ClusterState } from "./state.ts";
import { checkAddress, type Problem, problem } from "./valueChecks.ts";
import type { LifecycleRequest, MembershipGroup, World } from "./world.ts";

/** A command that adds requests to the operator's queue, or cancels a request. */
export type OperatorCommand = Extract<
  Command,
  { kind: "addReplica" | "removeReplica" | "replaceReplica" | "changeMembers" | "restartAll" | "cancelOrder" }
>;

/** The voters after all these requests have completed. */
function plannedVoters(world: World, orders = world.group?.orders ?? []): readonly ReplicaId[] {
  const leaving = leavingReplicas(orders);
  return unionOf(committedMembers(world).voters, joiningReplicas(orders)).filter((id) => !leaving.includes(id));
}

function checkReplicaLimit({ members }: World, field: string, newcomers: number): Problem {
  if (members.length + newcomers <= MAX_REPLICAS) return undefined;
  return problem(field, `A run can create at most ${MAX_REPLICAS} replicas, including removed ones. Start a new run.`);
}

/** A replica leaves the in-sync set before its removal, so the set's minimum must hold without it. */
function checkEnoughRemain({ config: { cluster } }: World, field: string, remaining: number): Problem {
  if (remaining === 0)
    return problem(field, `A cluster needs at least one ${hasController(cluster) ? "replica" : "voter"}.`);
  const minimum = cluster.controller?.minInSync ?? 1;
  return remaining < minimum
    ? problem(field, `The in-sync set needs at least ${minimum} replicas. Add a replica first.`)
    : undefined;
}

function validateRemoval(world: World, id: ReplicaId, isReplaced: boolean): Problem {
  const voters = plannedVoters(world);
  const { voters: now, learners } = committedMembers(world);
  const isOrdered = world.group?.orders.some((order) => order.kind === "members" && order.leaving.includes(id));
  if (isOrdered === true) return problem("replicaId", `${nameOf(id)} is already being removed.`);
  if (voters.includes(id) && !now.includes(id)) {
    return problem("replicaId", `${nameOf(id)} is still joining. Cancel that membership change instead.`);
  }
  if (!now.includes(id) && !learners.includes(id))
    return problem("replicaId", `${nameOf(id)} is not a member of the cluster.`);
  if (isReplaced) return checkReplicaLimit(world, "replicaId", 1);
  return checkEnoughRemain(world, "replicaId", voters.filter((other) => other !== id).length);
}

function validateVoters(world: World, voters: readonly ReplicaId[]): Problem {
  const planned = plannedVoters(world);
  const given = world.members.length;
  const tooFew = checkEnoughRemain(world, "voters", unionOf(voters).length);
  if (tooFew !== undefined) return tooFew;
  const gone = voters.find((id) => id <= given && !planned.includes(id));
  if (gone !== undefined)
    return problem(
      "voters",
      `${nameOf(gone)} is not a member, and a removed replica cannot rejoin. Add a new replica instead.`,
    );
  const fresh = unionOf(voters).filter((id) => id > given);
  if (fresh.some((id, at) => id !== given + at + 1)) {
    return problem("voters", `New replicas must be numbered consecutively, starting at r${given + 1}.`);
  }
  const isSame = fresh.length === 0 && planned.every((id) => voters.includes(id));
  return isSame ? problem("voters", `These replicas are already the ${memberNoun(world)}s.`) : undefined;
}

function findRequest({ group }: World, number: number | undefined): OperatorRequest | undefined {
  return group?.orders.find((order) => number === undefined || order.number === number);
}

function validateCancellation(world: World, order: OperatorRequest | undefined): Problem {
  const { group } = world;
  if (order === undefined) return problem("order", "There is no such membership change or rolling restart to cancel.");
  if (
    plannedVoters(
      world,
      group?.orders.filter(({ partOf }) => partOf !== order.partOf),
    ).length === 0
  ) {
    return problem(
      "order",
      `The later membership changes would then remove every ${memberNoun(world)}. Cancel them first.`,
    );
  }
  // Without a pending request, the operator would shut this replica down although a log may list it as a member.
  const newcomer = order.kind === "members" ? order.leaving.find((id) => !group?.haveVoted.includes(id)) : undefined;
  return (
    newcomer &&
    problem("order", `${nameOf(newcomer)} never became a ${memberNoun(world)}, so its removal cannot be cancelled.`)
  );
}

/** The reason why the operator cannot take this command now; undefined if it can. */
export function validateOperatorCommand(world: World, command: OperatorCommand): Problem {
  if (usesRegionalQuorums(world.config.cluster) && command.kind !== "restartAll" && command.kind !== "cancelOrder") {
    return problem(
      "replicaId",
      "Membership changes are not simulated with region-local quorums. Use quorums that count all regions.",
    );
  }
  switch (command.kind) {
    case "addReplica":
      return (
        (command.beside && checkAddress(world, "beside", command.beside)) ?? checkReplicaLimit(world, "replicaId", 1)
      );
    case "removeReplica":
    case "replaceReplica": {
      const { kind, replicaId: id } = command;
      return checkAddress(world, "replicaId", id) ?? validateRemoval(world, id, kind === "replaceReplica");
    }
    case "changeMembers":
      return validateVoters(world, command.voters);
    case "restartAll":
      return world.group?.orders.some(({ kind }) => kind === "restarts") === true
        ? problem("lasts", "A rolling restart is already in progress.")
        : undefined;
    case "cancelOrder":
      return validateCancellation(world, findRequest(world, command.order));
  }
}

/**
 * Creates the membership state on the first request, and schedules an operator poll just after the current commands.
 */
function wakeOperator(state: ClusterState): MembershipGroup {
  const { voters: haveVoted } = committedMembers(state);
  const nextAt = after(state.now, micros(1));
  const idle = { orders: [], lastOrder: 0, told: "", work: undefined, nextAt: ZERO };
  state.group ??= { committed: undefined, haveVoted, haveJoined: haveVoted, left: [], ...idle };
  state.group.nextAt = nextAt;
  return state.group;
}

type Change = Pick<MembershipRequest, "joining" | "leaving"> &
  Partial<Pick<MembershipRequest, "learns" | "handOver" | "way">>;

/** Queues a change as one request, or as one request per replica if voters change one at a time. */
function order(state: ClusterState, group: MembershipGroup, change: Change): void {
  const { rules, membershipChange = "single" } = state.config.cluster;
  const usual = electsLeader(state.config.cluster) ? membershipChange : "single";
  const { joining, leaving, handOver = false, way = usual } = change;
  const learns = change.learns ?? (rules.learnersFirst && way !== "atOnce");
  // Add before removing, so that a replica that may still recover is not discarded early.
  const steps =
    way === "single"
      ? [
          ...joining.map((id) => ({ joining: [id], leaving: [] })),
          ...leaving.map((id) => ({ joining: [], leaving: [id] })),
        ]
      : [{ joining, leaving }];
  const partOf = group.lastOrder + 1;
  const orders = steps.map(
    (step, at): MembershipRequest => ({ kind: "members", number: partOf + at, partOf, ...step, way, learns, handOver }),
  );
  group.lastOrder += orders.length;
  group.orders = [...group.orders, ...orders];
}

/**
 * Cancels all requests of one command. Its new replicas may already be in a log, so their removal goes first in the
 * queue.
 */
function cancelRequests(state: ClusterState, group: MembershipGroup, partOf: number | undefined): void {
  const over = removeRequests(group, (one) => one.partOf === partOf);
  for (const one of over) reportWorldEvent(state, state.now, { kind: "orderEnded", order: one, how: "takenBack" });
  const others = removeRequests(group, () => true);
  order(state, group, { joining: [], leaving: joiningReplicas(over), way: "single" });
  group.orders = [...group.orders, ...others];
}

/** Drops all requests, because one replica was forced to form a new cluster. */
export function dropAllRequests(state: ClusterState): void {
  for (const one of removeRequests(wakeOperator(state), () => true)) {
    reportWorldEvent(state, state.now, { kind: "orderEnded", order: one, how: "takenBack" });
  }
}

/** Queues a command's requests, and returns the new replicas to start. */
export function enqueueOperatorRequests(state: ClusterState, command: OperatorCommand): readonly LifecycleRequest[] {
  const group = wakeOperator(state);
  const given = state.members.length;
  switch (command.kind) {
    case "addReplica":
      order(state, group, {
        joining: [addEmptyReplica(state, command.beside)],
        leaving: [],
        ...(command.voter && { learns: false }),
      });
      break;
    case "removeReplica":
    case "replaceReplica": {
      const { kind, replicaId: id, handOver = false } = command;
      const isInRegion = state.config.cluster.regions.some(({ replicas }) => replicas.includes(id));
      const joining = kind === "removeReplica" ? [] : [addEmptyReplica(state, isInRegion ? id : undefined)];
      const steps = "stepwise" in command ? ({ way: "single", learns: true } as const) : {};
      order(state, group, { joining, leaving: [id], handOver, ...steps });
      break;
    }
    case "changeMembers": {
      const leaving = plannedVoters(state).filter((id) => !command.voters.includes(id));
      const joining = unionOf(command.voters).flatMap((id) => (id > given ? [addEmptyReplica(state)] : []));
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
      cancelRequests(state, group, findRequest(state, command.order)?.partOf);
  }
  return state.members.filter(({ id }) => slotOf(id) >= given).map(({ id }) => ({ kind: "start", id }));
}

function memberNoun({ config }: World): string {
  return hasController(config.cluster) ? "full member" : "voter";
}
