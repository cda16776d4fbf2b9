/** Stories about planned work in a cluster with a controller: transfers, membership changes and rolling restarts. */
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import type { MembershipRequest } from "../../../model/protocol/membership/membership.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { formatNames } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { findStoringReplicas, isResponsive } from "../clusterHealth.ts";
import { narrateRollingRestart, offerCancel, suggestRestoring } from "../membership/membershipChangeStories.ts";
import { narrateMembershipOutcome } from "../membership/membershipOutcomeStories.ts";
import { createKillButton } from "../storyButtons.ts";
import { suggestWaiting } from "../storyContext.ts";
import { formatReplicaCount, hasOrHave, isOrAre, pickFittingHeadline } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import { type ControllerContext, describeInSyncSet, isInContact, suggestWatching } from "./controllerContext.ts";

const CHANGE_TEXT = "A membership change is in progress.";

export function narrateTransfer(context: ControllerContext, { replicaId }: ReplicaSummary, to: ReplicaId): Story {
  return {
    explainedFailures: "writeOutage",
    headline: `Writes wait while ${nameOf(replicaId)} transfers leadership to ${nameOf(to)}.`,
    reason: `${nameOf(to)} must have every write before the controller appoints it.`,
    ...suggestWatching(context, "How long does that take?"),
  };
}

function narrateChange(
  context: ControllerContext,
  leader: ReplicaSummary,
  { joining, leaving }: MembershipRequest,
): Story {
  const { state, controller } = context;
  const { voters, learners } = controller.assignment.members;
  const newcomer = state.replicas.find(({ replicaId }) => joining.includes(replicaId) && !voters.includes(replicaId));
  const next = suggestWatching(context, "Who will be in the in-sync set?");
  const recorded = "The controller records each change, and then the leader writes it to the log.";
  if (newcomer === undefined) {
    if (leaving.length === 0) return { headline: CHANGE_TEXT, reason: recorded, ...next };
    const isLeaverInSync = leaving.some((id) => controller.assignment.inSync.includes(id));
    // Waiting does not help while the replicas that would have to fill the set are unavailable.
    const absentIds = voters.filter(
      (id) => !leaving.includes(id) && !findStoringReplicas(context.health, leader).includes(id),
    );
    const stayingCount = controller.assignment.inSync.filter((id) => !leaving.includes(id)).length;
    const isBlocked = isLeaverInSync && absentIds.length > 0 && stayingCount < context.options.minInSync;
    return {
      headline: pickFittingHeadline(`${formatNames(leaving)} ${isOrAre(leaving)} being removed.`, CHANGE_TEXT),
      reason: isLeaverInSync
        ? "A replica must leave the in-sync set first, and enough others must be in that set."
        : recorded,
      ...(isBlocked ? suggestRestoring(context, absentIds) : next),
    };
  }
  const newcomerId = newcomer.replicaId;
  const name = nameOf(newcomerId);
  if (!isResponsive(newcomer) || !isConnected(state.disconnectedLinks, newcomerId, leader.replicaId))
    return {
      headline: `The new replica ${name} is not responding.`,
      reason: "It cannot catch up until it responds.",
      ...suggestRestoring(context, [newcomerId]),
    };
  if (newcomer.isEmpty && !controller.connected.includes(newcomerId))
    return {
      headline: `${name} is waiting to join.`,
      reason: "An empty replica accepts no data until the controller has answered it.",
      ...suggestRestoring(context, [newcomerId]),
    };
  return learners.includes(newcomerId)
    ? {
        subjectId: newcomerId,
        headline: `${name} is catching up as a learner.`,
        reason: "A learner becomes a full member once it has caught up.",
        ...next,
      }
    : { headline: `${name} is waiting to join.`, reason: recorded, ...next };
}

function narrateCompletedChange(
  context: ControllerContext,
  leader: ReplicaSummary,
  { joining, leaving }: MembershipRequest,
): Story {
  const size = `The cluster has ${formatReplicaCount(context.health.voterCount)}.`;
  const [changedIds, verb] = joining.length > 0 ? [joining, "joined"] : [leaving, "been removed"];
  return {
    headline: pickFittingHeadline(`${formatNames(changedIds)} ${hasOrHave(changedIds)} ${verb}. ${size}`, size),
    reason: describeInSyncSet(context),
    question: "What if the leader dies now?",
    button: createKillButton(leader.replicaId),
  };
}

/** The story of the operation that is in progress or has just ended, while `leader` can acknowledge writes. */
export function narrateOperation(context: ControllerContext, leader: ReplicaSummary): Story | undefined {
  const { membership } = context.state;
  if (membership === undefined) return undefined;
  const [request] = membership.requests;
  if (request === undefined)
    return narrateMembershipOutcome(context, (_, completedRequest) =>
      narrateCompletedChange(context, leader, completedRequest),
    );
  return request.kind === "restarts"
    ? narrateRollingRestart(context, membership, request)
    : { ...narrateChange(context, leader, request), ...offerCancel(membership) };
}

/** Mentions the operation in progress in the story of an outage, which that operation may have caused. */
export function withOperation(context: ControllerContext, story: Story): Story {
  const { membership, replicas } = context.state;
  const request = membership?.requests[0];
  if (membership === undefined || request === undefined || story.explainedFailures !== "writeOutage") return story;
  const note = request.kind === "restarts" ? "A rolling restart is in progress." : CHANGE_TEXT;
  const mayHelp = replicas.some((replica) =>
    request.kind === "restarts"
      ? !replica.alive && replica.replicaId === request.stopped.at(-1)
      : request.joining.includes(replica.replicaId) && isInContact(context, replica),
  );
  const { button, ...storyWithoutStep } = story;
  if (mayHelp && button?.action.kind === "sendCommands" && story.alternativeButton === undefined)
    return {
      ...offerCancel(membership),
      ...storyWithoutStep,
      ...suggestWaiting(context, "Do writes resume without your help?", note),
      note,
      alternativeButton: button,
    };
  return { ...offerCancel(membership), ...story, ...(story.alternativeButton === undefined && { note }) };
}
