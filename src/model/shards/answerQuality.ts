/**
 * Compares merged answers with the ground truth: the newest acknowledged version of every item when the search began.
 * The true answer consists of the nearest items across all shards.
 */

import type { ClusterState } from "../cluster/state.ts";
import { findTrueNearestItems, findTrueNeighbours, type GroundTruth } from "../observers/groundTruth.ts";
import { RunMonitor } from "../observers/monitor.ts";
import {
  type AnswererState,
  type AnswerSource,
  checkSearch,
  type JudgedAnswer,
  latestAcknowledged,
  type TruthAtRequest,
} from "../observers/search/staleAnswers.ts";
import type { ClusterConfig } from "../protocol/config/config.ts";
import type { Embedding, ItemPayload, Neighbour } from "../protocol/item.ts";
import type { JudgedNeighbour } from "../protocol/search/searchComparison.ts";
import { mergeNeighbours } from "../protocol/shards/mergeRules.ts";
import type { FoundInShard, JudgedInShard, MergedAnswer, MissedNeighbour } from "../protocol/shards/shards.ts";

/** The acknowledged items of one shard when a search was asked, and the comparison of the shard's answer with them. */
export interface ShardAnswerCheck {
  readonly trueNearest: readonly Neighbour[];
  readonly k: number;
  /** The newest acknowledged versions, when the search was asked, of items that have changed since, by item id. */
  readonly truthsAtRequest: Map<string, TruthAtRequest | undefined>;
  answer: JudgedAnswer | undefined;
  /** The newest acknowledged content of each outdated item in the answer, by id. */
  readonly latestPayloads: Map<string, ItemPayload | undefined>;
}

/** Finds the acknowledged items that a shard's answer should have; called when the shard is asked. */
export function beginAnswerCheck(truth: GroundTruth, query: Embedding, k: number): ShardAnswerCheck {
  return {
    trueNearest: findTrueNeighbours(truth, query, k),
    k,
    truthsAtRequest: new Map(),
    answer: undefined,
    latestPayloads: new Map(),
  };
}

/** The `k` nearest acknowledged items across all shards, with their contents. Empty without monitors. */
export function findBestItems(
  clusters: readonly ClusterState[],
  query: Embedding,
  k: number,
): readonly JudgedNeighbour[] {
  const parts = clusters.map(({ monitor }, shard) => {
    const nearest = monitor instanceof RunMonitor ? findTrueNearestItems(monitor.truth, query, k) : [];
    return {
      shard,
      neighbours: nearest.map(({ item, score }) => ({ id: item.id, version: item.version, score, item })),
    };
  });
  return mergeNeighbours(parts, k);
}

/** Keeps an item's newest acknowledged version for the comparison; called just before a newer one is acknowledged. */
export function recordItemChanging(
  { answer, truthsAtRequest }: ShardAnswerCheck,
  truth: GroundTruth,
  id: string,
): void {
  if (answer === undefined && !truthsAtRequest.has(id)) truthsAtRequest.set(id, latestAcknowledged(truth, id));
}

/** Compares the answer `neighbours` of a shard with its acknowledged items; called when the shard's client gets it. */
export function checkShardAnswer(
  answerCheck: ShardAnswerCheck,
  answerer: AnswererState,
  cluster: ClusterConfig,
  neighbours: readonly Neighbour[],
  source: AnswerSource,
): void {
  const { trueNearest, k, truthsAtRequest } = answerCheck;
  const truthOf = (id: string) =>
    truthsAtRequest.has(id) ? truthsAtRequest.get(id) : latestAcknowledged(answerer.truth, id);
  answerCheck.answer = checkSearch(answerer, cluster, { trueNearest, k, truthOf }, neighbours, source);
  for (const { id } of answerCheck.answer.outdated)
    answerCheck.latestPayloads.set(id, answerer.truth.latestById.get(id)?.item?.payload);
}

/** The nearest acknowledged items of a shard that a search did not ask. */
export interface UnaskedShard {
  readonly shard: number;
  readonly trueNearest: readonly Neighbour[];
}

/** One shard's part in a search, with the comparison of its answer. */
interface JudgedPart {
  readonly outcome: "open" | MergedAnswer["parts"][number]["outcome"];
  readonly shard: number;
  readonly answerCheck: ShardAnswerCheck;
}

function includesItem(neighbours: readonly Neighbour[] | undefined, id: string): boolean {
  return neighbours?.some((neighbour) => neighbour.id === id) === true;
}

/**
 * Why a shard's answer misses a true neighbour. Undefined if the item was merely displaced, by a newer write or by a
 * wrong item.
 */
function reasonOf(answer: JudgedAnswer | undefined, id: string): MissedNeighbour["why"] | undefined {
  if (answer === undefined) return "silent";
  if (includesItem(answer.missing, id)) return includesItem(answer.unsearchable, id) ? "unsearchable" : "missing";
  return includesItem(answer.skipped, id) ? "skipped" : undefined;
}

/** Compares the merged answer `neighbours` with the true one: marks wrong items, lists missing ones, finds recall. */
export function checkMergedAnswer(
  parts: readonly JudgedPart[],
  neighbours: readonly FoundInShard[],
  k: number,
  unqueriedShards: readonly UnaskedShard[] = [],
): Pick<Required<MergedAnswer>, "neighbours" | "missing" | "trueNearest" | "recall"> {
  const answerCheckOf = (shard: number) => parts.find((part) => part.shard === shard)?.answerCheck;
  const answerOf = (shard: number) => answerCheckOf(shard)?.answer;
  const judgedResults = neighbours.map((result): JudgedInShard => {
    const answer = answerOf(result.shard);
    if (includesItem(answer?.outdated, result.id))
      return {
        ...result,
        fault: "outdated",
        latestPayload: answerCheckOf(result.shard)?.latestPayloads.get(result.id),
      };
    return includesItem(answer?.ghosts, result.id) ? { ...result, fault: "ghost" } : result;
  });
  const queriedShards = parts.map(({ shard, answerCheck }) => ({ shard, neighbours: answerCheck.trueNearest }));
  const expected = mergeNeighbours(
    [...queriedShards, ...unqueriedShards.map(({ shard, trueNearest }) => ({ shard, neighbours: trueNearest }))],
    k,
  );
  const absentItems = expected.filter(({ id }) => !includesItem(neighbours, id));
  const missing = absentItems.flatMap(({ id, shard }): readonly MissedNeighbour[] => {
    const isUnasked = unqueriedShards.some((candidate) => candidate.shard === shard);
    const isOmitted = parts.some((part) => part.shard === shard && part.outcome === "omitted");
    const reason = isUnasked ? "notAsked" : isOmitted ? "omitted" : reasonOf(answerOf(shard), id);
    return reason === undefined ? [] : [{ id, shard, why: reason }];
  });
  const outdatedCount = judgedResults.filter(
    ({ id, fault }) => fault !== undefined && includesItem(expected, id),
  ).length;
  // If an item is missing without a reason of its own, a wrong item is in its place.
  const wrongCount = judgedResults.filter(({ id, fault }) => fault !== undefined && !includesItem(expected, id)).length;
  const displacedCount = Math.min(wrongCount, absentItems.length - missing.length);
  const recall =
    expected.length === 0 ? 1 : (expected.length - missing.length - outdatedCount - displacedCount) / expected.length;
  return { neighbours: judgedResults, missing, trueNearest: expected.map(({ id, shard }) => ({ id, shard })), recall };
}
