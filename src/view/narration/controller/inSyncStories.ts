/** Stories about the in-sync set of a leader that is in contact with the controller: waiting, shrinking and rejoining. */

import { capitalize } from "../../../base/formatText.ts";
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import {
  minFollowersOf,
  minimumInSync,
  replicasToAcknowledge,
} from "../../../model/protocol/config/effectiveConfig.ts";
import { mayDropFollowers } from "../../../model/protocol/replication/quorumRules.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { formatDuration } from "../../store/format.ts";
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
import { describeDropped } from "./droppedFollowerText.ts";

/** The awaited replicas that cannot store a write. */
function findMissing({ health }: ControllerContext, leader: ReplicaSummary): readonly ReplicaId[] {
  const storing = findStoringReplicas(health, leader);
  return (leader.awaited ?? []).filter((id) => !storing.includes(id));
}

/** A clause such as "r2 and r3 are paused". Replicas with different faults are just "unavailable". */
function describeAbsence({ facts }: ControllerContext, leader: ReplicaSummary, absent: readonly ReplicaId[]): string {
  const faults = facts.replicas
    .filter(({ replicaId }) => absent.includes(replicaId))
    .map((one) => {
      if (!isResponsive(one)) return one.alive ? "paused" : "down";
      if (!isConnected(facts.cuts, leader.replicaId, one.replicaId)) return `cut off from ${nameOf(leader.replicaId)}`;
      return one.conditions.refusesWrites ? "rejecting writes" : "unavailable";
    });
  const names = absent.length > 2 ? capitalize(formatReplicaCount(absent.length)) : nameOrCount(absent);
  return `${names} ${isOrAre(absent)} ${new Set(faults).size === 1 ? faults[0] : "unavailable"}`;
}

export function describeWaitingWrites(context: ControllerContext, leader: ReplicaSummary): string {
  if (!isReachableByClient(context.health, leader))
    return `No client can reach the leader ${nameOf(leader.replicaId)}.`;
  const missing = findMissing(context, leader);
  return `Writes are waiting for ${missing.length === 0 ? "the in-sync set to grow" : nameOrCount(missing)}.`;
}

/** The story while `minFollowers` makes `leader` refuse writes. */
export function narrateTooFewFollowers(context: ControllerContext, leader: ReplicaSummary): Story {
  const { health, config, facts } = context;
  const minimum = minFollowersOf(config);
  const heard = findReachableReplicas(health, leader).filter(isResponsive);
  const absent = listReplicaIds(health.facts.replicas.filter((one) => !heard.includes(one)));
  const countdown = findCountdown(context, [leader.replicaId], "silence", "lease");
  const rule = `It accepts writes only while at least ${spellQuantity(minimum, "follower answers", "followers answer")}.`;
  const wait = context.controller.group?.election ?? countdown;
  const isAboutToHear =
    heard.length > minimum || facts.replicas.some((one) => one.membership === "learner" && isResponsive(one));
  return {
    about: leader.replicaId,
    explains: "writeOutage",
    sentence: `${nameOf(leader.replicaId)} refuses writes: it hears too few followers.`,
    reason: absent.length === 0 ? rule : `${rule} ${describeAbsence(context, leader, absent)}.`,
    ...(isAboutToHear
      ? suggestWaiting(context, "When do writes resume?", "A follower is about to answer.")
      : wait
        ? suggestSkipping(context, wait, "Can another replica take over?")
        : suggestRepair(context)),
  };
}

/** The story while `leader` cannot acknowledge writes. */
export function narrateWaitingWrites(context: ControllerContext, leader: ReplicaSummary): Story {
  const { health, config, controller } = context;
  const who = nameOf(leader.replicaId);
  const storing = findStoringReplicas(health, leader);
  const missing = findMissing(context, leader);
  const minimum = `A write needs at least ${formatReplicaCount(minimumInSync(config))} in the in-sync set.`;
  // `minFollowers` has its own timeout, and its own story once that has run out.
  const lacksOnlyFollowers = storing.length <= minFollowersOf(config) && storing.length >= minimumInSync(config);
  if (!health.rules.canAcknowledge(leader.replicaId, storing) && !lacksOnlyFollowers) {
    const absent = listReplicaIds(health.facts.replicas).filter((id) => !storing.includes(id));
    const cause =
      absent.length > 0 ? describeAbsence(context, leader, absent) : "Joining it takes contact with the controller";
    return {
      explains: "writeOutage",
      sentence: "Writes have stopped: too few replicas are available.",
      reason: `${minimum} ${cause}.`,
      ...suggestRepair(context),
    };
  }
  const told = { explains: "writeOutage", sentence: describeWaitingWrites(context, leader) } as const;
  if (missing.length === 0) return { ...told, reason: minimum, ...suggestWatching(context, "When do writes resume?") };
  const absence = describeAbsence(context, leader, missing);
  const areInSet = missing.every((id) => controller.assignment.inSync.includes(id));
  const fault = `${absence}${areInSet ? ", but still in the in-sync set" : ""}.`;
  const question = `Can ${who} continue ${storing.length === 1 ? "alone" : `without ${missing.length === 1 ? nameOrCount(missing) : "them"}`}?`;
  // The leader drops a replica that is being removed without waiting for a timeout.
  const order = context.facts.group?.orders[0];
  const staying = missing.filter((id) => order?.kind !== "members" || !order.leaving.includes(id));
  const countdown = findCountdown(context, staying, "silence", "lag");
  if (countdown === undefined)
    return {
      ...told,
      reason: `${fault} ${who} ${context.options.inSyncChanges === "nextLoop" ? `reviews the set only every ${formatDuration(context.options.pingInterval)}` : "needs the controller to change the set"}.`,
      ...suggestWatching(context, question),
    };
  return {
    ...told,
    reason: `${missing.length === 1 ? fault : `${absence}.`} ${describeCountdown(context, countdown)}`,
    ...suggestSkipping(context, countdown, question),
  };
}

