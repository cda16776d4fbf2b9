/** Stories about an isolated or paused leader, and about split brain. */

import { nameOf } from "../../../base/ids.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import type { ClientSummary, ReplicaSummary } from "../../store/runState.ts";
import {
  type ClusterHealth,
  canAcknowledgeWrites,
  canWinElection,
  countAvailableAcks,
  countRequiredAcks,
  findReachableReplicas,
  findUnreachableReplicas,
  isReachableByClient,
  isResponsive,
} from "../clusterHealth.ts";
import { describeCandidates } from "../replication/electionStories.ts";
import { narrateHealthyCluster } from "../replication/healthyClusterStories.ts";
import { suggestTimingOut, TIMERS_OFF_REASON } from "../replication/manualElectionStories.ts";
import { narrateStaleAnswer } from "../search/staleAnswerStory.ts";
import {
  createGuaranteesButton,
  createHealButton,
  createRestartButton,
  createResumeButton,
  createSearchButton,
} from "../storyButtons.ts";
import { type StoryContext, suggestWaiting, suggestWaitingForWrite, WAIT_FOR_WRITE_NOTE } from "../storyContext.ts";
import { isPartitionCommand } from "../storyHistory.ts";
import {
  formatClientsByReplica,
  formatReplicaCount,
  formatReplicaNames,
  pickFittingHeadline,
  spellNumber,
} from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { narrateLostWrites } from "../writes/lostWriteStories.ts";
import { describeWrites } from "../writes/writeAccessText.ts";
import { describeLeaderSeparation } from "./separationText.ts";
import { suggestFix } from "./suggestFix.ts";

/** Says how many replicas a write needs and how many `leader` can reach. */
export function explainMissingQuorum(health: ClusterHealth, leader: ReplicaSummary): string {
  const leaderName = nameOf(leader.replicaId);
  const availableAcks = countAvailableAcks(health, leader);
  const gets =
    availableAcks === 1 ? `${leaderName} is alone` : `${leaderName} can only write to ${spellNumber(availableAcks)}`;
  return `A write needs ${formatReplicaCount(countRequiredAcks(health, leader))}, and ${gets}.`;
}

/** Finds the first write since the last partition that was acknowledged on the other side from `replica`. */
export function findWriteMissedBy(
  { history, health }: StoryContext,
  replica: ReplicaSummary,
): { readonly id: string; readonly sequence: number } | undefined {
  const lastPartition = history.executedCommands.findLast(({ command }) => isPartitionCommand(command));
  const reachableIds = findReachableReplicas(health, replica).map(({ replicaId }) => replicaId);
  const [leader] = health.leaders;
  if (lastPartition === undefined) return undefined;
  for (const { at, fact, sequence } of history.events) {
    if (fact.kind !== "writeAcknowledged" || fact.operation.kind !== "put") continue;
    const { stamp, term } = fact.version;
    const writerId = stamp?.coordinator ?? (term === leader?.term ? leader.replicaId : undefined);
    const isAfterPartition = at - fact.latency > lastPartition.event.at;
    if (isAfterPartition && writerId !== undefined && !reachableIds.includes(writerId))
      return { id: fact.operation.id, sequence };
  }
  return undefined;
}

/** Suggests searching on an isolated replica if it has missed a write, and otherwise healing the partition. */
function suggestForIsolated(context: StoryContext, replica: ReplicaSummary, canOthersWrite = true): StorySuggestion {
  const { replicaId } = replica;
  const replicaName = nameOf(replicaId);
  const missedWrite = findWriteMissedBy(context, replica);
  const question =
    replica.role === "leader" ? "What does a search there find?" : `What does a search on ${replicaName} find?`;
  // After a long rewind, the feed no longer has the clients' events, so waiting would not reveal a write.
  const isFeedTrimmed =
    context.state.droppedEventCount > 0 && context.history.events.every(({ source }) => source !== "client");
  const canMissWrite =
    canOthersWrite &&
    findUnreachableReplicas(context.health, replica).some((candidate) =>
      isReachableByClient(context.health, candidate),
    );
  if (missedWrite === undefined && canMissWrite && !isFeedTrimmed && context.run.workload.writesPerSecond > 0) {
    return suggestWaitingForWrite(context, question, WAIT_FOR_WRITE_NOTE);
  }
  const isItemQueried = missedWrite === undefined || context.state.query.itemId === missedWrite.id;
  return isItemQueried
    ? { question: "What happens when the partition heals?", button: createHealButton() }
    : { question, button: createSearchButton(`Search on ${replicaName}`, replicaId, missedWrite.sequence) };
}

