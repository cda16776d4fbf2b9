/** Stories for the outcome of a membership change: completed, rejected, or unknown to the replica that it removed. */

import { nameOf } from "../../../base/ids.ts";
import { electsLeader, hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { Rules } from "../../../model/protocol/config/config.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { MembershipRequest } from "../../../model/protocol/membership/membership.ts";
import { countRequiredReplicas } from "../../../model/protocol/replication/quorumSizes.ts";
import { formatNames } from "../../store/format.ts";
import { canVote, isResponsive } from "../clusterHealth.ts";
import { createCommandButton, createKillButton, createMembershipButton, createRestartButton } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { findRecentLoss } from "../storyHistory.ts";
import {
  describeRequiredReplicas,
  describeTolerableFailures,
  formatReplicaCount,
  hasOrHave,
  pickFittingHeadline,
  spellNumber,
} from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { describeWriteOutages } from "../writes/writeOutcomeText.ts";

const ruleOn = (rule: keyof Rules) => ({ kind: "setRule", rule, on: true }) as const;

/** The story for a removed replica that is still running and will never learn of its removal. */
function narrateDisruptiveReplica({ facts, config, history }: StoryContext): Story | undefined {
  const last = history.executedCommands.at(-1)?.command;
  const disruptiveReplica = facts.replicas.find((replica) => {
    const isCampaigning = replica.role === "candidate" || replica.role === "preCandidate";
    return (
      replica.membership === "removed" &&
      isResponsive(replica) &&
      (isCampaigning || (last?.kind === "restart" && last.replicaId === replica.replicaId))
    );
  });
  if (disruptiveReplica === undefined || !electsLeader(config)) return undefined;
  const { replicaId: subjectId } = disruptiveReplica;
  const sentence = `${nameOf(subjectId)} doesn't know that it was removed.`;
  return config.rules.preVote || config.rules.checkQuorum
    ? {
        sentence,
        reason: "It keeps requesting votes. Replicas that have a leader ignore it.",
        question: "What will stop it?",
        step: createKillButton(subjectId),
      }
    : {
        explainedFailures: "writeOutage",
        sentence,
        reason: "It keeps requesting votes, which forces the leader to step down each time.",
        question: "What if the members ignored it?",
        step: createCommandButton("Ignore its vote requests", ruleOn("checkQuorum"), ruleOn("preVote")),
      };
}

function narrateRejectedChange(
  { history, health: { deadReplicas } }: StoryContext,
  { joining, leaving }: MembershipRequest,
): Story | undefined {
  const refusal = history.events.findLast((event) => event.fact.kind === "changeRefused")?.fact;
  if (refusal?.kind !== "changeRefused") return undefined;
  const { needed, voters, answering } = refusal;
  const reason = `The change needed ${spellNumber(needed)} of ${spellNumber(voters)} replicas, but only ${spellNumber(answering)} responded.`;
  if (joining.length === 1 && leaving.length === 0) {
    return {
      sentence: `${formatNames(joining)} cannot vote yet.`,
      reason,
      question: "What if a new replica caught up first?",
      step: createMembershipButton("Add it as a learner", ruleOn("learnersFirst"), { kind: "addReplica" }),
    };
  }
  const [deadReplica] = deadReplicas;
  return {
    sentence: "The leader rejected the membership change.",
    reason,
    ...(deadReplica === undefined
      ? { note: "The membership is unchanged." }
      : { question: "What if more replicas responded?", step: createRestartButton(deadReplica.replicaId) }),
  };
}

function suggestNextFault(
  { facts, health }: StoryContext,
  { leaving }: Pick<MembershipRequest, "leaving">,
): StorySuggestion {
  const stoppedLeaver = facts.replicas.find(({ replicaId, alive }) => leaving.includes(replicaId) && !alive);
  if (stoppedLeaver !== undefined && health.leaders.length > 0) {
    const { replicaId: subjectId } = stoppedLeaver;
    return {
      subjectId,
      question: `What if someone restarts ${nameOf(subjectId)}?`,
      step: createRestartButton(subjectId),
    };
  }
  const victim = health.leaders[0] ?? health.liveReplicas[0];
  return victim === undefined ? {} : { question: "What if one dies now?", step: createKillButton(victim.replicaId) };
}

function narrateCompletedChange(context: StoryContext, request: MembershipRequest): Story {
  const { health, config, history } = context;
  const { total } = health;
  const { joining, leaving } = request;
  const tolerableFailuresOf = (voters: number) => voters - countRequiredReplicas(config, voters);
  const quorumText = describeRequiredReplicas(config, total);
  const next = suggestNextFault(context, request);
  const lastCommand = history.executedCommands.findLast(({ command }) => command.kind !== "transfer")?.command;
  if (lastCommand?.kind === "replaceReplica" && leaving.includes(lastCommand.replicaId)) {
    const reason = `A new replica has replaced ${nameOf(lastCommand.replicaId)} and has all the data.`;
    return {
      sentence: `With ${formatReplicaCount(total)}, the cluster ${describeTolerableFailures(tolerableFailuresOf(total))}.`,
      reason,
      ...next,
    };
  }
  const verb = electsLeader(config) ? "can now vote" : `${hasOrHave(joining)} joined`;
  const subject =
    joining.length > 0
      ? `${formatNames(joining)} ${verb}`
      : `${formatNames(leaving)} ${hasOrHave(leaving)} been removed`;
  const addsNoTolerance =
    joining.length === 1 &&
    leaving.length === 0 &&
    total > 1 &&
    tolerableFailuresOf(total) === tolerableFailuresOf(total - 1);
  const noGainText = addsNoTolerance ? ` That is the same as with ${formatReplicaCount(total - 1)}.` : "";
  return {
    sentence: pickFittingHeadline(`${subject}. ${quorumText}`, quorumText),
    reason: `The cluster ${describeTolerableFailures(tolerableFailuresOf(total))}.${noGainText}`,
    ...next,
  };
}

/** Says what clients saw of the rolling restart that finished with the event `end`. */
function narrateCompletedRestart(context: StoryContext, end: ClusterEvent): Story {
  const { history, health, config, losses, facts } = context;
  const start = history.events.findLast(
    ({ fact, sequence }) =>
      sequence < end.sequence &&
      (fact.kind === "orderEnded" || (fact.kind === "commandDone" && fact.command.kind === "restartAll")),
  );
  const outages = facts.requests && describeWriteOutages(facts.requests, start?.at ?? end.at, end.at);
  const needsAll =
    config.metadata?.voters === undefined && countRequiredReplicas(config, health.total) === health.total;
  return {
    sentence: `The rolling restart is complete.${losses.total === 0 ? " Nothing was lost." : ""}`,
    reason: [outages, needsAll ? "Writes need every replica." : ""].join(" ").trim(),
    ...suggestNextFault(context, { leaving: [] }),
  };
}

/**
 * Narrates how the last membership request ended, until the next command. Undefined if a loss or fault takes priority.
 */
export function narrateMembershipOutcome(
  context: StoryContext,
  narrateChange = narrateCompletedChange,
): Story | undefined {
  const { facts, history, health, losses, config } = context;
  if (facts.membership?.requests.length !== 0 || losses.doomed > 0 || findRecentLoss(history) !== undefined)
    return undefined;
  const isHealthy =
    facts.disconnectedLinks.length === 0 &&
    health.facts.replicas.every((replica) => canVote(replica) && !replica.conditions.refusesWrites);
  const disruptionStory = isHealthy ? narrateDisruptiveReplica(context) : undefined;
  if (disruptionStory !== undefined) return disruptionStory;
  const end = history.events.findLast(({ fact }) => fact.kind === "orderEnded");
  if (end?.fact.kind !== "orderEnded" || end.sequence < (history.executedCommands.at(-1)?.event.sequence ?? 0))
    return undefined;
  const { order, how } = end.fact;
  if (hasLeader(config) && health.leaders.length !== 1) return undefined;
  if (how === "refused" && order.kind === "members") return narrateRejectedChange(context, order);
  if (how !== "done" || !isHealthy || facts.extent.scriptEnd !== undefined) return undefined;
  return order.kind === "members" ? narrateChange(context, order) : narrateCompletedRestart(context, end);
}
