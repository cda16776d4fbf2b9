/** Chooses the story for a leaderless cluster, and tells those about its conflicts and its healthy state. */

import { capitalize } from "../../../base/formatText.ts";
import { ZERO } from "../../../base/units.ts";
import { leaderlessConfigOf, usesRegionalQuorums } from "../../../model/protocol/config/effectiveConfig.ts";
import { displayName } from "../../names/shownNames.ts";
import { mayQuorumsShrinkApart } from "../../store/clusterSelectors.ts";
import { findConflictPrices } from "../../store/leaderless/conflictPrices.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { narrateAllDown } from "../faults/allDownStory.ts";
import { narrateDistantReplicas, wasReplicaJustMoved } from "../faults/distantReplicaStories.ts";
import { narrateLastFault } from "../faults/lastFaultStory.ts";
import { narrateSlowdown } from "../faults/slowdownStories.ts";
import { narrateAutomaticFaults, narrateMixedEmbeddings } from "../replication/healthyClusterStories.ts";
import { narrateLossInSearch, narrateMissedOwnWrite } from "../requests/requestStories.ts";
import { narrateIndexRebuild } from "../search/indexRebuildStory.ts";
import {
  createCommandButton,
  createCompareRulesButton,
  createIsolateButton,
  createIsolateRegionButton,
  createKillButton,
  createLessonsButton,
  suggestExplainingLoss,
} from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { findRecentLoss, hasExecuted, isPartitionCommand, type StoryHistory } from "../storyHistory.ts";
import { formatReplicaCount, formatWriteCount, spellQuantity } from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { offerShowLoss } from "../writes/lostWriteStories.ts";
import { compareModesAfterRepair, describeReplay } from "../writes/modeResultText.ts";
import { describeEarlierLosses, withLateLosses } from "../writes/writeOutcomeText.ts";
import { narrateDegradedCluster, narrateWriteOutage } from "./availabilityStories.ts";
import {
  findSkippedModeChange,
  narrateConflictDemo,
  narrateTourEnd,
  suggestConflictDemo,
} from "./conflictDemoStories.ts";
import { explainConflict, findRecentConflict, formatConflictHeadline, isConflictRuleChosen } from "./conflictText.ts";
import { assessClientAvailability } from "./leaderlessAvailability.ts";
import { narrateMetadataLeader } from "./metadataStories.ts";
import { createSettingButton, describeRepair, narrateDivergence } from "./repairStories.ts";
import { narrateStandIns } from "./standInStories.ts";

const LESSON_SUGGESTION: StorySuggestion = {
  question: "Can you guess what happens next?",
  button: createLessonsButton(),
};

/** The story after a lost write, until the next command. */
function narrateLoss(context: StoryContext): Story | undefined {
  const lossEvent = findRecentLoss(context.history);
  const { total } = context.losses;
  if (lossEvent?.fact.kind !== "writeLost" || total === 0) return undefined;
  const isSingular = total === 1;
  const explain = (cause: string): string => withLateLosses(cause, context.state.requests, total);
  const baseStory = {
    headline: `${formatWriteCount(total, "acknowledged")} ${isSingular ? "was" : "were"} lost.`,
    ...offerShowLoss(context),
  };
  if (lossEvent.fact.to === undefined)
    return { ...baseStory, reason: explain("No replica has the data any more."), ...suggestExplainingLoss(lossEvent) };
  return {
    ...baseStory,
    reason: explain(describeClock(context) ?? "Two writes to one item conflicted, and only one was kept."),
    question: "What decides which write wins?",
    button: createCompareRulesButton("Show which write wins"),
  };
}

/** Finds replicas with a skewed clock, provided that clocks decide which write wins. */
function findSkewedClocks({ health: { liveReplicas, config } }: StoryContext): readonly ReplicaSummary[] {
  const isWide = config.writeQuorum + config.readQuorum > config.replicaCount && !mayQuorumsShrinkApart(config);
  const { conflictRule, askBeforeWriting } = leaderlessConfigOf(config);
  if (conflictRule !== "lastWrite" || (askBeforeWriting && isWide && !usesRegionalQuorums(config))) return [];
  return liveReplicas.filter(({ conditions }) => conditions.clockOffset !== 0 || conditions.clockDrift !== 0);
}

function describeClock(context: StoryContext): string | undefined {
  const [first] = findSkewedClocks(context);
  return first === undefined
    ? undefined
    : `${displayName(first.replicaId)}'s clock is wrong, so an older write may win.`;
}

