/**
 * Stories for a leader-based cluster that has no leader, because an election is in progress or no majority is
 * available.
 */

import { nameOf } from "../../../base/ids.ts";
import { type ClusterHealth, canVote, canWinElection, hasElectionQuorum } from "../clusterHealth.ts";
import { narrateAllDown } from "../faults/allDownStory.ts";
import { explainSlowVotes } from "../faults/distantReplicaStories.ts";
import { suggestFix } from "../faults/suggestFix.ts";
import { createCommandButton } from "../storyButtons.ts";
import { type StoryContext, suggestWaiting } from "../storyContext.ts";
import { formatReplicaCount, formatReplicaNames, isOrAre, pickFittingHeadline, spellNumber } from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { explainSplitVotes } from "./splitVotes.ts";

function canElect(health: ClusterHealth): boolean {
  return health.liveReplicas.some((replica) => canWinElection(health, replica));
}

/** The beginning of a sentence, such as "A leader needs two of three votes". */
function describeVotesNeeded({ majority, total }: ClusterHealth): string {
  return `A leader needs ${spellNumber(majority)} of ${spellNumber(total)} votes`;
}

function explainBlockedElection(context: StoryContext): Pick<Story, "sentence" | "reason"> {
  const { health } = context;
  const { liveReplicas, deadReplicas, total } = health;
  if (total === 1) {
    return {
      sentence: "Writes have stopped: the only replica cannot lead.",
      reason: "It is either paused, or corrupted with no replica to repair it.",
    };
  }
  const votesNeededText = describeVotesNeeded(health);
  if (!hasElectionQuorum(health, liveReplicas)) {
    return {
      sentence: `Writes have stopped: ${spellNumber(deadReplicas.length)} of ${spellNumber(total)} replicas ${isOrAre(deadReplicas)} down.`,
      reason: `${votesNeededText}, but only ${formatReplicaCount(liveReplicas.length)} ${isOrAre(liveReplicas)} left.`,
    };
  }
  const voters = liveReplicas.filter(canVote);
  if (!hasElectionQuorum(health, voters)) {
    const silentReplicas = health.facts.replicas.filter((replica) => !voters.includes(replica));
    return {
      sentence: pickFittingHeadline(
        `Writes have stopped: ${formatReplicaNames(silentReplicas)} cannot vote.`,
        `Writes have stopped: ${spellNumber(silentReplicas.length)} replicas cannot vote.`,
      ),
      reason: `${votesNeededText}. Replicas that are down, paused or corrupted cannot vote.`,
    };
  }
  return { sentence: "Writes have stopped: no side has a majority.", reason: `${votesNeededText}, all on one side.` };
}

export function describeCandidates({ health }: StoryContext): string {
  const candidates = health.candidates.filter((candidate) => canWinElection(health, candidate));
  const [leadingCandidate] = candidates;
  if (leadingCandidate === undefined) return "Writes must wait for a new leader.";
  const rivalCandidates = candidates.filter(({ term }) => term === leadingCandidate.term);
  if (rivalCandidates.length > 1)
    return `${formatReplicaNames(rivalCandidates)} are competing for votes. The vote may be split.`;
  if (leadingCandidate.role === "preCandidate")
    return `${formatReplicaNames([leadingCandidate])} is checking whether it could win (pre-vote).`;
  return `${formatReplicaNames([leadingCandidate])} is a candidate and needs ${spellNumber(health.majority)} of ${spellNumber(health.total)} votes.`;
}

function narrateElection(context: StoryContext): Story {
  const { deadReplicas } = context.health;
  const isFirst = !context.history.events.some(({ fact }) => fact.kind === "becameLeader") && deadReplicas.length === 0;
  if (context.health.total === 1) {
    return {
      sentence: "The only replica is about to become leader.",
      reason: "Writes must wait until then.",
      ...suggestWaiting(context, "Does it need any other votes?", "Watch the election."),
    };
  }
  const formerLeaderId = context.facts.lanes.leaderships.at(-1)?.replicaId;
  const isRemoved =
    formerLeaderId !== undefined &&
    context.health.facts.replicas.every((replica) => replica.replicaId !== formerLeaderId);
  const reelection = isRemoved
    ? `The leader ${nameOf(formerLeaderId)} was removed. The followers hold an election.`
    : "The replicas are electing a new leader.";
  const splitVotes = explainSplitVotes(context);
  const electionText = isFirst ? "The replicas are electing their first leader." : reelection;
  return {
    sentence:
      deadReplicas.length === 0
        ? electionText
        : pickFittingHeadline(
            `${formatReplicaNames(deadReplicas)} ${isOrAre(deadReplicas)} down. The followers hold an election.`,
            electionText,
          ),
    ...(explainSlowVotes(context) ?? {
      reason: describeCandidates(context),
      ...(splitVotes?.step
        ? {}
        : suggestWaiting(context, isFirst ? "Who will it be?" : "Who takes over?", "Watch them vote.")),
      ...splitVotes,
    }),
  };
}

/** Suggests promoting a replica manually when only corrupted logs prevent an election. */
function suggestPromotion({ liveReplicas }: ClusterHealth): StorySuggestion {
  const replicaId = liveReplicas.find(canVote)?.replicaId;
  if (replicaId === undefined) return { note: "Only a leader can repair them, but none is healthy enough to lead." };
  return {
    question: "How can writes resume?",
    step: createCommandButton(`Force-promote ${nameOf(replicaId)}`, { kind: "promote", replicaId }),
    note: "Only a leader can repair the others. Any writes it is missing will be lost.",
  };
}

/** Explains why there is no leader and how to restore writes. */
export function narrateMissingLeader(context: StoryContext): Story {
  const { health } = context;
  if (health.liveReplicas.length === 0) return narrateAllDown(context.facts, health.total);
  if (canElect(health)) return narrateElection(context);
  const { sentence, reason } = explainBlockedElection(context);
  return {
    sentence,
    reason,
    ...(suggestFix(health, canElect) ?? suggestPromotion(health)),
  };
}