/** Suggests a next step for a replica that is down, isolated or paused. */
export function suggestRecovery(
  context: StoryContext,
  replica: ReplicaSummary,
  isIsolated: boolean,
  canOthersWrite = true,
): StorySuggestion {
  const { replicaId: subjectId, alive } = replica;
  const replicaName = nameOf(subjectId);
  if (!alive) return { subjectId, question: `What has ${replicaName} missed?`, button: createRestartButton(subjectId) };
  return isIsolated
    ? { subjectId, ...suggestForIsolated(context, replica, canOthersWrite) }
    : {
        subjectId,
        question: `What has ${replicaName} missed?`,
        button: createResumeButton(subjectId),
      };
}

/** Finds the clients that can reach `leader` but no replica on the other side of the partition. */
function findIsolatedClients({ state, health }: StoryContext, leader: ReplicaSummary): readonly ClientSummary[] {
  const unreachableReplicas = findUnreachableReplicas(health, leader);
  return state.clients.filter(
    ({ clientId }) =>
      isConnected(state.disconnectedLinks, clientId, leader.replicaId) &&
      unreachableReplicas.every(({ replicaId }) => !isConnected(state.disconnectedLinks, clientId, replicaId)),
  );
}

/** True if `selectedClients` are the only blocked clients and no other client shares their replicas. */
function areOnlyBlockedClients({ state, health }: StoryContext, selectedClients: readonly ClientSummary[]): boolean {
  const writableLeaders = health.leaders.filter((leader) => canAcknowledgeWrites(health, leader));
  return state.clients.every((client) => {
    if (selectedClients.includes(client)) return true;
    const canWrite = writableLeaders.some(({ replicaId }) =>
      isConnected(state.disconnectedLinks, client.clientId, replicaId),
    );
    return canWrite && selectedClients.every(({ homeReplica }) => homeReplica !== client.homeReplica);
  });
}

function describeIsolatedLeader(context: StoryContext, leader: ReplicaSummary): string {
  const leaderName = nameOf(leader.replicaId);
  const state = `${leaderName} ${describeLeaderSeparation(context.health, leader)}`;
  if (canAcknowledgeWrites(context.health, leader)) {
    return `${state} ${isReachableByClient(context.health, leader) ? "but still acknowledges writes" : "and no client can reach it"}.`;
  }
  const isolatedClients = findIsolatedClients(context, leader);
  if (isolatedClients.length === 0 || context.losses.total > 0) return `${state} and cannot acknowledge writes.`;
  const leaderHeadline = `Nothing is lost, but ${leaderName} cannot acknowledge writes.`;
  const clientsHeadline = `Nothing is lost, but ${formatClientsByReplica(isolatedClients, context.state.clients)} must wait.`;
  return areOnlyBlockedClients(context, isolatedClients)
    ? pickFittingHeadline(clientsHeadline, leaderHeadline)
    : leaderHeadline;
}