function narrateClockSkew(context: StoryContext): Story | undefined {
  const [first] = findSkewedClocks(context);
  if (first === undefined) return undefined;
  const replicaName = displayName(first.replicaId);
  return {
    headline: `${replicaName}'s clock is wrong.`,
    reason: "When two writes conflict, the older one may win.",
    question: "What if the clock were correct?",
    button: createCommandButton(`Correct ${replicaName}'s clock`, {
      kind: "clock",
      replicaId: first.replicaId,
      offset: ZERO,
      drift: 0,
    }),
  };
}

/** The story when read and write quorums may not overlap. */
function narrateDisjointQuorums({ config, state, history }: StoryContext): Story | undefined {
  const { writeQuorum, readQuorum, replicaCount, regions } = config;
  const [region] = regions;
  if (usesRegionalQuorums(config) && region !== undefined) {
    return {
      headline: "Writes are acknowledged within their own region.",
      reason: "A search in another region may miss them.",
      ...(hasExecuted(history, isPartitionCommand)
        ? LESSON_SUGGESTION
        : {
            question: "What if a region is isolated?",
            button: createIsolateRegionButton(region, state.clients),
          }),
    };
  }
  if (mayQuorumsShrinkApart(config))
    return {
      headline: "After a failure, a search may miss a write.",
      reason: "Quorums shrink while replicas are unreachable, so W and R need not overlap.",
      ...LESSON_SUGGESTION,
    };
  if (writeQuorum + readQuorum > replicaCount) return undefined;
  const overlappingReadQuorum = replicaCount - writeQuorum + 1;
  return {
    headline: "A search may miss an acknowledged write.",
    reason: `${capitalize(formatReplicaCount(writeQuorum))} ${writeQuorum === 1 ? "has" : "have"} it at first, and a search may ask ${readQuorum === 1 ? "another" : "others"}.`,
    question: `What if a search asked ${formatReplicaCount(overlappingReadQuorum)}?`,
    button: createCommandButton(`Use a read quorum of ${overlappingReadQuorum}`, {
      kind: "setQuorum",
      writeQuorum,
      readQuorum: overlappingReadQuorum,
    }),
  };
}

/** Tells whether a replica has been killed since the switch to leaderless mode, and whether a partition followed. */
function getTriedFaults(history: StoryHistory): { readonly hasKilled: boolean; readonly hasPartitioned: boolean } {
  const { executedCommands } = history;
  const skippedModeChange = findSkippedModeChange(history);
  const death = executedCommands.findLast(({ command }) => command.kind === "crash")?.event.sequence;
  if (death === undefined || death < (skippedModeChange?.sequence ?? 0))
    return { hasKilled: false, hasPartitioned: false };
  return {
    hasKilled: true,
    hasPartitioned: executedCommands.some(
      ({ command, event }) => isPartitionCommand(command) && event.sequence > death,
    ),
  };
}

function suggestExperiment(context: StoryContext): Pick<Story, "question" | "button"> {
  const { history, losses, config, health, state } = context;
  const conflictDemo = suggestConflictDemo(context);
  if (conflictDemo !== undefined) return conflictDemo;
  const [first] = health.liveReplicas;
  const { hasKilled, hasPartitioned } = getTriedFaults(history);
  if (first !== undefined && !hasKilled) {
    return { question: "What is lost if one dies?", button: createKillButton(first.replicaId) };
  }
  if (first !== undefined && !hasPartitioned) {
    return {
      question: "What if the network is partitioned?",
      button: createIsolateButton(first.replicaId, state.clients),
    };
  }
  if (losses.total === 0 || leaderlessConfigOf(config).askBeforeWriting) return LESSON_SUGGESTION;
  const button = createSettingButton("Read before writing", context, { askBeforeWriting: true });
  return { question: "What if replicas checked with each other first?", button };
}

/** Describes the last command if it restarted a replica or healed the network. */
function describeRecovery(context: StoryContext): Pick<Story, "headline" | "reason"> | undefined {
  const last = context.history.executedCommands.at(-1)?.command;
  if (context.losses.total > 0 || !getTriedFaults(context.history).hasKilled) return undefined;
  if (last?.kind === "restart") {
    const isRejecting = context.state.replicas.some(
      ({ replicaId, conditions }) => replicaId === last.replicaId && conditions.refusesWrites,
    );
    return {
      headline: `${displayName(last.replicaId)} is back${isRejecting ? ", but stores no new writes" : " and accepting writes"}.`,
      reason: describeRepair(context),
    };
  }
  return last?.kind === "heal"
    ? { headline: "The partition has healed. Nothing was lost.", reason: describeRepair(context) }
    : undefined;
}

