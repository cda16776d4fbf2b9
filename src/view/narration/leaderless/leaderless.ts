/**
 * Stories about a leaderless cluster: whether writes reach their quorum, and how replicas get the writes that they
 * missed.
 */

import { capitalize } from "../../../base/formatText.ts";
import { toSeconds, ZERO } from "../../../base/units.ts";
import {
  leaderlessConfigOf,
  rotatesAllRequests,
  usesRegionalQuorums,
} from "../../../model/protocol/config/effectiveConfig.ts";
import { HINT_AFTER, type LeaderlessConfig } from "../../../model/protocol/leaderless/leaderless.ts";
import { shownName } from "../../names/shownNames.ts";
import { mayQuorumsShrinkApart } from "../../store/clusterSelectors.ts";
import { formatList } from "../../store/format.ts";
import { findConflictPrices } from "../../store/leaderless/conflictPrices.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { type ClusterHealth, findReachableReplicas, isResponsive } from "../clusterHealth.ts";
import { narrateAllDown } from "../faults/allDownStory.ts";
import { narrateDistantReplicas, wasReplicaJustMoved } from "../faults/distantReplicaStories.ts";
import { narrateLastFault } from "../faults/lastFaultStory.ts";
import { suggestRecovery } from "../faults/leaderFaultStories.ts";
import { describeSeparation } from "../faults/separationText.ts";
import { narrateSlowdown } from "../faults/slowdownStories.ts";
import { suggestFix } from "../faults/suggestFix.ts";
import { narrateAutomaticFaults, narrateMixedEmbeddings } from "../replication/healthyClusterStories.ts";
import { narrateLossInSearch, narrateMissedOwnWrite } from "../requests/requestStories.ts";
import { narrateIndexRebuild } from "../search/indexRebuildStory.ts";
import { narrateStaleAnswer } from "../search/staleAnswerStory.ts";
import {
  createCommandButton,
  createCompareRulesButton,
  createIsolateButton,
  createIsolateRegionButton,
  createKillButton,
  createLessonsButton,
  suggestExplainingLoss,
} from "../storyButtons.ts";
import { offerSpeedUp, type StoryContext, suggestWaiting, suggestWaitingForWrite } from "../storyContext.ts";
import { findRecentLoss, hasExecuted, isPartitionCommand, type StoryHistory } from "../storyHistory.ts";
import {
  describeReplicaStates,
  formatClientsByReplica,
  formatReplicaCount,
  formatReplicaNames,
  formatWriteCount,
  pickFittingHeadline,
  spellNumber,
  spellQuantity,
} from "../storyPhrases.ts";
import type { Story, StoryButton, StorySuggestion } from "../storyTypes.ts";
import { offerShowLoss } from "../writes/lostWriteStories.ts";
import { compareModesAfterRepair, describeReplay } from "../writes/modeResultText.ts";
import { describeStalledClients, WRITES_CONTINUE } from "../writes/writeAccessText.ts";
import { withLateLosses } from "../writes/writeOutcomeText.ts";
import {
  findSkippedModeChange,
  narrateConflictDemo,
  narrateTourEnd,
  suggestConflictDemo,
} from "./conflictDemoStories.ts";
import { explainConflict, findRecentConflict, formatConflictHeadline, isConflictRuleChosen } from "./conflictText.ts";
import { assessClientAvailability, type ClientAvailability, findShrunkenQuorum } from "./leaderlessAvailability.ts";
import { describeDelayedRepair, describeHintRounds } from "./leaderlessSettingsText.ts";
import {
  describeExclusion,
  explainAwaitedExclusion,
  narrateMetadataLeader,
  narrateMetadataOutage,
} from "./metadataStories.ts";

const LESSON_SUGGESTION: StorySuggestion = {
  question: "Can you guess what happens next?",
  step: createLessonsButton(),
};

function createSettingButton(label: string, { config }: StoryContext, change: Partial<LeaderlessConfig>): StoryButton {
  return createCommandButton(label, { kind: "setLeaderless", settings: { ...leaderlessConfigOf(config), ...change } });
}

/** Finds the live replicas outside the largest connected group. */
function findMinorityReplicas(health: ClusterHealth): readonly ReplicaSummary[] {
  const { alive } = health;
  const [most = []] = alive
    .map((replica) => findReachableReplicas(health, replica))
    .sort((a, b) => b.length - a.length);
  return alive.filter((replica) => !most.includes(replica));
}

