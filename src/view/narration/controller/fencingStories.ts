/** Stories about a leader that has lost contact with the controller, or that the controller has replaced. */

import { formatDuration } from "../../../base/formatTime.ts";
import { nameOf } from "../../../base/ids.ts";
import { conditionOf } from "../../../model/protocol/controller/controllerMembers.ts";
import { mayDropFollowers } from "../../../model/protocol/replication/quorumRules.ts";
import { countGuaranteedCopies } from "../../../model/protocol/replication/quorumSizes.ts";
import { describeControllerFault, explainLostMajority } from "../../store/controller/controllerStatusText.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import {
  canAcknowledgeWrites,
  findReachableReplicas,
  findStoringReplicas,
  isReachableByClient,
  isResponsive,
} from "../clusterHealth.ts";
import { suggestRecovery } from "../faults/leaderFaultStories.ts";
import { narrateStaleAnswer } from "../search/staleAnswerStory.ts";
import { createHealButton, createKillButton } from "../storyButtons.ts";
import { suggestWaiting } from "../storyContext.ts";
import { pickFittingHeadline } from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import {
  describeWrites,
  describeWritesAtRisk,
  isWritingAtRisk,
  listClientsReaching,
} from "../writes/writeAccessText.ts";
import {
  type ControllerContext,
  describeCountdown,
  findCountdown,
  findReconnectButton,
  isInContact,
  isInSync,
  suggestRepair,
  suggestSkipping,
  suggestWatching,
} from "./controllerContext.ts";
import { describeDroppedFollowers } from "./droppedFollowerText.ts";
import { describeWaitingWrites } from "./inSyncStories.ts";

function describeLostContact({ controller }: ControllerContext, { replicaId }: ReplicaSummary): string {
  const condition = conditionOf(controller);
  return condition === "up"
    ? `${nameOf(replicaId)} is cut off from the controller.`
    : `The controller ${describeControllerFault(condition)}.`;
}

/** Undefined unless a leader that cannot acknowledge writes now will do so once it has dropped its silent followers. */
function describeUpcomingDrop(
  { config, options, health }: ControllerContext,
  leader: ReplicaSummary,
): string | undefined {
  const { replicaId, awaited = [], lacksFollowers } = leader;
  const remaining = findStoringReplicas(health, leader).filter((id) => awaited.includes(id));
  if (options.dropFollowerAfter === undefined || lacksFollowers || !mayDropFollowers(config)) return undefined;
  if (remaining.length < countGuaranteedCopies(config)) return undefined;
  return `${nameOf(replicaId)} waits only ${formatDuration(options.dropFollowerAfter)} for a silent follower.`;
}

/** Without a lease or in failsafe mode, a leader carries on for as long as nothing else fails. */
function explainUnsupervisedWrites(context: ControllerContext, leader: ReplicaSummary): Omit<Story, "headline"> {
  const { controller, health, options } = context;
  const repair = findReconnectButton(context, leader);
  if (conditionOf(controller) === "up" && controller.down.includes(leader.replicaId))
    return {
      reason: `The controller believes that ${nameOf(leader.replicaId)} is down, but has found no replica that it may appoint.`,
      question: "What happens when the partition heals?",
      button: repair,
    };
  if (health.inputs.clients.length > 0 && !isReachableByClient(health, leader))
    return {
      reason: `A partition separates the leader ${nameOf(leader.replicaId)} from every client.`,
      question: "How can writes resume?",
      button: createHealButton(),
    };
  const { replicaId } =
    health.liveReplicas.find((replica) => replica !== leader && isInSync(context, replica)) ?? leader;
  const dropped = describeDroppedFollowers(leader);
  if (dropped !== undefined) return { reason: `${dropped}.`, question: "What happens after recovery?", button: repair };
  return {
    reason:
      options.failsafe && options.lease !== undefined
        ? `In failsafe mode, ${nameOf(leader.replicaId)} leads while every other replica answers it.`
        : "Writes do not pass through the controller.",
    secondaryButton: repair,
    question: `What if ${nameOf(replicaId)} dies now?`,
    button: createKillButton(replicaId),
  };
}

