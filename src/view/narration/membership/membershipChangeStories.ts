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
import { findRemovalBlocker } from "./membershipImpact.ts";

/** True if the replica is a voter and its view of the voters matches the committed configuration. */
function usesCommittedConfig({ members }: MembershipFrame, replica: ReplicaSummary): boolean {
  const { voters, outgoing } = replica.goesBy ?? members;
  return (
    isVotingMember(replica) &&
    outgoing === undefined &&
    members.outgoing === undefined &&
    `${voters}` === `${members.voters}`
  );
}

/** Finds a voter set in which `leader` cannot reach a majority. During joint consensus there are two sets. */
function findMissingMajority({ facts }: StoryContext, group: MembershipFrame, leader: ReplicaSummary) {
  const heard = facts.replicas.filter(
    (one) => isResponsive(one) && isConnected(facts.cuts, leader.replicaId, one.replicaId),
  );
  const tally = tallyQuorum(majorityQuorumOf(leader.goesBy ?? group.members), listReplicaIds(heard));
  return tally.reached < tally.needed ? tally : undefined;
}

/** Offers to heal the network or recover one of these replicas. Undefined if nothing is broken. */
function createRecoveryButton({ facts }: StoryContext, ids: readonly ReplicaId[]): StoryButton | undefined {
  if (facts.cuts.length > 0) return createHealButton();
  const away = facts.replicas.find((one) => ids.includes(one.replicaId) && !isResponsive(one));
  return away && createRecoverButton(away);
}

export function suggestRestoring(context: StoryContext, ids: readonly ReplicaId[]): StorySuggestion {
  const step = createRecoveryButton(context, ids);
  return step
    ? { question: "What if more replicas responded?", step }
    : suggestWaiting(context, "How will this end?", "Watch the replicas.");
}

/** Asks about a step that takes a few round trips. Offers faster playback if those are slow, as between regions. */
function suggestBriefWait(context: StoryContext, question: string, note: string): StorySuggestion {
  const step = context.facts.playing ? offerSpeedUp(context, toSeconds(context.config.electionTimeout.max)) : undefined;
  return step === undefined ? suggestWaiting(context, question, note) : { question, step };
}

/** Offers to cancel the first request. A request that removes a non-voter cannot be cancelled. */
export function offerCancel({ orders: [order], members }: MembershipFrame): Pick<Story, "more"> {
  const isOpen = order?.kind !== "members" || order.leaving.every((id) => votersOf(members).includes(id));
  const label = order?.kind === "restarts" ? "Cancel restart" : "Cancel change";
  return order !== undefined && isOpen ? { more: createCancelButton(order.number, label) } : {};
}

/** The story while a rolling restart waits to protect the quorum; undefined if another problem is more urgent. */
function describeBlockedRestart(context: StoryContext, group: MembershipFrame): Story | undefined {
  const { health, losses } = context;
  const [leader, rival] = health.leaders;
  const step = createRecoveryButton(context, group.members.voters);
  const acceptsWrites = leader !== undefined && rival === undefined && canAcknowledgeWrites(health, leader);
  if (step === undefined || !acceptsWrites || losses.doomed > 0) return undefined;
  return {
    explains: "someFailures",
    sentence: "The rolling restart is waiting.",
    reason: `Stopping another replica would ${hasController(context.config) ? "stop writes" : "leave no quorum"}.`,
    ...offerCancel(group),
    question: "How can it continue?",
    step,
  };
}

export function narrateRollingRestart(
  context: StoryContext,
  group: MembershipFrame,
  { stopped, plan, isBlocked }: RollingRestartRequest,
): Story | undefined {
  if (isBlocked) return describeBlockedRestart(context, group);
  const { facts, health, losses } = context;
  const { replicas } = health.facts;
  const last = replicas.find(({ replicaId }) => replicaId === stopped.at(-1));
  if (!replicas.every((one) => one === last || isResponsive(one))) return undefined;
  if (facts.cuts.length > 0) {
    const [leader, rival] = health.leaders;
    if (leader === undefined || rival !== undefined || !canAcknowledgeWrites(health, leader) || losses.doomed > 0)
      return undefined;
    if (plan.caughtUp && last?.alive === true && !findReachableReplicas(health, leader).includes(last)) {
      const who = nameOf(last.replicaId);
      return {
        explains: "someFailures",
        sentence: "The rolling restart has stalled.",
        reason: `${who} is ${describeSeparation(health, [last])}. The restart waits until ${who} has caught up.`,
        ...offerCancel(group),
        question: "How can it continue?",
        step: createHealButton(),
      };
    }
  }
  const [down] = health.dead;
  return {
    sentence: "A rolling restart is in progress.",
    reason: down === undefined ? "All replicas are up at the moment." : `${nameOf(down.replicaId)} is restarting.`,
    ...offerCancel(group),
    ...suggestWaiting(context, "Will the clients notice?", "Watch the clients."),
  };
}

