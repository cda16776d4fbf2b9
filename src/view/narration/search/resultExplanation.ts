/** Chooses the vectors that explain a result's rank, and says what they show. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Item, ItemPayload } from "../../../model/protocol/item.ts";
import type { ResultVectors, ScoredVector, VectorStatus } from "../../../model/protocol/search/resultVectors.ts";
import { shownName } from "../../names/shownNames.ts";
import { formatCount } from "../../store/format.ts";
import type { ResultStory } from "../../store/search/searchState.ts";
import { formatSimilarity } from "./similarityText.ts";

/** A result's place in the list behind its page. */
export interface Listing {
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
  readonly place: string;
}

export interface ResultExplanation {
  readonly rows: readonly VectorRow[];
  readonly story: ResultStory;
  /** The version that the source has or returned, if any. */
  readonly held: Item | undefined;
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

interface Placed extends ScoredVector {
  readonly rank?: number | undefined;
}

function findHeld({ source, replicaId, rank }: Listing, { asked, copies }: ResultVectors): Placed | undefined {
  if (rank !== undefined) return { ...asked, rank };
  return source === "replica" ? copies.find((copy) => copy.replicaId === replicaId)?.held : undefined;
}

/** An exact search would have returned the item. */
function isMissedByIndex({ rank, resultCount }: Listing, held: Placed): boolean {
  return rank === undefined && held.rank !== undefined && held.rank <= resultCount;
}

function nameSubject({ replicaId }: Listing): string {
  return replicaId === undefined ? "The search" : shownName(replicaId);
}

function narrateAbsence(listing: Listing, { asked, latest }: ResultVectors): ResultStory {
  const { source } = listing;
  const vector = source === "sent" ? asked : latest;
  const sentences = {
    replica: `${nameSubject(listing)} cannot find this item.`,
    merged: "The results lack this item.",
    sent: "The results lacked this item.",
    unanswered: "This search has no answer.",
  };
  const cause = source === "replica" ? "Its searchable data lacks the vector. " : "";
  const reason =
    vector === undefined
      ? "The item was deleted, or has no acknowledged write."
      : `${cause}The item’s similarity would be ${formatSimilarity(vector.score)}.`;
  return { sentence: sentences[source], reason, isWrong: vector !== undefined && source === "replica" };
}

function narrateRank(listing: Listing, held: Placed, { latest }: ResultVectors): ResultStory {
  const [subject, score] = [nameSubject(listing), formatSimilarity(held.score)];
  if (isMissedByIndex(listing, held)) {
    const reason = `A similarity of ${score} is enough for the results, but the index is approximate.`;
    return { sentence: `${subject}’s index misses it.`, reason, isWrong: true };
  }
  const ahead = (held.rank ?? 1) - 1;
  const place = ahead === 0 ? "none above" : `${formatCount(ahead)} ahead of`;
  const reason =
    listing.source === "replica" && latest !== undefined && latest.rank !== held.rank
      ? `This vector is current, but ${subject}’s other results differ, so it is at rank ${formatCount(ahead + 1)} instead of ${formatCount(latest.rank)}.`
      : `${subject} ranks vectors by similarity to the query, and found ${place} this one’s ${score}.`;
  return { sentence: HEADLINES[held.item.payload.kind], reason, isWrong: false };
}

function narrateHeld(listing: Listing, held: Placed, vectors: ResultVectors): ResultStory {
  const uses = `${nameSubject(listing)} ${listing.source === "sent" ? "used" : "uses"}`;
  const score = formatSimilarity(held.score);
  const instead = vectors.latest === undefined ? score : formatSimilarity(vectors.latest.score);
  const scores = instead === score ? score : `${score} instead of ${instead}`;
  if (listing.wasCorrect && (held.status === "stale" || held.status === "deleted")) {
    const change = held.status === "deleted" ? "The item is gone now" : `It is ${instead} now`;
    const reason = `Its similarity was ${score} at the time of the search. ${change}.`;
    return { sentence: "The item has changed since.", reason, isWrong: false };
  }
  switch (held.status) {
    case "current":
      return narrateRank(listing, held, vectors);
    case "stale": {
      const reason = `The item was rewritten. Its old vector has a similarity of ${scores}.`;
      return { sentence: `${uses} an old vector.`, reason, isWrong: true };
    }
    case "averaged": {
      const reason = `The vectors of concurrent writes were averaged, which gives ${scores}.`;
      return { sentence: `${uses} an average.`, reason, isWrong: true };
    }
    case "otherModel": {
      const reason = `Different embedding models made this vector and the query’s, so it scores ${scores}.`;
      return { sentence: "The two models do not match.", reason, isWrong: true };
    }
    case "unacknowledged": {
      const reason = `Its write has not been acknowledged. It has a similarity of ${scores}.`;
      return { sentence: `${uses} a new vector.`, reason, isWrong: false };
    }
    case "deleted":
      return {
        sentence: "This item was deleted.",
        reason: `${uses} its vector, which has a similarity of ${score}.`,
        isWrong: true,
      };
  }
}

function describePlace({ rank }: Placed): string {
  return rank === undefined ? "" : `rank ${formatCount(rank)}`;
}

function listResultRows(listing: Listing, held: Placed | undefined, { asked, latest }: ResultVectors): VectorRow[] {
  const vector = held ?? (listing.source === "sent" ? asked : (latest ?? asked));
  const { status, item } = vector;
  const place = held === undefined || isMissedByIndex(listing, held) ? "not returned" : describePlace(held);
  // A sent search may have been correct at its time.
  const flag = listing.source === "sent" && status === "stale" ? "old" : VECTOR_FLAGS[status];
  const result: VectorRow = { role: "result", name: item.payload.name, flag, vector, place };
  if (status === "current" || latest === undefined) return [result];
  const name = LATEST_NAMES[status] ?? "Its current vector";
  // Its rank counts within one shard and at this moment, like a replica's.
  const latestPlace = listing.source === "replica" ? describePlace(latest) : "";
  return [result, { role: "latest", name, vector: latest, place: latestPlace }];
}

export function explainResult(listing: Listing, vectors: ResultVectors): ResultExplanation {
  const held = findHeld(listing, vectors);
  const rows = listResultRows(listing, held, vectors);
  const { contrast } = vectors;
  if (contrast !== undefined)
    rows.push({ role: "contrast", name: contrast.item.payload.name, vector: contrast, place: "for contrast" });
  const story = held === undefined ? narrateAbsence(listing, vectors) : narrateHeld(listing, held, vectors);
  return { rows, story, held: held?.item };
}
