/** Chooses the highest-priority story for an unsharded cluster with a controller. This module is loaded lazily. */

import type { Micros } from "../../../base/units.ts";
import { silenceTimeoutOf } from "../../../model/protocol/config/effectiveConfig.ts";
import { findControllerFailoverTime } from "../../../model/protocol/replication/failoverTime.ts";
import { findLeaders } from "../../store/clusterSelectors.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { narrateBulkDelete, narrateRestore } from "../backups/backupText.ts";
import { canAcknowledgeWrites, isReachableByClient, isResponsive } from "../clusterHealth.ts";
import { narrateDistantReplicas, wasReplicaJustMoved } from "../faults/distantReplicaStories.ts";
import { narrateSlowdown } from "../faults/slowdownStories.ts";
import { assessClientExperience } from "../requests/clientExperience.ts";
import { putFailingClientsFirst } from "../requests/failingClientStories.ts";
import { narrateLossInSearch, narrateMissedOwnWrite, narrateRejectedWrite } from "../requests/requestStories.ts";
import { narrateHeldClients } from "../requests/stickyClientStory.ts";
import { narrateIndexRebuild } from "../search/indexRebuildStory.ts";
import type { Story } from "../storyTypes.ts";
import { narrateVacancy } from "./appointmentStories.ts";
import { type ControllerContext, isInContact, suggestWatching } from "./controllerContext.ts";
import { narrateOperation, narrateTransfer, withOperation } from "./controllerOperationStories.ts";
import { narrateControllerTour } from "./controllerTourStories.ts";
import { narrateFencedLeader, narrateLostContact, narrateUnfencedLeader } from "./fencingStories.ts";
import {
  narrateAbsentFollowers,
  narrateFollowersWithoutController,
  narrateRejoining,
  narrateTooFewFollowers,
  narrateWaitingWrites,
} from "./inSyncStories.ts";
import { narrateLossWithController } from "./uncleanElectionStories.ts";

function narrateWorkingLeader(
  context: ControllerContext,
  leader: ReplicaSummary,
  deposedLeader?: ReplicaSummary,
): Story {
  const distanceStory = narrateDistantReplicas(context, leader);
  return (
    narrateRejectedWrite(context) ??
    narrateLossInSearch(context) ??
    (wasReplicaJustMoved(context) ? distanceStory : undefined) ??
    narrateLossWithController(context, leader) ??
    narrateOperation(context, leader) ??
    (deposedLeader && narrateFencedLeader(context, leader, deposedLeader)) ??
    narrateAbsentFollowers(context, leader) ??
    narrateFollowersWithoutController(context, leader) ??
    narrateRestore(context) ??
    narrateBulkDelete(context) ??
    narrateRejoining(context) ??
    narrateMissedOwnWrite(context) ??
    narrateIndexRebuild(context) ??
    narrateSlowdown(context, leader) ??
    distanceStory ??
    narrateControllerTour(context, leader)
  );
}

function narrateCluster(context: ControllerContext): Story {
  const {
    state,
    health,
    controller: { assignment },
  } = context;
  const leaders = findLeaders(state.replicas);
  const [newest] = leaders;
  if (newest?.handsOverTo !== undefined && isResponsive(newest))
    return narrateTransfer(context, newest, newest.handsOverTo);
  const deposedLeaders = leaders.filter(
    (candidate) => candidate.replicaId !== assignment.leader && candidate.handsOverTo === undefined,
  );
  const unfencedLeader = deposedLeaders.find(
    (replica) => canAcknowledgeWrites(health, replica) && isReachableByClient(health, replica),
  );
  if (unfencedLeader !== undefined) return narrateUnfencedLeader(context, unfencedLeader);
  const leader = state.replicas.find(({ replicaId }) => replicaId === assignment.leader);
  if (leader === undefined)
    return {
      explainedFailures: "writeOutage",
      headline: "Writes have stopped: there is no leader.",
      reason: "The last leader has left the cluster.",
      ...suggestWatching(context, "Can another replica take over?"),
    };
  if (!leaders.includes(leader) || !isResponsive(leader)) return narrateVacancy(context, leader);
  if (leader.lacksFollowers) return narrateTooFewFollowers(context, leader);
  const canAcknowledge = canAcknowledgeWrites(health, leader);
  const heldClientsStory = canAcknowledge ? narrateHeldClients(context, leader) : undefined;
  if (heldClientsStory !== undefined) return heldClientsStory;
  if (!isInContact(context, leader)) return narrateLostContact(context, leader);
  return canAcknowledge
    ? narrateWorkingLeader(context, leader, deposedLeaders[0])
    : narrateWaitingWrites(context, leader);
}

/** When the cluster last reacted to the command at `commandAt`. Requests from before then may still time out. */
function findLastReaction({ history, options }: ControllerContext, commandAt: Micros): Micros | undefined {
  // Later changes mean that the cluster is not settling, which is no excuse for failing requests.
  const followerWait = Math.max(silenceTimeoutOf(options), options.maxLag);
  const limit = commandAt + findControllerFailoverTime(options) + options.demoteAfter + followerWait;
  const reaction = history.events.findLast(
    ({ at, fact }) =>
      at <= limit && (fact.kind === "waitsFor" || fact.kind === "steppedDown" || fact.kind === "takeoverEnded"),
  );
  return reaction?.at;
}

export function narrateControllerCluster(context: ControllerContext): Story {
  const story = withOperation(context, narrateCluster(context));
  if (context.state.requests === undefined) return story;
  const experience = assessClientExperience(context, context.state.requests);
  const shownStory = putFailingClientsFirst(story, {
    ...experience,
    reactedAt: findLastReaction(context, experience.changedAt),
  });
  return shownStory !== story && story.button?.action.kind === "skip"
    ? { secondaryButton: story.button, ...shownStory }
    : shownStory;
}
