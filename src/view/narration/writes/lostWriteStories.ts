/** Stories about acknowledged writes that are lost, or that the leader does not have. */

import { assertDefined } from "../../../base/assert.ts";
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import type { Verdict } from "../../../model/protocol/guarantees/verdict.ts";
import { defaultQuorumSize, keepsWritesOnFailover } from "../../../model/protocol/replication/quorumSizes.ts";
import { formatCount, formatNames } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { countLossFigures } from "../../store/writes/lostWrites.ts";
import { findReachableReplicas, isResponsive } from "../clusterHealth.ts";
import {
  createHealButton,
  createMajorityQuorumButton,
  createRecoverButton,
  suggestExplainingLoss,
} from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { findRecentLoss, isPartitionCommand } from "../storyHistory.ts";
import { formatReplicaNames, formatWriteCount, hasOrHave, spellNumber } from "../storyPhrases.ts";
import type { Story, StoryButton, StorySuggestion } from "../storyTypes.ts";
import { attributeLosses } from "./modeResultText.ts";
import { describeLateLosses, withLateLosses } from "./writeOutcomeText.ts";

const ACKNOWLEDGED_TEXT = "The clients were told that their writes had succeeded.";

/** Offers to replay the last partition or crash with a majority quorum, provided that the user caused it. */
function createQuorumReplayButton({ history, config }: StoryContext): StoryButton | undefined {
  const cause = history.executedCommands.findLast(
    ({ command }) => isPartitionCommand(command) || command.kind === "crash",
  );
  if (cause === undefined || !cause.isByUser) return undefined;
  const { at } = cause.event;
  const quorumSize = defaultQuorumSize(config.replicaCount);
  const label = `Replay with a quorum of ${quorumSize}`;
  return { label, action: { kind: "replayWithQuorum", at, quorumSize } };
}

/** The verdict on acknowledged writes that are lost, or that the leader lacks. */
function findDurabilityVerdict({ state }: StoryContext): Verdict | undefined {
  return state.verdicts.find(({ name }) => name === "AcknowledgedWritesKept");
}

/** Asks how the loss could have been prevented, or how it happened despite a majority quorum. */
function suggestNextStep(context: StoryContext, holder: ReplicaId | undefined): StorySuggestion {
  const { config, history } = context;
  // The settings may have changed since the writes were acknowledged.
  const requiredAcks = findDurabilityVerdict(context)?.requiredAcks ?? replicasToAcknowledge(config);
  const extraAcks = defaultQuorumSize(config.replicaCount) - requiredAcks;
  const button =
    createQuorumReplayButton(context) ??
    (keepsWritesOnFailover(config) ? undefined : createMajorityQuorumButton(config));
  if (extraAcks > 0 && button !== undefined) {
    if (requiredAcks === 1 && holder !== undefined)
      return { subjectId: holder, question: `What if ${nameOf(holder)} had waited?`, button };
    return {
      question: `What if writes had waited for ${spellNumber(extraAcks)} more ${extraAcks === 1 ? "replica" : "replicas"}?`,
      button,
    };
  }
  const lossEvent = findRecentLoss(history);
  return lossEvent === undefined ? { note: "The new leader's log replaces them." } : suggestExplainingLoss(lossEvent);
}

/** Adds a link to the causes of the latest loss. No event reports doomed writes, so the last election stands for them. */
function offerCauses({ history, losses }: StoryContext): Pick<Story, "causesButton"> {
  const election = losses.doomed > 0 ? history.events.findLast(({ fact }) => fact.kind === "becameLeader") : undefined;
  const event = findRecentLoss(history) ?? election;
  if (event === undefined) return {};
  const question = { kind: "outcome", at: event.at, sequence: event.sequence } as const;
  return { causesButton: { label: "Why?", action: { kind: "why", question } } };
}

/** Adds the link to the causes, and a button that jumps to the first lost write if its time is known. */
export function offerShowLoss(context: StoryContext): Pick<Story, "secondaryButton" | "causesButton"> {
  const durabilityVerdict = findDurabilityVerdict(context);
  if (durabilityVerdict?.at === undefined || durabilityVerdict.sequence === undefined) return offerCauses(context);
  return {
    secondaryButton: { label: "Show me", action: { kind: "showViolation", verdict: durabilityVerdict.name } },
    ...offerCauses(context),
  };
}

/** Finds the leader elected while `holder`, the only replica with the lost writes, was unavailable. */
function findSuccessor({ history }: StoryContext, holder: ReplicaId): ReplicaId | undefined {
  const electionWin = history.events.findLast(
    (event) => event.source === "replica" && event.fact.kind === "becameLeader" && event.replicaId !== holder,
  );
  return electionWin?.source === "replica" ? electionWin.replicaId : undefined;
}