function explainWriteFailure({ config, health }: StoryContext, { best }: ClientAvailability): string {
  const { readQuorum } = config;
  const shrunken = findShrunkenQuorum(health);
  const writeQuorum = shrunken ?? config.writeQuorum;
  if (best === undefined) return "The clients cannot reach any replica.";
  const who = shownName(best.replicaId);
  if (health.facts.metadata?.connected.includes(best.replicaId) === false)
    return `${who} refuses writes, because it cannot reach the metadata's leader.${shrunken ? ` Elsewhere, W has shrunk to ${shrunken}.` : ""}`;
  if (best.copies < writeQuorum) {
    return `A write needs ${formatReplicaCount(writeQuorum)}, and ${who} ${best.copies === 0 ? "cannot write to any" : `can only write to ${spellNumber(best.copies)}`}.`;
  }
  return `A write must first read from ${formatReplicaCount(readQuorum)}, but ${who} reaches only ${spellNumber(best.answers)}.`;
}

/** The story when no client can write through any replica. */
function narrateWriteOutage(context: StoryContext, outlooks: readonly ClientAvailability[]): Story | undefined {
  const [first] = outlooks;
  if (first === undefined || outlooks.some(({ canSave }) => canSave)) return undefined;
  const { health, facts } = context;
  const willResume = (after: ClusterHealth): boolean =>
    assessClientAvailability(after, after.rules).some(({ canSave }) => canSave);
  const refusal = narrateMetadataOutage(health, facts.virtualNow);
  if (refusal !== undefined) return { ...suggestFix(health, willResume), ...refusal };
  if (willResume(health))
    return {
      explains: "writeOutage",
      sentence: "Writes have stopped until the quorum shrinks.",
      reason: explainAwaitedExclusion(health),
      ...suggestWaitingForWrite(context, "How many replicas will a write need then?", "Wait for the timeout."),
    };
  const isRefused = first.best && health.facts.metadata?.connected.includes(first.best.replicaId) === false;
  return {
    explains: "writeOutage",
    sentence: isRefused ? "No client can write." : "Writes have stopped: too few replicas respond.",
    reason: explainWriteFailure(context, first),
    ...suggestFix(health, willResume),
  };
}

function describeBackgroundRepair(config: StoryContext["config"]): string {
  const { antiEntropy, readRepair } = leaderlessConfigOf(config);
  if (antiEntropy)
    return describeDelayedRepair(config) ?? "The replicas periodically compare their data (anti-entropy).";
  return readRepair === "off"
    ? "Missed writes are not repaired automatically."
    : "A stale product is repaired when a client reads it (read repair).";
}

/** Says how missed writes are repaired: by hinted handoff, anti-entropy, read repair or not at all. */
function describeRepair({ config, health, facts }: StoryContext, { isAway = false } = {}): string {
  if (health.total === 1) return "No other replica could take writes meanwhile.";
  if (!leaderlessConfigOf(config).hintedHandoff) return describeBackgroundRepair(config);
  if (isAway) return "Other replicas keep new writes and deliver them later (hinted handoff).";
  // No hint exists for a write that a replica confirmed and then lost, or whose hint has expired or is lost.
  const isKept = facts.replicas.some(({ keeps }) => keeps.length > 0);
  return !isKept && health.alive.some(({ lag }) => lag >= HINT_AFTER)
    ? `No hint is waiting. ${describeBackgroundRepair(config)}`
    : "Other replicas hold missed writes and deliver them later (hinted handoff).";
}

