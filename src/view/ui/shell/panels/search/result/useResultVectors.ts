/** Finds the open result in its list, and keeps its vectors up to date. */
import { useCallback } from "react";
import { compareVersions, type Item, type Version } from "../../../../../../model/protocol/item.ts";
import type { ResultVectors } from "../../../../../../model/protocol/search/resultVectors.ts";
import type { SessionReader } from "../../../../../../model/protocol/session.ts";
import type { PreviewContext } from "../../../../../narration/search/previewStories.ts";
import type { ResultPosition } from "../../../../../narration/search/resultExplanation.ts";
import { selectSentSearch } from "../../../../../store/search/searchPanel.ts";
import { isShardOverview } from "../../../../../store/shards/shardSelection.ts";
import { selectSentQuery, selectShardPreview } from "../../../../../store/shards/shownSearch.ts";
import type { ViewState } from "../../../../../store/viewStore.ts";
import { useEqualViewState, useViewState } from "../../../../shared/hooks/appContext.ts";
import { type RunQueryResult, useRunQuery } from "../../../../shared/hooks/useRunQuery.ts";
import { useSearchPreview } from "../../../../shared/hooks/useSearchPreview.ts";

export const POLL_INTERVAL_MS = 500;

export interface ListedVectors {
  readonly listing: ResultPosition;
  readonly vectors: ResultVectors;
}

type Result = Pick<Item, "id"> & { readonly version: Version | undefined };

/** A list can have several versions of an item, as siblings, and a preview may have another version by now. */
function findResult<Found extends Result>(item: Item, results: readonly Found[]): Found | undefined {
  const versions = results.filter(({ id }) => id === item.id);
  return versions.find(({ version }) => version && compareVersions(version, item.version) === 0) ?? versions[0];
}

function findInPreview(source: ResultPosition["source"], item: Item, results: readonly Item[]): ResultPosition {
  const listedItem = findResult(item, results);
  return {
    source,
    item: listedItem ?? item,
    rank: listedItem && results.indexOf(listedItem) + 1,
    resultCount: results.length,
  };
}

function findInSent(
  item: Item,
  results: readonly (Result & { readonly score: number; readonly fault?: string | undefined })[],
): ResultPosition {
  const hit = findResult(item, results);
  const rank = hit && results.indexOf(hit) + 1;
  const wasCorrect = hit?.fault === undefined || hit.fault === "unconfirmed";
  return { source: "sent", item, rank, wasCorrect, score: hit?.score, resultCount: results.length };
}

function selectShardListing(state: ViewState, item: Item): ResultPosition | undefined {
  const sentSearch = selectSentQuery(state);
  if (sentSearch !== undefined) {
    const { answer } = sentSearch;
    const hasArrived = answer !== undefined && answer.endedAt <= state.virtualNow;
    return hasArrived ? findInSent(item, answer.neighbours) : findInPreview("unanswered", item, []);
  }
  const preview = selectShardPreview(state);
  return preview && findInPreview(preview.outcome === "none" ? "unanswered" : "merged", item, preview.items.returned);
}

function selectListing(state: ViewState, item: Item, preview: PreviewContext | undefined): ResultPosition | undefined {
  if (isShardOverview(state)) return selectShardListing(state, item);
  const sentSearch = selectSentSearch(state);
  if (sentSearch !== undefined) {
    const hits = sentSearch.neighbours.map((hit) => ({ ...hit, version: hit.item?.version }));
    return sentSearch.outcome === "pending" ? findInPreview("unanswered", item, []) : findInSent(item, hits);
  }
  if (preview === undefined) return undefined;
  const { answer, mergedCount, replicaId } = preview;
  if (answer === undefined) return findInPreview("unanswered", item, []);
  const results = answer.products.filter(({ isInAnswer }) => isInAnswer).map((result) => result.item);
  if (mergedCount !== undefined) return findInPreview("merged", item, results);
  return { ...findInPreview("replica", item, results), replicaId };
}

/** There is no answer without an item and a query. */
export function useResultVectors(item: Item | undefined): RunQueryResult<ListedVectors | undefined> {
  const query = useViewState((state) => state.query.vector);
  const preview = useSearchPreview((state) => state.answeredQuery.vector === query);
  const listing = useEqualViewState((state) => item && selectListing(state, item, preview));
  const fetchVectors = useCallback(
    async (session: SessionReader) => {
      if (query === undefined || listing === undefined) return undefined;
      return {
        listing,
        vectors: await session.query("resultVectors", { query, item: listing.item, score: listing.score }),
      };
    },
    [query, listing],
  );
  const result = useRunQuery(fetchVectors, { intervalMs: POLL_INTERVAL_MS, keepsPrevious: true });
  return result.answer === undefined || result.answer.listing.item.id === item?.id ? result : {};
}
