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
  const who = nameOf(leader.replicaId);
  const had = countAvailableAcks(health, leader);
  const gets = had === 1 ? `${who} is alone` : `${who} can only write to ${spellNumber(had)}`;
  return `A write needs ${formatReplicaCount(countRequiredAcks(health, leader))}, and ${gets}.`;
}

/** Finds the first write since the last partition that was acknowledged on the other side from `replica`. */
export function findWriteMissedBy(
  { past, health }: StoryContext,
  replica: ReplicaSummary,
): { readonly id: string; readonly sequence: number } | undefined {
  const cut = past.done.findLast(({ command }) => isPartitionCommand(command));
  const side = findReachableReplicas(health, replica).map(({ replicaId }) => replicaId);
  const [leader] = health.leaders;
  if (cut === undefined) return undefined;
  for (const { at, fact, sequence } of past.events) {
    if (fact.kind !== "writeAcknowledged" || fact.operation.kind !== "put") continue;
    const { stamp, term } = fact.version;
    const by = stamp?.coordinator ?? (term === leader?.term ? leader.replicaId : undefined);
    const isSince = at - fact.latency > cut.event.at;
    if (isSince && by !== undefined && !side.includes(by)) return { id: fact.operation.id, sequence };
  }
  return undefined;
}

/** Suggests searching on an isolated replica if it has missed a write, and otherwise healing the partition. */
function suggestForIsolated(context: StoryContext, replica: ReplicaSummary): StorySuggestion {
  const { replicaId } = replica;
  const who = nameOf(replicaId);
  const unheard = findWriteMissedBy(context, replica);
  const question = replica.role === "leader" ? "What does a search there find?" : `What does a search on ${who} find?`;
  // After a long rewind, the feed no longer has the clients' events, so waiting would not reveal a write.
  const isForgotten = context.facts.feedOmitted > 0 && context.past.events.every(({ source }) => source !== "client");
  const canMissWrite = findUnreachableReplicas(context.health, replica).some((one) =>
    isReachableByClient(context.health, one),
  );
  if (unheard === undefined && canMissWrite && !isForgotten && context.run.workload.writesPerSecond > 0) {
    return suggestWaitingForWrite(context, question, WAIT_FOR_WRITE_NOTE);
  }
  const isAsked = unheard === undefined || context.facts.query.itemId === unheard.id;
  return isAsked
    ? { question: "What happens when the partition heals?", step: createHealButton() }
    : { question, step: createSearchButton(`Search on ${who}`, replicaId, unheard.sequence) };
}

/** Suggests a next step for a replica that is down, isolated or paused. */
export function suggestRecovery(context: StoryContext, replica: ReplicaSummary, isCutOff: boolean): StorySuggestion {
  const { replicaId: about, alive } = replica;
  const who = nameOf(about);
  if (!alive) return { about, question: `What has ${who} missed?`, step: createRestartButton(about) };
  return isCutOff
    ? { about, ...suggestForIsolated(context, replica) }
    : { about, question: `What will ${who} know when it resumes?`, step: createResumeButton(about) };
}

/** Finds the clients that can reach `leader` but no replica on the other side of the partition. */
function findIsolatedClients({ facts, health }: StoryContext, leader: ReplicaSummary): readonly ClientSummary[] {
  const beyond = findUnreachableReplicas(health, leader);
  return facts.clients.filter(
    ({ clientId }) =>
      isConnected(facts.cuts, clientId, leader.replicaId) &&
      beyond.every(({ replicaId }) => !isConnected(facts.cuts, clientId, replicaId)),
  );
}

/** True if `shops` are the only blocked clients and no other client shares their replicas. */
function areAllThatWait({ facts, health }: StoryContext, shops: readonly ClientSummary[]): boolean {
  const saving = health.leaders.filter((leader) => canAcknowledgeWrites(health, leader));
  return facts.clients.every((one) => {
    if (shops.includes(one)) return true;
    const saves = saving.some(({ replicaId }) => isConnected(facts.cuts, one.clientId, replicaId));
    return saves && shops.every(({ home }) => home !== one.home);
  });
}

