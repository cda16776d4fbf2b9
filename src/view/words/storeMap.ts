/** Describes a search on the map of a store: the shards that it asks, and the items that it finds and misses. */

import { withCapital } from "../../base/wording.ts";
import { type LackedItem, type LivingItem, type MergedAnswer, shardName } from "../../model/protocol/shards.ts";
import { list } from "../store/format.ts";
import { answeredWords, FAULT_WORDS } from "./storeSearch.ts";
import { numbered, numberWord } from "./wording.ts";

/** One of the items that are truly nearest to the question of a search. */
interface NearItem extends LivingItem {
  /** The fault of the item in the answer; undefined if correct. "displaced": a wrong item is in its place. */
  readonly fault: LackedItem["why"] | "outdated" | "displaced" | undefined;
}

export interface SearchOnMap {
  readonly answer: MergedAnswer;
  /** Numbers of the shards that the search asks. Where items live with their neighbours, the nearest shard is first. */
  readonly asked: readonly number[];
  /**
   * False if the number of shards that a search asks has changed since this search. The other facts then predict what
   * it would find now.
   */
  readonly isReal: boolean;
  /** The true nearest items, the nearest first; empty if they are unknown. */
  readonly nearest: readonly NearItem[];
}

function has(items: readonly { readonly id: string }[], id: string): boolean {
  return items.some((item) => item.id === id);
}

/** The true nearest items that the answer lacks because it has an outdated or deleted item in their place. */
function displacedIn({ truth = [], missing = [], neighbours }: MergedAnswer): readonly LivingItem[] {
  const wrong = neighbours.filter(({ id, fault }) => fault !== undefined && !has(truth, id)).length;
  const absent = truth.filter(({ id }) => !has(neighbours, id) && !has(missing, id));
  return absent.slice(Math.max(0, absent.length - wrong));
}

/** The search with this answer, as if it had asked the `nprobe` nearest shards, or all if that is undefined. */
export function searchOnMap(answer: MergedAnswer, nprobe: number | undefined): SearchOnMap {
  const { near, parts, truth = [], missing = [], neighbours } = answer;
  if (answer.outcome === "skipped") return { answer, asked: [], isReal: true, nearest: [] };
  const heard = parts.map(({ shard }) => shard);
  const order = near?.map(({ shard }) => shard) ?? heard;
  // Without the shards' distances from the question, nothing can be predicted.
  const isReal = near === undefined || (nprobe ?? order.length) === heard.length;
  const asked = isReal ? order.filter((shard) => heard.includes(shard)) : order.slice(0, nprobe);
  const displaced = displacedIn(answer);
  const faultOf = ({ id, shard }: LivingItem): NearItem["fault"] => {
    if (!asked.includes(shard)) return "notAsked";
    const why = missing.find((lacked) => lacked.id === id)?.why;
    if (why !== undefined) return why === "notAsked" ? undefined : why;
    if (has(displaced, id)) return "displaced";
    return neighbours.some((found) => found.id === id && found.fault === "outdated") ? "outdated" : undefined;
  };
  return {
    answer,
    asked,
    isReal,
    nearest: truth.map(({ id, shard }) => ({ id, shard, fault: faultOf({ id, shard }) })),
  };
}

/** The text after the name of an item: "is in D, which is not asked"; empty if the item is correct in the answer. */
export function nearNote({ fault, shard }: NearItem): string {
  if (fault === undefined) return "";
  if (fault === "notAsked") return `is in ${shardName(shard)}, which is not asked`;
  if (fault === "outdated") return "is an old version in the answer";
  return `is not found: ${fault === "displaced" ? "a wrong item is in its place" : FAULT_WORDS[fault]}`;
}

/** The result for an item in one or two words: "found", "missed". */
export function resultWords({ fault }: NearItem, { isReal }: SearchOnMap): string {
  if (fault === "outdated") return "old version";
  return `${isReal ? "" : "would be "}${fault === undefined ? "found" : "missed"}`;
}

/** Words that say if the search asks the shard: "asked", "not asked", "would be asked". */
export function askedWords(shard: number, { asked, isReal }: SearchOnMap): string {
  const not = asked.includes(shard) ? "" : "not ";
  return isReal ? `${not}asked` : `would ${not}be asked`;
}

/** True if each shard that the search asks has one of the nearest items, so that a close look shows all these shards. */
export function asksOnlyHomes({ asked, nearest }: SearchOnMap): boolean {
  return asked.every((shard) => nearest.some((item) => item.shard === shard));
}

function homesOfItems(items: readonly NearItem[]): string {
  return list([...new Set(items.map(({ shard }) => shard))].sort((a, b) => a - b).map(shardName));
}

/** The state of `items`, all with the same fault, as the end of a sentence: "live in B and C". */
function stateOf(items: readonly NearItem[]): string {
  const isOne = items.length === 1;
  const [were, homes] = [isOne ? "was" : "were", homesOfItems(items)];
  switch (items[0]?.fault) {
    case "silent":
      return `${isOne ? "is" : "are"} in ${homes}, which gave no answer`;
    case "missing":
      return `${were} not copied yet`;
    case "skipped":
      return `${were} passed over by the index`;
    case "outdated":
      return isOne ? "is an old version" : "are old versions";
    case "displaced":
      return `${were} displaced by wrong items`;
    default:
      return `${isOne ? "lives" : "live"} in ${homes}`;
  }
}

/** The subject for all `count` nearest items: "It", "Both", "All five". */
function allOf(count: number): string {
  if (count === 1) return "It";
  return count === 2 ? "Both" : `All ${numberWord(count)}`;
}

/** A sentence about the items that are missing or outdated in the answer: "The other two live in B and C." */
function faultSentence(away: readonly NearItem[], found: number): string {
  const faults = [...new Set(away.map(({ fault }) => fault))];
  if (faults.length === 1) {
    return `${found === 0 ? allOf(away.length) : `The other ${numberWord(away.length)}`} ${stateOf(away)}.`;
  }
  const states = faults.map((fault) => {
    const items = away.filter((item) => item.fault === fault);
    return `${numberWord(items.length)} ${stateOf(items)}`;
  });
  return `${withCapital(states.join("; "))}.`;
}

/** The number of nearest items that are found: "all five", "two of five", "none of five". */
function foundWords(found: number, wanted: number): string {
  if (found === wanted) return wanted === 2 ? "both" : `all ${numberWord(wanted)}`;
  return `${found === 0 ? "none" : numberWord(found)} of ${numberWord(wanted)}`;
}

/** Two short sentences: the cost and the result of the search, and the shards of the items that it missed. */
export function searchTitle(search: SearchOnMap): readonly [string, string] {
  const { asked, nearest, isReal, answer } = search;
  if (answer.outcome === "skipped") return ["The shop did not search.", "It had too much to do."];
  const shards = withCapital(numbered(asked.length, "shard"));
  if (nearest.length === 0) return [`${shards} asked.`, `${withCapital(answeredWords(answer))}.`];
  const away = nearest.filter(({ fault }) => fault !== undefined);
  const found = nearest.length - away.length;
  const homes = `${nearest.length === 1 ? "It lives" : "The nearest live"} in ${homesOfItems(nearest)}.`;
  const second = away.length > 0 ? faultSentence(away, found) : homes;
  if (nearest.length === 1) {
    const not = found === 0 ? "not " : "";
    return [isReal ? `${shards} asked, the nearest ${not}found.` : `${shards} would ${not}find the nearest.`, second];
  }
  const finds = foundWords(found, nearest.length);
  return [isReal ? `${shards} asked, ${finds} found.` : `${shards} would find ${finds}.`, second];
}