function joining(
  context: StoryContext,
  group: MembershipFrame,
  newcomer: ReplicaSummary,
  leader?: ReplicaSummary,
): Story {
  const { facts, health, config } = context;
  const { replicaId: about } = newcomer;
  const who = nameOf(about);
  const isHeard = isResponsive(newcomer) && isConnected(facts.cuts, about, leader?.replicaId ?? about);
  if (!isHeard) {
    const isWaitedFor = leader === undefined && group.members.learners.includes(about);
    return {
      ...(isWaitedFor && { explains: "writeOutage" }),
      sentence: `The new replica ${who} is not responding.`,
      reason: isWaitedFor
        ? "Writes have stopped because they must reach it too."
        : "It cannot catch up until it responds.",
      ...suggestRestoring(context, [about]),
    };
  }
  if (leader === undefined) {
    return {
      about,
      sentence: `${who} is catching up before it joins the quorum.`,
      reason: "It is fetching the existing data. New writes must reach it too.",
      ...suggestBriefWait(context, `What changes once ${who} has joined?`, "Watch it catch up."),
    };
  }
  if (newcomer.membership !== "learner" && leader.goesBy?.learners.includes(about) !== true) {
    return {
      sentence: `${who} is waiting to join.`,
      reason: "A majority must agree first.",
      ...suggestBriefWait(context, "Will they agree?", "Watch the replicas."),
    };
  }
  return {
    about,
    sentence: `${who} is catching up as a learner.`,
    reason: `A learner cannot vote until it has caught up. ${describeRequiredReplicas(config, health.total)}`,
    ...suggestBriefWait(context, `What changes once ${who} can vote?`, "Watch it catch up."),
  };
}

/** Without a leader: why the removal of `leaving` waits, and what would help; undefined if it can continue. */
function explainBlockedRemoval(context: StoryContext, { members }: MembershipFrame, leaving: readonly ReplicaId[]) {
  const { replicas, cuts, group } = context.facts;
  const voters = replicas.filter(({ replicaId }) => votersOf(members).includes(replicaId));
  const cause = findRemovalBlocker(group?.asSet ?? context.config, voters, cuts, leaving.slice(0, 1));
  if (cause === undefined) return undefined;
  if (cause === "cut") {
    return {
      reason: "The replicas must exchange their data first, but a partition prevents it.",
      ...suggestRestoring(context, []),
    };
  }
  const away = cause.map(({ replicaId }) => replicaId);
  const reason = `More replicas must respond first, but ${formatNames(away)} ${isOrAre(away)} unavailable.`;
  return { reason, ...suggestRestoring(context, away) };
}

