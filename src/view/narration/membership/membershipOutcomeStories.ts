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
function narrateDisruptiveReplica({ facts, config, past }: StoryContext): Story | undefined {
  const last = past.done.at(-1)?.command;
  const stray = facts.replicas.find((one) => {
    const asks = one.role === "candidate" || one.role === "preCandidate";
    return (
      one.membership === "removed" &&
      isResponsive(one) &&
      (asks || (last?.kind === "restart" && last.replicaId === one.replicaId))
    );
  });
  if (stray === undefined || !electsLeader(config)) return undefined;
  const { replicaId: about } = stray;
  const sentence = `${nameOf(about)} doesn't know that it was removed.`;
  return config.rules.preVote || config.rules.checkQuorum
    ? {
        sentence,
        reason: "It keeps requesting votes. Replicas that have a leader ignore it.",
        question: "What will stop it?",
        step: createKillButton(about),
      }
    : {
        explains: "writeOutage",
        sentence,
        reason: "It keeps requesting votes, which forces the leader to step down each time.",
        question: "What if the members ignored it?",
        step: createCommandButton("Ignore its vote requests", ruleOn("checkQuorum"), ruleOn("preVote")),
      };
}

function narrateRejectedChange(
  { past, health: { dead } }: StoryContext,
  { joining, leaving }: MembershipRequest,
): Story | undefined {
  const fact = past.events.findLast((event) => event.fact.kind === "changeRefused")?.fact;
  if (fact?.kind !== "changeRefused") return undefined;
  const { needed, voters, answering } = fact;
  const reason = `The change needed ${spellNumber(needed)} of ${spellNumber(voters)} replicas, but only ${spellNumber(answering)} responded.`;
  if (joining.length === 1 && leaving.length === 0) {
    return {
      sentence: `${formatNames(joining)} cannot vote yet.`,
      reason,
      question: "What if a new replica caught up first?",
      step: createMembershipButton("Add it as a learner", ruleOn("learnersFirst"), { kind: "addReplica" }),
    };
  }
  const [down] = dead;
  return {
    sentence: "The leader rejected the membership change.",
    reason,
    ...(down === undefined
      ? { note: "The membership is unchanged." }
      : { question: "What if more replicas responded?", step: createRestartButton(down.replicaId) }),
  };
}

function suggestNextFault(
  { facts, health }: StoryContext,
  { leaving }: Pick<MembershipRequest, "leaving">,
): StorySuggestion {
  const spent = facts.replicas.find(({ replicaId, alive }) => leaving.includes(replicaId) && !alive);
  if (spent !== undefined && health.leaders.length > 0) {
    const { replicaId: about } = spent;
    return { about, question: `What if someone restarts ${nameOf(about)}?`, step: createRestartButton(about) };
  }
  const victim = health.leaders[0] ?? health.alive[0];
  return victim === undefined ? {} : { question: "What if one dies now?", step: createKillButton(victim.replicaId) };
}

function narrateCompletedChange(context: StoryContext, order: MembershipRequest): Story {
  const { health, config, past } = context;
  const { total } = health;
  const { joining, leaving } = order;
  const spareOf = (voters: number) => voters - countRequiredReplicas(config, voters);
  const share = describeRequiredReplicas(config, total);
  const next = suggestNextFault(context, order);
  const given = past.done.findLast(({ command }) => command.kind !== "transfer")?.command;
  if (given?.kind === "replaceReplica" && leaving.includes(given.replicaId)) {
    const reason = `A new replica has replaced ${nameOf(given.replicaId)} and has all the data.`;
    return {
      sentence: `With ${formatReplicaCount(total)}, the cluster ${describeTolerableFailures(spareOf(total))}.`,
      reason,
      ...next,
    };
  }
  const verb = electsLeader(config) ? "can now vote" : `${hasOrHave(joining)} joined`;
  const who =
    joining.length > 0
      ? `${formatNames(joining)} ${verb}`
      : `${formatNames(leaving)} ${hasOrHave(leaving)} been removed`;
  const isNoGain = joining.length === 1 && leaving.length === 0 && total > 1 && spareOf(total) === spareOf(total - 1);
  const gain = isNoGain ? ` That is the same as with ${formatReplicaCount(total - 1)}.` : "";
  return {
    sentence: pickFittingHeadline(`${who}. ${share}`, share),
    reason: `The cluster ${describeTolerableFailures(spareOf(total))}.${gain}`,
    ...next,
  };
}

/** Says what clients saw of the rolling restart that finished with the event `end`. */
function narrateCompletedRestart(context: StoryContext, end: ClusterEvent): Story {
  const { past, health, config, losses, facts } = context;
  const start = past.events.findLast(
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
  const { facts, past, health, losses, config } = context;
  if (facts.group?.orders.length !== 0 || losses.doomed > 0 || findRecentLoss(past) !== undefined) return undefined;
  const isWell =
    facts.cuts.length === 0 && health.facts.replicas.every((one) => canVote(one) && !one.conditions.refusesWrites);
  const stray = isWell ? narrateDisruptiveReplica(context) : undefined;
  if (stray !== undefined) return stray;
  const end = past.events.findLast(({ fact }) => fact.kind === "orderEnded");
  if (end?.fact.kind !== "orderEnded" || end.sequence < (past.done.at(-1)?.event.sequence ?? 0)) return undefined;
  const { order, how } = end.fact;
  if (hasLeader(config) && health.leaders.length !== 1) return undefined;
  if (how === "refused" && order.kind === "members") return narrateRejectedChange(context, order);
  if (how !== "done" || !isWell || facts.travelled.scriptEnd !== undefined) return undefined;
  return order.kind === "members" ? narrateChange(context, order) : narrateCompletedRestart(context, end);
}