/** The story when some replicas are unavailable or some clients cannot write, while others still can. */
function narrateDegradedCluster(context: StoryContext, outlooks: readonly ClientAvailability[]): Story | undefined {
  const { health, facts, config } = context;
  const { dead, alive, total } = health;
  const cutOff = findMinorityReplicas(health);
  const paused = alive.filter((replica) => !isResponsive(replica) && !cutOff.includes(replica));
  const away = [...dead, ...paused, ...cutOff];
  const [first] = away;
  const isCutOff = first !== undefined && cutOff.includes(first);
  const unable = outlooks.filter(({ canSave }) => !canSave);
  const [failing] = unable;
  if (first === undefined && failing === undefined) return undefined;
  const old = isCutOff ? narrateStaleAnswer(context, first) : undefined;
  if (old !== undefined) return old;
  const words = formatList(
    describeReplicaStates([dead, "down"], [paused, "paused"], [cutOff, describeSeparation(health, cutOff)]),
  );
  const back = first && suggestRecovery(context, first, isCutOff);
  if (failing !== undefined) {
    const shops = formatClientsByReplica(unable, facts.clients);
    const home = facts.clients.find(({ clientId }) => clientId === failing.clientId)?.home;
    const isAlone = away.length === 1 && unable.length === 1 && home === first?.replicaId;
    return {
      explains: "someFailures",
      sentence: pickFittingHeadline(
        isAlone
          ? `${words}, and its client cannot write.`
          : `${words === "" ? "" : `${words}. `}${shops} cannot write.`,
        `${shops} cannot write.`,
        "Some clients cannot write.",
      ),
      reason: explainWriteFailure(context, failing),
      ...(back ??
        suggestFix(health, (after) => assessClientAvailability(after, after.rules).every(({ canSave }) => canSave))),
    };
  }
  const many = capitalize(`${spellNumber(away.length)} of ${formatReplicaCount(total)} are unavailable`);
  const effect = describeStalledClients(facts) ?? WRITES_CONTINUE;
  // A client that rotates has no replica of its own to leave.
  const moved = rotatesAllRequests(config) ? [] : outlooks.filter(({ asksElsewhere }) => asksElsewhere);
  return {
    explains: "someFailures",
    sentence: pickFittingHeadline(`${words}. ${effect}`, `${many}. ${effect}`, effect),
    reason:
      describeExclusion([health]) ??
      (moved.length > 0
        ? `${formatClientsByReplica(moved, facts.clients)} now ${moved.length === 1 ? "uses" : "use"} another replica.`
        : config.writeQuorum < total
          ? describeRepair(context, { isAway: true })
          : `A write needs ${formatReplicaCount(config.writeQuorum)}, and enough are reachable.`),
    ...back,
  };
}

/** The story when replicas are missing writes and no background repair will deliver them soon. */
function narrateDivergence(context: StoryContext): Story | undefined {
  const { alive, config } = context.health;
  const lacking = alive.filter(({ lag }) => lag >= HINT_AFTER);
  const { antiEntropy, repairDelay = ZERO } = leaderlessConfigOf(config);
  const isKept = context.facts.replicas.some(({ keeps }) => keeps.length > 0);
  const rounds = isKept ? describeHintRounds(config) : undefined;
  if (lacking.length === 0 || (rounds === undefined && ((antiEntropy && repairDelay === 0) || isKept)))
    return undefined;
  const lack = lacking.length === 1 ? "is missing" : "are missing";
  const story = {
    sentence: pickFittingHeadline(
      `${formatReplicaNames(lacking)} ${lack} some writes.`,
      `${capitalize(formatReplicaCount(lacking.length))} ${lack} some writes.`,
    ),
    reason: describeRepair(context),
    question: "What if the replicas compared their data?",
    step: createSettingButton("Turn on anti-entropy", context, { antiEntropy: true }),
  };
  if (rounds !== undefined)
    return {
      sentence: story.sentence,
      reason: `${rounds} A replica answers searches before its hints arrive.`,
      ...suggestWaiting(context, "When do the replicas agree again?", "Watch the hints."),
    };
  const reason = describeDelayedRepair(config);
  if (reason === undefined) return story;
  const [question, step] = ["When do the replicas agree again?", offerSpeedUp(context, toSeconds(repairDelay))];
  return {
    sentence: story.sentence,
    reason,
    ...(step ? { question, step } : suggestWaiting(context, question, "Wait for a later round of repair.")),
  };
}

/** The story after a lost write, until the next command. */
function narrateLoss(context: StoryContext): Story | undefined {
  const loss = findRecentLoss(context.past);
  const { total } = context.losses;
  if (loss?.fact.kind !== "writeLost" || total === 0) return undefined;
  const isOne = total === 1;
  const explain = (cause: string): string => withLateLosses(cause, context.facts.requests, total);
  const told = {
    sentence: `${formatWriteCount(total, "acknowledged")} ${isOne ? "was" : "were"} lost.`,
    ...offerShowLoss(context),
  };
  if (loss.fact.to === undefined)
    return { ...told, reason: explain("No replica has the data any more."), ...suggestExplainingLoss(loss) };
  return {
    ...told,
    reason: explain(describeClock(context) ?? "Two writes to one product conflicted, and only one was kept."),
    question: "What decides which write wins?",
    step: createCompareRulesButton("Show which write wins"),
  };
}

