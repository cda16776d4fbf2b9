/** Chooses the vectors that explain a result's rank, and says what they show. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { Item, ItemPayload } from "../../../model/protocol/item.ts";
import type { ResultVectors, ScoredVector, VectorStatus } from "../../../model/protocol/search/resultVectors.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatCount } from "../../store/format.ts";
import type { ResultStory } from "../../store/search/searchPanelState.ts";
import { formatSimilarity } from "./similarityText.ts";

/** A result's place in the list behind its page. */
export interface ResultPosition {
  /** `merged` is a preview that combines several replicas or shards. */
  readonly source: "replica" | "merged" | "sent" | "unanswered";
  /** Set if the source is a replica. */
  readonly replicaId?: ReplicaId | undefined;
  /** The version that the list has. */
  readonly item: Item;
  /** Undefined if the search did not return the item. */
  readonly rank: number | undefined;
  readonly resultCount: number;
  /** The similarity that a sent search reported. */
  readonly score?: number | undefined;
  /** True if a sent search returned a version that was not outdated at that time. */
  readonly wasCorrect?: boolean;
}

export interface VectorRow {
  readonly role: "result" | "latest" | "contrast";
  readonly name: string;
  readonly flag?: string | undefined;
  readonly vector: ScoredVector;
  /** The words after the similarity. */
  readonly rankText: string;
}

export interface ResultExplanation {
  readonly rows: readonly VectorRow[];
  readonly story: ResultStory;
  /** The version that the source has or returned, if any. */
  readonly heldVersion: Item | undefined;
}

const VECTOR_FLAGS: Readonly<Record<VectorStatus, string | undefined>> = {
  current: undefined,
  stale: "stale",
  averaged: "averaged",
  otherModel: "other model",
  unacknowledged: "unacknowledged",
  deleted: "deleted",
};

const LATEST_NAMES: Readonly<Partial<Record<VectorStatus, string>>> = {
  averaged: "Its last written vector",
  otherModel: "With the query’s model",
  unacknowledged: "Its acknowledged vector",
};

const HEADLINES: Readonly<Record<ItemPayload["kind"], string>> = {
  product: "Similar texts have similar vectors.",
  colour: "Similar colours have similar vectors.",
  row: "Similar items have similar vectors.",
};

interface RankedVector extends ScoredVector {
  readonly rank?: number | undefined;
}

function findSourceVector(
  { source, replicaId, rank }: ResultPosition,
  { queryVector, copies }: ResultVectors,
): RankedVector | undefined {
  if (rank !== undefined) return { ...queryVector, rank };
  return source === "replica" ? copies.find((copy) => copy.replicaId === replicaId)?.vector : undefined;
}

/** An exact search would have returned the item. */
function isMissedByIndex({ rank, resultCount }: ResultPosition, heldVector: RankedVector): boolean {
  return rank === undefined && heldVector.rank !== undefined && heldVector.rank <= resultCount;
}

function nameSubject({ replicaId }: ResultPosition): string {
  return replicaId === undefined ? "The search" : displayName(replicaId);
}

function narrateAbsence(position: ResultPosition, { queryVector, latest }: ResultVectors): ResultStory {
  const { source } = position;
  const vector = source === "sent" ? queryVector : latest;
  const sentences = {
    replica: `${nameSubject(position)} cannot find this item.`,
    merged: "The results lack this item.",
    sent: "The results lacked this item.",
    unanswered: "This search has no answer.",
  };
  const cause = source === "replica" ? "Its searchable data lacks the vector. " : "";
  const reason =
    vector === undefined
      ? "The item was deleted, or has no acknowledged write."
      : `${cause}The item’s similarity would be ${formatSimilarity(vector.score)}.`;
  return { headline: sentences[source], reason, isWrong: vector !== undefined && source === "replica" };
}

