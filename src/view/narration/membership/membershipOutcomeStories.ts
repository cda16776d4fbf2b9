/** Stories for the outcome of a membership change: completed, rejected, or unknown to the replica that it removed. */

import { nameOf } from "../../../base/ids.ts";
import { electsLeader, hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { Rules } from "../../../model/protocol/config/config.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { MembershipRequest } from "../../../model/protocol/membership/membership.ts";
import { countRequiredReplicas } from "../../../model/protocol/replication/quorumSizes.ts";
import { formatNames } from "../../store/format.ts";
import { canVote } from "../clusterHealth.ts";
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
function narrateDisruptiveReplica({ state, config, history }: StoryContext): Story | undefined {
  const last = history.executedCommands.at(-1)?.command;
  const disruptiveReplica = state.replicas.find((replica) => {
    const isCampaigning = replica.role === "candidate" || replica.role === "preCandidate";
    return (
      replica.membership === "removed" &&
      canVote(replica) &&
      (isCampaigning || (last?.kind === "restart" && last.replicaId === replica.replicaId))
    );
  });
  if (disruptiveReplica === undefined || !electsLeader(config)) return undefined;
  const { replicaId: subjectId } = disruptiveReplica;
  const headline = `${nameOf(subjectId)} doesn't know that it was removed.`;
  return config.rules.preVote || config.rules.checkQuorum
    ? {
        headline,
        reason: "It keeps requesting votes. Replicas that have a leader ignore it.",
        question: "What will stop it?",
        button: createKillButton(subjectId),
      }
    : {
        explainedFailures: "writeOutage",
        headline,
        reason: "It keeps requesting votes, which forces the leader to step down each time.",
        question: "What if the members ignored it?",
        button: createCommandButton("Ignore its vote requests", ruleOn("checkQuorum"), ruleOn("preVote")),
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
      headline: `${formatNames(joining)} cannot vote yet.`,
      reason,
      question: "What if a new replica caught up first?",
      button: createMembershipButton("Add it as a learner", ruleOn("learnersFirst"), { kind: "addReplica" }),
    };
  }
  const [deadReplica] = deadReplicas;
  return {
    headline: "The leader rejected the membership change.",
    reason,
    ...(deadReplica === undefined
      ? { note: "The membership is unchanged." }
      : { question: "What if more replicas responded?", button: createRestartButton(deadReplica.replicaId) }),
  };
}

function suggestNextFault(
  { state, health }: StoryContext,
  { leaving }: Pick<MembershipRequest, "leaving">,
): StorySuggestion {
  const stoppedLeaver = state.replicas.find(({ replicaId, alive }) => leaving.includes(replicaId) && !alive);
  if (stoppedLeaver !== undefined && health.leaders.length > 0) {
    const { replicaId: subjectId } = stoppedLeaver;
    return {
      subjectId,
      question: `What if someone restarts ${nameOf(subjectId)}?`,
      button: createRestartButton(subjectId),
    };
  }
  const victim = health.leaders[0] ?? health.liveReplicas[0];
  return victim === undefined ? {} : { question: "What if one dies now?", button: createKillButton(victim.replicaId) };
}

function narrateCompletedChange(context: StoryContext, request: MembershipRequest): Story {
  const { health, config, history } = context;
  const { voterCount } = health;
  const { joining, leaving } = request;
  const tolerableFailuresOf = (voters: number) => voters - countRequiredReplicas(config, voters);
  const quorumText = describeRequiredReplicas(config, voterCount);
  const next = suggestNextFault(context, request);
  const lastCommand = history.executedCommands.findLast(({ command }) => command.kind !== "transfer")?.command;
  if (lastCommand?.kind === "replaceReplica" && leaving.includes(lastCommand.replicaId)) {
    const reason = `A new replica has replaced ${nameOf(lastCommand.replicaId)} and has all the data.`;
    return {
      headline: `With ${formatReplicaCount(voterCount)}, the cluster ${describeTolerableFailures(tolerableFailuresOf(voterCount))}.`,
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
    voterCount > 1 &&
    tolerableFailuresOf(voterCount) === tolerableFailuresOf(voterCount - 1);
  const noGainText = addsNoTolerance ? ` That is the same as with ${formatReplicaCount(voterCount - 1)}.` : "";
  return {
    headline: pickFittingHeadline(`${subject}. ${quorumText}`, quorumText),
    reason: `The cluster ${describeTolerableFailures(tolerableFailuresOf(voterCount))}.${noGainText}`,
    ...next,
  };
}

/** Says what clients saw of the rolling restart that finished with the event `end`. */
function narrateCompletedRestart(context: StoryContext, end: ClusterEvent): Story {
  const { history, health, config, losses, state } = context;
  const start = history.events.findLast(
    ({ fact, sequence }) =>
      sequence < end.sequence &&
      (fact.kind === "orderEnded" || (fact.kind === "commandDone" && fact.command.kind === "restartAll")),
  );
  const outages = state.requests && describeWriteOutages(state.requests, start?.at ?? end.at, end.at);
  const needsAll =
    config.metadata?.voters === undefined && countRequiredReplicas(config, health.voterCount) === health.voterCount;
  return {
    headline: `The rolling restart is complete.${losses.total === 0 ? " Nothing was lost." : ""}`,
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
  const { state, history, health, losses, config } = context;
  if (state.membership?.requests.length !== 0 || losses.doomed > 0 || findRecentLoss(history) !== undefined)
    return undefined;
  const isHealthy =
    state.disconnectedLinks.length === 0 &&
    health.inputs.replicas.every((replica) => canVote(replica) && !replica.conditions.refusesWrites);
  const disruptionStory = isHealthy ? narrateDisruptiveReplica(context) : undefined;
  if (disruptionStory !== undefined) return disruptionStory;
  const end = history.events.findLast(({ fact }) => fact.kind === "orderEnded");
  if (end?.fact.kind !== "orderEnded" || end.sequence < (history.executedCommands.at(-1)?.event.sequence ?? 0))
    return undefined;
  const { order, how } = end.fact;
  if (hasLeader(config) && health.leaders.length !== 1) return undefined;
  if (how === "refused" && order.kind === "members") return narrateRejectedChange(context, order);
  if (how !== "done" || !isHealthy || state.extent.scriptEnd !== undefined) return undefined;
  return order.kind === "members" ? narrateChange(context, order) : narrateCompletedRestart(context, end);
}
