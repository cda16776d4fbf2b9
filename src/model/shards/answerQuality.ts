/**
 * Compares merged answers with the ground truth: the newest acknowledged version of every item when the search began.
 * The true answer consists of the nearest items across all shards.
 */

import type { ClusterState } from "../cluster/state.ts";
import { bestOfTruth, type GroundTruth, nearestOfTruth } from "../observers/groundTruth.ts";
import { RunMonitor } from "../observers/monitor.ts";
import {
  type AnswererState,
  type AnswerSource,
  checkSearch,
  type JudgedAnswer,
  type TruthAtRequest,
  truthNow,
} from "../observers/search/staleAnswers.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import type { Embedding, ItemPayload, Neighbour } from "../protocol/item.ts";
import type { JudgedNeighbour } from "../protocol/search/searchComparison.ts";
import { mergeNeighbours } from "../protocol/shards/mergeRules.ts";
import type { FoundInShard, JudgedInShard, MergedAnswer, MissedNeighbour } from "../protocol/shards/shards.ts";

/** The acknowledged items of one shard when a search was asked, and the comparison of the shard's answer with them. */
export interface ShardAnswerCheck {
  readonly best: readonly Neighbour[];
  readonly k: number;
  /** The newest acknowledged versions, when the search was asked, of items that have changed since, by item id. */
  readonly stood: Map<string, TruthAtRequest | undefined>;
  answer: JudgedAnswer | undefined;
  /** The newest acknowledged content of each outdated item in the answer, by id. */
  readonly now: Map<string, ItemPayload | undefined>;
}

/** Finds the acknowledged items that a shard's answer should have; called when the shard is asked. */
export function beginAnswerCheck(truth: GroundTruth, query: Embedding, k: number): ShardAnswerCheck {
  return { best: bestOfTruth(truth, query, k), k, stood: new Map(), answer: undefined, now: new Map() };
}

/** The `k` nearest acknowledged items across all shards, with their contents. Empty without monitors. */
export function findBestItems(
  clusters: readonly ClusterState[],
  query: Embedding,
  k: number,
): readonly JudgedNeighbour[] {
  const parts = clusters.map(({ monitor }, shard) => {
    const nearest = monitor instanceof RunMonitor ? nearestOfTruth(monitor.truth, query, k) : [];
    return {
      shard,
      neighbours: nearest.map(({ item, score }) => ({ id: item.id, version: item.version, score, item })),
    };
  });
  return mergeNeighbours(parts, k);
}

/** Keeps an item's newest acknowledged version for the comparison; called just before a newer one is acknowledged. */
export function recordItemChanging({ answer, stood }: ShardAnswerCheck, truth: GroundTruth, id: string): void {
  if (answer === undefined && !stood.has(id)) stood.set(id, truthNow(truth, id));
}

/** Compares the answer `neighbours` of a shard with its acknowledged items; called when the shard's client gets it. */
export function checkShardAnswer(
  judged: ShardAnswerCheck,
  known: AnswererState,
  cluster: ClusterConfig,
  neighbours: readonly Neighbour[],
  by: AnswerSource,
): void {
  const { best, k, stood } = judged;
  const standing = (id: string) => (stood.has(id) ? stood.get(id) : truthNow(known.truth, id));
  judged.answer = checkSearch(known, cluster, { best, k, standing }, neighbours, by);
  for (const { id } of judged.answer.outdated) judged.now.set(id, known.truth.truth.get(id)?.item?.payload);
}

/** The nearest acknowledged items of a shard that a search did not ask. */
export interface UnaskedShard {
  readonly shard: number;
  readonly best: readonly Neighbour[];
}

/** One shard's part in a search, with the comparison of its answer. */
interface JudgedPart {
  readonly outcome: "open" | MergedAnswer["parts"][number]["outcome"];
  readonly shard: number;
  readonly judged: ShardAnswerCheck;
}

function has(neighbours: readonly Neighbour[] | undefined, id: string): boolean {
  return neighbours?.some((neighbour) => neighbour.id === id) === true;
}

/**
 * Why a shard's answer misses a true neighbour. Undefined if the item was merely displaced, by a newer write or by a
 * wrong item.
 */
function reasonOf(answer: JudgedAnswer | undefined, id: string): MissedNeighbour["why"] | undefined {
  if (answer === undefined) return "silent";
  if (has(answer.missing, id)) return has(answer.unsearchable, id) ? "unsearchable" : "missing";
  return has(answer.skipped, id) ? "skipped" : undefined;
}

/** Compares the merged answer `neighbours` with the true one: marks wrong items, lists missing ones, finds recall. */
export function checkMergedAnswer(
  parts: readonly JudgedPart[],
  neighbours: readonly FoundInShard[],
  k: number,
  unasked: readonly UnaskedShard[] = [],
): Pick<Required<MergedAnswer>, "neighbours" | "missing" | "truth" | "recall"> {
  const judgedOf = (shard: number) => parts.find((part) => part.shard === shard)?.judged;
  const answerOf = (shard: number) => judgedOf(shard)?.answer;
  const shown = neighbours.map((found): JudgedInShard => {
    const answer = answerOf(found.shard);
    if (has(answer?.outdated, found.id))
      return { ...found, fault: "outdated", now: judgedOf(found.shard)?.now.get(found.id) };
    return has(answer?.ghosts, found.id) ? { ...found, fault: "ghost" } : found;
  });
  const asked = parts.map(({ shard, judged }) => ({ shard, neighbours: judged.best }));
  const best = mergeNeighbours([...asked, ...unasked.map(({ shard, best }) => ({ shard, neighbours: best }))], k);
  const absent = best.filter(({ id }) => !has(neighbours, id));
  const missing = absent.flatMap(({ id, shard }): readonly MissedNeighbour[] => {
    const isUnasked = unasked.some((one) => one.shard === shard);
    const isOmitted = parts.some((part) => part.shard === shard && part.outcome === "omitted");
    const why = isUnasked ? "notAsked" : isOmitted ? "omitted" : reasonOf(answerOf(shard), id);
    return why === undefined ? [] : [{ id, shard, why }];
  });
  const old = shown.filter(({ id, fault }) => fault !== undefined && has(best, id)).length;
  // If an item is missing without a reason of its own, a wrong item is in its place.
  const wrong = shown.filter(({ id, fault }) => fault !== undefined && !has(best, id)).length;
  const pushedOut = Math.min(wrong, absent.length - missing.length);
  const recall = best.length === 0 ? 1 : (best.length - missing.length - old - pushedOut) / best.length;
  return { neighbours: shown, missing, truth: best.map(({ id, shard }) => ({ id, shard })), recall };
}
