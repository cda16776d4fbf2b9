/** Stories about acknowledged writes that are lost, or that the leader does not have. */

import { present } from "../../../base/assert.ts";
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import type { Verdict } from "../../../model/protocol/guarantees/verdict.ts";
import { defaultQuorumSize, keepsWritesOnFailover } from "../../../model/protocol/replication/quorumSizes.ts";
import { formatCount, formatNames } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { classifyLosses } from "../../store/writes/lostWrites.ts";
import { findReachableReplicas, isResponsive } from "../clusterHealth.ts";
import {
  createHealButton,
  createMajorityQuorumButton,
  createRecoverButton,
  suggestExplainingLoss,
} from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { findRecentLoss, getHealedPartition, isPartitionCommand } from "../storyHistory.ts";
import { formatReplicaNames, formatWriteCount, hasOrHave, spellNumber } from "../storyPhrases.ts";
import type { Story, StoryButton, StorySuggestion } from "../storyTypes.ts";
import { attributeLosses } from "./modeResultText.ts";
import { describeLateLosses, withLateLosses } from "./writeOutcomeText.ts";

const TOLD_TEXT = "The clients were told that their writes had succeeded.";

/** Offers to replay the last partition or crash with a majority quorum, provided that the user caused it. */
function createQuorumReplayButton({ past, config }: StoryContext): StoryButton | undefined {
  const cause = past.done.findLast(({ command }) => isPartitionCommand(command) || command.kind === "crash");
  if (cause === undefined || !cause.isOwn) return undefined;
  const { at } = cause.event;
  const copies = defaultQuorumSize(config.replicaCount);
  const label = `Replay with a quorum of ${copies}`;
  return { label, action: { kind: "again", at, copies } };
}

/** The verdict on acknowledged writes that are lost, or that the leader lacks. */
function findDurabilityVerdict({ facts }: StoryContext): Verdict | undefined {
  return facts.verdicts.find(({ name }) => name === "AcknowledgedWritesKept");
}

/** Asks how the loss could have been prevented, or how it happened despite a majority quorum. */
function suggestNextStep(context: StoryContext, holder: ReplicaId | undefined): StorySuggestion {
  const { config, past } = context;
  // The settings may have changed since the writes were acknowledged.
  const needed = findDurabilityVerdict(context)?.needed ?? replicasToAcknowledge(config);
  const more = defaultQuorumSize(config.replicaCount) - needed;
  const step =
    createQuorumReplayButton(context) ??
    (keepsWritesOnFailover(config) ? undefined : createMajorityQuorumButton(config));
  if (more > 0 && step !== undefined) {
    if (needed === 1 && holder !== undefined)
      return { about: holder, question: `What if ${nameOf(holder)} had waited?`, step };
    return {
      question: `What if writes had waited for ${spellNumber(more)} more ${more === 1 ? "replica" : "replicas"}?`,
      step,
    };
  }
  const loss = findRecentLoss(past);
  return loss === undefined ? { note: "The new leader's log replaces them." } : suggestExplainingLoss(loss);
}

/** Adds a button that jumps to the first lost write, if its time is known. */
export function offerShowLoss(context: StoryContext): Pick<Story, "more"> {
  const kept = findDurabilityVerdict(context);
  if (kept?.at === undefined || kept.sequence === undefined) return {};
  return { more: { label: "Show me", action: { kind: "showBreak", verdict: kept.name } } };
}

/** Finds the leader elected while `holder`, the only replica with the lost writes, was unavailable. */
function findSuccessor({ past }: StoryContext, holder: ReplicaId): ReplicaId | undefined {
  const chosen = past.events.findLast(
    (event) => event.source === "replica" && event.fact.kind === "becameLeader" && event.replicaId !== holder,
  );
  return chosen?.source === "replica" ? chosen.replicaId : undefined;
}

/**
 * What the stage keeps showing during this story: the partition that caused the loss, and the number of lost writes.
 */
function buildLossTrace({ past, facts, losses }: StoryContext, holder: ReplicaId | undefined): Pick<Story, "trace"> {
  const cause = past.done.findLast(({ command }) => isPartitionCommand(command) || command.kind === "crash");
  const cut =
    cause !== undefined && isPartitionCommand(cause.command) ? getHealedPartition(past, facts.cuts) : undefined;
  // While some log still has the lost writes, the stage crosses them out there, and needs no other mark.
  const isStruck = holder === undefined || losses.doomed > 0;
  const gone = isStruck ? undefined : { from: holder, count: losses.total };
  if (cut === undefined && gone === undefined) return {};
  return { trace: { ...(cut === undefined ? {} : { cut }), ...(gone === undefined ? {} : { gone }) } };
}