/** The story when the only leader cannot reach a majority. */
export function narrateIsolatedLeader(context: StoryContext, leader: ReplicaSummary): Story {
  const { health, state } = context;
  const leaderName = nameOf(leader.replicaId);
  const unreachableReplicas = findUnreachableReplicas(health, leader);
  const headline = describeIsolatedLeader(context, leader);
  const canReachOthers = unreachableReplicas.some(
    ({ replicaId }) => !state.disconnectedLinks.some(({ from, to }) => from === leader.replicaId && to === replicaId),
  );
  const healSuggestion = { question: "What happens when the partition heals?", button: createHealButton() };
  if (canReachOthers) {
    return {
      headline,
      reason: `The partition is one-way: followers hear ${leaderName}, but their replies are dropped.`,
      ...healSuggestion,
    };
  }
  if (!unreachableReplicas.some((replica) => canWinElection(health, replica))) {
    // A follower that reaches both sides could win, but it starts no election while it hears from the leader.
    const reason = health.liveReplicas.some((replica) => canWinElection(health, replica))
      ? `No follower that has lost ${leaderName} reaches enough voters to replace it.`
      : "Too few followers are left to elect a new leader.";
    // If other replicas are down, healing the partition may not be the fix that restores writes.
    const lacksQuorum = health.deadReplicas.length > 0 && !canAcknowledgeWrites(health, leader);
    const remedy = lacksQuorum
      ? suggestFix(health, (healthAfter) => canAcknowledgeWrites(healthAfter, leader))
      : undefined;
    return { headline, reason, ...(remedy ?? healSuggestion) };
  }
  if (state.awaitsTimeout) return { headline, reason: TIMERS_OFF_REASON, ...suggestTimingOut("Who times out next?") };
  return {
    headline,
    reason: `${unreachableReplicas.length === health.liveReplicas.length - 1 ? "The followers" : "Some followers"} no longer hear from ${leaderName}, so they hold an election.`,
    ...suggestWaiting(context, "Who becomes their leader?", "Watch them vote."),
  };
}

/** The story when the only leader is paused. */
export function narratePausedLeader(context: StoryContext, leader: ReplicaSummary): Story {
  const leaderName = nameOf(leader.replicaId);
  const canOthersElect = context.health.liveReplicas.some(
    (replica) => replica !== leader && canWinElection(context.health, replica),
  );
  const headline = `Writes have stopped: the leader ${leaderName} is paused.`;
  if (canOthersElect && context.state.awaitsTimeout)
    return { headline, reason: TIMERS_OFF_REASON, ...suggestTimingOut("Who times out next?") };
  return canOthersElect
    ? {
        headline,
        reason: "The followers no longer hear from it, so they hold an election.",
        ...suggestWaiting(context, "Who takes over?", "Watch them vote."),
      }
    : {
        headline,
        reason: "Too few followers are left to elect a new leader.",
        question: "How can writes resume?",
        button: createResumeButton(leader.replicaId),
      };
}

/** The story when a viable candidate starts an election although `leader` still works. */
export function narrateChallengedLeader(context: StoryContext, leader: ReplicaSummary): Story {
  return {
    explainedFailures: "writeOutage",
    headline: `An election has started although ${nameOf(leader.replicaId)} is still leader.`,
    reason: describeCandidates(context),
    ...suggestWaiting(context, "Who will win?", "Watch them vote."),
  };
}

function narrateSameTermLeaders(rivalLeaders: readonly ReplicaSummary[]): Story {
  return {
    explainedFailures: "someFailures",
    headline: `Split brain: ${formatReplicaNames(rivalLeaders)} are leaders in one term.`,
    reason: "A safety rule is off, a disk lost a vote, or a promotion was forced.",
    question: "Which guarantees still hold?",
    button: createGuaranteesButton(),
  };
}

/** The story of two leaders that reach each other. `stale` has the older term, and has not yet heard of `leader`. */
function narrateConnectedLeaders(context: StoryContext, leader: ReplicaSummary, stale: ReplicaSummary): Story {
  const [newLeaderName, oldLeaderName] = [nameOf(leader.replicaId), nameOf(stale.replicaId)];
  if (!isResponsive(leader)) {
    return {
      subjectId: leader.replicaId,
      explainedFailures: "writeOutage",
      headline: `The leader ${newLeaderName} is paused. ${oldLeaderName} still acts as leader.`,
      reason: `${oldLeaderName} has not heard that ${newLeaderName} was elected.`,
      question: `What happens when ${newLeaderName} resumes?`,
      button: createResumeButton(leader.replicaId),
    };
  }
  if (!context.config.rules.rejectStaleTerms) {
    return {
      explainedFailures: "someFailures",
      headline: `${newLeaderName} and ${oldLeaderName} both act as leader.`,
      reason: "The rule that makes replicas reject a deposed leader is off.",
      question: "Which guarantees still hold?",
      button: createGuaranteesButton(),
    };
  }
  const lostWritesStory = narrateLostWrites(context, leader);
  if (lostWritesStory !== undefined) return lostWritesStory;
  // After a partition heals, the stale leader steps down within moments, which needs no story.
  if (context.history.executedCommands.at(-1)?.command.kind === "heal" && context.health.deadReplicas.length === 0)
    return narrateHealthyCluster(context, leader);
  return {
    explainedFailures: "someFailures",
    headline: `${newLeaderName} was elected, but ${oldLeaderName} still acts as leader.`,
    reason: `${oldLeaderName} is about to learn that ${newLeaderName} has replaced it.`,
    ...suggestWaiting(context, `What does ${oldLeaderName} do then?`, `Watch ${oldLeaderName}.`),
  };
}