/** The story while the pings of the current leader go unanswered. */
export function narrateLostContact(context: ControllerContext, leader: ReplicaSummary): Story {
  const { health, controller } = context;
  const { group } = controller;
  const subjectId = leader.replicaId;
  const fault = describeLostContact(context, leader);
  const countdown = findCountdown(context, [subjectId], "lease", "silence");
  const question =
    countdown?.kind === "lease" ? "What happens when the lease runs out?" : "Can another replica take over?";
  const next = group?.election
    ? {
        reason: `Its members must elect one of them to lead it${context.options.keepsTimers ? "" : ", which restarts its timeouts"}.`,
        ...suggestSkipping(context, group.election, "What happens after the election?"),
      }
    : countdown && { reason: describeCountdown(context, countdown), ...suggestSkipping(context, countdown, question) };
  const shortfall = group && conditionOf(controller) === "noMajority" ? explainLostMajority(group) : undefined;
  const dropAnnouncement = describeUpcomingDrop(context, leader);
  if (!canAcknowledgeWrites(health, leader))
    return {
      subjectId,
      explainedFailures: "writeOutage",
      headline: describeWaitingWrites(context, leader),
      ...(next ??
        (dropAnnouncement
          ? suggestWaiting(context, "When do writes resume?", `Watch ${nameOf(subjectId)}.`)
          : suggestRepair(context))),
      reason: `${shortfall ?? fault} ${next && !group?.election ? next.reason : (dropAnnouncement ?? `${nameOf(subjectId)} cannot change the in-sync set without the controller.`)}`,
    };
  const dropped = describeDroppedFollowers(leader);
  const continuation = next ?? explainUnsupervisedWrites(context, leader);
  const writers = listClientsReaching(health, leader);
  if (writers.length > 0 && isWritingAtRisk(health, leader))
    return {
      subjectId,
      explainedFailures: "someFailures",
      warnsOfLoss: true,
      headline: describeWritesAtRisk(writers, health.inputs.clients.length),
      ...continuation,
      reason: dropped ? `${fault} ${dropped}.` : next && !group?.election ? `${fault} ${next.reason}` : fault,
    };
  const effect = describeWrites(context, leader);
  return {
    subjectId,
    explainedFailures: writers.length > 0 ? "someFailures" : "writeOutage",
    headline: pickFittingHeadline(`${fault} ${effect}`, effect),
    ...continuation,
    reason: shortfall === undefined ? continuation.reason : `${shortfall} ${continuation.reason}`,
  };
}

/** Offers whatever makes a running, deposed leader step down. */
function suggestDemotion(context: ControllerContext, deposedLeader: ReplicaSummary, question: string): StorySuggestion {
  const { health, controller, state } = context;
  const countdown = findCountdown(context, [deposedLeader.replicaId], "demotion", "lease");
  if (countdown !== undefined) return suggestSkipping(context, countdown, question);
  const willLearnOfDemotion =
    isInContact(context, deposedLeader) ||
    findReachableReplicas(health, deposedLeader).some(
      (replica) => isResponsive(replica) && replica.term > deposedLeader.term,
    );
  if (!willLearnOfDemotion && state.disconnectedLinks.length > 0) return { question, button: createHealButton() };
  if (!willLearnOfDemotion && controller.group?.election)
    return suggestSkipping(context, controller.group.election, question);
  if (!willLearnOfDemotion && conditionOf(controller) !== "up")
    return { question, button: findReconnectButton(context, deposedLeader) };
  return suggestWatching(context, question);
}

/** The story while a deposed leader waits for no replica that would reject its term. */
export function narrateUnfencedLeader(context: ControllerContext, deposedLeader: ReplicaSummary): Story {
  const subjectId = deposedLeader.replicaId;
  const demotion = findCountdown(context, [subjectId], "demotion");
  const dropped = describeDroppedFollowers(deposedLeader);
  const successor = nameOf(context.controller.assignment.leader);
  const unawareText = dropped
    ? `${dropped}. That puts its writes at risk, because ${successor} now leads.`
    : `${nameOf(subjectId)} doesn't know that the controller has appointed ${successor}.`;
  return {
    subjectId,
    explainedFailures: "someFailures",
    headline: `${nameOf(subjectId)} was replaced, but can still acknowledge writes.`,
    reason: demotion ? describeCountdown(context, demotion) : unawareText,
    ...(dropped && { warnsOfLoss: true }),
    ...suggestDemotion(context, deposedLeader, "What becomes of those writes?"),
  };
}

/** The story while `leader` works and no client can complete a write on `deposedLeader`. */
export function narrateFencedLeader(
  context: ControllerContext,
  leader: ReplicaSummary,
  deposedLeader: ReplicaSummary,
): Story {
  const deposedName = nameOf(deposedLeader.replicaId);
  const baseStory = {
    subjectId: deposedLeader.replicaId,
    explainedFailures: "someFailures",
    headline: `${nameOf(leader.replicaId)} is now the leader. ${describeWrites(context, leader)}`,
  } as const;
  if (!isResponsive(deposedLeader))
    return {
      ...baseStory,
      reason: `${deposedName} is paused, and still thinks it is the leader.`,
      ...suggestRecovery(context, deposedLeader, false),
    };
  const dropAnnouncement = canAcknowledgeWrites(context.health, deposedLeader)
    ? undefined
    : describeUpcomingDrop(context, deposedLeader);
  if (dropAnnouncement !== undefined && !isInContact(context, deposedLeader))
    return {
      ...baseStory,
      reason: `${deposedName} still acts as leader. ${dropAnnouncement}`,
      ...suggestWaiting(context, `What does ${deposedName} do then?`, `Watch ${deposedName}.`),
    };
  const obstacle = canAcknowledgeWrites(context.health, deposedLeader)
    ? "no client can reach it"
    : deposedLeader.lacksFollowers
      ? "hears too few followers to accept a write"
      : "cannot get its in-sync set to confirm a write";
  return (
    narrateStaleAnswer(context, deposedLeader) ?? {
      ...baseStory,
      reason: `${deposedName} still acts as leader, but ${obstacle}.`,
      ...suggestDemotion(context, deposedLeader, `What makes ${deposedName} step down?`),
    }
  );
}
