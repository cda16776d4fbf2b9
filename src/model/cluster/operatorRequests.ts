/** Validates membership commands and turns them into requests in the operator's queue. */

import { MAX_REPLICAS, nameOf, type ReplicaId, slotOf } from "../../base/ids.ts";
import { addTime, micros, ZERO } from "../../base/units.ts";
import type { Command } from "../protocol/commands.ts";
import { electsLeader, hasController } from "../protocol/config/clusterTraits.ts";
import { usesRegionalQuorums } from "../protocol/config/effectiveConfig.ts";
import { type MembershipRequest, type OperatorRequest, unionOf } from "../protocol/membership/membership.ts";
import { addEmptyReplica } from "./addReplica.ts";
import { committedMembers, joiningReplicas, leavingReplicas, removeRequests } from "./membership.ts";
import { reportWorldEvent } from "./reportEvents.ts";
import type { ClusterState } from "./state.ts";
import { checkAddress, type Problem, problem } from "./valueChecks.ts";
import { type LifecycleRequest, liveLeader, type MembershipGroup, type World } from "./world.ts";

/** A command that adds requests to the operator's queue, or cancels a request. */
export type OperatorCommand = Extract<
  Command,
  { kind: "addReplica" | "removeReplica" | "replaceReplica" | "changeMembers" | "restartAll" | "cancelOrder" }
>;

/** The voters after all these requests have completed. */
function plannedVoters(world: World, requests = world.group?.requests ?? []): readonly ReplicaId[] {
  const leavingIds = leavingReplicas(requests);
  return unionOf(committedMembers(world).voters, joiningReplicas(requests)).filter((id) => !leavingIds.includes(id));
}

function checkReplicaLimit({ replicas }: World, field: string, newcomers: number): Problem {
  if (replicas.length + newcomers <= MAX_REPLICAS) return undefined;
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
  const { voters: currentVoters, learners } = committedMembers(world);
  const isOrdered = world.group?.requests.some((request) => request.kind === "members" && request.leaving.includes(id));
  if (isOrdered === true) return problem("replicaId", `${nameOf(id)} is already being removed.`);
  if (voters.includes(id) && !currentVoters.includes(id)) {
    return problem("replicaId", `${nameOf(id)} is still joining. Cancel that membership change instead.`);
  }
  if (!currentVoters.includes(id) && !learners.includes(id))
    return problem("replicaId", `${nameOf(id)} is not a member of the cluster.`);
  if (isReplaced) return checkReplicaLimit(world, "replicaId", 1);
  return checkEnoughRemain(world, "replicaId", voters.filter((otherVoter) => otherVoter !== id).length);
}

function validateVoters(world: World, voters: readonly ReplicaId[]): Problem {
  const plannedIds = plannedVoters(world);
  const highestId = world.replicas.length;
  const sizeProblem = checkEnoughRemain(world, "voters", unionOf(voters).length);
  if (sizeProblem !== undefined) return sizeProblem;
  const removedId = voters.find((id) => id <= highestId && !plannedIds.includes(id));
  if (removedId !== undefined)
    return problem(
      "voters",
      `${nameOf(removedId)} is not a member, and a removed replica cannot rejoin. Add a new replica instead.`,
    );
  const newIds = unionOf(voters).filter((id) => id > highestId);
  if (newIds.some((id, index) => id !== highestId + index + 1)) {
    return problem("voters", `New replicas must be numbered consecutively, starting at r${highestId + 1}.`);
  }
  const isSame = newIds.length === 0 && plannedIds.every((id) => voters.includes(id));
  return isSame ? problem("voters", `These replicas are already the ${memberNoun(world)}s.`) : undefined;
}

function findRequest({ group }: World, number: number | undefined): OperatorRequest | undefined {
  return group?.requests.find((request) => number === undefined || request.number === number);
}

function validateCancellation(world: World, request: OperatorRequest | undefined): Problem {
  const { group } = world;
  if (request === undefined)
    return problem("order", "There is no such membership change or rolling restart to cancel.");
  if (
    plannedVoters(
      world,
      group?.requests.filter(({ partOf }) => partOf !== request.partOf),
    ).length === 0
  ) {
    return problem(
      "order",
      `The later membership changes would then remove every ${memberNoun(world)}. Cancel them first.`,
    );
  }
  // Without a pending request, the operator would shut this replica down although a log may list it as a member.
  const newcomer =
    request.kind === "members" ? request.leaving.find((id) => !group?.haveVoted.includes(id)) : undefined;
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
      return world.group?.requests.some(({ kind }) => kind === "restarts") === true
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
  const nextAt = addTime(state.now, micros(1));
  const emptyGroup = { requests: [], lastOrder: 0, lastRequestKey: "", work: undefined, nextAt: ZERO };
  state.group ??= { committed: undefined, haveVoted, haveJoined: haveVoted, departed: [], ...emptyGroup };
  state.group.nextAt = nextAt;
  return state.group;
}

