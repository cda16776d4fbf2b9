/** Stories about the in-sync set of a leader that is in contact with the controller: waiting, shrinking and rejoining. */

import { capitalize } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import {
  minFollowersOf,
  minimumInSync,
  replicasToAcknowledge,
} from "../../../model/protocol/config/effectiveConfig.ts";
import { mayDropFollowers } from "../../../model/protocol/replication/quorumRules.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { findReachableReplicas, findStoringReplicas, isReachableByClient, isResponsive } from "../clusterHealth.ts";
import { groupUnavailable, suggestForUnavailable } from "../faults/unavailableReplicaStories.ts";
import { narrateStaleAnswer } from "../search/staleAnswerStory.ts";
import { createExplainButton, createHealButton } from "../storyButtons.ts";
import { suggestWaiting } from "../storyContext.ts";
import { disablesReplica, findElectionWin } from "../storyHistory.ts";
import {
  formatClientsByReplica,
  formatReplicaCount,
  formatReplicaNames,
  isOrAre,
  pickFittingHeadline,
  spellQuantity,
} from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import { describeWrites } from "../writes/writeAccessText.ts";
import {
  type ControllerContext,
  describeCountdown,
  describeInSyncSet,
  findAppointment,
  findCountdown,
  isInContact,
  isInSync,
  nameOrCount,
  suggestRepair,
  suggestSkipping,
  suggestWatching,
} from "./controllerContext.ts";
import { describeDroppedFollowers } from "./droppedFollowerText.ts";

/** The awaited replicas that cannot store a write. */
function findMissingAcknowledgers({ health }: ControllerContext, leader: ReplicaSummary): readonly ReplicaId[] {
  const storingIds = findStoringReplicas(health, leader);
  return (leader.awaited ?? []).filter((id) => !storingIds.includes(id));
}

/** A clause such as "r2 and r3 are paused". Replicas with different faults are just "unavailable". */
function describeAbsence(
  { state }: ControllerContext,
  leader: ReplicaSummary,
  absentIds: readonly ReplicaId[],
): string {
  const faults = state.replicas
    .filter(({ replicaId }) => absentIds.includes(replicaId))
    .map((replica) => {
      if (!isResponsive(replica)) return replica.alive ? "paused" : "down";
      if (!isConnected(state.disconnectedLinks, leader.replicaId, replica.replicaId))
        return `cut off from ${nameOf(leader.replicaId)}`;
      return replica.conditions.refusesWrites ? "rejecting writes" : "unavailable";
    });
  const names = absentIds.length > 2 ? capitalize(formatReplicaCount(absentIds.length)) : nameOrCount(absentIds);
  return `${names} ${isOrAre(absentIds)} ${new Set(faults).size === 1 ? faults[0] : "unavailable"}`;
}

export function describeWaitingWrites(context: ControllerContext, leader: ReplicaSummary): string {
  if (!isReachableByClient(context.health, leader))
    return `No client can reach the leader ${nameOf(leader.replicaId)}.`;
  const missingIds = findMissingAcknowledgers(context, leader);
  return `Writes are waiting for ${missingIds.length === 0 ? "the in-sync set to grow" : nameOrCount(missingIds)}.`;
}

/** The story while `minFollowers` makes `leader` refuse writes. */
export function narrateTooFewFollowers(context: ControllerContext, leader: ReplicaSummary): Story {
  const { health, config, state } = context;
  const minimum = minFollowersOf(config);
  const reachableReplicas = findReachableReplicas(health, leader).filter(isResponsive);
  const absentIds = listReplicaIds(health.inputs.replicas.filter((replica) => !reachableReplicas.includes(replica)));
  const countdown = findCountdown(context, [leader.replicaId], "silence", "lease");
  const rule = `It accepts writes only while at least ${spellQuantity(minimum, "follower answers", "followers answer")}.`;
  const pendingWait = context.controller.group?.election ?? countdown;
  const expectsMoreReplicas =
    reachableReplicas.length > minimum ||
    state.replicas.some((replica) => replica.membership === "learner" && isResponsive(replica));
  return {
    subjectId: leader.replicaId,
    explainedFailures: "writeOutage",
    headline: `${nameOf(leader.replicaId)} refuses writes: it hears too few followers.`,
    reason: absentIds.length === 0 ? rule : `${rule} ${describeAbsence(context, leader, absentIds)}.`,
    ...(expectsMoreReplicas
      ? suggestWaiting(context, "When do writes resume?", "A follower is about to answer.")
      : pendingWait
        ? suggestSkipping(context, pendingWait, "Can another replica take over?")
        : suggestRepair(context)),
  };
}