function describeIsolatedLeader(context: StoryContext, leader: ReplicaSummary): string {
  const who = nameOf(leader.replicaId);
  const state = `${who} ${describeLeaderSeparation(context.health, leader)}`;
  if (canAcknowledgeWrites(context.health, leader)) {
    return `${state} ${isReachableByClient(context.health, leader) ? "but still acknowledges writes" : "and no client can reach it"}.`;
  }
  const shops = findIsolatedClients(context, leader);
  if (shops.length === 0 || context.losses.total > 0) return `${state} and cannot acknowledge writes.`;
  const cannot = `Nothing is lost, but ${who} cannot acknowledge writes.`;
  const named = `Nothing is lost, but ${formatClientsByReplica(shops, context.facts.clients)} must wait.`;
  return areAllThatWait(context, shops) ? pickFittingHeadline(named, cannot) : cannot;
}

/** The story when the only leader cannot reach a majority. */
export function narrateIsolatedLeader(context: StoryContext, leader: ReplicaSummary): Story {
  const { health, facts } = context;
  const who = nameOf(leader.replicaId);
  const beyond = findUnreachableReplicas(health, leader);
  const sentence = describeIsolatedLeader(context, leader);
  const hears = beyond.some(
    ({ replicaId }) => !facts.cuts.some(({ from, to }) => from === leader.replicaId && to === replicaId),
  );
  const back = { question: "What happens when the partition heals?", step: createHealButton() };
  if (hears) {
    return {
      sentence,
      reason: `The partition is one-way: followers hear ${who}, but their replies are dropped.`,
      ...back,
    };
  }
  if (!beyond.some((replica) => canWinElection(health, replica))) {
    // A follower that reaches both sides could win, but it starts no election while it hears from the leader.
    const reason = health.alive.some((replica) => canWinElection(health, replica))
      ? `No follower that has lost ${who} reaches enough voters to replace it.`
      : "Too few followers are left to elect a new leader.";
    // If other replicas are down, healing the partition may not be the fix that restores writes.
    const isShort = health.dead.length > 0 && !canAcknowledgeWrites(health, leader);
    const remedy = isShort ? suggestFix(health, (after) => canAcknowledgeWrites(after, leader)) : undefined;
    return { sentence, reason, ...(remedy ?? back) };
  }
  return {
    sentence,
    reason: `${beyond.length === health.alive.length - 1 ? "The followers" : "Some followers"} no longer hear from ${who}, so they hold an election.`,
    ...suggestWaiting(context, "Who becomes their leader?", "Watch them vote."),
  };
}

/** The story when the only leader is paused. */
export function narratePausedLeader(context: StoryContext, leader: ReplicaSummary): Story {
  const who = nameOf(leader.replicaId);
  const others = context.health.alive.some((replica) => replica !== leader && canWinElection(context.health, replica));
  const sentence = `Writes have stopped: the leader ${who} is paused.`;
  return others
    ? {
        sentence,
        reason: "The followers no longer hear from it, so they hold an election.",
        ...suggestWaiting(context, "Who takes over?", "Watch them vote."),
      }
    : {
        sentence,
        reason: "Too few followers are left to elect a new leader.",
        question: "How can writes resume?",
        step: createResumeButton(leader.replicaId),
      };
}

/** The story when a viable candidate starts an election although `leader` still works. */
export function narrateChallengedLeader(context: StoryContext, leader: ReplicaSummary): Story {
  return {
    explains: "writeOutage",
    sentence: `An election has started although ${nameOf(leader.replicaId)} is still leader.`,
    reason: describeCandidates(context),
    ...suggestWaiting(context, "Who will win?", "Watch them vote."),
  };
}

function narrateSameTermLeaders(rivals: readonly ReplicaSummary[]): Story {
  return {
    explains: "someFailures",
    sentence: `Split brain: ${formatReplicaNames(rivals)} are leaders in one term.`,
    reason: "A safety rule is off, a disk lost a vote, or a promotion was forced.",
    question: "Which guarantees still hold?",
    step: createGuaranteesButton(),
  };
}

