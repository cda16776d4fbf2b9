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

/** A clause for each setting, by its name. Some settings have none, or none while they are off. */
function describeEachSetting(settings: LeaderlessConfig): Readonly<Record<string, string | false | 0 | undefined>> {
  const { hintedHandoff, hintInterval, antiEntropy, antiEntropyInterval, repairDelay, declareDownAfter } = settings;
  const repair = antiEntropy && `anti-entropy runs every ${formatDuration(antiEntropyInterval)}`;
  return {
    conflictRule: CONFLICT_RULE_TEXT[settings.conflictRule],
    readRepair: READ_REPAIR_TEXT[settings.readRepair],
    askBeforeWriting: settings.askBeforeWriting
      ? "coordinators read before writing"
      : "timestamps come from the coordinator’s clock",
    hintedHandoff: hintedHandoff ? "hinted handoff is on" : "hinted handoff is off",
    sloppyQuorum: settings.sloppyQuorum && "stand-ins count towards W and R",
    hintInterval: hintedHandoff && hintInterval && `hints leave every ${formatDuration(hintInterval)}`,
    forwardSearchesFor: settings.forwardSearchesFor && "a search that needs one replica is forwarded to a random one",
    declareDownAfter: declareDownAfter && `a silent replica counts as down after ${formatDuration(declareDownAfter)}`,
    rotatingClients: settings.rotatingClients && "clients rotate over the replicas",
    antiEntropy: repair || "anti-entropy is off",
    antiEntropyInterval: repair,
    repairDelay: antiEntropy && repairDelay && `anti-entropy skips writes from the last ${formatDuration(repairDelay)}`,
    confirmNeighbours: settings.confirmNeighbours ? "search results are confirmed" : "search results are not confirmed",
    tombstoneGrace: `tombstones are kept for ${formatDuration(settings.tombstoneGrace)}`,
    quorumOf: settings.quorumOf === "all" ? "quorums count all regions" : "quorums count only the local region",
  };
}

const TURNED_OFF_TEXT: Readonly<Record<string, string>> = {
  sloppyQuorum: "stand-ins no longer count towards W and R",
  repairDelay: "anti-entropy no longer skips recent writes",
  hintInterval: "hints no longer wait for a round",
  forwardSearchesFor: "searches are no longer forwarded",
  declareDownAfter: "a silent replica no longer counts as down",
  rotatingClients: "clients no longer rotate over the replicas",
};

/** With `previous`, names only what has changed. */
export function describeLeaderlessSettings(settings: LeaderlessConfig, previous = settings): string {
  const clauses = describeEachSetting(settings);
  const [before, after] = [new Map(Object.entries(previous)), new Map(Object.entries(settings))];
  // An absent setting is off, like one that is false or zero.
  const changes = Object.keys({ ...previous, ...settings })
    .filter((name) => (before.get(name) || false) !== (after.get(name) || false))
    .map((name) => clauses[name] || (!after.get(name) && TURNED_OFF_TEXT[name]) || `“${name}” has a new value`);
  const phrases = changes.length > 0 ? changes : Object.values(clauses).flatMap((clause) => clause || []);
  return formatList([...new Set(phrases)]);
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