/** The story while `leader` cannot acknowledge writes. */
export function narrateWaitingWrites(context: ControllerContext, leader: ReplicaSummary): Story {
  const { health, config, controller } = context;
  const leaderName = nameOf(leader.replicaId);
  const storingIds = findStoringReplicas(health, leader);
  const missingIds = findMissingAcknowledgers(context, leader);
  const minimum = `A write needs at least ${formatReplicaCount(minimumInSync(config))} in the in-sync set.`;
  // `minFollowers` has its own timeout, and its own story once that has run out.
  const lacksOnlyFollowers = storingIds.length <= minFollowersOf(config) && storingIds.length >= minimumInSync(config);
  if (!health.rules.canAcknowledge(leader.replicaId, storingIds) && !lacksOnlyFollowers) {
    const absentIds = listReplicaIds(health.inputs.replicas).filter((id) => !storingIds.includes(id));
    const cause =
      absentIds.length > 0
        ? describeAbsence(context, leader, absentIds)
        : "Joining it takes contact with the controller";
    return {
      explainedFailures: "writeOutage",
      headline: "Writes have stopped: too few replicas are available.",
      reason: `${minimum} ${cause}.`,
      ...suggestRepair(context),
    };
  }
  const baseStory = { explainedFailures: "writeOutage", headline: describeWaitingWrites(context, leader) } as const;
  if (missingIds.length === 0)
    return { ...baseStory, reason: minimum, ...suggestWatching(context, "When do writes resume?") };
  const absence = describeAbsence(context, leader, missingIds);
  const areMissingInSync = missingIds.every((id) => controller.assignment.inSync.includes(id));
  const fault = `${absence}${areMissingInSync ? ", but still in the in-sync set" : ""}.`;
  const question = `Can ${leaderName} continue ${storingIds.length === 1 ? "alone" : `without ${missingIds.length === 1 ? nameOrCount(missingIds) : "them"}`}?`;
  // The leader drops a replica that is being removed without waiting for a timeout.
  const request = context.state.membership?.requests[0];
  const stayingIds = missingIds.filter((id) => request?.kind !== "members" || !request.leaving.includes(id));
  const countdown = findCountdown(context, stayingIds, "silence", "lag");
  if (countdown === undefined)
    return {
      ...baseStory,
      reason: `${fault} ${leaderName} ${context.options.inSyncChanges === "nextLoop" ? `reviews the set only every ${formatDuration(context.options.pingInterval)}` : "needs the controller to change the set"}.`,
      ...suggestWatching(context, question),
    };
  return {
    ...baseStory,
    reason: `${missingIds.length === 1 ? fault : `${absence}.`} ${describeCountdown(context, countdown)}`,
    ...suggestSkipping(context, countdown, question),
  };
}

/** Undefined unless the previous leader is among the `absentIds`, nothing was lost and nothing has failed since. */
function narrateFailover(
  context: ControllerContext,
  leader: ReplicaSummary,
  absentIds: readonly ReplicaId[],
): Story | undefined {
  const { history, losses } = context;
  const appointment = findAppointment(context);
  if (appointment?.cause !== "down" || !absentIds.includes(appointment.previous) || losses.total > 0) return undefined;
  if (
    history.executedCommands.some(
      ({ command, event }) => disablesReplica(command) && event.sequence > appointment.event.sequence,
    )
  )
    return undefined;
  const leaderName = nameOf(leader.replicaId);
  const start = findElectionWin(history, leader.replicaId);
  return {
    headline: `${leaderName} is the new leader. Nothing was lost.`,
    reason: appointment.isUnclean
      ? `That was luck: ${leaderName} was outside the in-sync set, so writes did not wait for it.`
      : `The controller chose ${leaderName} from the in-sync set${mayDropFollowers(context.config) ? "" : ", whose members have every acknowledged write"}.`,
    showsLogTerms: true,
    ...(start && { secondaryButton: createExplainButton(`Why ${leaderName}?`, start) }),
  };
}