type Change = Pick<MembershipRequest, "joining" | "leaving"> &
  Partial<Pick<MembershipRequest, "learns" | "handOver" | "way">>;

/** Queues a change as one request, or as one request per replica if voters change one at a time. */
function queueChange(state: ClusterState, group: MembershipGroup, change: Change): void {
  const { rules, membershipChange = "single" } = state.config.cluster;
  const defaultMethod = electsLeader(state.config.cluster) ? membershipChange : "single";
  const { joining, leaving, handOver = false, way = defaultMethod } = change;
  const joinsAsLearner = change.learns ?? (rules.learnersFirst && way !== "atOnce");
  // Add before removing, so that a replica that may still recover is not discarded early.
  const steps =
    way === "single"
      ? [
          ...joining.map((id) => ({ joining: [id], leaving: [] })),
          ...leaving.map((id) => ({ joining: [], leaving: [id] })),
        ]
      : [{ joining, leaving }];
  const partOf = group.lastOrder + 1;
  const requests = steps.map(
    (step, index): MembershipRequest => ({
      kind: "members",
      number: partOf + index,
      partOf,
      ...step,
      way,
      learns: joinsAsLearner,
      handOver,
    }),
  );
  group.lastOrder += requests.length;
  group.requests = [...group.requests, ...requests];
}

/**
 * Cancels all requests of one command. Its new replicas may already be in a log, so their removal goes first in the
 * queue.
 */
function cancelRequests(state: ClusterState, group: MembershipGroup, partOf: number | undefined): void {
  const endedRequests = removeRequests(group, (request) => request.partOf === partOf);
  for (const request of endedRequests)
    reportWorldEvent(state, state.now, { kind: "orderEnded", order: request, how: "takenBack" });
  const cancelledRequests = removeRequests(group, () => true);
  queueChange(state, group, { joining: [], leaving: joiningReplicas(endedRequests), way: "single" });
  group.requests = [...group.requests, ...cancelledRequests];
}

/**
 * A deposed leader that has never heard of a learner confirms its removal at once, although the next leader may have
 * it. No request would ever promote or remove that learner, so the operator repeats the removal.
 */
export function removeStrandedLearners(state: ClusterState, group: MembershipGroup): void {
  if (group.requests.length > 0) return;
  const leaderLearners = liveLeader(state)?.status.members?.learners ?? [];
  const leaving = committedMembers(state).learners.filter((id) => leaderLearners.includes(id));
  if (leaving.length > 0) queueChange(state, group, { joining: [], leaving, way: "single" });
}

/** Drops all requests, because one replica was forced to form a new cluster. */
export function dropAllRequests(state: ClusterState): void {
  for (const request of removeRequests(wakeOperator(state), () => true)) {
    reportWorldEvent(state, state.now, { kind: "orderEnded", order: request, how: "takenBack" });
  }
}

/** Queues a command's requests, and returns the new replicas to start. */
export function enqueueOperatorRequests(state: ClusterState, command: OperatorCommand): readonly LifecycleRequest[] {
  const group = wakeOperator(state);
  const highestId = state.replicas.length;
  switch (command.kind) {
    case "addReplica":
      queueChange(state, group, {
        joining: [addEmptyReplica(state, command.beside)],
        leaving: [],
        ...(command.voter && { learns: false }),
      });
      break;
    case "removeReplica":
    case "replaceReplica": {
      const { kind, replicaId: id, handOver = false } = command;
      const isInRegion = state.config.cluster.regions.some(({ replicas }) => replicas.includes(id));
      const joiningIds = kind === "removeReplica" ? [] : [addEmptyReplica(state, isInRegion ? id : undefined)];
      const steps = "stepwise" in command ? ({ way: "single", learns: true } as const) : {};
      queueChange(state, group, { joining: joiningIds, leaving: [id], handOver, ...steps });
      break;
    }
    case "changeMembers": {
      const leavingIds = plannedVoters(state).filter((id) => !command.voters.includes(id));
      const joiningIds = unionOf(command.voters).flatMap((id) => (id > highestId ? [addEmptyReplica(state)] : []));
      queueChange(state, group, { joining: joiningIds, leaving: leavingIds });
      break;
    }
    case "restartAll": {
      const { kind: _, ...plan } = command;
      group.lastOrder += 1;
      const number = group.lastOrder;
      group.requests = [...group.requests, { kind: "restarts", number, partOf: number, plan, stopped: [] }];
      break;
    }
    case "cancelOrder":
      cancelRequests(state, group, findRequest(state, command.order)?.partOf);
  }
  return state.replicas.filter(({ id }) => slotOf(id) >= highestId).map(({ id }) => ({ kind: "start", id }));
}

function memberNoun({ config }: World): string {
  return hasController(config.cluster) ? "full member" : "voter";
}
