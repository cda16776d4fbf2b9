/** Describes the result of a scatter-gather search across shards. */
import { capitalize, plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { timeBetween } from "../../../base/units.ts";
import type { ItemPayload } from "../../../model/protocol/item.ts";
import type { ClusterCapacity, ShardedClusterSize } from "../../../model/protocol/shards/shardingCapacity.ts";
import {
  type JudgedInShard,
  type MergedAnswer,
  type MissedNeighbour,
  type ProbeCoverage,
  shardName,
} from "../../../model/protocol/shards/shards.ts";
import { formatList, formatPercent } from "../../store/format.ts";
import { formatProductValue } from "../search/productNotes.ts";
import { spellNumber } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";

/**
 * Reports write throughput and search latency for this cluster size. `capacity` is undefined while they are being
 * measured.
 */
export function describeShardingBenchmark(
  { shards, machines }: ShardedClusterSize,
  capacity: ClusterCapacity | undefined,
): string {
  const size = `${plural(shards, "shard")} on ${plural(machines, "machine")}`;
  if (capacity === undefined) return `${size}: measuring…`;
  const { writesPerSecond, searchTime } = capacity;
  return `${size}: ${writesPerSecond} writes per second, and a search takes ${formatDuration(searchTime * 1_000)}.`;
}

function nameShards(parts: MergedAnswer["parts"], outcome: "silent" | "omitted"): readonly string[] {
  return parts.filter((part) => part.outcome === outcome).map(({ shard }) => shardName(shard));
}

export function omitsShards({ parts }: MergedAnswer): boolean {
  return parts.some(({ outcome }) => outcome === "omitted");
}

/** The shards that answered, and the time: "27 ms: set by the slowest shard", "5 of 6 shards, no reply from D". */
export function describeShardResponses({ parts, near, startedAt, endedAt, outcome }: MergedAnswer): string {
  const [silentShards, omittedShards] = [nameShards(parts, "silent"), nameShards(parts, "omitted")];
  const countText = `${parts.length - silentShards.length - omittedShards.length} of ${parts.length} shards`;
  const time = formatDuration(timeBetween(startedAt, endedAt));
  if (outcome === "skipped") return "skipped: the client was overloaded";
  if (silentShards.length === 0 && omittedShards.length > 0)
    return `${countText}, ${formatList(omittedShards)} silently left out`;
  if (silentShards.length === 0 && near !== undefined && parts.length < near.length)
    return `${time}: ${parts.length} of ${near.length} shards queried`;
  if (silentShards.length === 0) return parts.length === 1 ? time : `${time}: set by the slowest shard`;
  const repliesText = `${countText}, no reply from ${formatList(silentShards)}`;
  return outcome === "none" ? `failed: no reply from ${formatList(silentShards)}` : repliesText;
}

/** Reasons why an item in an answer is wrong, or why an item is missing. */
export const RESULT_FAULT_TEXT = {
  outdated: "a stale version",
  ghost: "already deleted",
  silent: "its shard did not respond",
  omitted: "its shard was silently left out",
  notAsked: "its shard was not queried",
  missing: "the replica did not have it yet",
  unsearchable: "stored, but not yet searchable",
  skipped: "the index missed it",
} as const;

const MISSING_REASONS: Readonly<Record<MissedNeighbour["why"], string>> = {
  silent: "no reply",
  omitted: "left out",
  notAsked: "not queried",
  missing: "stale replica",
  unsearchable: "awaits a refresh",
  skipped: "index miss",
};

/** Has no tense, because it serves both previews and sent searches. */
export function describeMissingResult({ shard, why }: MissedNeighbour): string {
  return `missing from ${shardName(shard)}: ${MISSING_REASONS[why]}`;
}

/** The note under a result that was returned with the content `shownPayload`; undefined if the result is correct. */
export function describeWrongResult(
  { fault, latestPayload }: JudgedInShard,
  shownPayload: ItemPayload | undefined,
): string | undefined {
  const current = latestPayload && formatProductValue(latestPayload);
  if (current && current !== (shownPayload && formatProductValue(shownPayload))) return `stale, now ${current}`;
  return fault && RESULT_FAULT_TEXT[fault];
}

/** The headline for a search that some shards did not answer; undefined for any other search. */
export function narrateSilentShards({ parts, outcome, missing, trueNearest }: MergedAnswer): Story | undefined {
  const appearsComplete = outcome === "whole";
  const silentShards = nameShards(parts, appearsComplete ? "omitted" : "silent");
  if (silentShards.length === 0 || missing === undefined || trueNearest === undefined) return undefined;
  const outcomeText = appearsComplete
    ? `${silentShards.length === 1 ? "was" : "were"} silently left out`
    : "did not reply";
  const headline = `${silentShards.length === 1 ? "Shard" : "Shards"} ${formatList(silentShards)} ${outcomeText}.`;
  if (outcome === "none") return { headline, reason: "The search failed." };
  const count = missing.length === 0 ? "None" : capitalize(spellNumber(missing.length));
  const verb = missing.length > 1 ? "are" : "is";
  return { headline, reason: `${count} of the best ${spellNumber(trueNearest.length)} ${verb} missing.` };
}

/** The quality of an answer for the client: "correct", "a stale version in B", "5 of 6 shards, no reply from D". */
export function describeMergedAnswerQuality(answer: MergedAnswer): string {
  if (answer.outcome !== "whole" || omitsShards(answer)) return describeShardResponses(answer);
  const [firstWrong] = answer.neighbours.flatMap(({ fault, shard }) =>
    fault === undefined ? [] : [{ why: fault, shard }],
  );
  const fault = firstWrong ?? answer.missing?.[0];
  return fault === undefined ? "correct" : `${SHORT_FAULT_TEXT[fault.why]} in ${shardName(fault.shard)}`;
}

const SHORT_FAULT_TEXT = {
  outdated: "a stale version",
  ghost: "a deleted item",
  silent: "a missing item",
  omitted: "a missing item",
  notAsked: "a missed item",
  missing: "a missing item",
  unsearchable: "a pending refresh",
  skipped: "an index miss",
} as const;

/** The cost and quality of searches that ask only the `probedCount` nearest shards, measured in the last searches. */
export function describeProbeTradeoff(probedCount: number, { fractionRead, recall }: ProbeCoverage): string {
  const subject = probedCount === 1 ? "The nearest shard has" : `The ${probedCount} nearest shards have`;
  return `${subject} ${formatPercent(Math.round(fractionRead * 100) / 100)} of the items and ${formatPercent(Math.round(recall * 100) / 100)} of the true neighbours.`;
}
