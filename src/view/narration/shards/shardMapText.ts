/** Describes a search on the shard map: which shards it probes, and which true neighbours it finds or misses. */

import { capitalize } from "../../../base/formatText.ts";
import {
  type ItemInShard,
  type MergedAnswer,
  type MissedNeighbour,
  shardName,
} from "../../../model/protocol/shards/shards.ts";
import { formatList } from "../../store/format.ts";
import { isShardPreview } from "../../store/shards/shownSearch.ts";
import { spellNumber, spellQuantity } from "../storyPhrases.ts";
import { describeShardResponses, RESULT_FAULT_TEXT } from "./shardedSearchText.ts";
import { narrateShardPreview } from "./shardPreviewText.ts";

/** One of the query's true nearest neighbours. */
interface NearItem extends ItemInShard {
  /** The fault of the item in the answer; undefined if correct. "displaced": a wrong item is in its place. */
  readonly fault: MissedNeighbour["why"] | "outdated" | "displaced" | undefined;
}

export interface ShardMapSearch {
  readonly answer: MergedAnswer;
  /** The indexes of the probed shards. With similarity sharding, the nearest comes first. */
  readonly probedShards: readonly number[];
  /** False for a preview, or if `nprobe` has changed since the search ran. The other fields are then a prediction. */
  readonly isActualSearch: boolean;
  /** The true nearest items, the nearest first; empty if they are unknown. */
  readonly nearest: readonly NearItem[];
}

function includesItem(items: readonly { readonly id: string }[], id: string): boolean {
  return items.some((item) => item.id === id);
}

/** The true nearest items that the answer lacks because it has an outdated or deleted item in their place. */
function findDisplacedItems({ trueNearest = [], missing = [], neighbours }: MergedAnswer): readonly ItemInShard[] {
  const wrongCount = neighbours.filter(({ id, fault }) => fault !== undefined && !includesItem(trueNearest, id)).length;
  const absentItems = trueNearest.filter(({ id }) => !includesItem(neighbours, id) && !includesItem(missing, id));
  return absentItems.slice(Math.max(0, absentItems.length - wrongCount));
}

/** The search with this answer, as if it had asked the `nprobe` nearest shards, or all if that is undefined. */
export function analyzeShardedSearch(answer: MergedAnswer, nprobe: number | undefined): ShardMapSearch {
  const { near, parts, trueNearest = [], missing = [], neighbours } = answer;
  if (answer.outcome === "skipped") return { answer, probedShards: [], isActualSearch: true, nearest: [] };
  const respondingShards = parts.map(({ shard }) => shard);
  const shardsByDistance = near?.map(({ shard }) => shard) ?? respondingShards;
  // A prediction needs each shard's distance from the query.
  const isActualSearch = near === undefined || (nprobe ?? shardsByDistance.length) === respondingShards.length;
  const probedShards = isActualSearch
    ? shardsByDistance.filter((shard) => respondingShards.includes(shard))
    : shardsByDistance.slice(0, nprobe);
  const displacedItems = findDisplacedItems(answer);
  const faultOf = ({ id, shard }: ItemInShard): NearItem["fault"] => {
    if (!probedShards.includes(shard)) return "notAsked";
    const missReason = missing.find((missedItem) => missedItem.id === id)?.why;
    if (missReason !== undefined) return missReason === "notAsked" ? undefined : missReason;
    if (includesItem(displacedItems, id)) return "displaced";
    return neighbours.some((neighbour) => neighbour.id === id && neighbour.fault === "outdated")
      ? "outdated"
      : undefined;
  };
  return {
    answer,
    probedShards,
    isActualSearch: isActualSearch && !isShardPreview(answer),
    nearest: trueNearest.map(({ id, shard }) => ({ id, shard, fault: faultOf({ id, shard }) })),
  };
}

/** The text after the name of an item: "is in D, which is not queried"; empty if the item is correct in the answer. */
export function describeNeighbourFault({ fault, shard }: NearItem): string {
  if (fault === undefined) return "";
  if (fault === "notAsked") return `is in ${shardName(shard)}, which is not queried`;
  if (fault === "outdated") return "is stale in the results";
  return `is not found: ${fault === "displaced" ? "a wrong item took its place" : RESULT_FAULT_TEXT[fault]}`;
}

/** The result for an item in one or two words: "found", "missed". */
export function describeNeighbourResult({ fault }: NearItem, { isActualSearch }: ShardMapSearch): string {
  if (fault === "outdated") return "stale";
  return `${isActualSearch ? "" : "would be "}${fault === undefined ? "found" : "missed"}`;
}