function narrateRank(position: ResultPosition, heldVector: RankedVector, { latest }: ResultVectors): ResultStory {
  const [subject, score] = [nameSubject(position), formatSimilarity(heldVector.score)];
  if (isMissedByIndex(position, heldVector)) {
    const reason = `A similarity of ${score} is enough for the results, but the index is approximate.`;
    return { headline: `${subject}’s index misses it.`, reason, isWrong: true };
  }
  const aheadCount = (heldVector.rank ?? 1) - 1;
  const aheadText = aheadCount === 0 ? "none above" : `${formatCount(aheadCount)} ahead of`;
  const reason =
    position.source === "replica" && latest !== undefined && latest.rank !== heldVector.rank
      ? `This vector is current, but ${subject}’s other results differ, so it is at rank ${formatCount(aheadCount + 1)} instead of ${formatCount(latest.rank)}.`
      : `${subject} ranks vectors by similarity to the query, and found ${aheadText} this one’s ${score}.`;
  return { headline: HEADLINES[heldVector.item.payload.kind], reason, isWrong: false };
}

function narrateSourceVector(position: ResultPosition, heldVector: RankedVector, vectors: ResultVectors): ResultStory {
  const subjectAndVerb = `${nameSubject(position)} ${position.source === "sent" ? "used" : "uses"}`;
  const score = formatSimilarity(heldVector.score);
  const latestScoreText = vectors.latest === undefined ? score : formatSimilarity(vectors.latest.score);
  const scores = latestScoreText === score ? score : `${score} instead of ${latestScoreText}`;
  if (position.wasCorrect && (heldVector.status === "stale" || heldVector.status === "deleted")) {
    const change = heldVector.status === "deleted" ? "The item is gone now" : `It is ${latestScoreText} now`;
    const reason = `Its similarity was ${score} at the time of the search. ${change}.`;
    return { headline: "The item has changed since.", reason, isWrong: false };
  }
  switch (heldVector.status) {
    case "current":
      return narrateRank(position, heldVector, vectors);
    case "stale": {
      const reason = `The item was rewritten. Its old vector has a similarity of ${scores}.`;
      return { headline: `${subjectAndVerb} an old vector.`, reason, isWrong: true };
    }
    case "averaged": {
      const reason = `The vectors of concurrent writes were averaged, which gives ${scores}.`;
      return { headline: `${subjectAndVerb} an average.`, reason, isWrong: true };
    }
    case "otherModel": {
      const reason = `Different embedding models made this vector and the query’s, so it scores ${scores}.`;
      return { headline: "The two models do not match.", reason, isWrong: true };
    }
    case "unacknowledged": {
      const reason = `Its write has not been acknowledged. It has a similarity of ${scores}.`;
      return { headline: `${subjectAndVerb} a new vector.`, reason, isWrong: false };
    }
    case "deleted":
      return {
        headline: "This item was deleted.",
        reason: `${subjectAndVerb} its vector, which has a similarity of ${score}.`,
        isWrong: true,
      };
  }
}

function describeRank({ rank }: RankedVector): string {
  return rank === undefined ? "" : `rank ${formatCount(rank)}`;
}

function listResultRows(
  position: ResultPosition,
  heldVector: RankedVector | undefined,
  { queryVector, latest }: ResultVectors,
): VectorRow[] {
  const vector = heldVector ?? (position.source === "sent" ? queryVector : (latest ?? queryVector));
  const { status, item } = vector;
  const rankText =
    heldVector === undefined || isMissedByIndex(position, heldVector) ? "not returned" : describeRank(heldVector);
  // A sent search may have been correct at its time.
  const flag = position.source === "sent" && status === "stale" ? "old" : VECTOR_FLAGS[status];
  const result: VectorRow = { role: "result", name: item.payload.name, flag, vector, rankText };
  if (status === "current" || latest === undefined) return [result];
  const name = LATEST_NAMES[status] ?? "Its current vector";
  // Its rank counts within one shard and at this moment, like a replica's.
  const latestRankText = position.source === "replica" ? describeRank(latest) : "";
  return [result, { role: "latest", name, vector: latest, rankText: latestRankText }];
}

export function explainResult(position: ResultPosition, vectors: ResultVectors): ResultExplanation {
  const heldVector = findSourceVector(position, vectors);
  const rows = listResultRows(position, heldVector, vectors);
  const { contrast } = vectors;
  if (contrast !== undefined)
    rows.push({ role: "contrast", name: contrast.item.payload.name, vector: contrast, rankText: "for contrast" });
  const story =
    heldVector === undefined ? narrateAbsence(position, vectors) : narrateSourceVector(position, heldVector, vectors);
  return { rows, story, heldVersion: heldVector?.item };
}