/** The story for a request that is in progress. Omit `leader` in a leaderless cluster. */
function narrateChangeProgress(
  context: StoryContext,
  group: MembershipFrame,
  order: MembershipRequest,
  leader?: ReplicaSummary,
): Story {
  const { facts, health, config, past } = context;
  const { voters, outgoing } = leader?.goesBy ?? group.members;
  const next = suggestBriefWait(context, "Who will the members be?", "Watch the replicas.");
  if (leader !== undefined && outgoing !== undefined) {
    const most = ({ length }: readonly ReplicaId[]) =>
      `${spellNumber(countVotesToElect(length))} of ${spellNumber(length)}`;
    const reason = `Joint consensus needs ${most(outgoing)} old members and ${most(voters)} new members.`;
    return { sentence: "Old and new majorities must agree.", reason, ...next };
  }
  const newcomer = facts.replicas.find(
    ({ replicaId }) => order.joining.includes(replicaId) && !voters.includes(replicaId),
  );
  if (newcomer !== undefined) return joining(context, group, newcomer, leader);
  const leaving = order.leaving.filter((id) => allMembersOf(group.members).includes(id));
  const before = past.events.findLast(({ fact }) => fact.kind === "orderEnded")?.fact;
  const joined =
    before?.kind === "orderEnded" && before.order.partOf === order.partOf && before.order.kind === "members"
      ? before.order.joining
      : [];
  const removed = `${formatNames(leaving)} ${isOrAre(leaving)} being removed.`;
  const changing = "A membership change is in progress.";
  const held = leader === undefined && leaving.length > 0 ? explainBlockedRemoval(context, group, leaving) : undefined;
  if (held !== undefined)
    return { explains: "someFailures", sentence: pickFittingHeadline(removed, changing), ...held };
  if (joined.length === 1 && leaving.length > 0) {
    const share = describeRequiredReplicas(config, health.total);
    return {
      sentence: `${formatNames(joined)} ${leader === undefined ? "has joined" : "can now vote"}. ${share}`,
      reason: removed,
      ...next,
    };
  }
  return {
    sentence: leaving.length === 0 ? changing : pickFittingHeadline(removed, changing),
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
  const { alive, dead, total, majority } = context.health;
  const able = alive.filter(canVote).toSorted((a, b) => a.lagEntries - b.lagEntries);
  const [survivor, gone] = [able.find((one) => one === leader) ?? able[0], dead.at(-1)];
  if (hasElectionQuorum(context.health, alive) || survivor === undefined || gone === undefined) return undefined;
  const left = (who: string) => `Of ${spellNumber(total)} replicas, only ${who} ${isOrAre(alive)} left.`;
  const told: Omit<Story, "reason"> = {
    explains: "writeOutage",
    sentence: pickFittingHeadline(left(formatReplicaNames(alive)), left(spellNumber(alive.length))),
    more: createRestartButton(gone.replicaId),
  };
  // A removal is committed under the new configuration, whose majority may be one smaller.
  const mayShrink = context.config.changeCounts !== "committed" && alive.length === countVotesToElect(total - 1);
  if (leader !== undefined && mayShrink && group.orders.length === 0) {
    const question = `What if ${nameOf(gone.replicaId)} were removed?`;
    return {
      ...told,
      about: gone.replicaId,
      reason: `A majority is ${formatReplicaCount(majority)}.`,
      question,
      step: createRemoveButton(gone.replicaId),
    };
  }
  return {
    ...told,
    reason: "That is too few to elect a leader or change the membership.",
    question: "What if the others never come back?",
    step: createForceClusterButton(survivor.replicaId),
    note: "Writes that only the others had will be lost.",
  };
}

function narrateDisjointLeaders(
  context: StoryContext,
  group: MembershipFrame,
  leaders: readonly ReplicaSummary[],
): Story {
  const haveMost = leaders.every(
    (leader) => isResponsive(leader) && findMissingMajority(context, group, leader) === undefined,
  );
  return {
    explains: "someFailures",
    sentence: pickFittingHeadline(
      `${formatReplicaNames(leaders)} are leaders at the same time.`,
      "There are several leaders at the same time.",
    ),
    reason: haveMost
      ? "Each has a majority in its own list of members."
      : "Each replica counts votes using its own list of members.",
    ...suggestRestoring(
      context,
      leaders.map(({ replicaId }) => replicaId),
    ),
  };
}

function narrateLeaderBasedChange(context: StoryContext, group: MembershipFrame): Story | undefined {
  const { facts, health } = context;
  const [order] = group.orders;
  const leaders = findLeaders(facts.replicas);
  const [leader] = leaders;
  const deciding = leader === undefined ? health.alive : leaders;
  const areSettled = deciding.every((one) => usesCommittedConfig(group, one)) && group.members.outgoing === undefined;
  if (leaders.length > 1) return areSettled ? undefined : narrateDisjointLeaders(context, group, leaders);
  const lacking = leader && findMissingMajority(context, group, leader);
  const isWorking = leader !== undefined && isResponsive(leader) && lacking === undefined;
  if (isWorking && order?.kind === "members" && (leader.handsOverTo === undefined || !areSettled)) {
    return { ...narrateChangeProgress(context, group, order, leader), ...offerCancel(group) };
  }
  if (areSettled) {
    const saves = leader !== undefined && order === undefined && canAcknowledgeWrites(health, leader);
    return saves ? undefined : narrateLostMajority(context, group, leader);
  }
  const everyone = facts.replicas.flatMap((one) => (one.membership === "removed" ? [] : [one.replicaId]));
  if (leader === undefined || lacking === undefined) {
    return {
      explains: "writeOutage",
      sentence:
        leader === undefined
          ? "There is no leader, and replicas disagree on membership."
          : "The replicas don't agree on the membership yet.",
      reason: "Each replica counts votes using its own list of members.",
      ...suggestRestoring(context, everyone),
    };
  }
  const { among: voters, needed, reached: answering } = lacking;
  const heard =
    answering === 0 ? "none responds" : `only ${spellNumber(answering)} ${answering === 1 ? "responds" : "respond"}`;
  return {
    explains: "writeOutage",
    sentence: `The leader ${nameOf(leader.replicaId)} cannot reach a majority.`,
    reason: `It needs ${spellNumber(needed)} of ${spellNumber(voters.length)} members, but ${heard}.`,
    ...suggestRestoring(context, voters),
    ...offerCancel(group),
  };
}

/** Returns undefined if no request is in progress and the replicas agree, or if another story takes priority. */
export function narrateMembershipChange(context: StoryContext): Story | undefined {
  const { group } = context.facts;
  if (group === undefined) return undefined;
  const [order] = group.orders;
  const restarts = order?.kind === "restarts" ? narrateRollingRestart(context, group, order) : undefined;
  if (restarts !== undefined) return restarts;
  if (hasLeader(context.config)) return narrateLeaderBasedChange(context, group);
  if (order?.kind !== "members" || context.health.alive.length === 0) return undefined;
  return { ...narrateChangeProgress(context, group, order), ...offerCancel(group) };
}