/** Compares a partition's result with the earlier modes. Just after the switch, the headline introduces the mode instead. */
function compareWithEarlierModes(context: StoryContext): Partial<Story> | undefined {
  const note = describeReplay(context);
  return note === undefined ? compareModesAfterRepair(context) : { note };
}

function narrateHealthy(context: StoryContext): Story {
  const { config, losses } = context;
  const { replicaCount, writeQuorum } = config;
  const introduction = narrateMetadataLeader(context.health);
  const defaultSentence = introduction?.headline ?? "There is no leader. Any replica accepts writes.";
  const baseStory =
    narrateAutomaticFaults(context, defaultSentence) ??
    narrateClockSkew(context) ??
    narrateLastFault(context) ??
    narrateStandIns(context) ??
    (losses.total > 0 || getTriedFaults(context.history).hasKilled ? undefined : introduction) ??
    narrateDisjointQuorums(context);
  if (baseStory !== undefined) return baseStory;
  const isSingular = replicaCount === 1;
  const quorumText =
    writeQuorum === replicaCount
      ? "all replicas have it"
      : `${spellQuantity(writeQuorum, "replica has", "replicas have")} it`;
  return {
    headline: isSingular ? "One replica holds all the data." : defaultSentence,
    reason:
      losses.total > 0
        ? describeEarlierLosses(context.state)
        : isSingular
          ? "Each write is stored on only one disk."
          : `A write is acknowledged once ${quorumText}.`,
    ...describeRecovery(context),
    ...compareWithEarlierModes(context),
    ...suggestExperiment(context),
  };
}

/** The story for a product that was updated on both sides of the last partition. */
function narrateConflict(context: StoryContext): Story | undefined {
  const { state, config } = context;
  const conflict = findRecentConflict(state);
  if (conflict === undefined) return narrateTourEnd(context);
  // The guided tour replays its partition in leaderless mode. Skip that conflict, because the shoe demonstration is
  // clearer.
  if (suggestConflictDemo(context) !== undefined && conflict.since === findSkippedModeChange(context.history)?.at)
    return undefined;
  // A long partition nearly always makes two automatic writes conflict, which must not hide the modes' results.
  const hasUserWritten = context.history.events.some(
    ({ at, fact }) => at >= (conflict.since ?? 0) && fact.kind === "commandDone" && fact.command.kind === "write",
  );
  if (!hasUserWritten && compareWithEarlierModes(context) !== undefined) return undefined;
  const baseStory = { headline: formatConflictHeadline(conflict), reason: explainConflict(conflict, config) };
  const suggestion = findConflictPrices(conflict.texts)
    ? { question: "What would another rule keep?", button: createCompareRulesButton("Compare the rules") }
    : { question: "Who can still find it?", button: createCompareRulesButton() };
  return state.seenConflictAt === conflict.at || isConflictRuleChosen(conflict, state)
    ? (narrateTourEnd(context) ?? {
        ...baseStory,
        secondaryButton: createCompareRulesButton("Compare the rules"),
        ...suggestExperiment(context),
      })
    : { ...baseStory, ...suggestion };
}

/** Chooses the highest-priority story for a leaderless cluster. */
export function narrateLeaderlessCluster(context: StoryContext): Story {
  const { health } = context;
  if (health.liveReplicas.length === 0) return narrateAllDown(context.state, health.voterCount);
  const availabilities = assessClientAvailability(health);
  const distanceStory = narrateDistantReplicas(context);
  return (
    narrateWriteOutage(context, availabilities) ??
    (wasReplicaJustMoved(context) ? distanceStory : undefined) ??
    narrateConflictDemo(context) ??
    narrateLossInSearch(context, describeClock(context)) ??
    narrateLoss(context) ??
    narrateDegradedCluster(context, availabilities) ??
    narrateConflict(context) ??
    narrateMissedOwnWrite(context) ??
    narrateIndexRebuild(context) ??
    narrateSlowdown(context) ??
    distanceStory ??
    narrateMixedEmbeddings(context) ??
    narrateDivergence(context) ??
    narrateHealthy(context)
  );
}
