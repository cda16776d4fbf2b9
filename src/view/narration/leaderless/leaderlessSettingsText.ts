/** Describes the settings of a leaderless cluster. */

import { formatDuration } from "../../../base/formatTime.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ConflictRule, LeaderlessConfig, ReadRepair } from "../../../model/protocol/leaderless/leaderless.ts";
import { formatList } from "../../store/format.ts";

/** Says which of two concurrent writes survives under each rule. */
export const CONFLICT_RULE_TEXT: Readonly<Record<ConflictRule, string>> = {
  lastWrite: "the later timestamp wins",
  siblings: "both versions are kept",
  newestModel: "the newer embedding model wins",
  mean: "the mean of both embeddings is shown",
};

export const CONFLICT_RULE_NAMES: Readonly<Record<ConflictRule, string>> = {
  lastWrite: "last write wins",
  siblings: "keep siblings",
  newestModel: "newer model",
  mean: "mean vector",
};

const READ_REPAIR_TEXT: Readonly<Record<ReadRepair, string>> = {
  off: "read repair is off",
  background: "read repair runs in the background",
  blocking: "reads wait for read repair",
};

function listSettingClauses(settings: LeaderlessConfig): readonly string[] {
  const { conflictRule, readRepair, hintedHandoff, antiEntropy, antiEntropyInterval, declareDownAfter } = settings;
  return [
    CONFLICT_RULE_TEXT[conflictRule],
    READ_REPAIR_TEXT[readRepair],
    settings.askBeforeWriting ? "coordinators read before writing" : "timestamps come from the coordinator’s clock",
    hintedHandoff ? "hinted handoff is on" : "hinted handoff is off",
    ...(settings.sloppyQuorum ? ["stand-ins count towards W and R"] : []),
    ...(hintedHandoff && settings.hintInterval ? [`hints leave every ${formatDuration(settings.hintInterval)}`] : []),
    ...(settings.forwardSearchesFor ? ["a search that needs one replica is forwarded to a random one"] : []),
    ...(declareDownAfter ? [`a silent replica counts as down after ${formatDuration(declareDownAfter)}`] : []),
    ...(settings.rotatingClients ? ["clients rotate over the replicas"] : []),
    antiEntropy ? `anti-entropy runs every ${formatDuration(antiEntropyInterval)}` : "anti-entropy is off",
    ...(antiEntropy && settings.repairDelay
      ? [`anti-entropy skips writes from the last ${formatDuration(settings.repairDelay)}`]
      : []),
    settings.confirmNeighbours ? "search results are confirmed" : "search results are not confirmed",
    `tombstones are kept for ${formatDuration(settings.tombstoneGrace)}`,
    settings.quorumOf === "all" ? "quorums count all regions" : "quorums count only the local region",
  ];
}

function countChanges(previous: LeaderlessConfig, settings: LeaderlessConfig): number {
  const [before, after] = [new Map(Object.entries(previous)), new Map(Object.entries(settings))];
  return Object.keys({ ...previous, ...settings }).filter((key) => before.get(key) !== after.get(key)).length;
}

/** With `previous`, names only what has changed, unless a change has no clause of its own. */
export function describeLeaderlessSettings(settings: LeaderlessConfig, previous?: LeaderlessConfig): string {
  const clauses = listSettingClauses(settings);
  const previousClauses = previous === undefined ? [] : listSettingClauses(previous);
  const changes = clauses.filter((clause) => !previousClauses.includes(clause));
  if (previous?.sloppyQuorum && !settings.sloppyQuorum) changes.push("stand-ins no longer count towards W and R");
  const isComplete = previous !== undefined && changes.length >= Math.max(1, countChanges(previous, settings));
  return formatList(isComplete ? changes : clauses);
}

/** Undefined if hints leave as soon as their replica is heard from. */
export function describeHintRounds(config: ClusterConfig): string | undefined {
  const { hintInterval } = leaderlessConfigOf(config);
  return hintInterval ? `Each replica sends its hints only every ${formatDuration(hintInterval)}.` : undefined;
}

export function describeDelayedRepair(config: ClusterConfig): string | undefined {
  const { antiEntropy, antiEntropyInterval, repairDelay } = leaderlessConfigOf(config);
  if (hasLeader(config) || !antiEntropy || !repairDelay) return undefined;
  return `Background repair runs every ${formatDuration(antiEntropyInterval)}, but holds back writes from the last ${formatDuration(repairDelay)}.`;
}

/** Why a running replica has to wait for the writes that it missed. */
export function explainSlowCatchUp(config: ClusterConfig): string | undefined {
  return describeDelayedRepair(config) ?? describeHintRounds(config);
}