/** While some log still has the lost writes, the stage crosses them out there, and needs no other mark. */
function buildLossTrace({ state, losses }: StoryContext, holder: ReplicaId | undefined): Pick<Story, "lossHolder"> {
  return holder === undefined || losses.doomed > 0 || state.pendingLosses > 0 ? {} : { lossHolder: holder };
}

/** Explains a loss on the minority's side of a partition, where a follower had the writes too. */
function explainSharedLoss(
  { health, history }: StoryContext,
  heldBy: Verdict["heldBy"],
  pronoun: string,
): string | undefined {
  const [leader] = health.leaders;
  if (!heldBy?.length || leader === undefined || history.executedCommands.at(-1)?.command.kind !== "heal")
    return undefined;
  if (heldBy.includes(leader.replicaId)) return undefined;
  return `Only ${formatNames(heldBy)} stored ${pronoun}, and the new leader's log wins.`;
}

/** The story for writes that no replica will keep, from just before their rollback on. */
function narratePermanentLoss(context: StoryContext, suggestRemedy: typeof suggestNextStep): Story {
  const { lost, atRisk } = countLossFigures(context.state);
  const isPending = context.state.pendingLosses > 0;
  const lostCount = isPending ? atRisk : lost;
  const heldBy = findDurabilityVerdict(context)?.heldBy;
  const holder = heldBy?.length === 1 ? heldBy[0] : undefined;
  const [wasOrWere, pronoun] = lostCount === 1 ? ["was", "it"] : ["were", "them"];
  const [outcomeText, hasOrHad] = isPending
    ? [`${lostCount === 1 ? "is" : "are"} at risk`, "has"]
    : [`${wasOrWere} lost`, "had"];
  const successor = holder === undefined ? undefined : findSuccessor(context, holder);

  return {
    headline: `${formatWriteCount(lostCount, "acknowledged")} ${outcomeText}.`,
    showsLogTerms: true,
    ...buildLossTrace(context, holder),
    reason:
      attributeLosses(context.state, isPending ? "atRisk" : "lost") ??
      (holder === undefined
        ? (describeLateLosses(context.state.requests, lostCount) ??
          explainSharedLoss(context, heldBy, pronoun) ??
          ACKNOWLEDGED_TEXT)
        : withLateLosses(
            `Only ${nameOf(holder)} ${hasOrHad} ${pronoun}${successor === undefined ? "" : ", and the new leader's log wins"}.`,
            context.state.requests,
            lostCount,
          )),
    ...offerShowLoss(context),
    ...suggestRemedy(context, holder),
  };
}

/** The story for writes that the leader is missing but that an unavailable replica still has. */
function narrateWritesPendingRollback(
  { losses, state }: StoryContext,
  leader: ReplicaSummary,
  holders: readonly ReplicaSummary[],
): Story {
  const first = assertDefined(holders[0], "a replica with the writes");
  const names = formatReplicaNames(holders);
  const lateLossText = describeLateLosses(state.requests, losses.total);
  // The count of late acknowledgements includes earlier losses, which this story leaves out.
  const acknowledgedText =
    lateLossText === undefined
      ? ACKNOWLEDGED_TEXT
      : losses.doomed === losses.total
        ? lateLossText
        : `Of all ${formatCount(losses.total)} losses, ${lateLossText}`;
  const count = countLossFigures(state).atRisk;
  const pronoun = count === 1 ? "it" : "them";
  return {
    explainedFailures: "someFailures",
    headline: `The new leader ${nameOf(leader.replicaId)} is missing ${formatWriteCount(count, "acknowledged")}.`,
    showsLogTerms: true,
    reason: `Only ${names} ${hasOrHave(holders)} ${pronoun}. ${acknowledgedText}`,
    question: `Can ${names} bring ${pronoun} back?`,
    subjectId: first.replicaId,
    button: isResponsive(first) ? createHealButton() : createRecoverButton(first),
  };
}

/** The story of acknowledged writes that are lost, or that the leader lacks; undefined without a recent loss. */
export function narrateLostWrites(
  context: StoryContext,
  leader: ReplicaSummary,
  suggestRemedy = suggestNextStep,
): Story | undefined {
  const { state, health, losses, history } = context;
  if (losses.doomed > 0) {
    const holders = state.replicas.filter(({ doomedCount }) => doomedCount > 0);
    const reachableReplicas = findReachableReplicas(health, leader);
    const isHolderReachable = holders.some((holder) => isResponsive(holder) && reachableReplicas.includes(holder));
    // A replica discards these writes as soon as it hears from the new leader.
    // Once some of them are gone for good, the counters call them all lost.
    if (isHolderReachable || state.pendingLosses === 0) return narratePermanentLoss(context, suggestRemedy);
    if (holders.length > 0)
      return { ...narrateWritesPendingRollback(context, leader, holders), ...offerCauses(context) };
  }
  return findRecentLoss(history) === undefined ? undefined : narratePermanentLoss(context, suggestRemedy);
}