/** Words that say if the search asks the shard: "queried", "not queried", "would be queried". */
export function describeShardProbe(shard: number, { probedShards, isActualSearch, answer }: ShardMapSearch): string {
  if (
    (isActualSearch || isShardPreview(answer)) &&
    answer.parts.some((part) => part.shard === shard && part.outcome === "omitted")
  )
    return "left out";
  const negation = probedShards.includes(shard) ? "" : "not ";
  return isActualSearch ? `${negation}queried` : `would ${negation}be queried`;
}

/** True if every probed shard holds a true neighbour, so that zooming in on the neighbours shows all those shards. */
export function probesOnlyRelevantShards({ probedShards, nearest }: ShardMapSearch): boolean {
  return probedShards.every((shard) => nearest.some((item) => item.shard === shard));
}

function formatItemShards(items: readonly NearItem[]): string {
  return formatList([...new Set(items.map(({ shard }) => shard))].sort((a, b) => a - b).map(shardName));
}

/** The state of `items`, all with the same fault, as the end of a sentence: "are in B and C". */
function stateOf(items: readonly NearItem[]): string {
  const isSingular = items.length === 1;
  const [wasOrWere, homes] = [isSingular ? "was" : "were", formatItemShards(items)];
  switch (items[0]?.fault) {
    case "silent":
      return `${isSingular ? "is" : "are"} in ${homes}, which did not respond`;
    case "omitted":
      return `${isSingular ? "is" : "are"} in ${homes}, which the search left out`;
    case "missing":
      return `${wasOrWere} not replicated yet`;
    case "unsearchable":
      return `${wasOrWere} not searchable yet`;
    case "skipped":
      return `${wasOrWere} missed by the index`;
    case "outdated":
      return isSingular ? "is stale" : "are stale";
    case "displaced":
      return `${wasOrWere} displaced by wrong items`;
    default:
      return `${isSingular ? "is" : "are"} in ${homes}`;
  }
}

/** The subject for all `count` nearest items: "It", "Both", "All five". */
function formatAllSubject(count: number): string {
  if (count === 1) return "It";
  return count === 2 ? "Both" : `All ${spellNumber(count)}`;
}

/** A sentence about the items that are missing or outdated in the answer: "The other two are in B and C." */
function faultSentence(missedItems: readonly NearItem[], foundCount: number): string {
  const faults = [...new Set(missedItems.map(({ fault }) => fault))];
  if (faults.length === 1) {
    return `${foundCount === 0 ? formatAllSubject(missedItems.length) : `The other ${spellNumber(missedItems.length)}`} ${stateOf(missedItems)}.`;
  }
  const states = faults.map((fault) => {
    const items = missedItems.filter((item) => item.fault === fault);
    return `${spellNumber(items.length)} ${stateOf(items)}`;
  });
  return `${capitalize(states.join("; "))}.`;
}

/** The number of nearest items that are found: "all five", "two of five", "none of five". */
function formatFoundCount(foundCount: number, wantedCount: number): string {
  if (foundCount === wantedCount) return wantedCount === 2 ? "both" : `all ${spellNumber(wantedCount)}`;
  return `${foundCount === 0 ? "none" : spellNumber(foundCount)} of ${spellNumber(wantedCount)}`;
}

/** Two short sentences: the cost and the result of the search, and the shards of the items that it missed. */
export function formatShardMapTitle(search: ShardMapSearch): readonly [string, string] {
  const { probedShards, nearest, isActualSearch, answer } = search;
  if (answer.outcome === "skipped") return ["The client skipped this search.", "It was overloaded."];
  const shards = capitalize(spellQuantity(probedShards.length, "shard"));
  const story = isShardPreview(answer) ? narrateShardPreview(answer) : undefined;
  if (story !== undefined) return [story.headline, story.reason];
  if (nearest.length === 0) return [`${shards} queried.`, `${capitalize(describeShardResponses(answer))}.`];
  const missedItems = nearest.filter(({ fault }) => fault !== undefined);
  const foundCount = nearest.length - missedItems.length;
  const homes = `${nearest.length === 1 ? "It is" : "The nearest are"} in ${formatItemShards(nearest)}.`;
  const second = missedItems.length > 0 ? faultSentence(missedItems, foundCount) : homes;
  if (nearest.length === 1) {
    const negation = foundCount === 0 ? "not " : "";
    return [
      isActualSearch
        ? `${shards} queried, the nearest ${negation}found.`
        : `${shards} would ${negation}find the nearest.`,
      second,
    ];
  }
  const foundText = formatFoundCount(foundCount, nearest.length);
  return [isActualSearch ? `${shards} queried, ${foundText} found.` : `${shards} would find ${foundText}.`, second];
}
