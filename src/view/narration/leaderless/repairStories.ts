/** Says how the replicas of a leaderless cluster get the writes that they missed. */

import { capitalize } from "../../../base/formatText.ts";
import { toSeconds, ZERO } from "../../../base/units.ts";
import { leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import { HINT_AFTER, type LeaderlessConfig } from "../../../model/protocol/leaderless/leaderless.ts";
import { createCommandButton } from "../storyButtons.ts";
import { offerSpeedUp, type StoryContext, suggestWaiting } from "../storyContext.ts";
import { formatReplicaCount, formatReplicaNames, pickFittingHeadline } from "../storyPhrases.ts";
import type { Story, StoryButton } from "../storyTypes.ts";
import { describeDelayedRepair, describeHintRounds } from "./leaderlessSettingsText.ts";

export function createSettingButton(
  label: string,
  { config }: StoryContext,
  change: Partial<LeaderlessConfig>,
): StoryButton {
  return createCommandButton(label, { kind: "setLeaderless", settings: { ...leaderlessConfigOf(config), ...change } });
}

function describeBackgroundRepair(config: StoryContext["config"]): string {
  const { antiEntropy, readRepair } = leaderlessConfigOf(config);
  if (antiEntropy)
    return describeDelayedRepair(config) ?? "The replicas periodically compare their data (anti-entropy).";
  return readRepair === "off"
    ? "Missed writes are not repaired automatically."
    : "A stale item is repaired when a client reads it (read repair).";
}

/** Says how missed writes are repaired: by hinted handoff, anti-entropy, read repair or not at all. */
export function describeRepair({ config, health, state, history }: StoryContext, { isAway = false } = {}): string {
  if (health.voterCount === 1) return "No other replica could take writes meanwhile.";
  if (!leaderlessConfigOf(config).hintedHandoff) return describeBackgroundRepair(config);
  if (isAway) return "Other replicas keep new writes and deliver them later (hinted handoff).";
  if (state.replicas.some(({ hints }) => hints.length > 0))
    return "Other replicas hold missed writes and deliver them later (hinted handoff).";
  const lastDelivery = history.events.findLast(({ fact }) => fact.kind === "lettersHandedOver")?.sequence ?? 0;
  const isDelivered = lastDelivery > (history.executedCommands.at(-1)?.event.sequence ?? 0);
  // No hint exists for a write that a replica confirmed and then lost, or whose hint has expired or is lost.
  return isDelivered && health.liveReplicas.every(({ lag }) => lag < HINT_AFTER)
    ? "Other replicas held the missed writes and have delivered them (hinted handoff)."
    : `No hint is waiting. ${describeBackgroundRepair(config)}`;
}

/** The story when replicas are missing writes and no background repair will deliver them soon. */
export function narrateDivergence(context: StoryContext): Story | undefined {
  const { liveReplicas, config } = context.health;
  const laggingReplicas = liveReplicas.filter(({ lag }) => lag >= HINT_AFTER);
  const { antiEntropy, repairDelay = ZERO } = leaderlessConfigOf(config);
  const isKept = context.state.replicas.some(({ hints }) => hints.length > 0);
  const rounds = isKept ? describeHintRounds(config) : undefined;
  if (laggingReplicas.length === 0 || (rounds === undefined && ((antiEntropy && repairDelay === 0) || isKept)))
    return undefined;
  const verb = laggingReplicas.length === 1 ? "is missing" : "are missing";
  const story = {
    headline: pickFittingHeadline(
      `${formatReplicaNames(laggingReplicas)} ${verb} some writes.`,
      `${capitalize(formatReplicaCount(laggingReplicas.length))} ${verb} some writes.`,
    ),
    reason: describeRepair(context),
    question: "What if the replicas compared their data?",
    button: createSettingButton("Turn on anti-entropy", context, { antiEntropy: true }),
  };
  if (rounds !== undefined)
    return {
      headline: story.headline,
      reason: `${rounds} A replica answers searches before its hints arrive.`,
      ...suggestWaiting(context, "When do the replicas agree again?", "Watch the hints."),
    };
  const reason = describeDelayedRepair(config);
  if (reason === undefined) return story;
  const [question, button] = ["When do the replicas agree again?", offerSpeedUp(context, toSeconds(repairDelay))];
  return {
    headline: story.headline,
    reason,
    ...(button ? { question, button } : suggestWaiting(context, question, "Wait for a later round of repair.")),
  };
}