/** Finds replicas with a skewed clock, provided that clocks decide which write wins. */
function findSkewedClocks({ health: { alive, config } }: StoryContext): readonly ReplicaSummary[] {
  const isWide = config.writeQuorum + config.readQuorum > config.replicaCount && !mayQuorumsShrinkApart(config);
  const { conflictRule, askBeforeWriting } = leaderlessConfigOf(config);
  if (conflictRule !== "lastWrite" || (askBeforeWriting && isWide && !usesRegionalQuorums(config))) return [];
  return alive.filter(({ conditions }) => conditions.clockOffset !== 0 || conditions.clockDrift !== 0);
}

function describeClock(context: StoryContext): string | undefined {
  const [first] = findSkewedClocks(context);
  return first === undefined ? undefined : `${shownName(first.replicaId)}'s clock is wrong, so an older write may win.`;
}

function narrateClockSkew(context: StoryContext): Story | undefined {
  const [first] = findSkewedClocks(context);
  if (first === undefined) return undefined;
  const who = shownName(first.replicaId);
  return {
    sentence: `${who}'s clock is wrong.`,
    reason: "When two writes conflict, the older one may win.",
    question: "What if the clock were correct?",
    step: createCommandButton(`Correct ${who}'s clock`, {
      kind: "clock",
      replicaId: first.replicaId,
      offset: ZERO,
      drift: 0,
    }),
  };
}

/** The story when read and write quorums may not overlap. */
function narrateDisjointQuorums({ config, facts, past }: StoryContext): Story | undefined {
  const { writeQuorum, readQuorum, replicaCount, regions } = config;
  const [region] = regions;
  if (usesRegionalQuorums(config) && region !== undefined) {
    return {
      sentence: "Writes are acknowledged within their own region.",
      reason: "A search in another region may miss them.",
      ...(hasExecuted(past, isPartitionCommand)
        ? LESSON_SUGGESTION
        : {
            question: "What if a region is isolated?",
            step: createIsolateRegionButton(region, facts.clients),
          }),
    };
  }
  if (mayQuorumsShrinkApart(config))
    return {
      sentence: "After a failure, a search may miss a write.",
      reason: "Quorums shrink while replicas are unreachable, so W and R need not overlap.",
      ...LESSON_SUGGESTION,
    };
  if (writeQuorum + readQuorum > replicaCount) return undefined;
  const enough = replicaCount - writeQuorum + 1;
  return {
    sentence: "A search may miss an acknowledged write.",
    reason: `${capitalize(formatReplicaCount(writeQuorum))} ${writeQuorum === 1 ? "has" : "have"} it at first, and a search may ask ${readQuorum === 1 ? "another" : "others"}.`,
    question: `What if a search asked ${formatReplicaCount(enough)}?`,
    step: createCommandButton(`Use a read quorum of ${enough}`, { kind: "setQuorum", writeQuorum, readQuorum: enough }),
  };
}

/** Tells whether a replica has been killed since the switch to leaderless mode, and whether a partition followed. */
function getTriedFaults(past: StoryHistory): { readonly hasKilled: boolean; readonly hasCut: boolean } {
  const { done } = past;
  const told = findSkippedModeChange(past);
  const death = done.findLast(({ command }) => command.kind === "crash")?.event.sequence;
  if (death === undefined || death < (told?.sequence ?? 0)) return { hasKilled: false, hasCut: false };
  return {
    hasKilled: true,
    hasCut: done.some(({ command, event }) => isPartitionCommand(command) && event.sequence > death),
  };
}

function suggestExperiment(context: StoryContext): Pick<Story, "question" | "step"> {
  const { past, losses, config, health, facts } = context;
  const conflictDemo = suggestConflictDemo(context);
  if (conflictDemo !== undefined) return conflictDemo;
  const [first] = health.alive;
  const { hasKilled, hasCut } = getTriedFaults(past);
  if (first !== undefined && !hasKilled) {
    return { question: "What is lost if one dies?", step: createKillButton(first.replicaId) };
  }
  if (first !== undefined && !hasCut) {
    return {
      question: "What if the network is partitioned?",
      step: createIsolateButton(first.replicaId, facts.clients),
    };
  }
  if (losses.total === 0 || leaderlessConfigOf(config).askBeforeWriting) return LESSON_SUGGESTION;
  const step = createSettingButton("Read before writing", context, { askBeforeWriting: true });
  return { question: "What if replicas checked with each other first?", step };
}