/** `leader` has the highest term, and `older` holds the other replicas that believe they lead. */
export function narrateMultipleLeaders(
  context: StoryContext,
  leader: ReplicaSummary,
  older: readonly [ReplicaSummary, ...ReplicaSummary[]],
): Story {
  const rivalLeaders = older.filter(({ term }) => term === leader.term);
  if (rivalLeaders.length > 0) return narrateSameTermLeaders([leader, ...rivalLeaders]);
  const stale = older.find((replica) => canAcknowledgeWrites(context.health, replica)) ?? older[0];
  return { subjectId: stale.replicaId, ...narrateStaleLeader(context, leader, stale) };
}

/** The story while the deposed leader `stale` still believes that it leads. */
function narrateStaleLeader(context: StoryContext, leader: ReplicaSummary, stale: ReplicaSummary): Story {
  const { health, run } = context;
  const [newLeaderName, oldLeaderName] = [nameOf(leader.replicaId), nameOf(stale.replicaId)];
  if (!isResponsive(stale)) {
    return {
      explainedFailures: "someFailures",
      headline: `${oldLeaderName} is paused, and ${newLeaderName} took over.`,
      reason: `${oldLeaderName} still thinks it is the leader.`,
      question: `What does ${oldLeaderName} do when it resumes?`,
      button: createResumeButton(stale.replicaId),
    };
  }
  if (findReachableReplicas(health, leader).includes(stale)) return narrateConnectedLeaders(context, leader, stale);
  const headline = describeIsolatedLeader(context, stale);
  const unawareText = `It doesn't know that ${newLeaderName} is now leader.`;
  if (canAcknowledgeWrites(health, stale)) {
    const willAcceptDoomedWrites =
      stale.doomedCount === 0 && run.workload.writesPerSecond > 0 && findIsolatedClients(context, stale).length > 0;
    const healQuestion = "What happens when the partition heals?";
    return willAcceptDoomedWrites
      ? {
          explainedFailures: "someFailures",
          headline,
          reason: unawareText,
          ...suggestWaitingForWrite(context, healQuestion, `Wait until ${oldLeaderName} acknowledges the next write.`),
        }
      : {
          explainedFailures: "someFailures",
          headline,
          reason: unawareText,
          question: healQuestion,
          button: createHealButton(),
        };
  }
  if (!canAcknowledgeWrites(health, leader)) {
    return {
      explainedFailures: "writeOutage",
      headline: `${newLeaderName} and ${oldLeaderName} both act as leader. Neither has a quorum.`,
      reason: explainMissingQuorum(health, isResponsive(leader) ? leader : stale),
      question: "How can writes resume?",
      button: createHealButton(),
    };
  }
  const reason = explainMissingQuorum(health, stale);
  const { clients, disconnectedLinks } = context.state;
  const baseStory = clients.every(({ clientId }) => isConnected(disconnectedLinks, clientId, leader.replicaId))
    ? {
        headline: `${newLeaderName} is now the leader. ${describeWrites(context, leader)}`,
        reason: `${headline} ${reason}`,
      }
    : { headline, reason };
  return (
    narrateStaleAnswer(context, stale) ?? {
      explainedFailures: "someFailures",
      ...baseStory,
      ...suggestForIsolated(context, stale),
    }
  );
}
