/** Names the regions that are down or isolated in a story, which otherwise speaks only of replicas. */

import type { Region } from "../../../model/protocol/config/config.ts";
import { canSustainWrites } from "../../../model/protocol/replication/quorumRules.ts";
import { isRegionIsolated, listRestoreCommands, splitByRegion } from "../../store/faults/regionCommands.ts";
import { formatList, truncateName } from "../../store/format.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import { createStoryContext, type StoryContext } from "../storyContext.ts";
import { formatReplicaNames, isOrAre, MAX_REASON_CHARS, pickFittingHeadline, spellNumber } from "../storyPhrases.ts";
import type { Story, StoryState } from "../storyTypes.ts";

const MAX_NAME_CHARS = 20;

function prefixReason({ reason }: Story, sentence: string): string {
  const longer = `${sentence}. ${reason}`;
  return longer.length <= MAX_REASON_CHARS ? longer : reason;
}

function formatRegions(regions: readonly Region[]): string {
  return formatList(regions.map(({ name }) => truncateName(name, MAX_NAME_CHARS)));
}

/** Replaces one of the `phrasePatterns` in the headline with `clause`, or else adds `clause` where there is space. */
function withClause(story: Story, clause: string, phrasePatterns: readonly string[]): Story {
  // A phrase must be a whole clause, and not the end of a longer list of names.
  const phrase = new RegExp(`(^|[:.] )(?:${phrasePatterns.join("|")})(?=[.])`);
  const headline = phrase.test(story.headline)
    ? story.headline.replace(phrase, (_, prefix: string) => `${prefix}${clause}`)
    : `${clause}. ${story.headline}`;
  return pickFittingHeadline(headline, story.headline) === headline
    ? { ...story, headline }
    : { ...story, reason: prefixReason(story, clause) };
}

/** Offers the whole region back where the story offers to restart or replace one of its replicas. */
function withRestoreButton(story: Story, { state }: StoryContext, downRegions: readonly Region[]): Story {
  const { subjectId: _, note: _note, ...baseStory } = story;
  const offeredCommand = story.button?.action.kind === "sendCommands" ? story.button.action.commands[0] : undefined;
  if (offeredCommand?.kind !== "restart" && offeredCommand?.kind !== "replaceReplica") return story;
  const region = downRegions.find(({ replicas }) => replicas.includes(offeredCommand.replicaId));
  const [first, ...otherCommands] = region === undefined ? [] : listRestoreCommands(state, region);
  if (region === undefined || first === undefined) return story;
  const name = `Restore ${formatRegions([region])}`;
  return {
    ...baseStory,
    question: "What happens when the region returns?",
    button: { label: name, action: { kind: "sendCommands", commands: [first, ...otherCommands], name } },
  };
}

function narrateOutage(story: Story, { health, state }: StoryContext, downRegions: readonly Region[]): Story {
  const { liveReplicas, deadReplicas, voterCount, rules, leaders } = health;
  const clause = `${formatRegions(downRegions)} ${isOrAre(downRegions)} down`;
  const lostReplicas = deadReplicas.filter(({ replicaId }) =>
    downRegions.some(({ replicas }) => replicas.includes(replicaId)),
  );
  const areAllDeadInRegions = lostReplicas.length === deadReplicas.length;
  // A controller's stories name the more precise cause, such as the in-sync set.
  const stopsWrites =
    areAllDeadInRegions &&
    !state.controller &&
    !canSustainWrites(rules, listReplicaIds(liveReplicas), leaders[0]?.replicaId);
  if (stopsWrites && story.explainedFailures === "writeOutage")
    return {
      ...story,
      headline: `Writes have stopped: ${clause}.`,
      reason: prefixReason(
        story,
        `${downRegions.length === 1 ? "It holds" : "They hold"} ${spellNumber(lostReplicas.length)} of the ${spellNumber(voterCount)} replicas`,
      ),
    };
  const survivorPatterns = areAllDeadInRegions ? [`${formatReplicaNames(liveReplicas)} remains?`] : [];
  return withClause(story, clause, [
    `${formatReplicaNames(lostReplicas)} ${isOrAre(lostReplicas)} down`,
    ...survivorPatterns,
  ]);
}

function narrateIsolation(story: Story, facts: StoryState, regions: readonly Region[]): Story {
  const isolatedRegions = regions.filter((region) => isRegionIsolated(facts, region));
  if (isolatedRegions.length > 2 && isolatedRegions.length === regions.length)
    return { ...story, reason: prefixReason(story, "The regions are isolated from each other") };
  const phraseOf = (region: Region): string => {
    const { inside } = splitByRegion(facts, region);
    return `${formatReplicaNames(inside)} ${isOrAre(inside)} isolated`;
  };
  const region =
    isolatedRegions.find((candidate) => story.headline.includes(phraseOf(candidate))) ??
    isolatedRegions.toSorted((a, b) => a.replicas.length - b.replicas.length)[0];
  if (region === undefined) return story;
  // Isolating one of two regions isolates both, so the story names both.
  const isolationText =
    regions.length === 2
      ? `isolated from ${formatRegions(regions.filter((candidate) => candidate !== region))}`
      : "isolated";
  return withClause(story, `${formatRegions([region])} is ${isolationText}`, [phraseOf(region)]);
}

export function withRegionLoss(story: Story, facts: StoryState): Story {
  const { config, sharded, runError, replicas } = facts;
  if (!config?.cluster.regions.length || sharded || runError || !replicas.some(({ alive }) => alive)) return story;
  const context = createStoryContext(facts, config);
  const regions = config.cluster.regions.filter(
    (region) => splitByRegion(context.health.inputs, region).inside.length > 0,
  );
  const downRegions = regions.filter((region) => splitByRegion(facts, region).inside.every(({ alive }) => !alive));
  return downRegions.length === 0
    ? narrateIsolation(story, facts, regions)
    : withRestoreButton(narrateOutage(story, context, downRegions), context, downRegions);
}