/** Describes the last command if it restarted a replica or healed the network. */
function describeRecovery(context: StoryContext): Pick<Story, "sentence" | "reason"> | undefined {
  const last = context.past.done.at(-1)?.command;
  if (context.losses.total > 0 || !getTriedFaults(context.past).hasKilled) return undefined;
  if (last?.kind === "restart") {
    return { sentence: `${shownName(last.replicaId)} is back and accepting writes.`, reason: describeRepair(context) };
  }
  return last?.kind === "heal"
    ? { sentence: "The partition has healed. Nothing was lost.", reason: describeRepair(context) }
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
  const usual = introduction?.sentence ?? "There is no leader. Any replica accepts writes.";
  const told =
    narrateAutomaticFaults(context, usual) ??
    narrateClockSkew(context) ??
    narrateLastFault(context) ??
    (losses.total > 0 || getTriedFaults(context.past).hasKilled ? undefined : introduction) ??
    narrateDisjointQuorums(context);
  if (told !== undefined) return told;
  const isOne = replicaCount === 1;
  const share =
    writeQuorum === replicaCount
      ? "all replicas have it"
      : `${spellQuantity(writeQuorum, "replica has", "replicas have")} it`;
  const lost = `${formatWriteCount(losses.total, "acknowledged")} ${losses.total === 1 ? "has" : "have"} already been lost.`;
  return {
    sentence: isOne ? "One replica holds all the data." : usual,
    reason:
      losses.total > 0
        ? withLateLosses(lost, context.facts.requests, losses.total)
        : isOne
          ? "Each write is stored on only one disk."
          : `A write is acknowledged once ${share}.`,
    ...describeRecovery(context),
    ...compareWithEarlierModes(context),
    ...suggestExperiment(context),
  };
}

/** The story for a product that was updated on both sides of the last partition. */
function narrateConflict(context: StoryContext): Story | undefined {
  const { facts, config } = context;
  const conflict = findRecentConflict(facts);
  if (conflict === undefined) return narrateTourEnd(context);
  // The guided tour replays its partition in leaderless mode. Skip that conflict, because the shoe demonstration is
  // clearer.
  if (suggestConflictDemo(context) !== undefined && conflict.since === findSkippedModeChange(context.past)?.at)
    return undefined;
  // A long partition nearly always makes two automatic writes conflict, which must not hide the modes' results.
  const hasUserWritten = context.past.events.some(
    ({ at, fact }) => at >= (conflict.since ?? 0) && fact.kind === "commandDone" && fact.command.kind === "write",
  );
  if (!hasUserWritten && compareWithEarlierModes(context) !== undefined) return undefined;
  const told = { sentence: formatConflictHeadline(conflict), reason: explainConflict(conflict, config) };
  const suggestion = findConflictPrices(conflict.texts)
    ? { question: "What would another rule keep?", step: createCompareRulesButton("Compare the rules") }
    : { question: "Who can still find it?", step: createCompareRulesButton() };
  return facts.seenConflict === conflict.at || isConflictRuleChosen(conflict, facts)
    ? (narrateTourEnd(context) ?? {
        ...told,
        more: createCompareRulesButton("Compare the rules"),
        ...suggestExperiment(context),
      })
    : { ...told, ...suggestion };
}

/** Chooses the highest-priority story for a leaderless cluster. */
export function narrateLeaderlessCluster(context: StoryContext): Story {
  const { health } = context;
  if (health.alive.length === 0) return narrateAllDown(context.facts, health.total);
  const outlooks = assessClientAvailability(health);
  const far = narrateDistantReplicas(context);
  return (
    narrateWriteOutage(context, outlooks) ??
    (wasReplicaJustMoved(context) ? far : undefined) ??
    narrateConflictDemo(context) ??
    narrateLossInSearch(context, describeClock(context)) ??
    narrateLoss(context) ??
    narrateDegradedCluster(context, outlooks) ??
    narrateConflict(context) ??
    narrateMissedOwnWrite(context) ??
    narrateIndexRebuild(context) ??
    narrateSlowdown(context) ??
    far ??
    narrateMixedEmbeddings(context) ??
    narrateDivergence(context) ??
    narrateHealthy(context)
  );
}