/** The story while writes continue without some followers. Undefined if all are available. */
export function narrateAbsentFollowers(context: ControllerContext, leader: ReplicaSummary): Story | undefined {
  const { health, state, controller } = context;
  const unavailable = groupUnavailable(health, leader);
  const absentIds = listReplicaIds([
    ...unavailable.dead,
    ...unavailable.isolated,
    ...unavailable.paused,
    ...unavailable.refusing,
  ]).toSorted((a, b) => a - b);
  if (absentIds.length === 0) return undefined;
  const stale = unavailable.isolated[0] && narrateStaleAnswer(context, unavailable.isolated[0]);
  if (stale !== undefined) return stale;
  const blockedClients = state.clients.filter(
    ({ clientId }) => !isConnected(state.disconnectedLinks, clientId, leader.replicaId),
  );
  const effect = describeWrites(context, leader);
  const dropped = describeDroppedFollowers(leader);
  const inSyncText = dropped
    ? `${dropped}.`
    : controller.assignment.inSync.length === 1
      ? "A write is acknowledged with a single copy."
      : "A write waits only for that set.";
  const baseStory = (blockedClients.length === 0 ? narrateFailover(context, leader, absentIds) : undefined) ?? {
    headline: pickFittingHeadline(`${describeAbsence(context, leader, absentIds)}. ${effect}`, effect),
    reason: `${describeInSyncSet(context)} ${blockedClients.length === 0 ? inSyncText : `${formatClientsByReplica(blockedClients, state.clients)} cannot reach the leader ${nameOf(leader.replicaId)}.`}`,
  };
  return {
    explainedFailures: isReachableByClient(health, leader) ? "someFailures" : "writeOutage",
    ...baseStory,
    ...suggestForUnavailable(context, unavailable),
  };
}

/** The story for followers that reach the leader but not the controller. Undefined if there is none. */
export function narrateFollowersWithoutController(
  context: ControllerContext,
  leader: ReplicaSummary,
): Story | undefined {
  const { health, controller } = context;
  const silentIds = listReplicaIds(health.liveReplicas.filter((replica) => !isInContact(context, replica)));
  if (silentIds.length === 0) return undefined;
  const names = silentIds.length > 2 ? capitalize(formatReplicaCount(silentIds.length)) : nameOrCount(silentIds);
  const fault = `${names} ${isOrAre(silentIds)} cut off from the controller.`;
  const baseStory = {
    explainedFailures: "someFailures",
    headline: pickFittingHeadline(`${fault} ${describeWrites(context, leader)}`, fault),
  } as const;
  const countdown = findCountdown(context, silentIds, "silence");
  if (countdown !== undefined)
    return {
      ...baseStory,
      reason: describeCountdown(context, countdown),
      ...suggestSkipping(context, countdown, "Does the in-sync set change?"),
    };
  const declaredDownIds = silentIds.filter((id) => controller.down.includes(id));
  const controllerViewText =
    declaredDownIds.length === 0
      ? "Pings arrive, but the replies are dropped."
      : `The controller wrongly believes that ${nameOrCount(declaredDownIds)} ${isOrAre(declaredDownIds)} down.`;
  return {
    ...baseStory,
    reason: `${controllerViewText} ${describeInSyncSet(context)}`,
    question: "What happens when the partition heals?",
    button: createHealButton(),
  };
}

/** The story while every replica is available, but the set is smaller than the mode asks for. */
export function narrateRejoining(context: ControllerContext): Story | undefined {
  const { health, controller, config } = context;
  const outOfSyncReplicas = health.liveReplicas.filter((replica) => !isInSync(context, replica));
  if (outOfSyncReplicas.length === 0 || controller.assignment.inSync.length >= replicasToAcknowledge(config))
    return undefined;
  return {
    explainedFailures: "strayRequests",
    headline: pickFittingHeadline(
      `${formatReplicaNames(outOfSyncReplicas)} ${isOrAre(outOfSyncReplicas)} outside the in-sync set.`,
      "Most followers are outside the in-sync set.",
    ),
    reason: outOfSyncReplicas.some(({ isEmpty }) => isEmpty)
      ? "A replica that has lost its data must copy it from the leader again."
      : "A follower must catch up with the leader before it can join the set.",
    ...suggestWatching(context, "How long does that take?"),
  };
}