/** Undefined unless the previous leader is among the `absent`, nothing was lost and nothing has failed since. */
function narrateFailover(
  context: ControllerContext,
  leader: ReplicaSummary,
  absent: readonly ReplicaId[],
): Story | undefined {
  const { past, losses } = context;
  const appointment = findAppointment(context);
  if (appointment?.cause !== "down" || !absent.includes(appointment.previous) || losses.total > 0) return undefined;
  if (past.done.some(({ command, event }) => disablesReplica(command) && event.sequence > appointment.event.sequence))
    return undefined;
  const who = nameOf(leader.replicaId);
  const start = findElectionWin(past, leader.replicaId);
  return {
    sentence: `${who} is the new leader. Nothing was lost.`,
    reason: appointment.isUnclean
      ? `That was luck: ${who} was outside the in-sync set, so writes did not wait for it.`
      : `The controller chose ${who} from the in-sync set${mayDropFollowers(context.config) ? "" : ", whose members have every acknowledged write"}.`,
    readsLogs: true,
    ...(start && { more: createExplainButton(`Why ${who}?`, start) }),
  };
}

/** The story while writes continue without some followers. Undefined if all are available. */
export function narrateAbsentFollowers(context: ControllerContext, leader: ReplicaSummary): Story | undefined {
  const { health, facts, controller } = context;
  const away = groupUnavailable(health, leader);
  const absent = listReplicaIds([...away.dead, ...away.cutOff, ...away.paused, ...away.refusing]).toSorted(
    (a, b) => a - b,
  );
  if (absent.length === 0) return undefined;
  const stale = away.cutOff[0] && narrateStaleAnswer(context, away.cutOff[0]);
  if (stale !== undefined) return stale;
  const blocked = facts.clients.filter(({ clientId }) => !isConnected(facts.cuts, clientId, leader.replicaId));
  const effect = describeWrites(context, leader);
  const dropped = describeDropped(leader);
  const copies = dropped
    ? `${dropped}.`
    : controller.assignment.inSync.length === 1
      ? "A write is acknowledged with a single copy."
      : "A write waits only for that set.";
  const told = (blocked.length === 0 ? narrateFailover(context, leader, absent) : undefined) ?? {
    sentence: pickFittingHeadline(`${describeAbsence(context, leader, absent)}. ${effect}`, effect),
    reason: `${describeInSyncSet(context)} ${blocked.length === 0 ? copies : `${formatClientsByReplica(blocked, facts.clients)} cannot reach the leader ${nameOf(leader.replicaId)}.`}`,
  };
  return {
    explains: isReachableByClient(health, leader) ? "someFailures" : "writeOutage",
    ...told,
    ...suggestForUnavailable(context, away),
  };
}

/** The story for followers that reach the leader but not the controller. Undefined if there is none. */
export function narrateUnheardFollowers(context: ControllerContext, leader: ReplicaSummary): Story | undefined {
  const { health, controller } = context;
  const unheard = listReplicaIds(health.alive.filter((one) => !isInContact(context, one)));
  if (unheard.length === 0) return undefined;
  const names = unheard.length > 2 ? capitalize(formatReplicaCount(unheard.length)) : nameOrCount(unheard);
  const fault = `${names} ${isOrAre(unheard)} cut off from the controller.`;
  const told = {
    explains: "someFailures",
    sentence: pickFittingHeadline(`${fault} ${describeWrites(context, leader)}`, fault),
  } as const;
  const countdown = findCountdown(context, unheard, "silence");
  if (countdown !== undefined)
    return {
      ...told,
      reason: describeCountdown(context, countdown),
      ...suggestSkipping(context, countdown, "Does the in-sync set change?"),
    };
  const down = unheard.filter((id) => controller.down.includes(id));
  const belief =
    down.length === 0
      ? "Pings arrive, but the replies are dropped."
      : `The controller wrongly believes that ${nameOrCount(down)} ${isOrAre(down)} down.`;
  return {
    ...told,
    reason: `${belief} ${describeInSyncSet(context)}`,
    question: "What happens when the partition heals?",
    step: createHealButton(),
  };
}

/** The story while every replica is available, but the set is smaller than the mode asks for. */
export function narrateRejoining(context: ControllerContext): Story | undefined {
  const { health, controller, config } = context;
  const outside = health.alive.filter((one) => !isInSync(context, one));
  if (outside.length === 0 || controller.assignment.inSync.length >= replicasToAcknowledge(config)) return undefined;
  return {
    explains: "strayRequests",
    sentence: pickFittingHeadline(
      `${formatReplicaNames(outside)} ${isOrAre(outside)} outside the in-sync set.`,
      "Most followers are outside the in-sync set.",
    ),
    reason: outside.some(({ isEmpty }) => isEmpty)
      ? "A replica that has lost its data must copy it from the leader again."
      : "A follower must catch up with the leader before it can join the set.",
    ...suggestWatching(context, "How long does that take?"),
  };
}
