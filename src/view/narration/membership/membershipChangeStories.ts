/** Stories for a membership change in progress, and for replicas that disagree about the membership. */

import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { toSeconds } from "../../../base/units.ts";
import { hasController, hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { MembershipFrame } from "../../../model/protocol/frame.ts";
import {
  allMembersOf,
  type MembershipRequest,
  type RollingRestartRequest,
  votersOf,
} from "../../../model/protocol/membership/membership.ts";
import { majorityQuorumOf, tallyQuorum } from "../../../model/protocol/replication/quorumRules.ts";
import { countVotesToElect } from "../../../model/protocol/replication/quorumSizes.ts";
import { findLeaders, isConnected } from "../../store/clusterSelectors.ts";
import { formatNames } from "../../store/format.ts";
import { isVotingMember, listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import {
  canAcknowledgeWrites,
  canVote,
  findReachableReplicas,
  hasElectionQuorum,
  isResponsive,
} from "../clusterHealth.ts";
import { describeSeparation } from "../faults/separationText.ts";
import { suggestTimingOut } from "../replication/manualElectionStories.ts";
import {
  createCancelButton,
  createForceClusterButton,
  createHealButton,
  createRecoverButton,
  createRemoveButton,
  createRestartButton,
} from "../storyButtons.ts";
import { offerSpeedUp, type StoryContext, suggestWaiting } from "../storyContext.ts";
import {
  describeRequiredReplicas,
  formatReplicaCount,
  formatReplicaNames,
  isOrAre,
  pickFittingHeadline,
  spellNumber,
} from "../storyPhrases.ts";
import type { Story, StoryButton, StorySuggestion } from "../storyTypes.ts";
import { findRemovalBlocker } from "./removalBlocker.ts";

/** True if the replica is a voter and its view of the voters matches the committed configuration. */
function usesCommittedConfig({ members }: MembershipFrame, replica: ReplicaSummary): boolean {
  const { voters, outgoing } = replica.knownMembers ?? members;
  return (
    isVotingMember(replica) &&
    outgoing === undefined &&
    members.outgoing === undefined &&
    `${voters}` === `${members.voters}`
  );
}

/** Finds a voter set in which `leader` cannot reach a majority. During joint consensus there are two sets. */
function findMissingMajority({ state }: StoryContext, group: MembershipFrame, leader: ReplicaSummary) {
  const reachableReplicas = state.replicas.filter(
    (replica) => isResponsive(replica) && isConnected(state.disconnectedLinks, leader.replicaId, replica.replicaId),
  );
  const tally = tallyQuorum(majorityQuorumOf(leader.knownMembers ?? group.members), listReplicaIds(reachableReplicas));
  return tally.count < tally.needed ? tally : undefined;
}

/** Offers to heal the network or recover one of these replicas. Undefined if nothing is broken. */
function createRecoveryButton({ state }: StoryContext, ids: readonly ReplicaId[]): StoryButton | undefined {
  if (state.disconnectedLinks.length > 0) return createHealButton();
  const unresponsiveReplica = state.replicas.find(
    (replica) => ids.includes(replica.replicaId) && !isResponsive(replica),
  );
  return unresponsiveReplica && createRecoverButton(unresponsiveReplica);
}

export function suggestRestoring(context: StoryContext, ids: readonly ReplicaId[]): StorySuggestion {
  const button = createRecoveryButton(context, ids);
  if (button) return { question: "What if more replicas responded?", button };
  return context.state.awaitsTimeout && context.health.leaders.length === 0
    ? suggestTimingOut("Who times out first?")
    : suggestWaiting(context, "How will this end?", "Watch the replicas.");
}

/** Asks about a step that takes a few round trips. Offers faster playback if those are slow, as between regions. */
function suggestBriefWait(context: StoryContext, question: string, note: string): StorySuggestion {
  const button = context.state.isPlaying
    ? offerSpeedUp(context, toSeconds(context.config.electionTimeout.max))
    : undefined;
  return button === undefined ? suggestWaiting(context, question, note) : { question, button };
}

/** Offers to cancel the first request. A request that removes a non-voter cannot be cancelled. */
export function offerCancel({ requests: [request], members }: MembershipFrame): Pick<Story, "secondaryButton"> {
  const isOpen = request?.kind !== "members" || request.leaving.every((id) => votersOf(members).includes(id));
  const label = request?.kind === "restarts" ? "Cancel restart" : "Cancel change";
  return request !== undefined && isOpen ? { secondaryButton: createCancelButton(request.number, label) } : {};
}

/** The story while a rolling restart waits to protect the quorum; undefined if another problem is more urgent. */
function describeBlockedRestart(context: StoryContext, group: MembershipFrame): Story | undefined {
  const { health, losses } = context;
  const [leader, rivalLeader] = health.leaders;
  const button = createRecoveryButton(context, group.members.voters);
  const acceptsWrites = leader !== undefined && rivalLeader === undefined && canAcknowledgeWrites(health, leader);
  if (button === undefined || !acceptsWrites || losses.doomed > 0) return undefined;
  return {
    explainedFailures: "someFailures",
    headline: "The rolling restart is waiting.",
    reason: `Stopping another replica would ${hasController(context.config) ? "stop writes" : "leave no quorum"}.`,
    ...offerCancel(group),
    question: "How can it continue?",
    button,
  };
}

export function narrateRollingRestart(
  context: StoryContext,
  group: MembershipFrame,
  { stopped, plan, isBlocked }: RollingRestartRequest,
): Story | undefined {
  if (isBlocked) return describeBlockedRestart(context, group);
  const { state, health, losses } = context;
  const { replicas } = health.inputs;
  const last = replicas.find(({ replicaId }) => replicaId === stopped.at(-1));
  if (!replicas.every((replica) => replica === last || isResponsive(replica))) return undefined;
  if (state.disconnectedLinks.length > 0) {
    const [leader, rivalLeader] = health.leaders;
    if (leader === undefined || rivalLeader !== undefined || !canAcknowledgeWrites(health, leader) || losses.doomed > 0)
      return undefined;
    if (plan.caughtUp && last?.alive === true && !findReachableReplicas(health, leader).includes(last)) {
      const replicaName = nameOf(last.replicaId);
      return {
        explainedFailures: "someFailures",
        headline: "The rolling restart has stalled.",
        reason: `${replicaName} is ${describeSeparation(health, [last])}. The restart waits until ${replicaName} has caught up.`,
        ...offerCancel(group),
        question: "How can it continue?",
        button: createHealButton(),
      };
    }
  }
  const [deadReplica] = health.deadReplicas;
  return {
    headline: "A rolling restart is in progress.",
    reason:
      deadReplica === undefined
        ? "All replicas are up at the moment."
        : `${nameOf(deadReplica.replicaId)} is restarting.`,
    ...offerCancel(group),
    ...suggestWaiting(context, "Will the clients notice?", "Watch the clients."),
  };
}

function narrateJoiningReplica(
  context: StoryContext,
  group: MembershipFrame,
  newcomer: ReplicaSummary,
  leader?: ReplicaSummary,
): Story {
  const { state, health, config } = context;
  const { replicaId: subjectId } = newcomer;
  const replicaName = nameOf(subjectId);
  const canReachLeader =
    isResponsive(newcomer) && isConnected(state.disconnectedLinks, subjectId, leader?.replicaId ?? subjectId);
  if (!canReachLeader) {
    const isAwaitedLearner = leader === undefined && group.members.learners.includes(subjectId);
    return {
      ...(isAwaitedLearner && { explainedFailures: "writeOutage" }),
      headline: `The new replica ${replicaName} is not responding.`,
      reason: isAwaitedLearner
        ? "Writes have stopped because they must reach it too."
        : "It cannot catch up until it responds.",
      ...suggestRestoring(context, [subjectId]),
    };
  }
  if (leader === undefined) {
    return {
      subjectId,
      headline: `${replicaName} is catching up before it joins the quorum.`,
      reason: "It is fetching the existing data. New writes must reach it too.",
      ...suggestBriefWait(context, `What changes once ${replicaName} has joined?`, "Watch it catch up."),
    };
  }
  if (newcomer.membership !== "learner" && leader.knownMembers?.learners.includes(subjectId) !== true) {
    return {
      headline: `${replicaName} is waiting to join.`,
      reason: "A majority must agree first.",
      ...suggestBriefWait(context, "Will they agree?", "Watch the replicas."),
    };
  }
  return {
    subjectId,
    headline: `${replicaName} is catching up as a learner.`,
    reason: `A learner cannot vote until it has caught up. ${describeRequiredReplicas(config, health.voterCount)}`,
    ...suggestBriefWait(context, `What changes once ${replicaName} can vote?`, "Watch it catch up."),
  };
}

/** Without a leader: why the removal of `leavingIds` waits, and what would help; undefined if it can continue. */
function explainBlockedRemoval(context: StoryContext, { members }: MembershipFrame, leavingIds: readonly ReplicaId[]) {
  const { replicas, disconnectedLinks, membership } = context.state;
  const voters = replicas.filter(({ replicaId }) => votersOf(members).includes(replicaId));
  const cause = findRemovalBlocker(
    membership?.configured ?? context.config,
    voters,
    disconnectedLinks,
    leavingIds.slice(0, 1),
  );
  if (cause === undefined) return undefined;
  if (cause === "cut") {
    return {
      reason: "The replicas must exchange their data first, but a partition prevents it.",
      ...suggestRestoring(context, []),
    };
  }
  const unavailableIds = cause.map(({ replicaId }) => replicaId);
  const reason = `More replicas must respond first, but ${formatNames(unavailableIds)} ${isOrAre(unavailableIds)} unavailable.`;
  return { reason, ...suggestRestoring(context, unavailableIds) };
}

/** The story for a request that is in progress. Omit `leader` in a leaderless cluster. */
function narrateChangeProgress(
  context: StoryContext,
  group: MembershipFrame,
  request: MembershipRequest,
  leader?: ReplicaSummary,
): Story {
  const { state, health, config, history } = context;
  const { voters, outgoing } = leader?.knownMembers ?? group.members;
  const next = suggestBriefWait(context, "Who will the members be?", "Watch the replicas.");
  if (leader !== undefined && outgoing !== undefined) {
    const formatMajority = ({ length }: readonly ReplicaId[]) =>
      `${spellNumber(countVotesToElect(length))} of ${spellNumber(length)}`;
    const reason = `Joint consensus needs ${formatMajority(outgoing)} old members and ${formatMajority(voters)} new members.`;
    return { headline: "Old and new majorities must agree.", reason, ...next };
  }
  const newcomer = state.replicas.find(
    ({ replicaId }) => request.joining.includes(replicaId) && !voters.includes(replicaId),
  );
  if (newcomer !== undefined) return narrateJoiningReplica(context, group, newcomer, leader);
  const leavingIds = request.leaving.filter((id) => allMembersOf(group.members).includes(id));
  const lastEndedRequest = history.events.findLast(({ fact }) => fact.kind === "orderEnded")?.fact;
  const joinedIds =
    lastEndedRequest?.kind === "orderEnded" &&
    lastEndedRequest.order.partOf === request.partOf &&
    lastEndedRequest.order.kind === "members"
      ? lastEndedRequest.order.joining
      : [];
  const removed = `${formatNames(leavingIds)} ${isOrAre(leavingIds)} being removed.`;
  const changeText = "A membership change is in progress.";
  const blockedRemoval =
    leader === undefined && leavingIds.length > 0 ? explainBlockedRemoval(context, group, leavingIds) : undefined;
  if (blockedRemoval !== undefined)
    return { explainedFailures: "someFailures", headline: pickFittingHeadline(removed, changeText), ...blockedRemoval };
  if (joinedIds.length === 1 && leavingIds.length > 0) {
    const quorumText = describeRequiredReplicas(config, health.voterCount);
    return {
      headline: `${formatNames(joinedIds)} ${leader === undefined ? "has joined" : "can now vote"}. ${quorumText}`,
      reason: removed,
      ...next,
    };
  }
  return {
    headline: leavingIds.length === 0 ? changeText : pickFittingHeadline(removed, changeText),
    reason:
      leader === undefined
        ? "The replicas exchange their data first, so that no write is lost."
        : "A majority must agree first.",
    ...next,
  };
}

/** The story when most voters are down. Undefined if a majority is up, or if no survivor could continue alone. */
function narrateLostMajority(
  context: StoryContext,
  group: MembershipFrame,
  leader?: ReplicaSummary,
): Story | undefined {
  const { liveReplicas, deadReplicas, voterCount, majority } = context.health;
  const ableVoters = liveReplicas.filter(canVote).toSorted((a, b) => a.lagEntries - b.lagEntries);
  const [survivor, lastDeadReplica] = [
    ableVoters.find((replica) => replica === leader) ?? ableVoters[0],
    deadReplicas.at(-1),
  ];
  if (hasElectionQuorum(context.health, liveReplicas) || survivor === undefined || lastDeadReplica === undefined)
    return undefined;
  const describeSurvivors = (names: string) =>
    `Of ${spellNumber(voterCount)} replicas, only ${names} ${isOrAre(liveReplicas)} left.`;
  const baseStory: Omit<Story, "reason"> = {
    explainedFailures: "writeOutage",
    headline: pickFittingHeadline(
      describeSurvivors(formatReplicaNames(liveReplicas)),
      describeSurvivors(spellNumber(liveReplicas.length)),
    ),
    secondaryButton: createRestartButton(lastDeadReplica.replicaId),
  };
  // A removal is committed under the new configuration, whose majority may be one smaller.
  const mayShrink =
    context.config.changeCounts !== "committed" && liveReplicas.length === countVotesToElect(voterCount - 1);
  if (leader !== undefined && mayShrink && group.requests.length === 0) {
    const question = `What if ${nameOf(lastDeadReplica.replicaId)} were removed?`;
    return {
      ...baseStory,
      subjectId: lastDeadReplica.replicaId,
      reason: `A majority is ${formatReplicaCount(majority)}.`,
      question,
      button: createRemoveButton(lastDeadReplica.replicaId),
    };
  }
  return {
    ...baseStory,
    reason: "That is too few to elect a leader or change the membership.",
    question: "What if the others never come back?",
    button: createForceClusterButton(survivor.replicaId),
    note: "Writes that only the others had will be lost.",
  };
}

function narrateDisjointLeaders(
  context: StoryContext,
  group: MembershipFrame,
  leaders: readonly ReplicaSummary[],
): Story {
  const doLeadersHaveMajority = leaders.every(
    (leader) => isResponsive(leader) && findMissingMajority(context, group, leader) === undefined,
  );
  return {
    explainedFailures: "someFailures",
    headline: pickFittingHeadline(
      `${formatReplicaNames(leaders)} are leaders at the same time.`,
      "There are several leaders at the same time.",
    ),
    reason: doLeadersHaveMajority
      ? "Each has a majority in its own list of members."
      : "Each replica counts votes using its own list of members.",
    ...suggestRestoring(
      context,
      leaders.map(({ replicaId }) => replicaId),
    ),
  };
}

function narrateLeaderBasedChange(context: StoryContext, group: MembershipFrame): Story | undefined {
  const { state, health } = context;
  const [request] = group.requests;
  const leaders = findLeaders(state.replicas);
  const [leader] = leaders;
  const decidingReplicas = leader === undefined ? health.liveReplicas : leaders;
  const areSettled =
    decidingReplicas.every((replica) => usesCommittedConfig(group, replica)) && group.members.outgoing === undefined;
  if (leaders.length > 1) return areSettled ? undefined : narrateDisjointLeaders(context, group, leaders);
  const missingMajority = leader && findMissingMajority(context, group, leader);
  const isWorking = leader !== undefined && isResponsive(leader) && missingMajority === undefined;
  if (isWorking && request?.kind === "members" && (leader.handsOverTo === undefined || !areSettled)) {
    return { ...narrateChangeProgress(context, group, request, leader), ...offerCancel(group) };
  }
  if (areSettled) {
    const canAcknowledge = leader !== undefined && request === undefined && canAcknowledgeWrites(health, leader);
    return canAcknowledge ? undefined : narrateLostMajority(context, group, leader);
  }
  const memberIds = state.replicas.flatMap((replica) => (replica.membership === "removed" ? [] : [replica.replicaId]));
  if (leader === undefined || missingMajority === undefined) {
    return {
      explainedFailures: "writeOutage",
      headline:
        leader === undefined
          ? "There is no leader, and replicas disagree on membership."
          : "The replicas don't agree on the membership yet.",
      reason: "Each replica counts votes using its own list of members.",
      ...suggestRestoring(context, memberIds),
    };
  }
  const { electorate: voters, needed, count: respondingCount } = missingMajority;
  const respondingText =
    respondingCount === 0
      ? "none responds"
      : `only ${spellNumber(respondingCount)} ${respondingCount === 1 ? "responds" : "respond"}`;
  return {
    explainedFailures: "writeOutage",
    headline: `The leader ${nameOf(leader.replicaId)} cannot reach a majority.`,
    reason: `It needs ${spellNumber(needed)} of ${spellNumber(voters.length)} members, but ${respondingText}.`,
    ...suggestRestoring(context, voters),
    ...offerCancel(group),
  };
}

/** Returns undefined if no request is in progress and the replicas agree, or if another story takes priority. */
export function narrateMembershipChange(context: StoryContext): Story | undefined {
  const { membership } = context.state;
  if (membership === undefined) return undefined;
  const [request] = membership.requests;
  const restarts = request?.kind === "restarts" ? narrateRollingRestart(context, membership, request) : undefined;
  if (restarts !== undefined) return restarts;
  if (hasLeader(context.config)) return narrateLeaderBasedChange(context, membership);
  if (request?.kind !== "members" || context.health.liveReplicas.length === 0) return undefined;
  return { ...narrateChangeProgress(context, membership, request), ...offerCancel(membership) };
}