/** Explains a loss on the minority's side of a partition, where a follower had the writes too. */
function explainSharedLoss(
  { health, past }: StoryContext,
  heldBy: Verdict["heldBy"],
  them: string,
): string | undefined {
  const [leader] = health.leaders;
  if (!heldBy?.length || leader === undefined || past.done.at(-1)?.command.kind !== "heal") return undefined;
  if (heldBy.includes(leader.replicaId)) return undefined;
  return `Only ${formatNames(heldBy)} stored ${them}, and the new leader's log wins.`;
}

/** The story for writes that no replica will keep, from just before their rollback on. */
function narratePermanentLoss(context: StoryContext, suggestRemedy: typeof suggestNextStep): Story {
  const { pending } = classifyLosses(context.facts);
  const lost = pending || context.losses.total;
  const heldBy = findDurabilityVerdict(context)?.heldBy;
  const holder = heldBy?.length === 1 ? heldBy[0] : undefined;
  const [were, them] = lost === 1 ? ["was", "it"] : ["were", "them"];
  const [fate, had] = pending > 0 ? ["will be rolled back", "has"] : [`${were} lost`, "had"];
  const chosen = holder === undefined ? undefined : findSuccessor(context, holder);

  return {
    sentence: `${formatWriteCount(lost, "acknowledged")} ${fate}.`,
    readsLogs: true,
    ...buildLossTrace(context, holder),
    reason:
      attributeLosses(context.facts, pending > 0 ? "atRisk" : "lost") ??
      (holder === undefined
        ? (describeLateLosses(context.facts.requests, lost) ?? explainSharedLoss(context, heldBy, them) ?? TOLD_TEXT)
        : withLateLosses(
            `Only ${nameOf(holder)} ${had} ${them}${chosen === undefined ? "" : ", and the new leader's log wins"}.`,
            context.facts.requests,
            lost,
          )),
    ...offerShowLoss(context),
    ...suggestRemedy(context, holder),
  };
}

/** The story for writes that the leader is missing but that an unavailable replica still has. */
function narrateDoomedWrites(
  { losses, facts }: StoryContext,
  leader: ReplicaSummary,
  holders: readonly ReplicaSummary[],
): Story {
  const first = present(holders[0], "a replica with the writes");
  const who = formatReplicaNames(holders);
  const late = describeLateLosses(facts.requests, losses.total);
  // The count of late acknowledgements includes earlier losses, which this story leaves out.
  const told =
    late === undefined
      ? TOLD_TEXT
      : losses.doomed === losses.total
        ? late
        : `Of all ${formatCount(losses.total)} losses, ${late}`;
  const them = losses.doomed === 1 ? "it" : "them";
  return {
    explains: "someFailures",
    sentence: `The new leader ${nameOf(leader.replicaId)} is missing ${formatWriteCount(losses.doomed, "acknowledged")}.`,
    readsLogs: true,
    reason: `Only ${who} ${hasOrHave(holders)} ${them}. ${told}`,
    question: `Can ${who} bring ${them} back?`,
    about: first.replicaId,
    step: isResponsive(first) ? createHealButton() : createRecoverButton(first),
  };
}

/** The story of acknowledged writes that are lost, or that the leader lacks; undefined without a recent loss. */
export function narrateLostWrites(
  context: StoryContext,
  leader: ReplicaSummary,
  suggestRemedy = suggestNextStep,
): Story | undefined {
  const { facts, health, losses, past } = context;
  if (losses.doomed > 0) {
    const holders = facts.replicas.filter(({ doomedCount }) => doomedCount > 0);
    const reached = findReachableReplicas(health, leader);
    const isBack = holders.some((holder) => isResponsive(holder) && reached.includes(holder));
    // A replica discards these writes as soon as it hears from the new leader.
    // Once some of them are gone for good, the counters call them all lost.
    if (isBack || classifyLosses(facts).pending === 0) return narratePermanentLoss(context, suggestRemedy);
    if (holders.length > 0) return narrateDoomedWrites(context, leader, holders);
  }
  return findRecentLoss(past) === undefined ? undefined : narratePermanentLoss(context, suggestRemedy);
}