/** The story of two leaders that reach each other. `stale` has the older term, and has not yet heard of `leader`. */
function narrateConnectedLeaders(context: StoryContext, leader: ReplicaSummary, stale: ReplicaSummary): Story {
  const [now, before] = [nameOf(leader.replicaId), nameOf(stale.replicaId)];
  if (!isResponsive(leader)) {
    return {
      about: leader.replicaId,
      explains: "writeOutage",
      sentence: `The leader ${now} is paused. ${before} still acts as leader.`,
      reason: `${before} has not heard that ${now} was elected.`,
      question: `What happens when ${now} resumes?`,
      step: createResumeButton(leader.replicaId),
    };
  }
  if (!context.config.rules.rejectStaleTerms) {
    return {
      explains: "someFailures",
      sentence: `${now} and ${before} both act as leader.`,
      reason: "The rule that makes replicas reject a deposed leader is off.",
      question: "Which guarantees still hold?",
      step: createGuaranteesButton(),
    };
  }
  const lost = narrateLostWrites(context, leader);
  if (lost !== undefined) return lost;
  // After a partition heals, the stale leader steps down within moments, which needs no story.
  if (context.past.done.at(-1)?.command.kind === "heal" && context.health.dead.length === 0)
    return narrateHealthyCluster(context, leader);
  return {
    explains: "someFailures",
    sentence: `${now} was elected, but ${before} still acts as leader.`,
    reason: `${before} is about to learn that ${now} has replaced it.`,
    ...suggestWaiting(context, `What does ${before} do then?`, `Watch ${before}.`),
  };
}

/** `leader` has the highest term, and `older` holds the other replicas that believe they lead. */
export function narrateMultipleLeaders(
  context: StoryContext,
  leader: ReplicaSummary,
  older: readonly [ReplicaSummary, ...ReplicaSummary[]],
): Story {
  const rivals = older.filter(({ term }) => term === leader.term);
  if (rivals.length > 0) return narrateSameTermLeaders([leader, ...rivals]);
  const stale = older.find((replica) => canAcknowledgeWrites(context.health, replica)) ?? older[0];
  return { about: stale.replicaId, ...narrateStaleLeader(context, leader, stale) };
}

/** The story while the deposed leader `stale` still believes that it leads. */
function narrateStaleLeader(context: StoryContext, leader: ReplicaSummary, stale: ReplicaSummary): Story {
  const { health, run } = context;
  const [now, before] = [nameOf(leader.replicaId), nameOf(stale.replicaId)];
  if (!isResponsive(stale)) {
    return {
      explains: "someFailures",
      sentence: `${before} is paused, and ${now} took over.`,
      reason: `${before} still thinks it is the leader.`,
      question: `What does ${before} do when it resumes?`,
      step: createResumeButton(stale.replicaId),
    };
  }
  if (findReachableReplicas(health, leader).includes(stale)) return narrateConnectedLeaders(context, leader, stale);
  const sentence = describeIsolatedLeader(context, stale);
  const unaware = `It doesn't know that ${now} is now leader.`;
  if (canAcknowledgeWrites(health, stale)) {
    const isAboutTo =
      stale.doomedCount === 0 && run.workload.writesPerSecond > 0 && findIsolatedClients(context, stale).length > 0;
    const back = "What happens when the partition heals?";
    return isAboutTo
      ? {
          explains: "someFailures",
          sentence,
          reason: unaware,
          ...suggestWaitingForWrite(context, back, `Wait until ${before} acknowledges the next write.`),
        }
      : { explains: "someFailures", sentence, reason: unaware, question: back, step: createHealButton() };
  }
  if (!canAcknowledgeWrites(health, leader)) {
    return {
      explains: "writeOutage",
      sentence: `${now} and ${before} both act as leader. Neither has a quorum.`,
      reason: explainMissingQuorum(health, isResponsive(leader) ? leader : stale),
      question: "How can writes resume?",
      step: createHealButton(),
    };
  }
  const reason = explainMissingQuorum(health, stale);
  const { clients, cuts } = context.facts;
  const told = clients.every(({ clientId }) => isConnected(cuts, clientId, leader.replicaId))
    ? { sentence: `${now} is now the leader. ${describeWrites(context, leader)}`, reason: `${sentence} ${reason}` }
    : { sentence, reason };
  return (
    narrateStaleAnswer(context, stale) ?? { explains: "someFailures", ...told, ...suggestForIsolated(context, stale) }
  );
}
